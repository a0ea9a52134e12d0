{{- /*
This is no hook: `helm install --wait` would wait for gateways that wait for their keys.
Each step is safe to repeat. The first sends the genesis, with the shard's number.
*/}}
{{- define "tallystick.setupPod" -}}
{{- $values := .root.Values }}
{{- $roles := dict "reader" "view" }}
{{- $hasGateways := or $values.gateway.enabled $values.fix.enabled }}
{{- if and $hasGateways $values.setup.gatewayRoles }}
{{- $_ := set $roles "gateway" (join "," $values.setup.gatewayRoles) }}
{{- end }}
{{- if and $values.backup.enabled $values.backup.retention }}{{ $_ := set $roles "purge" "admin,view" }}{{ end }}
{{- if gt (int $values.shards) 1 }}{{ $_ := set $roles "relay" "money,view" }}{{ end }}
{{- $where := list "--shard-file=/etc/tallystick/shards.properties" (printf "--shard=%d" .shard) "--key=/keys/operator.key" "--timeout=120" }}
{{- $step := dict "root" .root "values" (pick $values.terminal "resources") }}
{{- $keys := list -}}
{{ include "tallystick.pod" . }}
  restartPolicy: OnFailure
  initContainers:
    {{- with $values.setup.limits }}
    {{- $args := list "cluster" "genesis" }}
    {{- range $name, $value := . }}{{ $args = append $args (printf "--%s=%d" (kebabcase $name) (int64 $value)) }}{{ end }}
    - {{ include "tallystick.container" (set (set $step "container" "genesis") "args" (concat $args $where)) | indent 6 | trim }}
    {{- end }}
    {{- range $client, $role := $roles }}
    {{- $keys = append $keys (printf "%s.key" $client) }}
    {{- $args := list "keys" "register" (printf "/keys/%s.key" $client) "--participant=OPERATOR" (printf "--client=%s" $client) (printf "--roles=%s" $role) }}
    - {{ include "tallystick.container" (set (set $step "container" $client) "args" (concat $args $where)) | indent 6 | trim }}
    {{- end }}
    {{- if and $hasGateways (not (kindIs "slice" $values.setup.gatewayRoles)) }}
    {{- $keys = append $keys "gateway.key" }}
    {{- $env := list (dict "name" "TALLY_SHARD_FILE" "value" "/etc/shards/shards.properties") (dict "name" "TALLY_KEY" "value" "/keys/operator.key") }}
    - {{ include "tallystick.container" (dict "root" .root "values" $step.values "container" "gateway" "env" $env) | indent 6 | trim }}
        - {name: shards, mountPath: /etc/shards, readOnly: true}
      command:
        - bash
        - -c
        - |
          {{- .root.Files.Get "files/register-gateway.sh" | trim | nindent 10 }}
        - register-gateway
        - /keys/gateway.key
        - {{ $values.setup.gatewayParticipant | default "GATEWAY" | quote }}
        - {{ quote .shard }}
    {{- end }}
  containers:
    - {{ include "tallystick.container" (set (set $step "container" "list") "args" (concat (list "keys" "list") $where)) | indent 6 | trim }}
  volumes:
    {{- include "tallystick.volumes" (dict "root" .root "shard" .shard "keys" $keys "isOperator" true) | nindent 4 }}
    - {name: shards, configMap: {name: {{ include "tallystick.name" (dict "root" .root "component" "configuration") }}}}
    - {name: data, emptyDir: {}}
{{- end }}

{{- if .Values.setup.enabled }}
{{- range $shard := until (int .Values.shards) }}
{{- $part := dict "root" $ "component" "setup" "shard" $shard }}
{{- $pod := include "tallystick.setupPod" $part }}
---
apiVersion: batch/v1
kind: Job
metadata:
  # A Job cannot be changed, so another pod needs another name.
  name: {{ include "tallystick.name" $part }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "tallystick.labels" $part | nindent 4 }}
spec:
  backoffLimit: 20
  template:
    {{- $pod | nindent 4 }}
{{- end }}
{{- end }}
