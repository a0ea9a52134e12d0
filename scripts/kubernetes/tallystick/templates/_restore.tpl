{{/* The id of the restore if it covers the part's shard, else empty. */}}
{{- define "tallystick.restoreId" -}}
{{- with .root.Values.restore }}
{{- if or (not .shards) (has (toString $.shard) (toStrings .shards)) }}{{ .id }}{{ end }}
{{- end }}
{{- end }}

{{/* Fills a member's claim before its node starts, once for each id. So no member ever runs empty. */}}
{{- define "tallystick.restoreContainer" -}}
{{- $restore := .root.Values.restore }}
{{- $args := list "backup" "restore" "--from=/restore/backup" "--node=/etc/tallystick/node.properties" }}
{{- if gt (int .root.Values.shards) 1 }}{{ $args = append $args (printf "--shard=%d" .shard) }}{{ end }}
{{- if $restore.takeOver }}{{ $args = append $args "--take-over" }}{{ end }}
{{- $step := dict "root" .root "container" "restore" "values" .values "env" .env -}}
- {{ include "tallystick.container" $step | indent 2 | trim }}
    {{- /* A takeover writes its mark into the backup. */}}
    - {name: restore, mountPath: /restore, readOnly: {{ not $restore.takeOver }}}
  command:
    - bash
    - -ec
    - '[[ -e $0 ]] || { tally "$@"; touch "$0"; sync /data; }'
    - /data/restored-{{ $restore.id }}
  args: {{ concat $args ($restore.extraArgs | default list) | toJson }}
{{- end }}

{{- define "tallystick.restoreVolume" -}}
{{- $own := include "tallystick.name" (dict "root" .root "component" "backup" "shard" .shard) -}}
- name: restore
  persistentVolumeClaim: {claimName: {{ .root.Values.restore.claim | default $own | replace "{shard}" (toString .shard) | quote }}}
{{- end }}

{{/* It takes the chart's context. */}}
{{- define "tallystick.restoreChecks" -}}
{{- $restore := .Values.restore | default dict }}
{{- if and (not $restore.id) (or $restore.takeOver (and $restore.claim .Release.IsInstall)) }}
{{- fail "restore.takeOver and restore.claim need restore.id, or an empty exchange would start. To end a restore, turn them off too" }}
{{- end }}
{{- $isShared := and .Values.backup.enabled (or .Values.backup.shared (eq (int .Values.node.replicas) 1)) }}
{{- if and $restore.id (not $restore.claim) (not $isShared) }}
{{- fail "all members must mount the backup: without backup.shared, copy it to a ReadWriteMany claim, and name that in restore.claim" }}
{{- end }}
{{- range $restore.shards }}
{{- if ge (int .) (int $.Values.shards) }}{{ fail (printf "restore.shards: there is no shard %d" (int .)) }}{{ end }}
{{- end }}
{{- range $shard := until (int .Values.shards) }}
{{- $part := dict "root" $ "component" "node" "shard" $shard }}
{{- $name := include "tallystick.name" $part }}
{{- with $id := include "tallystick.restoreId" $part }}
{{- $running := lookup "apps/v1" "StatefulSet" $.Release.Namespace $name }}
{{- if and $running (ne $id (dig "metadata" "annotations" "tallystick.org/restore" "" $running)) }}
{{- fail (printf "restore.id: a restore replaces all members at once. First delete the StatefulSet %s, or leave its shard out of restore.shards" $name) }}
{{- end }}
{{- else }}
{{- $backup := include "tallystick.name" (dict "root" $ "component" "backup" "shard" $shard) }}
{{- $isLost := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $backup }}
{{- range $id := until (int $.Values.node.replicas) }}
{{- if lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name $id) }}{{ $isLost = false }}{{ end }}
{{- end }}
{{- if $isLost }}
{{- fail (printf "shard %d has the backup %s, but none of its members' claims, so an empty exchange would start. Restore it with restore.id. For a new exchange, use another release name, or delete the release's remaining claims" $shard $backup) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
