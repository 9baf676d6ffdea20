@import dev.pghaadvisor.component.Certificate
@import dev.pghaadvisor.plan.shape.Role
@param dev.pghaadvisor.bundle.Cluster cluster
# set_aside NAME: keeps a value that the hosts don't have, because it might belong to another cluster.
set_aside() {
	[ -e "secrets/$1" ] || return 0
	mkdir -p secrets/unused
	mv "secrets/$1" "secrets/unused/$(basename "$1").$(sum_of "$(cat "secrets/$1")")"
	echo "moved secrets/$1 to secrets/unused/"
}

# recover NAME FILE [SED_SCRIPT]: saves a host's file, or a part of it, as secrets/NAME.
recover() {
	[ -e "$2" ] || die "$2 is missing: first copy the secrets from every host, as in SECRETS.md"
	sed -n "@raw${3:-p}@endraw" "$2" >secrets/new
	if [ -s secrets/new ] && ! cmp -s secrets/new "secrets/$1"; then
		set_aside "$1"
		mkdir -p "$(dirname "secrets/$1")"
		mv secrets/new "secrets/$1"
		echo "recovered secrets/$1"
	fi
	rm -f secrets/new
}

@if(cluster.tls())
# recover_authority NAME FILE: no host has a CA's key. Unless this folder has it, the certificates stand in for the CA.
recover_authority() {
	! roots "$1" | cmp -s - "$2" || return 0
	found=$2
	for file in "secrets/$1.pem" "secrets/$1.next.pem" "secrets/$1.old.pem"; do
		if has_key "$file" && root_of "$file" | cmp -s - "$2"; then found=$file; fi
	done
	recover "$1.pem" "$found"
	set_aside "$1.next.pem"
	set_aside "$1.old.pem"
}

@endif
if [ "$verb" = --recover ]; then
	recover replication "$first/patroni_env.conf" 's/^PATRONI_REPLICATION_PASSWORD=//p'
	recover rewind "$first/patroni_env.conf" 's/^PATRONI_REWIND_PASSWORD=//p'
	recover restapi "$first/patroni_env.conf" 's/^PATRONI_RESTAPI_PASSWORD=//p'
	recover application "$first/patroni/application_password"
	@if(cluster.installs("role_passwords"))
	for role in ${new dev.pghaadvisor.component.DatabaseRoles(cluster.plan().inventory()).names()}; do
		recover "roles/$role" "$first/pg-ha/role_passwords" "s/^$role //p"
	done
	@endif
	@if(cluster.addOns().backedUp())
	recover backup-passphrase "$first/pgbackrest/conf.d/secrets.conf" 's/^repo1-cipher-pass=//p'
	@endif
	@if(cluster.addOns().s3())
	recover s3-key "$first/pgbackrest/conf.d/secrets.conf" 's/^repo1-s3-key=//p'
	recover s3-secret "$first/pgbackrest/conf.d/secrets.conf" 's/^repo1-s3-key-secret=//p'
	recover s3-ca.crt "$first/pgbackrest/trusted.crt" '/^Not used/!p'
	@elseif(cluster.addOns().backupHost() && !(cluster.second() && cluster.view().sharedBackupHost()))
	recover ${cluster.ofSite("backup")}-database.pem "$first/pgbackrest/own.pem"
	recover ${cluster.ofSite("backup")}-repository.pem hosts/${cluster.view().names(Role.PGBACKREST)}/etc/pgbackrest/own.pem
	@endif
	@if(cluster.existingEtcd())
	recover etcd/username "$first/patroni/etcd/environment" 's/\\\(.\)/\1/g; s/^PATRONI_ETCD3_USERNAME="\(.*\)"$/\1/p'
	recover etcd/password "$first/patroni/etcd/environment" 's/\\\(.\)/\1/g; s/^PATRONI_ETCD3_PASSWORD="\(.*\)"$/\1/p'
	recover etcd/ca.crt "$first/patroni/etcd/ca.crt" '1!p'
	recover etcd/client.key "$first/patroni/etcd/client.pem" '/BEGIN.* KEY/,/END.* KEY/p'
	recover etcd/client.crt "$first/patroni/etcd/client.pem" '/BEGIN CERT/,/END CERT/p'
	@endif
	@if(cluster.tls())
	[ -e requests/ca.crt ] || recover_authority ca "$first/pg-ha/tls/ca.crt"
	@if(!cluster.existingEtcd())
	recover_authority ${cluster.ofSite("etcd-ca")} "$first/pg-ha/tls/etcd-ca.crt"
	@endif
	@for(Certificate certificate : Certificate.of(cluster.plan()))
	recover certificates/${certificate.host()}-${certificate.fileName()} hosts/${certificate.host()}${certificate.file()}
	@endfor
	@endif
	@if(cluster.second())
	touch secrets/site-paired
	@else
	require_listed '^roles/'
	@endif
fi
