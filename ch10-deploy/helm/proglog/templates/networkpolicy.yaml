{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "proglog.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: rpc
        {{- if .Values.kafka.enabled }}
        - port: kafka
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from:
        # nodes, too, because they forward clients' requests to each other
        - podSelector:
            matchLabels:
              {{- include "proglog.selector" $ | nindent 14 }}
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if include "proglog.plainPort" . }}
    # Kafka's clients without TLS, never from everywhere
    - ports:
        - port: kafka-plain
      from:
        {{- with default .Values.networkPolicy.clients .Values.networkPolicy.plainClients }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        - namespaceSelector: {}
        {{- end }}
    {{- end }}
    # gossip and Raft, between nodes only
    - ports:
        - port: gossip
        - port: gossip
          protocol: UDP
        - port: raft
      from:
        - podSelector:
            matchLabels:
              {{- include "proglog.selector" . | nindent 14 }}
    - ports:
        - port: admin
        {{- if eq .Values.probes.kind "grpc" }}
        - port: probe
        {{- end }}
      {{- with .Values.networkPolicy.monitoring }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
