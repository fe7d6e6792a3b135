# All services of a node on one server: docker compose up --detach
# With Prometheus, Alertmanager and Grafana: docker compose --profile monitoring up --detach
name: nexus

x-restricted: &restricted
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging:
    driver: local

services:
  node:
    <<: *restricted
    image: ${NEXUS_IMAGE:-nexus}
    # The image is your own: no registry is asked for one of that name.
    pull_policy: never
    command: [node, run, --dir, node]
    init: true
    user: ${NEXUS_USER:-1000:1000}
    # The same path as on the server, because configurations name data files by absolute paths.
    working_dir: ${NEXUS_HOME:-/var/lib/nexus}
    volumes:
      - type: bind
        source: ${NEXUS_HOME:-/var/lib/nexus}
        target: ${NEXUS_HOME:-/var/lib/nexus}
    environment:
      NEXUS_LISTEN_HOST: 0.0.0.0
    ports:
      - ${NEXUS_RELAYER_PORT:-7420}:${NEXUS_RELAYER_PORT:-7420}
      - 127.0.0.1:7400:7400
    healthcheck:
      test:
        - CMD
        - /opt/nexus/node
        - --eval
        - "fetch('http://127.0.0.1:7400/ready').then(({ ok }) => process.exit(ok ? 0 : 1))"
      interval: 30s
      start_period: 5m
    stop_grace_period: 60s
    mem_limit: ${NEXUS_MEMORY:-4g}

  prometheus:
    <<: *restricted
    profiles: [monitoring]
    image: prom/prometheus:v3.5.0
    volumes:
      - ./prometheus.yaml:/etc/prometheus/prometheus.yml:ro
      - ../chart/files/prometheus-alerts.yaml:/etc/prometheus/prometheus-alerts.yaml:ro
      - prometheus:/prometheus
    ports:
      - 127.0.0.1:9090:9090
    mem_limit: 1g

  # A node that is down cannot say so itself.
  alertmanager:
    <<: *restricted
    profiles: [monitoring]
    image: prom/alertmanager:v0.28.1
    user: ${NEXUS_USER:-1000:1000}
    command: [--config.file=/etc/alertmanager/alertmanager.yml, --storage.path=/tmp, --cluster.listen-address=]
    volumes:
      - ${NEXUS_ALERTMANAGER:-./alertmanager.yaml}:/etc/alertmanager/alertmanager.yml:ro
    ports:
      - 127.0.0.1:9093:9093
    mem_limit: 256m

  grafana:
    <<: *restricted
    profiles: [monitoring]
    image: grafana/grafana:12.1.0
    volumes:
      - ./grafana-source.yaml:/etc/grafana/provisioning/datasources/nexus.yaml:ro
      - ./grafana-provider.yaml:/etc/grafana/provisioning/dashboards/nexus.yaml:ro
      - ../chart/files/grafana-dashboard.json:/etc/grafana/dashboards/nexus.json:ro
      - grafana:/var/lib/grafana
    ports:
      - 127.0.0.1:3000:3000
    mem_limit: 1g

volumes:
  prometheus:
  grafana:
