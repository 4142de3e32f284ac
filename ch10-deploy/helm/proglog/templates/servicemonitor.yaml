{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "proglog.selector" . | nindent 6 }}
      app.kubernetes.io/component: nodes
  endpoints:
    - port: admin
      path: /metrics
      scheme: https
      authorization:
        credentials: {name: {{ include "proglog.tokens" . | quote }}, key: metrics-token}
      tlsConfig:
        serverName: {{ include "proglog.fullname" . }}-0.{{ include "proglog.domain" . }} # all nodes have one certificate
        ca:
          {{- if .Values.certificates.certManager.enabled }}
          secret: {name: {{ include "proglog.fullname" . }}-server, key: ca.crt}
          {{- else }}
          secret: {name: {{ .Values.certificates.secretName | quote }}, key: ca.pem}
          {{- end }}
      interval: {{ .Values.serviceMonitor.interval }}
      relabelings:
        - targetLabel: job # the name that rules and dashboard use; the operator's default is the Service's name
          replacement: proglog
---
# Recording rules and alerts.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/proglog.rules.yml" | nindent 2 }}
{{- end }}
