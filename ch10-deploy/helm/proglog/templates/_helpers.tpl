{{- define "proglog.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 52 | trimSuffix "-" }}
{{- end }}

{{/* What everything is called. A pod adds an ordinal, a Service -nodes: at most 52 letters leave room. */}}
{{- define "proglog.fullname" -}}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 52 | trimSuffix "-" }}
{{- else if contains (include "proglog.name" .) .Release.Name }}
{{- .Release.Name | trunc 52 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name (include "proglog.name" .) | trunc 52 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "proglog.selector" -}}
app.kubernetes.io/name: {{ include "proglog.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "proglog.labels" -}}
{{ include "proglog.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | quote }}
{{- end }}

{{- define "proglog.image" -}}
{{- if .Values.image.digest }}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest }}
{{- else }}
{{- printf "%s:%s" .Values.image.repository (default .Chart.AppVersion .Values.image.tag) }}
{{- end }}
{{- end }}

{{/* The Service that gives each pod a name in the DNS, and that name without the pod. */}}
{{- define "proglog.nodes" -}}
{{ include "proglog.fullname" . }}-nodes
{{- end }}

{{- define "proglog.domain" -}}
{{ include "proglog.nodes" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The Secret with console-token and metrics-token. */}}
{{- define "proglog.tokens" -}}
{{ default (printf "%s-tokens" (include "proglog.fullname" .)) .Values.tokensSecretName }}
{{- end }}

{{/* A number or a text as it was meant: Helm knows a large number as 1e+11, which nobody else reads. */}}
{{- define "proglog.value" -}}
{{- if not (kindIs "float64" .) }}{{ toJson . }}{{ else if eq (floor .) . }}{{ int64 . }}{{ else }}{{ toJson . }}{{ end }}
{{- end }}

{{/* Fields that are whole numbers, also when they were given as text. */}}
{{- define "proglog.integers" -}}
{{- range $field, $number := . }}
{{ $field }}: {{ int64 $number }}
{{- end }}
{{- end }}

{{/* Settings are written for more nodes than there are, so that scaling restarts none. */}}
{{- define "proglog.ordinals" -}}
{{- range until 9 }}{{ . }} {{ end }}
{{- end }}

{{/*
Whether node 0 may begin a cluster. It does when all nodes are there and none is in one, so it may keep that right: a
first installation is mended by an upgrade, and a rollback gives it nothing new. With OrderedReady nobody comes before
node 0 is ready, so it cannot wait for them; it has the right in the first installation only.
*/}}
{{- define "proglog.founding" -}}
{{- if eq .Values.podManagementPolicy "Parallel" -}}
bootstrap: {{ .Values.bootstrap }}
bootstrap-expect: {{ .Values.replicaCount }}
{{- else -}}
bootstrap: {{ and .Values.bootstrap .Release.IsInstall }}
bootstrap-expect: 1
{{- end }}
{{- end }}

{{/* What a node reads when it starts, but for its right to begin a cluster: when this changes, it has to start again. */}}
{{- define "proglog.settings" -}}
{{- $root := index . 0 }}
{{- $ordinal := index . 1 }}
{{- $name := printf "%s-%s" (include "proglog.fullname" $root) $ordinal }}
{{- $domain := include "proglog.domain" $root }}
{{- with $root.Values -}}
node-name: {{ $name }}
{{- if lt (int $ordinal) (len (default list .podZones)) }}
zone: {{ index .podZones (int $ordinal) | quote }}
{{- end }}
advertise-addr: {{ $name }}.{{ $domain }}
{{- if .perPodService.enabled }}
advertise-rpc-addr: {{ $name }}.{{ .perPodService.domain }}:{{ .perPodService.port }}
{{- end }}
{{- if .console.host }}
advertise-admin-addr: {{ printf "%s:%d" .console.host (add (int .console.port) (mul 10 (int $ordinal))) | quote }}
{{- end }}
data-dir: /var/lib/proglog/data
bind-addr: 0.0.0.0
cluster-id: {{ default $root.Release.Name .clusterId | quote }}
start-join-addrs: {{ printf "dns:///%s:8401" $domain | quote }}
rpc-port: 8400
gossip-port: 8401
raft-port: 8402
admin-port: 8403
{{- if .kafka.enabled }}
kafka-port: {{ include "proglog.tlsPort" $root }}
{{- if and .perPodService.enabled (ne (int (include "proglog.tlsPort" $root)) (int .kafka.port)) }}
advertise-kafka-addr: {{ $name }}.{{ .perPodService.domain }}:{{ int .kafka.port }}
{{- end }}
{{- end }}
{{- with include "proglog.plainPort" $root }}
kafka-listeners: {{ include "proglog.plainProtocol" $root }}://:{{ . }}
kafka-advertised-listeners: {{ include "proglog.plainProtocol" $root }}://{{ $name }}.{{ $domain }}:{{ . }}
{{- end }}
{{- if .kafka.usersSecretName }}
{{- if not (or .kafka.enabled (and (include "proglog.plainPort" $root) (eq (include "proglog.plainProtocol" $root) "SASL_PLAINTEXT"))) }}
{{- fail "kafka.usersSecretName needs a listener that takes passwords: kafka.enabled, or kafka.plain with the protocol SASL_PLAINTEXT" }}
{{- end }}
users-file: /etc/proglog/users/users.scram
{{- end }}
{{- if eq .probes.kind "grpc" }}
probe-port: 8404
{{- end }}
server-tls-cert-file: /etc/proglog/certs/server.pem
server-tls-key-file: /etc/proglog/certs/server-key.pem
server-tls-ca-file: /etc/proglog/certs/ca.pem
peer-tls-cert-file: /etc/proglog/certs/peer.pem
peer-tls-key-file: /etc/proglog/certs/peer-key.pem
peer-tls-ca-file: /etc/proglog/certs/ca.pem
acl-model-file: {{ ternary "/etc/proglog/acl/model.conf" "/opt/proglog/acl/model.conf" (not (empty .acl.model)) }}
acl-policy-file: {{ ternary "/etc/proglog/acl/policy.csv" "/opt/proglog/acl/policy.csv" (not (empty .acl.policy)) }}
{{- /* Gives Services time to remove the pod. */}}
{{- range $setting, $value := merge (dict) (default dict .config) (dict "drain-delay" "3s") }}
{{ $setting }}: {{ include "proglog.value" $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty unless it is turned off; the values of an earlier release do not have it. */}}
{{- define "proglog.leavesOnScaleDown" -}}
{{- if ne (toString .Values.leaveOnScaleDown) "false" }}true{{ end }}
{{- end }}

{{/* Kubernetes stops all surplus pods at once, and the others need a majority to remove them from the voters. */}}
{{- define "proglog.requireMajority" -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "proglog.fullname" .) }}
{{- $now := int (dig "spec" "replicas" 0 $set) }}
{{- $runs := gt (int (dig "status" "readyReplicas" 0 $set)) 0 }}
{{- $next := int .Values.replicaCount }}
{{- if and $runs (gt (sub $now $next) 1) (le (mul 2 $next) $now) }}
{{- fail (printf "%d of %d nodes are no majority, so the cluster would stop: lower replicaCount to %d first" $next $now (add1 (div $now 2))) }}
{{- end }}
{{- end }}

{{/* The port of the listener without TLS; empty without one. The values of an earlier release do not have kafka.plain. */}}
{{- define "proglog.plainPort" -}}
{{- if (.Values.kafka.plain).enabled }}{{ int (default 9092 .Values.kafka.plain.port) }}{{ end }}
{{- end }}

{{- define "proglog.plainProtocol" -}}
{{- default "PLAINTEXT" (.Values.kafka.plain).protocol }}
{{- end }}

{{/* The port on which a pod serves Kafka's clients with TLS. */}}
{{- define "proglog.tlsPort" -}}
{{- $port := int .Values.kafka.port }}
{{- if eq $port (int (include "proglog.plainPort" .)) }}{{ add1 $port }}{{ else }}{{ $port }}{{ end }}
{{- end }}

{{/* Without perPodService all clients with TLS are inside the cluster, and an upgrade must not take their port unasked. */}}
{{- define "proglog.requireTlsPortKept" -}}
{{- $port := int .Values.kafka.port }}
{{- if and .Values.kafka.enabled (not .Values.perPodService.enabled) (ne $port (int (include "proglog.tlsPort" .))) }}
{{- range dig "spec" "ports" list (lookup "v1" "Service" .Release.Namespace (include "proglog.nodes" .)) }}
{{- if and (eq .name "kafka") (eq (int .port) $port) }}
{{- fail (printf "Kafka's clients use the port %d with TLS now: move them with kafka.port=%d, or choose another kafka.plain.port" $port (add1 $port)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Kafka's ports on a Service that only the cluster reaches. */}}
{{- define "proglog.kafkaPortsInside" -}}
{{- if .Values.kafka.enabled }}
    - name: kafka
      port: {{ include "proglog.tlsPort" . }}
      targetPort: kafka
{{- end }}
{{- with include "proglog.plainPort" . }}
    - name: kafka-plain
      port: {{ . }}
      targetPort: kafka-plain
{{- end }}
{{- end }}

{{/* Those on a Service for clients outside, which never has a port without TLS. */}}
{{- define "proglog.kafkaPortsOutside" -}}
{{- if .Values.kafka.enabled }}
    - name: kafka
      port: {{ int .Values.kafka.port }}
      targetPort: kafka
{{- end }}
{{- end }}

{{- define "proglog.probe" -}}
{{- $root := index . 0 }}
{{- $path := index . 1 }}
{{- if eq $root.Values.probes.kind "grpc" }}
grpc:
  port: 8404
  service: {{ $path }}
{{- else }}
httpGet:
  path: /health/{{ $path }}
  port: admin
{{- end }}
{{- end }}
