# Three nodes on one machine. Create certificates, then start them:
#   ./proglog certs --dir ch10-deploy/certs --host node-0 --host node-1 --host node-2
#   sudo chgrp 10001 ch10-deploy/certs/{server,peer}-key.pem      (the nodes' group; not with Docker Desktop)
#   chmod g+r ch10-deploy/certs/{server,peer}-key.pem
#   docker compose -f ch10-deploy/compose.yaml up -d --wait
# docker-compose 1.29 works, too, but without --wait.
# With PROGLOG_KAFKA_LISTENERS=PLAINTEXT://:9092, Kafka's clients in other containers of this network use proglog:9092,
# without TLS. That port is not published.
x-node: &node
  image: ${PROGLOG_IMAGE:-proglog:0.1.0-SNAPSHOT}
  pull_policy: never
  restart: unless-stopped
  read_only: true
  tmpfs:
    - /tmp:size=64m
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s
  mem_limit: 1g # the default of max-log-copies follows from it
  networks:
    default:
      aliases: [proglog]

services:
  node-0:
    <<: *node
    hostname: node-0
    environment:
      PROGLOG_NODE_NAME: node-0
      PROGLOG_ADVERTISE_ADDR: node-0
      PROGLOG_KAFKA_LISTENERS: ${PROGLOG_KAFKA_LISTENERS:-}
      PROGLOG_START_JOIN_ADDRS: node-1:8401,node-2:8401
      # With an empty volume, this node starts a cluster once both others have reported that they have none.
      PROGLOG_BOOTSTRAP: ${PROGLOG_BOOTSTRAP:-true}
    ports:
      - "127.0.0.1:${PROGLOG_PORT_0:-8400}:8400"
    volumes:
      - ${PROGLOG_CERTS:-./certs}:/etc/proglog/certs:ro
      - data-0:/var/lib/proglog
  node-1:
    <<: *node
    hostname: node-1
    environment:
      PROGLOG_NODE_NAME: node-1
      PROGLOG_ADVERTISE_ADDR: node-1
      PROGLOG_KAFKA_LISTENERS: ${PROGLOG_KAFKA_LISTENERS:-}
      PROGLOG_START_JOIN_ADDRS: node-0:8401,node-2:8401
    ports:
      - "127.0.0.1:${PROGLOG_PORT_1:-8410}:8400"
    volumes:
      - ${PROGLOG_CERTS:-./certs}:/etc/proglog/certs:ro
      - data-1:/var/lib/proglog
  node-2:
    <<: *node
    hostname: node-2
    environment:
      PROGLOG_NODE_NAME: node-2
      PROGLOG_ADVERTISE_ADDR: node-2
      PROGLOG_KAFKA_LISTENERS: ${PROGLOG_KAFKA_LISTENERS:-}
      PROGLOG_START_JOIN_ADDRS: node-0:8401,node-1:8401
    ports:
      - "127.0.0.1:${PROGLOG_PORT_2:-8420}:8400"
    volumes:
      - ${PROGLOG_CERTS:-./certs}:/etc/proglog/certs:ro
      - data-2:/var/lib/proglog

volumes:
  data-0:
  data-1:
  data-2:
