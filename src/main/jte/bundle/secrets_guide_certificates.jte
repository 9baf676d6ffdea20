@param dev.pghaadvisor.bundle.Cluster cluster
## Renew the certificates

Watch their expiry, because nothing on the hosts warns you.

| certificates | expire after | to renew them |
|---|---|---|
@if(cluster.tls())
| from the CAs that `prepare.sh` created | 10 years, with those CAs | [Replace the CAs](#replace-the-cas). |
| from your own CA | 13 months | `sh prepare.sh --renew` |
@endif
@if(cluster.addOns().backupHost())
| pgBackRest's | 10 years | `rm secrets/backup-*.pem && sh prepare.sh` |
@endif

${""}
### Install the certificates

Run this on your machine. On one host at a time, it restarts etcd and reloads the other services. PostgreSQL keeps running.${cluster.direct() ? "" : " HAProxy closes its existing sessions 30 minutes later."} Afterwards, delete the copied folders from the hosts.

```sh
@for(var host : cluster.hosts())
${cluster.ssh().copy(host.name())} &&
${cluster.ssh().install(host.name(), "certificates", java.util.List.of())} &&
@endfor
echo "Every host has the certificates."
```

@if(cluster.tls())
### Replace the CAs

1. Run `sh prepare.sh --new-ca`, and [install the certificates](#install-the-certificates). The hosts then trust the old and the new CAs.
2. Give every application the new `secrets/ca.crt`.
3. Run `sh prepare.sh --use-ca`, and install the certificates. Applications without the new file can no longer connect.
4. Run `sh prepare.sh --drop-ca`, and install the certificates.
@endif
