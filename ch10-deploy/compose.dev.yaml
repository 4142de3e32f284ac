# One node for development, in place of apache/kafka. Everyone who reaches it may do everything.
#   docker compose -f ch10-deploy/compose.dev.yaml up -d --wait
# Kafka's clients use localhost:9092 on this machine, and kafka:9092 in other containers.
services:
  kafka:
    image: ${PROGLOG_IMAGE:-proglog:0.1.0-SNAPSHOT}
    command: dev --port ${KAFKA_PORT:-9092}
    ports:
      - "127.0.0.1:${KAFKA_PORT:-9092}:${KAFKA_PORT:-9092}"
      - "127.0.0.1:${PROGLOG_PORT:-8400}:8400" # Proglog's commands
      - "127.0.0.1:${CONSOLE_PORT:-8403}:8403"
    volumes:
      - data:/var/lib/proglog

volumes:
  data:
