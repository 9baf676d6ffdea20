# Each entry lists answers that trigger the rule and answers that don't. All other answers keep
# their defaults.
- rule: reads-need-a-read-pool
  fires: { read-scaling: now }
  does-not-fire: { read-scaling: planned }
- rule: traffic-control-needs-a-router
  fires: { routing: advanced }
  does-not-fire: { routing: pooling }
- rule: intolerant-clients-get-full
  fires: { failover-errors: not-tolerated }
  does-not-fire: { failover-errors: retried }
- rule: lab-favours-simple
  fires: { criticality: lab }
  does-not-fire: { criticality: internal }
- rule: internal-favours-simple
  fires: { criticality: internal }
  does-not-fire: { criticality: lab }
- rule: best-effort-favours-simple
  fires: { availability: best-effort }
  does-not-fire: { availability: "99.9" }
- rule: tolerant-clients-favour-simple
  fires: { failover-errors: tolerated }
  does-not-fire: { failover-errors: retried }
- rule: planned-reads-favour-full
  fires: { read-scaling: planned }
  does-not-fire: { read-scaling: none }
- rule: nobody-on-duty-favours-simple
  fires: { team: none }
  does-not-fire: { team: generalist }
- rule: two-hosts-have-no-quorum
  fires: { hosts: two }
  does-not-fire: { hosts: three }
- rule: two-failures-need-more-hosts
  fires: { host-failures: two, hosts: two-and-witness }
  does-not-fire: { host-failures: two, hosts: five }
- rule: mission-critical-favours-full
  fires: { criticality: mission-critical, hosts: three }
  does-not-fire: { criticality: revenue }
- rule: revenue-favours-full
  fires: { criticality: revenue, hosts: three }
  does-not-fire: { criticality: business }
- rule: strict-sla-favours-full
  fires: { availability: "99.95", hosts: three, team: dba-on-call }
  does-not-fire: { availability: "99.9" }
- rule: drivers-need-no-router
  fires: { drivers: multi-host }
  does-not-fire: { drivers: unknown }
- rule: drivers-in-a-cloud
  fires: { drivers: multi-host, criticality: revenue, network: aws }
  does-not-fire: { drivers: multi-host, criticality: revenue, network: same-l2 }
- rule: drivers-on-azure
  fires: { drivers: multi-host, criticality: revenue, network: azure }
  does-not-fire: { drivers: multi-host, criticality: revenue, network: azure, read-scaling: now }
- rule: drivers-beside-a-balancer
  fires: { drivers: multi-host, criticality: revenue, load-balancer: existing }
  does-not-fire: { drivers: multi-host, criticality: revenue, load-balancer: none }
- rule: drivers-leave-gaps
  fires: { drivers: multi-host, criticality: mission-critical }
  does-not-fire: { drivers: multi-host, criticality: business }
- rule: a-balancer-needs-no-router
  fires: { network: aws, drivers: single-host }
  does-not-fire: { network: openstack, drivers: single-host }
- rule: kubernetes-takes-an-operator
  fires: { platform: kubernetes }
  does-not-fire: { platform: debian-12 }
- rule: azure-reads-need-a-read-pool
  fires: { read-scaling: now, network: azure }
  does-not-fire: { read-scaling: now, network: gcp }
- rule: routed-needs-haproxy
  fires: { network: routed, load-balancer: none, drivers: single-host }
  does-not-fire: { network: routed, load-balancer: existing, drivers: single-host }
- rule: own-balancer-needs-no-router
  fires: { network: same-l2, load-balancer: existing, drivers: single-host }
  does-not-fire: { network: same-l2, load-balancer: none, drivers: single-host }
- rule: two-hosts-survive-one-failure
  fires: { hosts: two, etcd: existing, host-failures: two }
  does-not-fire: { hosts: two, etcd: existing, host-failures: one }
- rule: two-servers-need-playbooks
  fires: { hosts: two, platform: rhel-9 }
  does-not-fire: { hosts: two, etcd: existing, platform: rhel-9 }
- rule: two-hosts-need-your-etcd
  fires: { hosts: two, etcd: existing, platform: debian-12 }
  does-not-fire: { hosts: two, etcd: none }
- rule: one-host-has-no-failover
  fires: { hosts: one }
  does-not-fire: { hosts: two }
- rule: one-host-survives-no-failure
  fires: { hosts: one, host-failures: two }
  does-not-fire: { hosts: one }
- rule: business-favours-full
  fires: { criticality: business }
  does-not-fire: { criticality: internal }
- rule: large-workload-favours-full
  fires: { workload: large }
  does-not-fire: { workload: small }
- rule: planned-reads-need-a-read-port
  fires: { read-scaling: planned }
  does-not-fire: { read-scaling: planned, drivers: multi-host }
- rule: an-hour-needs-no-proxy
  fires: { rto: hour, failover-errors: tolerated }
  does-not-fire: { rto: minutes, failover-errors: tolerated }
- rule: an-hour-outweighs-the-sla
  fires: { rto: hour, failover-errors: tolerated, criticality: internal, availability: "99.95" }
  does-not-fire: { rto: hour, failover-errors: tolerated, criticality: internal }
- rule: an-hour-outweighs-planned-reads
  fires: { rto: hour, failover-errors: tolerated, criticality: internal, read-scaling: planned }
  does-not-fire: { rto: hour, criticality: internal, read-scaling: planned }
