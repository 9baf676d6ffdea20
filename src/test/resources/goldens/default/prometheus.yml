# Configuration for your Prometheus server. Use this file as it is, or add its entries to your
# existing configuration.
rule_files:
  # A copy of alerts.yml.
  - /etc/prometheus/main-alerts.yml

scrape_configs:
  - job_name: main-node
    # The alerts assume this interval.
    scrape_interval: 15s
    static_configs:
      - targets: ["192.0.2.11:9100"]
        labels: {cluster: "main", host: "pg1", program: node}
      - targets: ["192.0.2.12:9100"]
        labels: {cluster: "main", host: "pg2", program: node}
      - targets: ["192.0.2.13:9100"]
        labels: {cluster: "main", host: "pg3", program: node}
      - targets: ["192.0.2.41:9100"]
        labels: {cluster: "main", host: "backup1", program: node}

  - job_name: main-postgresql
    # The alerts assume this interval.
    scrape_interval: 15s
    static_configs:
      - targets: ["192.0.2.11:9187"]
        labels: {cluster: "main", host: "pg1", program: postgresql}
      - targets: ["192.0.2.12:9187"]
        labels: {cluster: "main", host: "pg2", program: postgresql}
      - targets: ["192.0.2.13:9187"]
        labels: {cluster: "main", host: "pg3", program: postgresql}

  - job_name: main-patroni
    # The alerts assume this interval.
    scrape_interval: 15s
    scheme: https
    tls_config:
      # A copy of secrets/ca.crt.
      ca_file: /etc/prometheus/main-ca.crt
    static_configs:
      - targets: ["192.0.2.11:8008"]
        labels: {cluster: "main", host: "pg1", program: patroni}
      - targets: ["192.0.2.12:8008"]
        labels: {cluster: "main", host: "pg2", program: patroni}
      - targets: ["192.0.2.13:8008"]
        labels: {cluster: "main", host: "pg3", program: patroni}

  - job_name: main-etcd
    # The alerts assume this interval.
    scrape_interval: 15s
    static_configs:
      - targets: ["192.0.2.11:2381"]
        labels: {cluster: "main", host: "pg1", program: etcd}
      - targets: ["192.0.2.12:2381"]
        labels: {cluster: "main", host: "pg2", program: etcd}
      - targets: ["192.0.2.13:2381"]
        labels: {cluster: "main", host: "pg3", program: etcd}

  - job_name: main-haproxy
    # The alerts assume this interval.
    scrape_interval: 15s
    static_configs:
      - targets: ["192.0.2.11:7000"]
        labels: {cluster: "main", host: "pg1", program: haproxy}
      - targets: ["192.0.2.12:7000"]
        labels: {cluster: "main", host: "pg2", program: haproxy}
      - targets: ["192.0.2.13:7000"]
        labels: {cluster: "main", host: "pg3", program: haproxy}

