-- One row for each lock. Rows stay after a release, because fencing tokens rise from
-- them; the library deletes rows that are no longer in use. Times are microseconds since
-- 1970 (UTC) by the clock of the database.
create table distributed_lock (
	id varchar2(64) not null primary key,
	lock_name varchar2(1536) not null,
	version number(19) not null,
	owner varchar2(100),
	instance varchar2(255),
	first_token number(19) not null,
	last_token number(19) not null,
	held_since number(19) not null,
	held_until number(19) not null,
	state clob
);
