-- The download with config files only, and what the report's page says about it. Null in older reports.
alter table report add column configs_sha256 varchar(64) references artifact (sha256);
alter table report add column small_zip varchar(1000000);
create index report_configs on report (configs_sha256);
