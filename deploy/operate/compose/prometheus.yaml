global:
  scrape_interval: 30s
rule_files:
  - prometheus-alerts.yaml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["alertmanager:9093"]
scrape_configs:
  # The node's /metrics has those of its services.
  - job_name: nexus-node
    static_configs:
      - targets: ["node:7400"]
