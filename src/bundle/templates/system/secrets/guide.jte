@param dev.pghaadvisor.bundle.Cluster cluster
!{boolean ansible = cluster.platform().installed();}
!{boolean backups = cluster.addOns().backedUp();}
!{var ssh = cluster.ssh();}
# The secrets of ${cluster.name()}

`sh prepare.sh` creates the passwords${cluster.tls() ? ", CAs and certificates" : ""} in `secrets/`, and copies them into `hosts/`. Keep a copy of the whole `secrets/` folder in a password manager or an encrypted backup, away from the cluster. Update it after each change, such as a new role or host.${cluster.paired() ? " Both sites share one `secrets/`, so start in the first site's folder." : ""}

## Share the folder

You can keep this folder in git. `.gitignore` leaves out `secrets/`, and the passwords and keys in `hosts/`. `.gitattributes` keeps the line endings, and folds the generated files in a review. Also commit `secrets.list`, in which `prepare.sh` writes the secrets' names.

In a clone, restore `secrets/`, and run `sh prepare.sh` before anything else. The script stops if a listed secret is missing. Pull before each change, because the hosts accept an older clone's settings and roles.

If git already tracks secrets, `prepare.sh` prints the command that removes them. They stay in the history, so replace them too.

## Start another cluster

A copy of this folder has this cluster's passwords and keys, so `prepare.sh` refuses to use them for a cluster with another name, or for one in which every database host has another address. If this cluster has moved to those addresses, run `sh prepare.sh --moved` once. For staging or any other cluster, unpack its own zip into a new folder. You can also copy `answers.yaml`, give it another cluster name and other addresses, and run the advisor's `bundle answers.yaml --output NEW_FOLDER`.

## If a host refuses

Installing the wrong passwords or CAs would lock the hosts out of their own cluster. Before it accepts any file, each host therefore compares the secrets in your folder with its own. It accepts a new secret only if its current one is recorded in `secrets/replaced/`. If a host refuses, none of its files have changed. Find your case below, and then repeat the installation.

- **Someone changed a secret from another copy of this folder.** Move your `secrets/` out of this folder, copy theirs here, and run `sh prepare.sh`.
- **You ran `sh prepare.sh` in a newly unpacked zip,** which created new secrets. Unpack the zip again, and run `sh prepare.sh --from OLD_DIR` there. OLD_DIR is the folder from which the cluster was last installed.
@if(ansible)
- **The host missed a password change,** for example because it was down. Run `ansible-playbook rotate.yml` again.
- **You want a new cluster on these hosts.** First [remove the old cluster from them](OPERATIONS.md#clean-up-the-hosts).
@else
- **You changed a password yourself, in PostgreSQL and in `secrets/`.** Save the old password as a file in `secrets/replaced/`, and run `sh prepare.sh`.
@endif
@if(cluster.tls())
- **You ran two steps of replacing the CAs without installing the first.** The hosts would reject each other's certificates, so [recover the installed secrets](#recover-lost-secrets) and start the replacement again.
@endif
- **No copy of the folder has the hosts' secrets.** [Recover them from the hosts](#recover-lost-secrets).

## Recover lost secrets

The hosts have the secrets${cluster.tls() ? ", apart from the CAs' keys" : ""}. PostgreSQL keeps running during these steps${backups ? ", and your backups stay readable" : ""}. If you can't start one of the hosts, read [If a host is dead](#if-a-host-is-dead) first. Start in a clone with the installed `answers.yaml`, and keep whatever is left of `secrets/`.${cluster.tls() ? " If your certificates are signed elsewhere, the folder also needs their root in `requests/ca.crt`." : ""}

@if(!ansible && !cluster.plan().inventory().databaseRoles().isEmpty())
No host has a file with your additional roles' passwords. First copy each from its application to `secrets/roles/NAME`. If one is gone, delete its line from `secrets.list`. You then get a new one, which you set with `\password NAME` in psql.

@endif
Run this on your machine. It copies the hosts' secrets into `hosts/`, and rebuilds `secrets/` from them. Any other value that was there moves to `secrets/unused/`.

```sh
@if(ansible)
ansible-playbook fetch-secrets.yml${cluster.paired() ? " && (cd second && ansible-playbook fetch-secrets.yml)" : ""} &&
@else
@for(var host : cluster.hosts())
@if(!host.secrets().isEmpty())
${ssh.copy(host.name(), "install.sh")} &&
${ssh.install(host.name(), "export", java.util.List.of())} &&
scp -r ${ssh.options(host.name())}${ssh.copyTo(host.name())}:exported-secrets/${host.name()} hosts/ &&
ssh -n ${ssh.options(host.name())}${ssh.to(host.name())} rm -r exported-secrets &&
@endif
@endfor
@endif
sh prepare.sh --recover
```

@if(cluster.tls())
If that says that a CA has no key, [replace the CAs](${ansible ? "OPERATIONS.md" : ""}#replace-the-cas). Until then, you can't add a host or renew a certificate. The first step restarts Patroni on each host${cluster.direct() ? "" : ", so HAProxy can close the sessions once"}. To return to your own CA, run `sh prepare.sh --ca DIR`${ansible ? " and `site.yml`" : ""} before the first step.

@endif
Finally, back up `secrets/`, and commit `secrets.list`.

@template.system.secrets.dead_host(cluster = cluster)
### If answers.yaml is lost too

Look for the zip, or for `generated-from.yaml`, which has the same answers. Otherwise, answer the questions again for the same design, with the cluster's name, hosts and addresses. `${cluster.platform().paths().patroni()}` on a database host has them, and its comments name the answers behind its settings.${cluster.tls() ? " If the certificates were signed elsewhere, save their root as `requests/ca.crt`." : ""}

Run the commands above in the new folder. ${ansible ? "Then `ansible-playbook --check --diff --tags files site.yml` shows how the files differ from the hosts'." : "Then copy each host's folder to it, where `sh install.sh check` names the files that differ."} Before you install anything, correct `answers.yaml` until you understand every difference. After each edit, run the advisor's `bundle --not-installed` and `sh prepare.sh`.

@if(!ansible && (cluster.tls() || cluster.addOns().backupHost()))
@template.system.secrets.guide_certificates(cluster = cluster)

@endif
@if(backups)
## Replace the backup passphrase

Only a new, empty repository can have another passphrase. The hosts accept one as long as this folder keeps the old one, which your earlier backups need.

@if(cluster.addOns().s3())
First move the cluster's backups to another place in the bucket, or enter another bucket and regenerate the files.
@else
First put the old backups aside, as root on ${cluster.paired() ? "each" : "the"} backup host: `cd /var/lib/pgbackrest && mkdir earlier && mv archive backup earlier/`.
@endif
${"\n"}Then run this on your machine:

```sh
mkdir -p secrets/replaced &&
mv secrets/backup-passphrase "secrets/replaced/backup-passphrase-$(date +%s)" &&
(umask 077; openssl rand -hex 24 >secrets/backup-passphrase) &&
sh prepare.sh
```

${ansible ? "`ansible-playbook site.yml`" + (cluster.paired() ? " in both folders" : "") + " then takes" : "Copy each host's folder to it, and run `sh install.sh files` there, which also replaces config files that you edited. Then run `sh install.sh finish` on every host. `systemctl start pg-ha-backup` on the " + (cluster.addOns().s3() ? "leader" : "backup host") + " takes"} the first new backup.
@endif
