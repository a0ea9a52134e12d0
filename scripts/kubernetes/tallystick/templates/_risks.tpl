{{/* A line of warning for each set of values that are unsafe together. */}}
{{- define "tallystick.risks" -}}
{{- if (.Values.restore).id }}
WARNING: while restore.id is set, backup and seal are stopped, and a lost volume would be filled with old data. Once all members are ready, upgrade with --set restore.id=,restore.takeOver=false.
{{- end }}
{{- range $name := list "node" "gateway" "fix" "binary" "feed" "backup" "seal" "relay" }}
{{- $values := get $.Values $name | default dict }}
{{- if and $values (dig "enabled" true $values) (or (ne $name "relay") (gt (int $.Values.shards) 1)) }}
{{- $part := dict "root" $ "name" $name "values" $values }}
{{- include "tallystick.heapRisk" $part }}
{{- end }}
{{- end }}
{{- end }}

{{- define "tallystick.heapRisk" -}}
{{- $limit := dig "limits" "memory" 0 .values.resources }}
{{- $bytes := include "tallystick.bytes" $limit | int64 }}
{{- $need := include "tallystick.bytes" (printf "%si" (upper .values.heap)) | int64 }}
{{- $what := printf "%s.heap (%s)" .name .values.heap }}
{{- if eq .name "binary" }}
{{- $shared := include "tallystick.binarySharedMemory" .root }}
{{- $need = add $need (include "tallystick.bytes" $shared) }}
{{- $what = printf "%s plus the shared memory for binary.maxClients and the feeds (%s)" $what $shared }}
{{- else if eq .name "node" }}
{{- $need = add $need (include "tallystick.bytes" .root.Values.sharedMemory) }}
{{- $what = printf "%s plus sharedMemory (%s)" $what .root.Values.sharedMemory }}
{{- end }}
{{- if and $bytes (ge $need $bytes) }}
{{- $problem := printf "%s must be less than %s.resources.limits.memory (%v), or the kernel kills the process as its heap grows" $what .name $limit }}
WARNING: {{ $problem }}.
{{- end }}
{{- end }}

{{/* A quantity of Kubernetes, such as 1.5Gi or 6G. */}}
{{- define "tallystick.bytes" -}}
{{- $factors := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get $factors $unit) | int64 }}
{{- end }}
