# A second cluster that follows the first, and that a person promotes.
settings:
  - setting: standby
    values: [none, server, site]
    default: none
    because: One cluster holds all copies of the data.
    sources: [judgement]
rules:
  - id: second-server-is-a-standby
    when: { hosts: [two], etcd: [none] }
    then: { set: { standby: server } }
    because: Two servers have no majority when one fails, so a person promotes the second.
    sources: [etcd-faq, postgresql-warm-standby]
  - id: second-site-is-a-standby
    when: { sites: [two, distant], hosts: [two-and-witness, three, five, eight-or-more] }
    then: { set: { standby: site } }
    because: The second site can't tell a failed site from a broken link, so it has its own etcd and a person promotes it.
    sources: [patroni-multi-dc]
