{{- $backup := .Values.backup }}
{{- $seal := .Values.seal }}
{{- $sealerPort := include "tallystick.sealerPort" . }}
{{- if or $backup.enabled $seal.enabled }}
{{- range $shard := until (int .Values.shards) }}
{{- $part := dict "root" $ "component" "record" "shard" $shard "values" dict "hasClaim" true }}
{{- /* The backup must not grow before the last member has read it. */}}
{{- $_ := set $part "isStopped" (include "tallystick.restoreId" $part) }}
{{- $members := printf "--members=%s" (include "tallystick.members" $part) }}
{{- $keys := list "reader.key" }}
---
{{ include "tallystick.deployment" $part }}
      {{- with $.Values.node.zones }}
      affinity:
        {{- include "tallystick.zoneAffinity" (dict "preferred" (slice . 2)) | nindent 8 }}
      {{- end }}
      {{- $wait := dict "root" $ "shard" $shard "key" "reader.key" "data" "seal" "values" $seal "before" "[[ ! -e /data/seal/checkpoint ]] || exit 0" }}
      {{- if $backup.enabled }}
      {{- $_ = set (set $wait "data" "backup") "values" $backup }}
      {{- $_ = set $wait "before" `[[ ! -d /data/backup || -z "$(find /data/backup -type f -size +0 -print -quit)" ]] || exit 0; java -Xmx64m /etc/tallystick/NoBackup.java & trap "kill $!" EXIT` }}
      {{- end }}
      {{- include "tallystick.awaitKey" $wait | nindent 6 }}
      containers:
        {{- if $backup.enabled }}
        {{- $args := list "backup" "create" "--follow" "--follow-restores" "--merge" $members "--to=/data/backup" "--metrics=0.0.0.0:9100" "--open-network" }}
        {{- if $seal.enabled }}{{ $args = append $args "--seal=/seal/seal" }}{{ end }}
        {{- if gt (int $.Values.shards) 1 }}{{ $args = append $args (printf "--shard=%d" $shard) }}{{ end }}
        {{- if $backup.retention }}
        {{- $keys = append $keys "purge.key" }}
        {{- $args = concat $args (list "--key=/keys/purge.key" (printf "--retention=%s" $backup.retention)) }}
        {{- $args = append $args (printf "--feed=%s" (include "tallystick.feeds" $part)) }}
        {{- else }}
        {{- $args = append $args "--key=/keys/reader.key" }}
        {{- end }}
        - {{ include "tallystick.container" (dict "root" $ "container" "backup" "data" "backup" "values" $backup "args" $args) | indent 10 | trim }}
            {{- if $seal.enabled }}
            - {name: seal, mountPath: /seal, readOnly: true}
            {{- end }}
          ports:
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
        {{- end }}
        {{- if $seal.enabled }}
        {{- $keys = append $keys "seal.key" }}
        {{- $args := list "seal" "run" "--follow" $members "--key=/keys/reader.key" "--seal=/data/seal" "--signing-key=/keys/seal.key" }}
        {{- $args = concat $args (list (printf "--name=%s" $seal.name) "--metrics=0.0.0.0:9101" "--open-network") }}
        {{- if $backup.enabled }}{{ $args = append $args "--backup=/backup/backup" }}{{ end }}
        {{- with $sealerPort }}{{ $args = append $args (printf "--listen=0.0.0.0:%s" .) }}{{ end }}
        - {{ include "tallystick.container" (dict "root" $ "container" "seal" "data" "seal" "values" $seal "args" $args) | indent 10 | trim }}
            {{- if $backup.enabled }}
            - {name: backup, mountPath: /backup, readOnly: true}
            {{- end }}
          ports:
            - {name: seal-metrics, containerPort: 9101}
            {{- with $sealerPort }}
            - {name: seal, containerPort: {{ . }}}
            {{- end }}
          {{- include "tallystick.probes" (dict "port" "seal-metrics") | nindent 10 }}
        {{- end }}
      volumes:
        {{- include "tallystick.volumes" (set $part "keys" $keys) | nindent 8 }}
        {{- range $name := list "backup" "seal" }}
        {{- if (get $.Values $name).enabled }}
        - {name: {{ $name }}, persistentVolumeClaim: {claimName: {{ include "tallystick.name" (dict "root" $ "component" $name "shard" $shard) }}}}
        {{- end }}
        {{- end }}
{{- if or $sealerPort $backup.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
spec:
  # Gateways copy the seal, and empty members ask for the backup, also while the pod is not ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "tallystick.selector" $part | nindent 4 }}
  ports:
    {{- if $backup.enabled }}
    - {name: metrics, port: 9100}
    {{- end }}
    {{- with $sealerPort }}
    - {name: seal, port: {{ . }}}
    {{- end }}
{{- end }}
{{- range $name := list "backup" "seal" }}
{{- if (get $.Values $name).enabled }}
---
{{ include "tallystick.claim" (dict "root" $ "component" $name "shard" $shard "storage" (merge (pick (get $.Values $name) "shared") (get $.Values $name).storage)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
