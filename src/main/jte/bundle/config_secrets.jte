@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean etcd = cluster.tls() && !cluster.existingEtcd();}
@template.bundle.secrets_check(tls = cluster.tls())
refuse_other_secrets() {
	check_secrets "$(describe_secrets "$folder")"
	refuse_if_any
}

list_secrets() {
${cluster.byHost("config_secret_paths")}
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

@if(etcd)
etcd_is_whole() {
	@for(var endpoint : cluster.view().etcd().endpoints())
	${cluster.view().curlToEtcd()} -fsS -m 5 https://${endpoint.hostAndPort()}/health || return
	@endfor
}

@endif
@if(cluster.tls())
@template.tls.reread(host = cluster.view(), address = "$address")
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
			# etcd only reads its CAs at the start. It can't spare this member while another one is down.
			await etcd etcd_is_whole
			systemctl restart etcd
			await etcd etcd_is_whole
			;;
		@endif
		patroni) systemctl try-reload-or-restart patroni${cluster.addOns().pooled() ? " pgbouncer" : ""} ;;
		haproxy) systemctl try-reload-or-restart haproxy ;;
		pgbackrest) systemctl try-restart pgbackrest ;;
		esac
	done
}
