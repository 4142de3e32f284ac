apiVersion: apps/v1
kind: StatefulSet
metadata: {name: log, labels: &labels {part: log}}
spec:
  replicas: 5
  serviceName: peers
  podManagementPolicy: Parallel
  selector: &selector {matchExpressions: [{key: part, operator: In, values: [log]}]}
  volumeClaimTemplates:
    - {metadata: {name: disk}, spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 5G}}}}
  template:
    metadata: {labels: *labels, creationTimestamp: null}
    spec:
      securityContext: {fsGroup: 2000, runAsNonRoot: true}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: *selector}}
      volumes:
        - {name: tls, projected: {defaultMode: 0440, sources: [{secret: {name: mylog-certs}}]}}
        - {name: tmp, emptyDir: {}}
      containers:
        - name: node
          image: registry.example/me/mylog:1
          securityContext: {readOnlyRootFilesystem: true}
          envFrom: [{prefix: MYLOG_, configMapRef: {name: settings}}]
          volumeMounts: [{name: disk, mountPath: /srv/}, {name: tls, mountPath: /tls}, {name: tmp, mountPath: /tmp}]
          livenessProbe: {httpGet: {path: /live, port: 8403}, initialDelaySeconds: 60}
          readinessProbe: {httpGet: {path: /ready, port: 8403}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {ACL: root consume produce, DATA: /srv/log, CERTS: /tls, DOMAIN: peers, PEERS: "log-2, log-1, log-0"}
---
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {part: log}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: log}
spec: {minAvailable: 51%, selector: {}}
