-- Tables of the recipes.
create table registration (email varchar(200) primary key, number bigint auto_increment not null);
create table tip (id uuid primary key, cents bigint not null);
create table donation (id bigint auto_increment primary key, cents bigint not null);
create table payment (order_id bigint primary key, receipt varchar(200) not null, reminded boolean default false not null);
create table product (id bigint auto_increment primary key, sku varchar(50) not null unique, stock int not null, likes int default 0 not null, indexed boolean default false not null);
create table report (on_day date primary key, payments int not null);
create table delivery (order_id bigint primary key, address varchar(200) not null, shipped boolean default false not null);
create table quota (customer varchar(50) primary key, used int not null, allowed int not null);
create table account (id bigint primary key, cents bigint not null);
create table checkpoint (sku varchar(50) not null);
create table invoice (customer bigint not null, number bigint not null, sent boolean default false not null);
create table payout (reference varchar(100) not null, cents bigint not null);
