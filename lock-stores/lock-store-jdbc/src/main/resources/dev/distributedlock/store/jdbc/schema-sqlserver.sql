-- One row for each lock. Rows stay after a release, because fencing tokens rise from
-- them; the library deletes rows that are no longer in use. Times are microseconds since
-- 1970 (UTC) by the clock of the database.
create table distributed_lock (
	id nvarchar(64) collate Latin1_General_BIN2 not null primary key,
	lock_name nvarchar(1536) not null,
	version bigint not null,
	owner nvarchar(100) collate Latin1_General_BIN2,
	instance nvarchar(255),
	first_token bigint not null,
	last_token bigint not null,
	held_since bigint not null,
	held_until bigint not null,
	state nvarchar(max)
);
