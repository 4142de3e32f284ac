# Publishes the consoles of compose.yaml's nodes on this machine, for the holder of the token in certs/console-token.
# docs/guides/run-with-compose.md creates that file.
#   docker compose -f ch10-deploy/compose.yaml -f ch10-deploy/compose.console.yaml up -d --wait
services:
  node-0:
    environment:
      PROGLOG_ADMIN_TOKEN_FILE: /etc/proglog/certs/console-token
      PROGLOG_ADVERTISE_ADMIN_ADDR: "127.0.0.1:${PROGLOG_CONSOLE_PORT_0:-8403}"
    ports:
      - "127.0.0.1:${PROGLOG_CONSOLE_PORT_0:-8403}:8403"
  node-1:
    environment:
      PROGLOG_ADMIN_TOKEN_FILE: /etc/proglog/certs/console-token
      PROGLOG_ADVERTISE_ADMIN_ADDR: "127.0.0.1:${PROGLOG_CONSOLE_PORT_1:-8413}"
    ports:
      - "127.0.0.1:${PROGLOG_CONSOLE_PORT_1:-8413}:8403"
  node-2:
    environment:
      PROGLOG_ADMIN_TOKEN_FILE: /etc/proglog/certs/console-token
      PROGLOG_ADVERTISE_ADMIN_ADDR: "127.0.0.1:${PROGLOG_CONSOLE_PORT_2:-8423}"
    ports:
      - "127.0.0.1:${PROGLOG_CONSOLE_PORT_2:-8423}:8403"
