# The weights that earlier releases used to choose a design. The answers.yaml files from those releases don't
# record the design. A positive weight favours the full design, and a negative weight favours the simple design.
# Never change these values, because running clusters depend on them.
ee46639e30328091:
- { require: full, when: { criticality: [mission-critical] } }
- { require: full, when: { criticality: [revenue] } }
- { require: full, when: { availability: ["99.99", "99.999"] } }
- { require: full, when: { read-scaling: [now] } }
- { require: full, when: { routing: [advanced] } }
- { require: full, when: { failover-errors: [not-tolerated] } }
- { require: full, when: { host-failures: [two] } }
- { weight: -4, when: { criticality: [lab] } }
- { weight: -2, when: { criticality: [internal] } }
- { weight: 2, when: { criticality: [business] } }
- { weight: -1, when: { availability: [best-effort] } }
- { weight: 2, when: { availability: ["99.95"] } }
- { weight: -2, when: { failover-errors: [tolerated] } }
- { weight: 2, when: { read-scaling: [planned] } }
- { weight: 1, when: { routing: [pooling] } }
- { weight: 1, when: { rto: [30s] } }
- { weight: -1, when: { workload: [small] } }
- { weight: 1, when: { workload: [large] } }
- { weight: 2, when: { write-load: [heavy] } }
- { weight: 2, when: { storage: [hdd] } }
- { weight: -2, when: { team: [none] } }
- { weight: -3, when: { hosts: [three] } }
12d43e4bcb87610e:
- { require: full, when: { read-scaling: [now], network: [same-l2, other-cloud], drivers: [single-host, unknown] } }
- { require: full, when: { read-scaling: [now], network: [azure], drivers: [single-host, unknown] } }
- { require: full, when: { routing: [advanced] } }
- { require: full, when: { routing: [pooling] } }
- { require: full, when: { failover-errors: [not-tolerated] } }
- { suffice: simple, when: { drivers: [multi-host] } }
- { suffice: simple, when: { network: [aws, azure, gcp, routed], drivers: [single-host, unknown] } }
- { weight: 9, when: { criticality: [mission-critical], hosts: [five, eight-or-more], team: [generalist, dba-on-call] } }
- { weight: 9, when: { availability: ["99.99", "99.999"], hosts: [five, eight-or-more], team: [generalist, dba-on-call] } }
- { weight: 4, when: { criticality: [revenue], hosts: [five, eight-or-more], team: [generalist, dba-on-call] } }
- { weight: -4, when: { criticality: [lab] } }
- { weight: -2, when: { criticality: [internal] } }
- { weight: -1, when: { criticality: [business] } }
- { weight: -1, when: { availability: [best-effort] } }
- { weight: 6, when: { availability: ["99.95", "99.99", "99.999"], team: [generalist], network: [same-l2, other-cloud], drivers: [single-host, unknown], failure-domains: [separate, unknown] } }
- { weight: -2, when: { failover-errors: [tolerated] } }
- { weight: 2, when: { read-scaling: [planned] } }
- { weight: -2, when: { team: [none] } }
- { weight: -2, when: { hosts: [two-and-witness, three] } }
