-- Answers by a digest of name and key. Rows may be deleted: a repeated call then runs again. Times are milliseconds since 1970 (UTC).
create table idempotent_answer (
	id varchar2(43) not null primary key,
	name varchar2(512) not null,
	request clob not null,
	answer clob not null,
	expires_at number(19) not null
);
create index idempotent_answer_expiry on idempotent_answer (expires_at);
