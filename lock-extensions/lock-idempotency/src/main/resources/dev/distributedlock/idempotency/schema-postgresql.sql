-- Answers by a digest of name and key. Rows may be deleted: a repeated call then runs again. Times are milliseconds since 1970 (UTC).
create table if not exists idempotent_answer (
	id varchar(43) not null primary key,
	name varchar(512) not null,
	request text not null,
	answer text not null,
	expires_at bigint not null
);
create index if not exists idempotent_answer_expiry on idempotent_answer (expires_at);
