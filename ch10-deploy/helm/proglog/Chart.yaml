apiVersion: v2
name: proglog
description: A distributed commit log, one copy per pod
type: application
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
keywords: [log, raft, grpc, streaming]
home: https://github.com/proglog/proglog-java
sources:
  - https://github.com/proglog/proglog-java
annotations:
  artifacthub.io/license: Apache-2.0
