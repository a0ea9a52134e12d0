{{/* What all pods have: their metadata, and the start of their spec. */}}
{{- define "tallystick.pod" -}}
{{- $values := .root.Values -}}
{{- $isNode := eq .component "node" -}}
{{- $placement := $isNode | ternary $values.node $values -}}
metadata:
  labels:
    {{- include "tallystick.selector" . | nindent 4 }}
  annotations:
    {{- /* A process reads its configuration once, so a change must replace the pod. */}}
    tallystick.org/configuration: {{ include ($isNode | ternary "tallystick.nodeSettings" "tallystick.shardFile") . | sha256sum | quote }}
    {{- with $values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  automountServiceAccountToken: false
  # A Service of a release named tallystick would set TALLYSTICK_… variables, which a node reads as its settings.
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    # Otherwise each start would visit every file, and open private ones to the group.
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  {{- with $values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . | quote }}
    {{- end }}
  {{- end }}
  {{- with $placement.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with $placement.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/*
Keeps the pods of a component and shard on different machines: if possible, or with `isRequired` always. With `zones`,
they fill the first two before the others.
*/}}
{{- define "tallystick.antiAffinity" -}}
affinity:
  {{- with .zones }}
  {{- include "tallystick.zoneAffinity" (dict "required" . "preferred" (slice . 0 2)) | nindent 2 }}
  {{- end }}
  podAntiAffinity:
    {{- if .isRequired }}
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "tallystick.selector" . | nindent 12 }}
    {{- end }}
    preferredDuringSchedulingIgnoredDuringExecution:
      {{- range list "kubernetes.io/hostname" (empty .zones | ternary "topology.kubernetes.io/zone" "") | compact }}
      - weight: 100
        podAffinityTerm:
          topologyKey: {{ . }}
          labelSelector:
            matchLabels:
              {{- include "tallystick.selector" (omit $ "index") | nindent 14 }}
      {{- end }}
{{- end }}

{{/*
A container that runs `tally` with `args`. The part also has `values` (heap, resources, extraArgs, tlsSecret), and may
have `container` for its name, `data` for its volume, and `env`.
*/}}
{{- define "tallystick.container" -}}
{{- $values := .root.Values -}}
name: {{ .container | default .component }}
image: {{ printf "%s:%s" $values.image.repository ($values.image.tag | default .root.Chart.AppVersion) | quote }}
imagePullPolicy: {{ $values.image.pullPolicy }}
{{- if .args }}
command: [tally]
args: {{ concat .args (.values.extraArgs | default list) | toJson }}
{{- end }}
env:
  - name: TALLY_JAVA_OPTS
    value: {{ ternary .values.javaOptions $values.javaOptions (hasKey .values "javaOptions") }}{{ with .values.heap }} -Xmx{{ . }}{{ end }}
  {{- if include "tallystick.backupShards" . | fromJsonArray }}
  - {name: TALLY_BACKUP, value: "/backups/{shard}/backup"}
  {{- end }}
  {{- range .env }}
  - {{ toJson . }}
  {{- end }}
  {{- with .values.tlsSecret }}
  - name: TALLY_TLS_PASSWORD
    valueFrom:
      secretKeyRef: {name: {{ . | quote }}, key: password}
  {{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
resources:
  {{- toYaml .values.resources | nindent 2 }}
volumeMounts:
  - {name: {{ .data | default "data" }}, mountPath: /data}
  - {name: configuration, mountPath: /etc/tallystick, readOnly: true}
  - {name: keys, mountPath: /keys, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  - {name: shm, mountPath: /dev/shm}
  {{- range include "tallystick.backupShards" . | fromJsonArray }}
  - {name: backup-{{ . }}, mountPath: /backups/{{ . }}, readOnly: true}
  {{- end }}
{{- end }}

{{/*
The start of a gateway's containers. A Service loses a pod at the same time as the pod is told to stop, so connections
still arrive for a while. The hook's own `sleep` action would need Kubernetes 1.30.
*/}}
{{- define "tallystick.drainedContainer" -}}
{{- $seconds := dig "drainSeconds" 10 .values | int -}}
terminationGracePeriodSeconds: {{ add $seconds 30 }}
containers:
  - {{ include "tallystick.container" . | indent 4 | trim }}
    lifecycle:
      preStop: {exec: {command: [sleep, {{ quote $seconds }}]}}
{{- end }}

{{/* Probes on the port with the name `port`. `isTls` is optional. */}}
{{- define "tallystick.probes" -}}
{{- $where := printf "port: %s, scheme: %s" .port (empty .isTls | ternary "HTTP" "HTTPS") -}}
startupProbe:
  httpGet: {path: /live, {{ $where }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 300
livenessProbe:
  httpGet: {path: /live, {{ $where }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /ready, {{ $where }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 3
{{- end }}

{{/* The volumes of all pods but `data`. The part may have the files `keys`, `isOperator`, `values` and `sharedMemory`. */}}
{{- define "tallystick.volumes" -}}
- name: configuration
  configMap:
    name: {{ include "tallystick.name" (set (pick . "root" "shard") "component" "configuration") }}
- name: keys
  {{- if not (or .keys .isOperator (.values).tlsSecret) }}
  emptyDir: {}
  {{- else }}
  projected:
    # 0440
    defaultMode: 288
    sources:
      {{- with .keys }}
      - secret:
          name: {{ include "tallystick.keysSecret" $.root | quote }}
          items:
            {{- range . }}
            - {key: {{ . }}, path: {{ . }}}
            {{- end }}
      {{- end }}
      {{- if .isOperator }}
      - secret:
          name: {{ include "tallystick.operatorSecret" .root | quote }}
          items:
            - {key: operator.key, path: operator.key}
      {{- end }}
      {{- with (.values | default dict).tlsSecret }}
      - secret:
          name: {{ . | quote }}
          items:
            - {key: keystore.p12, path: keystore.p12}
      {{- end }}
  {{- end }}
- name: tmp
  emptyDir: {}
- name: shm
  emptyDir: {medium: Memory, sizeLimit: {{ .sharedMemory | default .root.Values.sharedMemory }}}
{{- range include "tallystick.backupShards" . | fromJsonArray }}
- name: backup-{{ . }}
  persistentVolumeClaim: {claimName: {{ include "tallystick.name" (dict "root" $.root "component" "backup" "shard" (int .)) }}}
{{- end }}
{{- end }}

{{/* The shards whose backups a part with `readsBackup` mounts, as JSON. */}}
{{- define "tallystick.backupShards" -}}
{{- $values := .root.Values -}}
{{- $shards := hasKey . "shard" | ternary (list .shard) (until (int $values.shards)) -}}
{{- and .readsBackup $values.backup.enabled $values.backup.shared | empty | ternary list $shards | toJson -}}
{{- end }}

{{/* The start of a Deployment. With `hasClaim`, the old pod stops before the new one starts. With `isStopped`, it has no pod. */}}
{{- define "tallystick.deployment" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "tallystick.metadata" . | nindent 2 }}
spec:
  replicas: {{ if .isStopped }}0{{ else }}{{ .hasClaim | default false | ternary 1 (.values.replicas | default 1) }}{{ end }}
  strategy:
    {{- if .hasClaim }}
    type: Recreate
    {{- else }}
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    {{- end }}
  selector:
    matchLabels:
      {{- include "tallystick.selector" . | nindent 6 }}
  template:
    {{- include "tallystick.pod" . | nindent 4 }}
{{- end }}
