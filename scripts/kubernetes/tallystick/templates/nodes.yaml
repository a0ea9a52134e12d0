{{- range $shard := until (int .Values.shards) }}
{{- $values := $.Values.node }}
{{- $part := dict "root" $ "component" "node" "shard" $shard "values" $values "keys" (list "nodes.key") }}
{{- $_ := set $part "isRequired" (eq $values.antiAffinity "required") }}
{{- $_ = set $part "zones" $values.zones }}
{{- $learnsSite := include "tallystick.learnsSite" $ }}
{{- $restoreId := include "tallystick.restoreId" $part }}
{{- $_ = set $part "args" (list "node" "run" (empty $learnsSite | ternary "/etc/tallystick/node.properties" "/tmp/node.properties")) }}
{{- $index := dict "fieldRef" (dict "fieldPath" "metadata.labels['apps.kubernetes.io/pod-index']") }}
{{- $_ = set $part "env" (list (dict "name" "TALLYSTICK_MEMBER_ID" "valueFrom" $index)) }}
{{- $port := include "tallystick.port" $part | int }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
spec:
  clusterIP: None
  # No member is ready before it has found the others.
  publishNotReadyAddresses: true
  selector:
    {{- include "tallystick.selector" $part | nindent 4 }}
  ports:
    - {name: orders, port: {{ $port }}, protocol: UDP}
    - {name: archive, port: {{ add $port 4 }}, protocol: UDP}
    - {name: metrics, port: 9100}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
  annotations:
    tallystick.org/members: {{ $values.replicas | quote }}
    {{- with $restoreId }}
    tallystick.org/restore: {{ quote . }}
    {{- end }}
spec:
  serviceName: {{ include "tallystick.name" $part }}
  replicas: {{ $values.replicas }}
  podManagementPolicy: Parallel
  minReadySeconds: {{ $values.minReadySeconds }}
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels:
      {{- include "tallystick.selector" $part | nindent 6 }}
  template:
    {{- include "tallystick.pod" $part | nindent 4 }}
      terminationGracePeriodSeconds: {{ $values.terminationGracePeriodSeconds }}
      {{- with $values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.spread" $part | nindent 6 }}
      {{- if $learnsSite }}
      serviceAccountName: {{ include "tallystick.name" (dict "root" $ "component" "site") }}
      {{- end }}
      {{- if or $learnsSite $restoreId $.Values.backup.enabled }}
      initContainers:
        {{- if $learnsSite }}{{ include "tallystick.siteContainer" $part | nindent 8 }}{{ end }}
        {{- if $restoreId }}{{ include "tallystick.restoreContainer" $part | nindent 8 }}
        {{- else if $.Values.backup.enabled }}{{ include "tallystick.checkBackup" $part | nindent 8 }}{{ end }}
      {{- end }}
      containers:
        - {{ include "tallystick.container" $part | indent 10 | trim }}
          ports:
            - {name: orders, containerPort: {{ $port }}, protocol: UDP}
            - {name: archive, containerPort: {{ add $port 4 }}, protocol: UDP}
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        {{- if $learnsSite }}{{ include "tallystick.siteVolume" $part | nindent 8 }}{{ end }}
        {{- if $restoreId }}{{ include "tallystick.restoreVolume" $part | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        {{- include "tallystick.claimSpec" $values.storage | nindent 8 }}
---
{{ include "tallystick.budget" $part }}
{{- end }}
