-- One row for each lock. Rows stay after a release, because fencing tokens rise from
-- them; the library deletes rows that are no longer in use. Times are microseconds since
-- 1970 (UTC) by the clock of the database.
create table if not exists distributed_lock (
	id varchar(64) not null primary key,
	lock_name varchar(1536) not null,
	version bigint not null,
	owner varchar(100),
	instance varchar(255),
	first_token bigint not null,
	last_token bigint not null,
	held_since bigint not null,
	held_until bigint not null,
	state mediumtext
) engine=InnoDB default character set ascii collate ascii_bin;
