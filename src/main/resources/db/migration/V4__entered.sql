-- The form fields that the user filled in, without derived values. Null in older reports.
alter table report add column entered varchar(1000000);
