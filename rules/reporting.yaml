# A dedicated replica that serves long-running reports and is never promoted.
questions:
  - section: read-scaling
    after: read-fallback
    id: reporting
    kind: circumstance
    later: reload
    text: Do long reports need their own replica?
    why: A replica can pause its updates for a report, but then it's too far behind to take over.
    options:
      - { id: none, label: "No", meaning: "Every replica can become the leader." }
      - { id: replica, label: "Yes", meaning: "The last database host runs reports lasting up to 4 hours, and never becomes the leader." }
    default: none
    not-sure: { option: none, because: "You can add a reporting replica to a running cluster later." }
settings:
  - setting: reporting-replica
    values: ["off", "on"]
    default: "off"
    because: Every replica can become the leader.
    sources: [patroni-yaml]
rules:
  - id: reporting-replica-was-asked-for
    when: { failover: [automatic], reporting: [replica], host-failures: [one] }
    then: { set: { reporting-replica: "on" } }
    because: Pausing replay for reports would delay a failover, so the reporting replica is never promoted. Patroni 5 never lets it confirm commits either.
    sources: [patroni-yaml, postgresql-hot-standby]
  - id: reporting-replica-by-hand
    denies: reporting
    when: { failover: [automatic], reporting: [replica], host-failures: [two] }
    then: { warn: { message: "Not included: a reporting replica.", change: "Add another Patroni member with the tags nofailover, nosync and noloadbalance." } }
    because: For this cluster to survive two failures, every replica must be able to take over.
    sources: [patroni-yaml]
