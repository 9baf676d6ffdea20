@param dev.pghaadvisor.bundle.Cluster cluster
- **Data directory**: databases and WAL are in `/var/lib/postgresql/${cluster.platform().postgresql()}/patroni`.
- **Locale**: `${cluster.plan().inventory().locale().name()}` with UTF-8${cluster.plan().inventory().locale().builtIn() ? ", which sorts by code point" : ""}. You can't change it later. For another one, set `locale` in the inventory of `answers.yaml`, and generate the files again.${cluster.plan().inventory().locale().builtIn() ? "" : " A new version of the C library can sort differently, so keep all hosts on one OS release."}
@if(!cluster.plan().inventory().get(dev.pghaadvisor.plan.inventory.InventoryFields.EXTENSION_PACKAGES).isEmpty())
- **Extensions**: every database host gets your extension packages. Most extensions need a superuser, so create each one on the leader: `runuser -u postgres -- psql -p 5432 ${cluster.database()} -c 'CREATE EXTENSION NAME'`. pgvector's name there is `vector`.
@endif
