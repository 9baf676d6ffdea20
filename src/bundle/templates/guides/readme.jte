@import java.util.List
@import dev.pghaadvisor.plan.OtherSite
@import dev.pghaadvisor.plan.inventory.InventoryFields
@import dev.pghaadvisor.component.system.Packages
@import dev.pghaadvisor.plan.network.Ports
@import dev.pghaadvisor.bundle.HostFiles
@import dev.pghaadvisor.plan.settings.ImportMethod
@param dev.pghaadvisor.bundle.Cluster cluster
# ${cluster.name()}: PostgreSQL ${cluster.platform().postgresql()} ${cluster.single() ? "on " + (cluster.hasStandbyServer() ? "two servers" : "one server") : "with high availability"}

@template.system.secrets.owned()
| host | address | runs |
|---|---|---|
@for(HostFiles host : cluster.hosts())
| ${host.name()} | ${host.address()} | ${String.join(", ", host.view().roles())}${host.view().inSite()} |
@endfor
@for(var host : OtherSite.of(cluster.plan()).filter((other) -> !cluster.second()).map(OtherSite::machines).orElse(List.of()))
| ${host.name().value()} | ${host.address().value()} | part of the standby |
@endfor


@template.guides.example_hosts(cluster = cluster)

@if(cluster.single())
**There is no automatic failover.** If ${cluster.firstDatabase()} fails, the database is down until ${cluster.hasStandbyServer() ? "you promote the second server" : "you repair or restore it"}. You can [get automatic failover](OPERATIONS.md#get-automatic-failover) later.

@endif
@if(!cluster.tls())
**Traffic between the hosts is not encrypted.** Keep it on a network you trust.

@endif
@if(!cluster.addOns().backedUp())
**Backups aren't configured.** ${cluster.single() ? "One mistake can destroy your data, so set" : "Mistakes are replicated immediately, so set"} up backups before you store real data.

@endif
@template.guides.memory(cluster = cluster)
@if(cluster.plan().inventory().wasSimple())
**This cluster started in the simple design.** To move it to the full one, run `reshape.yml` as described in [Change the hosts](OPERATIONS.md#change-the-hosts). Port ${Ports.POSTGRESQL}${cluster.addOns().pooled() ? " and port " + Ports.PGBOUNCER : ""} on the VIP will keep working.

@endif
@if(cluster.paired())
**The standby's files are in `second/`.** Install this cluster first, then follow [STANDBY.md](STANDBY.md).

@endif
@if(dev.pghaadvisor.plan.KeptServer.of(cluster.plan()).isPresent())
**${cluster.view().text(InventoryFields.KEPT_HOST)} is your existing server.** Follow [Keep your server](IMPORT.md#keep-your-server), which replaces the two commands under Install.

@elseif(cluster.plan().advice().settings().value(ImportMethod.CHOICE) != ImportMethod.NONE && !cluster.second())
**To move your database in,** install this cluster on new hosts, leave it empty and follow [IMPORT.md](IMPORT.md).

@endif
@template.guides.unmet(cluster = cluster)
@template.guides.design_files(cluster = cluster)

## Install

If the cluster already runs, [change it](OPERATIONS.md#change-settings) instead.@if(!cluster.second())${" "}@template.guides.how_to_change()@endif

@for(var warning : Packages.warnings(cluster.platform()))**${warning.message()}** @endforYou need ${cluster.platform().title()} on every host, and `openssl` and `ansible-core` ${cluster.platform().oldestAnsible(cluster.tls())} or later on your machine. Check the [requirements](INSTALL.md#before-you-start) first, because you can't change the locale later. They also list the disks to mount@for(var disk : cluster.disks().keySet())${disk.separate() ? ", with a separate one at `" + disk.folder() + "`" : ""}@endfor.

Run the commands from this folder. ${cluster.hosts().stream().allMatch((host) -> cluster.ssh().user(host.name()) != null) ? "The playbooks log in as the SSH users in `inventory.yml`. Add `-K` if sudo needs a password." : "The playbooks log in over SSH, so add `-u root`, or `-u USER -b -K` for sudo."} All times are estimates.

@if(cluster.addOns().s3())
**First save the bucket's access key.** Run `mkdir secrets`, then save the key's ID as `secrets/s3-key` and its secret as `secrets/s3-secret`.

@endif
@if(cluster.existingEtcd())
@template.guides.etcd_credentials(cluster = cluster)

@endif
Create the passwords${cluster.tls() ? " and certificates" : ""} in `secrets/` (a few seconds). Keep this folder private.

    sh prepare.sh

Install and start the cluster (2–6 minutes). If a task fails, fix the problem and rerun the playbook.

    ansible-playbook site.yml

@if(cluster.plan().balancer() != null)
Then [configure the load balancer](INSTALL.md#3-configure-the-load-balancer). The playbooks don't set it up or test it.

@endif
## Check

Check the cluster (about 1 minute). Every host must show `unreachable=0` and `failed=0`.

    ansible-playbook verify.yml

@template.guides.who_connects(cluster = cluster)${" "}Copy only `secrets/application`${cluster.tls() ? " and `secrets/ca.crt`" : ""} to an application server, then connect from there (1 second).${cluster.plan().balancer() != null && cluster.entryPoint().unnamed() ? " Replace `BALANCER` with the load balancer's address." : ""} On the leader, the query returns `f`.

    PGPASSWORD=$(cat secrets/application) psql "${cluster.entryPoint().libpqHosts()} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=${cluster.entryPoint().connectSeconds()} target_session_attrs=read-write${cluster.entryPoint().libpqTls()}" -c "SELECT pg_is_in_recovery()"

@if(cluster.addOns().pooled() && cluster.plan().inventory().get(InventoryFields.DATABASE_ROLES).stream().anyMatch((role) -> role.createdb() || role.maintenance()))
**Applications that create databases or connect to `postgres` must use port ${cluster.plan().unpooled().port()},** which bypasses the pooler.

@endif
@if(cluster.single())
Before you go live, reboot the server and run `verify.yml` again.

@else
Test a switchover (1–2 minutes). Open connections drop once.

    ansible-playbook drill.yml

Test a failover before you go live (2–5 minutes). **This resets the leader's host.**

    ansible-playbook drill.yml -e drill=poweroff -e really=yes

@endif
@template.guides.playbooks(cluster = cluster)

@template.guides.automatic(cluster = cluster)
@template.guides.installed(cluster = cluster)

## Next

- [Connect your application](CONNECT.md): settings for each driver${cluster.direct() ? "" : ", and [reads on port " + Ports.HAPROXY_READ + "](INSTALL.md#connect-your-applications)"}
- [INSTALL.md](INSTALL.md): each step in detail, installing without Ansible
- [OPERATIONS.md](OPERATIONS.md): every task, such as a reboot or a new role
- [TROUBLESHOOTING.md](TROUBLESHOOTING.md): problems and known bugs, by symptom
- `report.html` explains this design.
