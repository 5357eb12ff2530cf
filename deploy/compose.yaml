# PostgreSQL, three servers and a balancer: docker compose -f deploy/compose.yaml up -d
# docs/deployment.md says how to keep a copy, to upgrade, and to have TLS.

x-server: &server
  image: quorumscope
  pull_policy: never   # `one` builds it for all: builds of the same tag in parallel can collide
  environment:
    QUORUMSCOPE_DATABASE: postgresql://quorumscope@database/quorumscope
    PGPASSWORD: ${POSTGRES_PASSWORD:?choose one}
    QUORUMSCOPE_PUBLIC_URL: ${PUBLIC_URL:-}
    QUORUMSCOPE_TRUSTED_PROXIES: ${SUBNET:-10.213.7}.0/24,${TLS_PROXY:-127.0.0.1}
    # Days after which rooms, classes, courses and plans are deleted. Without them, only their owners delete them.
    QUORUMSCOPE_KEEP_DAYS: "30"
    QUORUMSCOPE_CLASS_DAYS: "30"
    QUORUMSCOPE_COURSE_DAYS: "90"
    QUORUMSCOPE_PLAN_DAYS: "800"
    QUORUMSCOPE_METRICS: "true"
    QUORUMSCOPE_ZOOKEEPER: "false"   # its ports are not published
  depends_on:
    database: { condition: service_healthy }
  restart: always
  stop_grace_period: 15s
  mem_limit: 6g   # 2 GB for the server, and 1 GB for each of its four worker processes

services:
  database:
    image: postgres:17
    environment:
      POSTGRES_USER: quorumscope
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
      PGDATA: /var/lib/postgresql/data   # from version 18 on it would be elsewhere
    volumes: ["database:/var/lib/postgresql/data"]
    healthcheck:
      test: ["CMD", "pg_isready", "-U", "quorumscope"]
      interval: 2s
      start_period: 30s
    restart: always

  # Their addresses stay, so the balancer finds them again after an upgrade.
  one:
    <<: *server
    build: ..
    networks: { default: { ipv4_address: "${SUBNET:-10.213.7}.11" } }
  two:
    <<: *server
    networks: { default: { ipv4_address: "${SUBNET:-10.213.7}.12" } }
  three:
    <<: *server
    networks: { default: { ipv4_address: "${SUBNET:-10.213.7}.13" } }

  balancer:
    image: nginx:1.28
    volumes: ["./nginx.conf:/etc/nginx/nginx.conf:ro"]
    extra_hosts:
      - "one:${SUBNET:-10.213.7}.11"
      - "two:${SUBNET:-10.213.7}.12"
      - "three:${SUBNET:-10.213.7}.13"
    ports: ["80:80"]
    restart: always

volumes:
  database:

networks:
  default:
    ipam:
      config:
        - subnet: ${SUBNET:-10.213.7}.0/24
          ip_range: ${SUBNET:-10.213.7}.128/25
