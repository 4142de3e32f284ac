{{- if .Release.IsUpgrade }}{{ include "proglog.requireMajority" . }}{{ include "proglog.requireTlsPortKept" . }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "proglog.fullname" . }}
  labels:
    {{- include "proglog.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "proglog.nodes" . }}
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  minReadySeconds: {{ .Values.minReadySeconds }}
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .Values.persistence.whenDeleted }}
    whenScaled: {{ .Values.persistence.whenScaled }}
  selector:
    matchLabels:
      {{- include "proglog.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "proglog.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # Changed settings restart the pods. Access lists, users and certificates are reloaded by running nodes.
        checksum/settings: {{ include "proglog.settings" (list . "0") | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "proglog.fullname" . }}
      automountServiceAccountToken: false
      enableServiceLinks: false # it would set PROGLOG_PORT=tcp://..., which is no setting of ours
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if ne (toString .Values.platformAssignsUser) "true" }}
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: proglog
          image: {{ include "proglog.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [serve]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PROGLOG_CONFIG_FILE
              value: /etc/proglog/config/$(POD_NAME).yaml
            {{- if not .Values.podZones }}
            # Kubernetes 1.35 copies this label from the machine to the pod. Without the label, the node has no zone.
            - name: PROGLOG_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            {{- end }}
            {{- if include "proglog.leavesOnScaleDown" . }}
            - name: PROGLOG_SERVICE_ACCOUNT_DIR
              value: /etc/proglog/account
            {{- end }}
            # Not in the settings file, where an earlier image would reject them.
            - name: PROGLOG_ADMIN_TOKEN_FILE
              value: /etc/proglog/tokens/console-token
            - name: PROGLOG_METRICS_TOKEN_FILE
              value: /etc/proglog/tokens/metrics-token
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: rpc
              containerPort: 8400
            - name: gossip
              containerPort: 8401
            - name: raft
              containerPort: 8402
            - name: admin
              containerPort: 8403
            {{- if .Values.kafka.enabled }}
            - name: kafka
              containerPort: {{ include "proglog.tlsPort" . }}
            {{- end }}
            {{- with include "proglog.plainPort" . }}
            - name: kafka-plain
              containerPort: {{ . }}
            {{- end }}
            {{- if eq .Values.probes.kind "grpc" }}
            - name: probe
              containerPort: 8404
            {{- end }}
          startupProbe:
            {{- include "proglog.probe" (list . "live") | trim | nindent 12 }}
            {{- include "proglog.integers" .Values.probes.startup | trim | nindent 12 }}
          readinessProbe:
            {{- include "proglog.probe" (list . "ready") | trim | nindent 12 }}
            {{- include "proglog.integers" .Values.probes.readiness | trim | nindent 12 }}
          livenessProbe:
            {{- include "proglog.probe" (list . "live") | trim | nindent 12 }}
            {{- include "proglog.integers" .Values.probes.liveness | trim | nindent 12 }}
          {{- with .Values.resources }}
          resources:
            {{- range $kind, $quantities := . }}
            {{ $kind }}:
              {{- range $resource, $quantity := $quantities }}
              {{ $resource }}: {{ include "proglog.value" $quantity }}
              {{- end }}
            {{- end }}
          {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /var/lib/proglog
            - name: tmp
              mountPath: /tmp
            - name: config
              mountPath: /etc/proglog/config
              readOnly: true
            - name: certs
              mountPath: /etc/proglog/certs
              readOnly: true
            - name: tokens
              mountPath: /etc/proglog/tokens
              readOnly: true
            {{- if or .Values.acl.model .Values.acl.policy }}
            - name: acl
              mountPath: /etc/proglog/acl
              readOnly: true
            {{- end }}
            {{- if .Values.kafka.usersSecretName }}
            - name: users
              mountPath: /etc/proglog/users
              readOnly: true
            {{- end }}
            {{- if include "proglog.leavesOnScaleDown" . }}
            - name: account
              mountPath: /etc/proglog/account
              readOnly: true
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: config
          configMap:
            name: {{ include "proglog.fullname" . }}
        {{- if or .Values.acl.model .Values.acl.policy }}
        - name: acl
          configMap:
            name: {{ include "proglog.fullname" . }}
            items:
              {{- if .Values.acl.model }}
              - key: model.conf
                path: model.conf
              {{- end }}
              {{- if .Values.acl.policy }}
              - key: policy.csv
                path: policy.csv
              {{- end }}
        {{- end }}
        {{- with .Values.kafka.usersSecretName }}
        - name: users
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ . | quote }}
                  items:
                    - {key: users.scram, path: users.scram}
        {{- end }}
        - name: certs
          projected:
            defaultMode: 0440
            sources:
              {{- if .Values.certificates.certManager.enabled }}
              - secret:
                  name: {{ include "proglog.fullname" . }}-server
                  items:
                    - {key: tls.crt, path: server.pem}
                    - {key: tls.key, path: server-key.pem}
                    - {key: ca.crt, path: ca.pem}
              - secret:
                  name: {{ include "proglog.fullname" . }}-peer
                  items:
                    - {key: tls.crt, path: peer.pem}
                    - {key: tls.key, path: peer-key.pem}
              {{- else }}
              - secret:
                  name: {{ .Values.certificates.secretName }}
                  items:
                    - {key: ca.pem, path: ca.pem}
                    - {key: server.pem, path: server.pem}
                    - {key: server-key.pem, path: server-key.pem}
                    - {key: peer.pem, path: peer.pem}
                    - {key: peer-key.pem, path: peer-key.pem}
              {{- end }}
        - name: tokens
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: {{ include "proglog.tokens" . | quote }}
                  items:
                    - {key: console-token, path: console-token}
                    - {key: metrics-token, path: metrics-token}
        {{- if include "proglog.leavesOnScaleDown" . }}
        - name: account
          projected:
            defaultMode: 0440
            sources:
              - serviceAccountToken:
                  path: token
              - configMap:
                  name: kube-root-ca.crt
                  items:
                    - {key: ca.crt, path: ca.crt}
              - downwardAPI:
                  items:
                    - {path: namespace, fieldRef: {fieldPath: metadata.namespace}}
        {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "proglog.selector" . | nindent 20 }}
        {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          {{- if gt (int .Values.zones) 0 }}
          minDomains: {{ .Values.zones }}
          whenUnsatisfiable: DoNotSchedule
          {{- else }}
          whenUnsatisfiable: ScheduleAnyway
          {{- end }}
          labelSelector:
            matchLabels:
              {{- include "proglog.selector" . | nindent 14 }}
        {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- with .Values.persistence.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ include "proglog.value" .Values.persistence.size }}
