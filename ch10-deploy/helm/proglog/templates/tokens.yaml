{{- if not .Values.tokensSecretName }}
{{- $kept := dict }}
{{- if .Release.IsUpgrade }}
{{- $kept = dig "data" dict (lookup "v1" "Secret" .Release.Namespace (include "proglog.tokens" .)) }}
{{- end }}
# The tokens of the admin port. An upgrade keeps them, and replaces one that has been removed from the Secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "proglog.tokens" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
data:
  {{- range list "console-token" "metrics-token" }}
  {{ . }}: {{ get $kept . | default (randAlphaNum 32 | b64enc) | quote }}
  {{- end }}
{{- end }}
