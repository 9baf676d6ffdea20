# A second cluster that follows the first, and that a person promotes.
settings:
  - setting: standby
    values: [none, server, site]
    default: none
    because: One cluster holds all copies of the data.
    sources: [judgement]
  - setting: standby-size
    values: [same, three, one]
    default: same
    because: A second site with the same layout gives the same protection after a takeover.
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
  - id: limited-hosts-get-a-standby-server
    when: { sites: [two, distant], hosts: [two-and-witness, three, five], second-site: [by-need] }
    then: { set: { standby-size: one } }
    because: Two clusters need at least six hosts, so the second site gets one server.
    sources: [judgement]
  - id: second-site-has-one-server
    when: { second-site: [one] }
    then: { set: { standby-size: one } }
    because: You have one server in the second site.
    sources: [judgement]
  - id: second-site-has-three-hosts
    when: { second-site: [three] }
    then: { set: { standby-size: three } }
    because: You have three hosts in the second site.
    sources: [judgement]
