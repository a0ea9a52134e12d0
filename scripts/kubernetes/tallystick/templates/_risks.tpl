{{/*
Values that are unsafe together. Each check fails, unless the installed release already runs that way: then it gives a
line of warning, so that an upgrade still passes. The part names the first workload of its component, and has `values`.
*/}}
{{- define "tallystick.risks" -}}
{{- $first := dict "node" (dict "shard" 0) "gateway" dict "fix" (dict "shard" 0) "feed" (dict "shard" 0 "index" 0) }}
{{- range list "backup" "seal" }}{{ $_ := set $first . (dict "shard" 0 "component" "record") }}{{ end }}
{{- if gt (int .Values.shards) 1 }}{{ $_ := set $first "relay" dict }}{{ end }}
{{- if .Values.binary }}{{ $_ := set $first "binary" dict }}{{ end }}
{{- range $name, $part := $first }}
{{- $values := get $.Values $name }}
{{- if dig "enabled" true $values }}
{{- $_ := set (set (set (set $part "root" $) "name" $name) "values" $values) "component" ($part.component | default $name) }}
{{- $workload := lookup "apps/v1" (eq $name "node" | ternary "StatefulSet" "Deployment") $.Release.Namespace (include "tallystick.name" $part) }}
{{- $_ = set $part "installed" dict }}
{{- range dig "spec" "template" "spec" "containers" list $workload }}
{{- if eq .name $name }}{{ $_ = set $part "installed" . }}{{ end }}
{{- end }}
{{- include "tallystick.heapRisk" $part }}
{{- if and $values.service (ne $name "binary") }}{{ include "tallystick.plainRisk" $part }}{{ end }}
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
{{- $installed := include "tallystick.bytes" (dig "resources" "limits" "memory" 0 .installed) | int64 }}
{{- if not (and (eq $installed $bytes) (contains (printf "-Xmx%s\"" .values.heap) (toJson .installed.env))) }}{{ fail $problem }}{{ end }}
WARNING: {{ $problem }}.
{{- end }}
{{- end }}

{{- define "tallystick.plainRisk" -}}
{{- $type := .values.service.type }}
{{- $hasProxy := and .values.trustedProxies (hasPrefix "https:" .values.url) }}
{{- if not (or (eq $type "ClusterIP") .values.tlsSecret .values.allowPlain $hasProxy) }}
{{- $problem := printf "%s.service.type %s exposes API tokens and orders without TLS: set %[1]s.tlsSecret, or %[1]s.allowPlain=true if something else encrypts them" .name $type }}
{{- $service := lookup "v1" "Service" .root.Release.Namespace (include "tallystick.name" .) }}
{{- if not (and (eq $type (dig "spec" "type" "" $service)) (contains "--allow-plain" (toJson .installed.args))) }}{{ fail $problem }}{{ end }}
WARNING: {{ $problem }}.
{{- end }}
{{- end }}

{{/* A quantity of Kubernetes, such as 1.5Gi or 6G. */}}
{{- define "tallystick.bytes" -}}
{{- $factors := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) }}
{{- mulf (trimSuffix $unit (toString .)) (get $factors $unit) | int64 }}
{{- end }}
