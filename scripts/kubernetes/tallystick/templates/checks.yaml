{{- /* What the schema cannot refuse. `lookup` finds nothing without a cluster. */ -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,35}$" .Release.Name) }}
{{- fail "the release's name begins the names of hosts: use a letter, then at most 35 letters, digits and hyphens" }}
{{- end }}
{{- if not .Values.keys.bootstrap }}
{{- fail "keys.bootstrap is empty: make operator.key with 'tally keys new', and give its public key with --set-string 'keys.bootstrap[0]=KEY'" }}
{{- end }}
{{- $first := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-shard-0" .Release.Name) }}
{{- $members := dig "metadata" "annotations" "tallystick.org/members" (toString .Values.node.replicas) $first }}
{{- if ne $members (toString .Values.node.replicas) }}
{{- fail (printf "node.replicas must stay %s: the members of a cluster are fixed at its first start" $members) }}
{{- end }}
{{- if lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-shard-%d" .Release.Name (int .Values.shards)) }}
{{- fail (printf "shards cannot shrink: shard %d exists, and its instruments and money would be gone" (int .Values.shards)) }}
{{- end }}
{{- range $name := list "gateway" "fix" }}
{{- $values := get $.Values $name }}
{{- $hasProxy := and $values.trustedProxies (hasPrefix "https:" (toString $values.url)) }}
{{- if and $values.enabled (ne $values.service.type "ClusterIP") (not (or $values.tlsSecret $values.allowPlain $hasProxy)) }}
{{- fail (printf "%s.service.type %s would expose API tokens and orders without TLS: set %[1]s.tlsSecret, or %[1]s.allowPlain=true if something else encrypts them" $name $values.service.type) }}
{{- end }}
{{- end }}
{{- include "tallystick.restoreChecks" . }}
{{- /* `helm template` prints no notes, so the warnings are also comments of the manifest. */}}
{{- include "tallystick.risks" . | replace "WARNING" "# WARNING" }}
