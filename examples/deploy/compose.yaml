# Three nodes, a NATS server and Prometheus on one host, for development. The ports are open to this host only.
name: graft

x-node: &node
  build: .
  restart: unless-stopped
  depends_on: [nats]
  # At SIGTERM a leader transfers leadership before it stops.
  stop_grace_period: 30s
  # This fits the default quota of 1 GiB. docs/deployment.md has the rule for other sizes.
  mem_limit: 3g
  healthcheck:
    test: [CMD, node, -e, "fetch('http://127.0.0.1:9464/readyz').then((r) => process.exit(r.ok ? 0 : 1))"]
    interval: 5s
    timeout: 5s
    start_period: 30s

x-environment: &environment
  NATS_URL: nats://nats:4222
  # Once the cluster has formed, replace this with GRAFT_JOIN: "1".
  GRAFT_SIZE: "3"

services:
  nats:
    image: nats:2-alpine
    restart: unless-stopped
    ports: ["127.0.0.1:4222:4222"]
  n1:
    <<: *node
    environment: { <<: *environment, GRAFT_ID: n1 }
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment: { <<: *environment, GRAFT_ID: n2 }
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment: { <<: *environment, GRAFT_ID: n3 }
    volumes: ["n3:/data"]
  prometheus:
    image: prom/prometheus
    restart: unless-stopped
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro

volumes:
  n1:
  n2:
  n3:
