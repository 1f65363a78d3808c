-- Answers by a digest of name and key. Rows may be deleted: a repeated call then runs again. Times are milliseconds since 1970 (UTC).
create table idempotent_answer (
	id varchar(43) collate Latin1_General_BIN2 not null primary key,
	name nvarchar(512) not null,
	request nvarchar(max) not null,
	answer nvarchar(max) not null,
	expires_at bigint not null index idempotent_answer_expiry
);
