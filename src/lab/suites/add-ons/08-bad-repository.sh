wrong() {
	refused "$2" on pg1 "PGBACKREST_REPO1_$1 pg-ha-backup reach"
	echo "= $1: $2"
}
wrong CIPHER_PASS=wrong "can't be decrypted"
if s3; then
	wrong S3_KEY=wrong 'refuses the access key'
	wrong S3_KEY_SECRET=wrong 'refuses the access key'
	wrong S3_BUCKET=missing "doesn't exist"
	wrong STORAGE_PORT=9001 "can't be reached"
	wrong STORAGE_CA_FILE=/etc/pg-ha/tls/ca.crt "isn't trusted"
else
	# The cluster's own certificates don't give access to the repository.
	host=/etc/pg-ha/tls/host.pem
	not on pg1 "PGBACKREST_REPO1_HOST_CERT_FILE=$host PGBACKREST_REPO1_HOST_KEY_FILE=$host pg-ha-backup reach"

	# Move the repository to a small disk, then fill the disk.
	on backup1 'test /var/lib/pgbackrest -ef /var/lib/postgresql/small || { cp -a /var/lib/pgbackrest /var/lib/postgresql/small &&
		mount --bind /var/lib/postgresql/small /var/lib/pgbackrest; }'
	on backup1 'fallocate -l $(($(df --output=avail -B1 /var/lib/postgresql | tail -n 1) - 1000000)) /var/lib/postgresql/ballast'
	start_writer
	refused 'is full' on backup1 'pg-ha-backup full'
	refused 'less than 5% free' on backup1 'pg-ha-backup status'
	within 90 has "ALERTS{alertname='DiskAlmostFull', host='backup1', mountpoint=~'/var/lib/p.*'}"
	fires DiskAlmostFull
	on backup1 'rm /var/lib/postgresql/ballast'
	stop_writer "repository full"
fi
on "$(backup_host)" "$(printed TROUBLESHOOTING.md 'pg-ha-backup prune')"
says 'app.public.written: [1-9]' play rehearse.yml
