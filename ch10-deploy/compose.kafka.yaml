# Adds a port with TLS for Kafka's clients on this machine to the nodes of compose.yaml:
#   docker compose -f ch10-deploy/compose.yaml -f ch10-deploy/compose.kafka.yaml up -d --wait
services:
  node-0:
    environment:
      PROGLOG_KAFKA_PORT: "8405"
      PROGLOG_ADVERTISE_KAFKA_ADDR: "127.0.0.1:${PROGLOG_KAFKA_PORT_0:-8405}"
    ports:
      - "127.0.0.1:${PROGLOG_KAFKA_PORT_0:-8405}:8405"
  node-1:
    environment:
      PROGLOG_KAFKA_PORT: "8405"
      PROGLOG_ADVERTISE_KAFKA_ADDR: "127.0.0.1:${PROGLOG_KAFKA_PORT_1:-8415}"
    ports:
      - "127.0.0.1:${PROGLOG_KAFKA_PORT_1:-8415}:8405"
  node-2:
    environment:
      PROGLOG_KAFKA_PORT: "8405"
      PROGLOG_ADVERTISE_KAFKA_ADDR: "127.0.0.1:${PROGLOG_KAFKA_PORT_2:-8425}"
    ports:
      - "127.0.0.1:${PROGLOG_KAFKA_PORT_2:-8425}:8405"
