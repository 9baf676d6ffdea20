switch_over() {
	old=$(leader)
	next=$(candidate)
	start_writer
	on "$next" "hactl switchover main --leader $old --candidate $next --force"
	within 60 leads "$next"
	within 60 sql 'SELECT 1'
	stop_writer "$1"
}
switch_over "switchover, repository up"

quiet RepositoryDown ArchivingBehind TargetDown ReplicaMissing
lab cut backup1
switch_over "switchover, repository down"
refused "can't be reached" on pg1 'pg-ha-backup check'
fires RepositoryDown ArchivingBehind

old=$(leader)
next=$(candidate)
start_writer
lab power-off "$old"
within 90 leads "$next"
within 60 sql 'SELECT 1'
stop_writer "power loss, repository down"
fires TargetDown ReplicaMissing
lab heal backup1
lab power-on "$old"
on "$(leader)" 'pg-ha-restore flush'
on "$(backup_host)" 'pg-ha-backup due && pg-ha-backup status'
