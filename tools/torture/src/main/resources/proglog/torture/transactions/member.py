"""A member of a group of KIP-848 with librdkafka. OtherMember.java describes its arguments and lines."""

import faulthandler
import queue
import random
import sys
import threading
import time
from collections.abc import Callable

from confluent_kafka import Consumer, KafkaException, Message, Producer, TopicPartition, libversion

POLL_SECONDS = 0.2
CALL_SECONDS = 15
MOST_INPUTS = 500  # of a transaction


def say(line: object) -> None:
    print(line, flush=True)


def bounded(call: Callable[[], None]) -> None:
    """Enforces the timeout that librdkafka ignores while it looks for a group's coordinator (its issue 5456)."""
    outcome: queue.SimpleQueue[KafkaException | None] = queue.SimpleQueue()

    def attempt() -> None:
        try:
            outcome.put(call())
        except KafkaException as failure:
            outcome.put(failure)

    threading.Thread(target=attempt, daemon=True).start()
    try:
        if failure := outcome.get(timeout=CALL_SECONDS + 1):
            raise failure
    except queue.Empty:
        raise KafkaException("librdkafka has ignored its timeout") from None


class Member:
    def __init__(self, servers: str, group: str, name: str, inputs: str, results: str) -> None:
        self.name = name
        self.inputs = inputs
        self.results = results
        self.common: dict[str, str | int] = {
            "bootstrap.servers": servers,
            "client.id": name,
            "socket.timeout.ms": 5_000,
            "reconnect.backoff.max.ms": 1_000,
            "topic.metadata.refresh.interval.ms": 5_000,
            "log_level": 4,
        }
        self.consumer = Consumer({
            **self.common,
            "group.id": group,
            "group.protocol": "consumer",
            "isolation.level": "read_committed",
            "enable.auto.commit": False,
            "auto.offset.reset": "earliest",
            "fetch.wait.max.ms": 100,
        })
        self.producer: Producer | None = None
        self.batch: list[Message] = []
        self.topics: queue.SimpleQueue[str] = queue.SimpleQueue()
        self.over = threading.Event()

    def listen(self) -> None:
        for line in sys.stdin:
            self.topics.put(line.strip())
        self.over.set()

    def run(self) -> None:
        told: list[int] = []
        while not self.over.is_set():
            faulthandler.dump_traceback_later(4 * CALL_SECONDS)  # the history then shows where a member hangs
            if not self.topics.empty():
                self.consumer.subscribe([self.topics.get()], on_revoke=self.give_up, on_lost=self.give_up)
            producer = self.ready_producer()
            if producer is None:
                continue
            self.collect()
            reads = sorted(one.partition for one in self.consumer.assignment() if one.topic == self.inputs)
            if reads != told:
                say(" ".join(["reads", *map(str, reads)]))
                told = reads
            if self.batch:
                self.resume(self.transform(producer))
        self.consumer.close()

    # With this callback, the member gives partitions up only within a poll.
    def give_up(self, _: Consumer, partitions: list[TopicPartition]) -> None:
        gone = {one.partition for one in partitions if one.topic == self.inputs}
        self.batch = [one for one in self.batch if one.partition() not in gone]

    def collect(self) -> None:
        self.batch = []
        for count in range(MOST_INPUTS):
            message = self.consumer.poll(0 if count else POLL_SECONDS)
            if message is None:
                return
            if error := message.error():
                say(error)
                if error.fatal():
                    sys.exit(1)
                if error.str().startswith("Failed to fetch committed offset"):
                    self.assign_again()
            elif message.topic() == self.inputs:
                self.batch.append(message)

    # After that error librdkafka never asks again, and finishes no rebalance (its issue 5586).
    def assign_again(self) -> None:
        partitions = [TopicPartition(one.topic, one.partition) for one in self.consumer.assignment()]
        self.batch = []
        self.consumer.incremental_unassign(partitions)
        self.consumer.incremental_assign(partitions)

    # Once there is one, no earlier transaction of this member can still be decided to commit.
    def ready_producer(self) -> Producer | None:
        if self.producer is None:
            new = Producer({
                **self.common,
                "transactional.id": self.name,
                "transaction.timeout.ms": 5_000,
                "socket.timeout.ms": 4_000,  # it must be below the transaction's
            })
            try:
                new.init_transactions(CALL_SECONDS)
                self.producer = new
            except KafkaException as failure:
                say(failure)
                time.sleep(POLL_SECONDS)
        return self.producer

    def transform(self, producer: Producer) -> list[int]:
        """Returns the partitions of the batch."""
        following = {one.partition(): one.offset() + 1 for one in self.batch}
        offsets = [TopicPartition(self.inputs, partition, offset) for partition, offset in following.items()]
        group = self.consumer.consumer_group_metadata()
        try:
            producer.begin_transaction()
            for one in self.batch:
                producer.produce(self.results, one.value(), partition=0)
            if producer.flush(CALL_SECONDS) > 0:
                raise KafkaException("a result is not acknowledged")
            bounded(lambda: producer.send_offsets_to_transaction(offsets, group, CALL_SECONDS))
            if random.randrange(4) == 0:
                producer.abort_transaction(CALL_SECONDS)
                say("aborted")
            else:
                producer.commit_transaction(CALL_SECONDS)
                say("committed")
        except KafkaException as failure:
            say(failure)
            producer.purge()
            self.producer = None
        return list(following)

    def resume(self, partitions: list[int]) -> None:
        asked = [TopicPartition(self.inputs, partition) for partition in partitions]
        while not self.over.wait(POLL_SECONDS):  # which also leaves the processors to the nodes
            try:
                if self.ready_producer() is not None:
                    for one in self.consumer.committed(asked, CALL_SECONDS):
                        if one.error:
                            raise KafkaException(one.error)
                        self.consumer.seek(TopicPartition(self.inputs, one.partition, max(0, one.offset)))
                    return
            except KafkaException as failure:  # the offsets are pending, or a node is down
                say(failure)


if __name__ == "__main__":
    say("is librdkafka " + libversion()[0])
    member = Member(*sys.argv[1:])
    threading.Thread(target=member.listen, daemon=True).start()
    member.run()
