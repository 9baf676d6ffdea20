# Metrics, alerts and a dashboard.
questions:
  - section: environment
    after: team
    id: monitoring
    kind: circumstance
    later: install
    helps: [{ with: [availability], options: [prometheus], cost: 2 }]
    text: Should the files include monitoring?
    why: Without alerts, a failure can go unnoticed until a second failure takes the cluster down.
    options:
      - { id: none, label: "No", meaning: "You set up your own checks." }
      - { id: prometheus, label: For Prometheus, meaning: "Exporters, alert rules and a Grafana dashboard, updated every 15 s." }
    default: none
    not-sure: { option: none, because: "You can add monitoring to a running cluster later." }
settings:
  - setting: exporters
    values: ["off", "on"]
    default: "off"
    because: You didn't ask for monitoring.
    sources: [prometheus]
rules:
  - id: prometheus-reads-metrics
    when: { monitoring: [prometheus] }
    then: { set: { exporters: "on" }, warn: { message: "Most metrics are sent unencrypted.", change: "Limit the monitoring subnets to your Prometheus servers.", harm: note } }
    because: Only the firewall protects the exporters. Metrics contain names, settings and counters, but no table data.
    sources: [prometheus]
  - id: monitoring-by-hand
    when: { failover: [automatic], monitoring: [none], criticality: [business, revenue, mission-critical] }
    then: { warn: { message: "Not included: alerts for a failed replica or a full disk.", change: "Set up your own checks. For Debian and Ubuntu, we can generate them for Prometheus.", harm: serious, fix: { monitoring: prometheus } } }
    because: The cluster survives the first failure silently. Without an alert, you find out when further failures take it down.
    sources: [judgement]
  - id: server-monitoring-by-hand
    when: { failover: [manual], monitoring: [none], criticality: [business, revenue, mission-critical] }
    then: { warn: { message: "Not included: alerts for a failed server or a full disk.", change: "Set up your own checks. For Debian and Ubuntu, we can generate them for Prometheus.", harm: serious, fix: { monitoring: prometheus } } }
    because: No host takes over automatically, so an outage lasts until a person notices it.
    sources: [judgement]
