# Metrics, alerts and a dashboard.
questions:
  - section: environment
    after: team
    id: monitoring
    kind: circumstance
    text: Should the files include monitoring?
    why: A cluster hides its first failure from users, so without alerts you only notice the second.
    options:
      - { id: none, label: "No", meaning: "You set up your own checks." }
      - { id: prometheus, label: For Prometheus, meaning: "Exporters, alert rules and a Grafana dashboard, with new values every 15 s." }
    default: none
    not-sure: { option: none, because: "You can add it to a running cluster later." }
settings:
  - setting: exporters
    values: ["off", "on"]
    default: "off"
    because: You didn't ask for monitoring.
    sources: [prometheus]
rules:
  - id: prometheus-reads-metrics
    when: { monitoring: [prometheus] }
    then: { set: { exporters: "on" }, warn: { message: "Most metrics travel unencrypted.", change: "Enter only your Prometheus servers as monitoring subnets." } }
    because: Only the firewall protects the exporters. Metrics contain names, settings and counters, but no table data.
    sources: [prometheus]
