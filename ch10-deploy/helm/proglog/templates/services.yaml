{{- $full := include "proglog.fullname" . -}}
# DNS names for all nodes, even before they are ready: nodes use them to find each other, and check them in certificates.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "proglog.nodes" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "proglog.selector" . | nindent 4 }}
  ports:
    - name: rpc
      port: 8400
      targetPort: rpc
    - name: gossip
      port: 8401
      targetPort: gossip
    - name: raft
      port: 8402
      targetPort: raft
    - name: admin
      port: 8403
      targetPort: admin
    {{- include "proglog.kafkaPortsInside" $ }}
---
# For clients in the cluster: leads to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
    app.kubernetes.io/component: clients
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "proglog.selector" . | nindent 4 }}
  ports:
    - name: rpc
      port: {{ .Values.service.port }}
      targetPort: rpc
    {{- include (ternary "proglog.kafkaPortsInside" "proglog.kafkaPortsOutside" (eq .Values.service.type "ClusterIP")) $ }}
{{- if .Values.perPodService.enabled }}
{{- range $ordinal := until (int .Values.replicaCount) }}
---
# For clients outside the cluster: leads to this node.
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-{{ $ordinal }}
  labels:
    {{- include "proglog.labels" $ | nindent 4 }}
    app.kubernetes.io/component: node
  {{- if or $.Values.perPodService.annotations $.Values.perPodService.externalDns }}
  annotations:
    {{- if $.Values.perPodService.externalDns }}
    external-dns.alpha.kubernetes.io/hostname: {{ $full }}-{{ $ordinal }}.{{ $.Values.perPodService.domain }}
    {{- end }}
    {{- with $.Values.perPodService.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
spec:
  type: {{ $.Values.perPodService.type }}
  publishNotReadyAddresses: true # a node that catches up in one log may lead another
  {{- if ne $.Values.perPodService.type "ClusterIP" }}
  externalTrafficPolicy: {{ $.Values.perPodService.externalTrafficPolicy }}
  {{- end }}
  {{- if eq $.Values.perPodService.type "LoadBalancer" }}
  {{- with $.Values.perPodService.loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- end }}
  selector:
    {{- include "proglog.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $full }}-{{ $ordinal }}
  ports:
    - name: rpc
      port: {{ $.Values.perPodService.port }}
      targetPort: rpc
    {{- include "proglog.kafkaPortsOutside" $ }}
{{- end }}
{{- end }}
