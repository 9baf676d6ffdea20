@param dev.pghaadvisor.bundle.Cluster cluster
@if(cluster.tls())
## Use your company's CA

Before the installation, run one of these commands instead of `sh prepare.sh`. etcd always keeps its own CA, because any certificate from that CA can control the cluster.

- **If you have the CA's key,** run `sh prepare.sh --ca DIR`. DIR must contain `ca.key` without a passphrase, and `ca.crt` with the CA's certificate first and the root last. On a running cluster, this command replaces `--new-ca` in [Replace the CAs](#replace-the-cas).
- **If someone else signs,** run `sh prepare.sh --csr`. It writes the requests to `requests/`, and lists the files that it expects back. Save those, and repeat the command.

@endif
## Renew the certificates

Watch their expiry, because nothing on the hosts warns you.

| certificates | expire after | to renew them |
|---|---|---|
@if(cluster.tls())
| from the CAs that `prepare.sh` created | 10 years, with those CAs | [Replace the CAs](#replace-the-cas). |
| from your own CA | 13 months | `sh prepare.sh --renew` |
| signed elsewhere | the time that their CA chose | `sh prepare.sh --csr`, before and after signing |
@endif
@if(cluster.addOns().backupHost())
| pgBackRest's | 10 years | `rm secrets/backup-*.pem && sh prepare.sh` |
@endif

${""}
### Install the certificates

Run this on your machine. On one host at a time, it restarts etcd and reloads the other services. PostgreSQL keeps running.${cluster.direct() ? "" : " HAProxy closes its existing sessions 30 minutes later."}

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
