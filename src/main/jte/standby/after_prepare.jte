@param dev.pghaadvisor.bundle.Cluster cluster
set --
[ -z "$verb" ] || set -- "$verb"
[ -z "$old" ] || [ ! -d "$old/second/secrets" ] || set -- --from "$old/second"
@if(cluster.tls())
[ -z "$yours" ] || set -- --ca "$yours"
@endif
PG_HA_FIRST_SITE=yes sh second/prepare.sh "$@"
