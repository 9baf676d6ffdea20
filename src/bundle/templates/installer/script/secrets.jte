@import dev.pghaadvisor.bundle.view.TlsFiles
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.plan.network.Urls
@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean etcd = cluster.tls() && !cluster.existingEtcd();}
@template.system.secrets.check(tls = cluster.tls())
refuse_other_secrets() {
	check_secrets "$(describe_secrets "$folder")"
	refuse_if_any
}

list_secrets() {
${cluster.byHost("installer/script/secret_paths")}
}

# The login user could read these copies without sudo. A whole zip is the administrator's own folder, which stays.
delete_copied_secrets() {
	if [ "$folder" = "./$host" ]; then
		for file in $(list_secrets); do rm -f "$folder$file"; done
	elif [ "$verb" != files ]; then
		note "$PWD has the passwords and keys of every host. Keep that folder on your own machine, and delete it here"
	fi
}

# The user who ran sudo fetches the copies with scp.
export_secrets() {
	rm -rf exported-secrets
	mkdir -m 700 exported-secrets
	for file in $(list_secrets); do install -D -m 600 "$file" "exported-secrets/$host$file"; done
	chown -R "@raw${SUDO_UID:-0}@endraw" exported-secrets
}

# etcd reads its certificate for every connection, so it must never see half a file.
replace_certificate() {
	case $4 in
	*.pem | *.crt)
		! cmp -s "$folder$4" "$4" || return 0
		install -o "$1" -g "$2" -m "$3" "$folder$4" "$4.new"
		mv "$4.new" "$4"
		;;
	esac
}

@if(!cluster.existingEtcd())
# Asks this host's etcd member, never through a proxy.
ask_etcd() {
	NO_PROXY='*' ETCDCTL_API=3 ${etcd ? "ETCDCTL_CACERT=" + TlsFiles.ETCD_CA + " ETCDCTL_CERT=" + TlsFiles.ETCD + " ETCDCTL_KEY=" + TlsFiles.ETCD + " " : ""}\
		ETCDCTL_ENDPOINTS=${cluster.urls().etcd(Urls.LOOPBACK)} etcdctl "$@"
}

@endif
@if(cluster.tls())
@template.system.tls.reread(host = cluster.view(), address = "$address")
@template.system.tls.shows(address = "$address")
@endif
install_certificates() {
	each_file replace_certificate
	@if(cluster.tls())
	trust_added_ca || fail "Patroni doesn't respond after its restart: read journalctl -u patroni, and repeat this command"
	@endif
	for service in $services; do
		case $service in
		@if(etcd)
		etcd)
			# etcd only reads its CAs at the start. It can't spare this member while another one is down, unless you
			# have removed that one.
			await etcd ask_etcd endpoint health --cluster
			systemctl restart etcd
			await etcd ask_etcd endpoint health --cluster
			;;
		@endif
		patroni)
			systemctl try-reload-or-restart patroni${cluster.addOns().pooled() ? " pgbouncer" : ""}
			@if(cluster.tls())
			# A reload only sends a signal. The next host must wait until this one has taken its certificate.
			await patroni shows ${TlsFiles.HOST} ${Ports.PATRONI}
			await patroni shows ${TlsFiles.HOST} ${Ports.POSTGRESQL} -starttls postgres
			@if(cluster.addOns().pooled())
			! systemctl -q is-active pgbouncer || await pgbouncer shows ${TlsFiles.HOST} ${Ports.PGBOUNCER} -starttls postgres
			@endif
			@endif
			;;
		haproxy) systemctl try-reload-or-restart haproxy ;;
		pgbackrest) systemctl try-restart pgbackrest ;;
		esac
	done
}
