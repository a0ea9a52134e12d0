{{/*
An init container that waits until the part's `key` is registered. The part may have `data` for its volume, and `before`
for a line of Bash that runs first.
*/}}
{{- define "tallystick.awaitKey" -}}
{{- $env := list (dict "name" "TALLY_SHARD_FILE" "value" "/etc/tallystick/shards.properties") }}
{{- $env = append $env (dict "name" "TALLY_KEY" "value" (printf "/keys/%s" .key)) }}
{{- $step := dict "root" .root "container" "await-key" "data" .data "values" (pick .values "resources" "heap") "env" $env -}}
initContainers:
  - {{ include "tallystick.container" $step | indent 4 | trim }}
    command:
      - bash
      - -c
      - |
        {{- with .before }}
        {{ . }}
        {{- end }}
        {{- .root.Files.Get "files/await-key.sh" | trim | nindent 8 }}
      - await-key
      {{- range hasKey . "shard" | ternary (list .shard) (until (int .root.Values.shards)) }}
      - {{ quote . }}
      {{- end }}
{{- end }}

{{/* A member's init container, which keeps empty members from beginning a new exchange beside the shard's backup. */}}
{{- define "tallystick.checkBackup" -}}
- {{ include "tallystick.container" (dict "root" .root "container" "check-backup" "values" .values) | indent 2 | trim }}
  command:
    - bash
    - -c
    - |
      {{- .root.Files.Get "files/check-backup.sh" | trim | nindent 6 }}
    - check-backup
    - /data/node
    - {{ include "tallystick.host" (dict "root" .root "component" "record" "shard" .shard) }}
    {{- range include "tallystick.members" . | splitList "," }}
    - {{ splitList ":" . | first }}
    {{- end }}
{{- end }}
