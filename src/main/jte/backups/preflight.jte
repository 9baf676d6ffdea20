@import dev.pghaadvisor.bundle.HostFiles
@param HostFiles host
@if(host.packages().contains("pgbackrest"))
@template.bundle.foreign(program = "pgBackRest", files = "/etc/pgbackrest.conf /etc/pgbackrest/pgbackrest.conf")
@endif
