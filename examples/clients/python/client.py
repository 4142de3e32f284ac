"""Appends a record to partition 0 of the topic "greetings", and prints all records of that partition.

python3 client.py <server> <directory of the certificates>
"""

import pathlib
import sys

import grpc
from log.v1 import log_pb2
from logs.v1 import logs_pb2_grpc

server, certificates = sys.argv[1], pathlib.Path(sys.argv[2])
credentials = grpc.ssl_channel_credentials(
    root_certificates=(certificates / "ca.pem").read_bytes(),
    private_key=(certificates / "root-key.pem").read_bytes(),
    certificate_chain=(certificates / "root.pem").read_bytes(),
)
partition = [("proglog-read-committed", "greetings")]  # partition 1 would be "greetings:1"

with grpc.secure_channel(server, credentials) as channel:
    logs = logs_pb2_grpc.LogsStub(channel)
    record = log_pb2.Record(value=b"hello from Python")
    appended = logs.Produce(log_pb2.ProduceRequest(record=record), metadata=partition)

    for response in logs.ConsumeStream(log_pb2.ConsumeRequest(offset=0), metadata=partition):
        print(response.record.offset, response.record.value.decode())
        if response.record.offset == appended.offset:
            break  # the stream would wait for the next one
