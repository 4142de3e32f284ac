"""The application of Application.java, on librdkafka: <servers> <client id> <method> <its arguments>."""

import faulthandler
import os
import sys
from collections.abc import Callable

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition

PATIENCE_SECONDS = 90
CALL_SECONDS = 20
MOST_RESTARTS = 20

servers, name, method, *arguments = sys.argv[1:]
COMMON: dict[str, str | int] = {
    "bootstrap.servers": servers,
    "client.id": name,
    "retry.backoff.ms": 5,
    "retry.backoff.max.ms": 50,
    "reconnect.backoff.ms": 5,
    "reconnect.backoff.max.ms": 50,
    "topic.metadata.refresh.interval.ms": 1000,
}


def say(*words: object) -> None:
    """With one write, because librdkafka's log shares the output."""
    os.write(1, (" ".join(map(str, words)) + "\n").encode())


def produce(topic: str, partitions: str, records: str) -> None:
    def delivered(error: KafkaError | None, record: Message) -> None:
        say(record.value().decode() + (f":{error.code()}" if error else ""))

    producer = Producer({**COMMON, "enable.idempotence": True, "batch.num.messages": 1, "error_cb": say})
    for number in range(int(records)):
        for partition in range(int(partitions)):
            value = f"{partition}:{number}"
            try:
                producer.produce(topic, value, partition=partition, on_delivery=delivered)
            except KafkaException as failure:
                say(f"{value}:{failure.args[0].code()}")
    while len(producer):
        try:
            producer.flush()
        except KafkaException as fatal:  # the remaining reports follow
            say("failed:", fatal)


def process(topic: str, group: str, protocol: str, count: int, work: Callable[[Consumer, list[Message]], None]) -> None:
    """The topic has no gaps, so its offsets count its records."""
    classic = {"heartbeat.interval.ms": 30, "session.timeout.ms": 3000} if protocol == "classic" else {}
    consumer = Consumer({
        **COMMON,
        **classic,
        "group.id": group,
        "group.protocol": protocol,
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",
        "fetch.wait.max.ms": 50,
        "fetch.error.backoff.ms": 5,
        "coordinator.query.interval.ms": 100,
    })
    assignments: list[list[TopicPartition]] = []
    try:
        consumer.subscribe([topic], on_assign=lambda _, partitions: assignments.append(partitions))
        while True:
            records = consumer.consume(5, 0.05)
            # A classic leader that is told once that the topic is unknown assigns nothing, and never looks again.
            if classic and assignments and not assignments[-1]:
                raise KafkaException("the assignment is empty")
            for error in filter(None, (record.error() for record in records)):
                raise KafkaException(error)
            if records:
                work(consumer, records)
            elif (own := consumer.assignment()) and sum(max(0, one.offset) for one in consumer.committed(own, CALL_SECONDS)) == count:
                return
    finally:
        consumer.close()


def following(records: list[Message]) -> list[TopicPartition]:
    ends = {(record.topic(), record.partition()): record.offset() + 1 for record in records}
    return [TopicPartition(topic, partition, offset) for (topic, partition), offset in ends.items()]


def restarting(run: Callable[[], None]) -> None:
    for _ in range(MOST_RESTARTS):
        try:
            return run()
        except KafkaException as failure:
            say("restarting after", failure)
    run()


def consume(topic: str, group: str, protocol: str, count: str) -> None:
    def work(consumer: Consumer, records: list[Message]) -> None:
        for record in records:
            say(f"{record.partition()}:{record.offset()}")
        for result in consumer.commit(offsets=following(records), asynchronous=False):
            if result.error:
                raise KafkaException(result.error)

    restarting(lambda: process(topic, group, protocol, int(count), work))


def copy(topic: str, target: str, protocol: str, count: str) -> None:
    def run() -> None:
        producer = Producer({**COMMON, "transactional.id": target, "batch.num.messages": 1})

        def work(consumer: Consumer, records: list[Message]) -> None:
            producer.begin_transaction()
            for record in records:
                producer.produce(target, record.value(), partition=record.partition())
            producer.flush(CALL_SECONDS)  # or the next call would hide the cause of a failure
            producer.send_offsets_to_transaction(following(records), consumer.consumer_group_metadata(), CALL_SECONDS)
            producer.commit_transaction(CALL_SECONDS)

        producer.init_transactions(CALL_SECONDS)
        process(topic, target, protocol, int(count), work)

    restarting(run)


faulthandler.dump_traceback_later(PATIENCE_SECONDS, exit=True)
{"produce": produce, "consume": consume, "copy": copy}[method](*arguments)
