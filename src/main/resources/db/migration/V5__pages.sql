-- A zip with the finished pages in each language. Null in older reports.
alter table report add column pages bytea;
