@param dev.pghaadvisor.bundle.Cluster cluster
## Certificates

@if(cluster.second())
Run `prepare.sh` and `renew.yml` in the folder above. After each step, also run `site.yml` in this folder.

@endif
### Renew certificates

Certificates are valid for as long as the CAs that sign them: ten years from the first `sh prepare.sh`. You don't need to renew them before then. Every host checks its certificates daily, and `pg-ha-certificates.service` starts failing 30 days before they expire. Have your monitoring report failed units. When this unit starts failing, [replace the CAs](#replace-the-cas).

Apple's TLS library rejects certificates that are valid for more than 825 days. If clients use that library, supply your own CA.

**Certificates signed by your own CA** expire after 13 months, and then the cluster stops working. Run `ansible-playbook renew.yml` once a year. The playbook renews certificates one host at a time, and restarts etcd but not PostgreSQL. If a host is down:

1. `sh prepare.sh --renew`
2. `ansible-playbook --tags files --limit '!HOST' site.yml`
3. Run `systemctl reload patroni` on every database host that is up.
4. When HOST is back: `ansible-playbook site.yml`

For certificates signed elsewhere, [repeat the signing steps](#use-certificates-signed-elsewhere).

### Recover from expired certificates

Once the certificates have expired, the hosts reject each other${cluster.direct() ? "" : ", HAProxy closes every session"}, and the playbooks' health checks fail.

1. `sh prepare.sh --renew`
2. `ansible-playbook --tags files site.yml`
3. As root, run `systemctl reload patroni` on every database host${cluster.direct() ? "" : " and `systemctl reload haproxy` on every HAProxy host"}.
4. `ansible-playbook site.yml`

### Replace the CAs

Take these steps in order. Each step renews all certificates.${cluster.direct() ? "" : " Each step also reloads HAProxy, which closes existing sessions 30 minutes later (`hard-stop-after`)."}

1. `ansible-playbook renew.yml -e ca=new`
2. Give every application the new `secrets/ca.crt`.
3. `ansible-playbook renew.yml -e ca=use`
4. `ansible-playbook renew.yml -e ca=drop`

Without Ansible, run `sh prepare.sh --new-ca`, `--use-ca` and `--drop-ca`. After each step, run `sh install.sh` on every host.
${cluster.captured("renew")}
### Use your own CA

Run `sh prepare.sh --ca DIR` instead of `sh prepare.sh`. DIR must contain `ca.crt` and an unencrypted `ca.key`. In `ca.crt`, put the CA's certificate first, then any intermediates, then the root. Both files are copied to `secrets/ca.pem`. On a running cluster, run `ansible-playbook site.yml` next, then `renew.yml -e ca=use` and `renew.yml -e ca=drop`. etcd keeps a separate CA, because any certificate from that CA grants write access to etcd. [Renew the certificates](#renew-certificates) once a year.

### Use certificates signed elsewhere

Run `sh prepare.sh --csr` instead of `sh prepare.sh`. The script creates `requests/HOST.csr` and lists the signed files it expects. Save the files under those names and run the same command again. The certificates must be valid for server and client authentication, and for every name in the request. Before the certificates expire, repeat both steps and run `ansible-playbook site.yml`. `renew.yml` renews etcd's own certificates.

To switch a running cluster to these certificates:

1. Put the new root into `requests/ca.crt` and run `ansible-playbook renew.yml`, so that all hosts trust both roots.
2. Run `sh prepare.sh --csr` twice, as above, then `ansible-playbook site.yml`.
3. Run `rm secrets/ca.pem` and `ansible-playbook renew.yml`, then `systemctl reload patroni` on every database host.
