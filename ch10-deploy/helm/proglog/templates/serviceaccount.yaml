# The account has no permissions but the one in role.yaml.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
