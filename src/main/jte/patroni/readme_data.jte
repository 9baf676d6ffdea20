@import dev.pghaadvisor.component.patroni.SizeConcerns
@param dev.pghaadvisor.bundle.Cluster cluster
!{var memory = SizeConcerns.memory(cluster.plan());}
@if(memory.isPresent())
- **Not enough memory for all connections.** ${memory.get().message()} ${memory.get().change()}
@endif
- **Data directory**: databases and WAL are in `/var/lib/postgresql/${cluster.platform().postgresql()}/patroni`. To use a dedicated disk, mount it at `/var/lib/postgresql` before you install anything.
- **Locale**: UTF-8, sorted by code point (`C.UTF-8`). You can't change the locale later. To use another locale, edit `initdb` in each `hosts/*/etc/patroni/config.yml` after step 1. The locale must exist on every database host. Only `C.UTF-8` was tested.
