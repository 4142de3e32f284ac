"""Sets a fault rule of `proglog dev` over HTTP. Arguments: the addresses Kafka and console that dev prints."""

import json
import sys
import urllib.request

from kafka import KafkaProducer
from kafka.errors import KafkaError

servers: str = sys.argv[1]
console: str = sys.argv[2]
http = urllib.request.build_opener(urllib.request.ProxyHandler({}))

rule = {"request": "Produce", "topic": "orders", "action": "error", "error": "TOPIC_AUTHORIZATION_FAILED"}
added = json.load(http.open(f"{console}/faults", json.dumps(rule).encode()))

producer = KafkaProducer(bootstrap_servers=servers)
for value in (b"pen", b"ink"):
    try:
        print(value.decode(), "has the offset", producer.send("orders", value).get(30).offset)
    except KafkaError as failure:
        print(value.decode(), "fails with", type(failure).__name__)

print("hits:", json.load(http.open(f"{console}/faults/{added['id']}"))["hits"])
