{{- if include "proglog.leavesOnScaleDown" . }}
# A stopping pod reads the size of its StatefulSet, to tell a scale-down from a restart.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    resourceNames: [{{ include "proglog.fullname" . | quote }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "proglog.fullname" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "proglog.fullname" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
