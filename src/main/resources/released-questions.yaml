# Every release wrote an answer to each of its questions into answers.yaml, so a gap there is an edit.
# A release asked its own questions and those of the releases above it. Its rules are the rulesVersion of its files.
- { release: "first", rules: "ee46639e30328091", added: [criticality, workload, write-load, connections, availability, rto, rpo, read-scaling, routing, drivers, failover-errors, host-failures, failure-domains, sites, network, hosts, team, storage, platform] }
- { release: "second", rules: "12d43e4bcb87610e", added: [work, read-age, read-fallback, watchdog, encryption, logging] }
- { release: "third", rules: "8264e31983a17d12", added: [extensions, without-standby, reporting, pooler, backups, load-balancer, etcd, monitoring, postgresql, packages] }
- { release: "fourth", rules: "04795f6aea253c13", added: [existing-data] }
- { release: "fifth", rules: "e987fc6a48b9a0a3", added: [replication, second-site] }
- { release: "2026.12", rules: "ae220ea7b0ec1508", added: [] }
- { release: "2026.12.1", rules: "f615c6be72fa68a4", added: [] }
- { release: "2027.1", rules: "07e87d411e75fb31", added: [layers] }
- { release: "2027.1.1", rules: "40a94a4d6cc4becd", added: [] }
- { release: "2027.1.2", rules: "a148214a73009177", added: [] }
- { release: "2027.1.3", rules: "4d49722e36244124", added: [] }
- { release: "2027.1.4", rules: "3d23d4c4c65ee511", added: [] }
- { release: "2027.1.5", rules: "c4b79c0bd166b176", added: [] }
