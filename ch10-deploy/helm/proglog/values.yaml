# Number of nodes, 3 or more to tolerate a failure. A topic has three replicas, and so tolerates one failure however many
# nodes there are; more nodes add capacity. Use an odd number.
replicaCount: 3

image:
  repository: proglog
  tag: "" # the chart's appVersion
  digest: "" # sha256:..., instead of the tag
  pullPolicy: IfNotPresent
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local

# Id of the cluster; nodes with another id are rejected. Default: the name of the release.
clusterId: ""

# Whether node 0 may start a new cluster. It only does so if its disk is empty, all nodes are present and none of them
# belongs to a cluster, so this can stay true.
bootstrap: true

# Parallel: after a complete stop all nodes start together. Node 0 alone has no majority and would never become ready.
# Kubernetes does not let a release change this.
podManagementPolicy: Parallel

# More settings of every node, as in its settings file; `proglog config` lists all. The chart sets drain-delay to 3s.
config: {}
#  election-timeout: 2s
#  retain-bytes: 100GiB # for each log
#  max-log-copies: 1000 # by default it follows from the memory

# The ACL. Default: the image's ACL, in which root may do everything.
acl:
  model: ""
  policy: ""

certificates:
  # A Secret with ca.pem, server.pem, server-key.pem, peer.pem and peer-key.pem, as created by `proglog certs`, for the
  # names <release>-nodes.<namespace>.svc.<clusterDomain> and <pod>.<release>-nodes.<namespace>.svc.<clusterDomain>.
  secretName: proglog-certs
  certManager:
    enabled: false # cert-manager creates the certificates, and secretName is ignored
    issuerRef:
      name: ""
      kind: Issuer
      group: cert-manager.io
    duration: 2160h
    renewBefore: 720h

# The Service for clients in the cluster. It routes to any ready node.
service:
  type: ClusterIP
  port: 8400
  annotations: {}

# One Service for each node, for clients outside the cluster: they must reach the leader directly. Nodes advertise
# <pod>.<domain> to clients; create a DNS record for each.
perPodService:
  enabled: false
  type: LoadBalancer
  domain: ""
  externalDns: false # annotate the Services so that external-dns creates these records
  port: 8400
  annotations: {}
  loadBalancerSourceRanges: []
  externalTrafficPolicy: Local

kafka:
  # A port with TLS for Kafka's clients, on the Services above. Nodes advertise the host that they advertise to other
  # clients.
  enabled: false
  port: 9092
  # A listener without TLS, which only Services of the type ClusterIP have, and never those of perPodService. If it has
  # the same port as TLS, TLS has the next port inside the cluster, and keeps its port outside.
  plain:
    enabled: false
    port: 9092
    # PLAINTEXT: every client is User:ANONYMOUS, under the ACL. SASL_PLAINTEXT: clients log in with a password.
    protocol: PLAINTEXT
  # A Secret with the key users.scram, as written by `proglog user add`. Its users may log in with a password.
  usersSecretName: ""

# The address at which browsers reach the console of node i: this host, and this port + 10 * i, as forwarded by the
# commands in the release notes. The console needs it to fail over to another node. If browsers can reach the pods by name,
# set host: "".
console:
  host: 127.0.0.1
  port: 8403

# A Secret with the keys console-token, which acts as config.admin-token-principal (root), and metrics-token, which reads
# only health and metrics. Default: the chart creates <release>-tokens. Name your own if you deploy the output of
# `helm template`, which has new tokens each time.
tokensSecretName: ""

persistence:
  size: 10Gi # cannot be changed here later; docs/guides/run-on-kubernetes.md explains how to enlarge volumes
  storageClass: "" # the cluster's default
  annotations: {}
  # Volumes of a deleted release or a removed node: Retain or Delete
  whenDeleted: Retain
  whenScaled: Retain

resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

# grpc: grpc.health.v1 on the probe port. http: the admin port.
probes:
  kind: grpc
  startup:
    periodSeconds: 2
    timeoutSeconds: 1
    failureThreshold: 150
  readiness:
    periodSeconds: 2
    timeoutSeconds: 1
    failureThreshold: 2
  liveness:
    periodSeconds: 5
    timeoutSeconds: 2
    failureThreshold: 6

# A node stops within 10 s. One that a scale-down removes first hands over its replicas, for up to 600 s.
terminationGracePeriodSeconds: 630
# How long a new node must be ready before the next one is replaced.
minReadySeconds: 5

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

networkPolicy:
  enabled: true
  # Peers, as in a NetworkPolicy, that may connect as clients. Empty allows all. Clients always authenticate.
  clients: []
  # Peers that may connect to kafka.plain. Empty allows the clients above or, if that is empty too, all pods of the cluster.
  plainClients: []
  # Peers that may connect to the admin port and the probe port. Empty allows all. Metrics always need a credential.
  monitoring: []

# A ServiceMonitor for the Prometheus operator, with rules and alerts.
serviceMonitor:
  enabled: false # needs the operator
  interval: 15s
  labels: {}

# A pod that a scale-down removes gives up its replicas. It may read the size of its StatefulSet for that, by a Role.
leaveOnScaleDown: true

# The pods name no user, group or fsGroup, because the platform assigns them, as OpenShift does. Otherwise all are 10001.
platformAssignsUser: false

serviceAccount:
  annotations: {}

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {} # default: nodes on different machines, if possible
# Number of zones, 3 or more, over which nodes are spread so that one zone may fail. A node that cannot be placed evenly
# is not started. With 0, nodes are spread over the existing zones, if possible.
zones: 0
# The setting zone of pod 0, 1 and so on. Only for Kubernetes before 1.35, where a pod cannot learn its machine's zone.
podZones: []
topologySpreadConstraints: [] # replaces the constraint for zones
priorityClassName: ""
extraEnv: []
