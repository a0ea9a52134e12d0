{{- if .Values.terminal.enabled }}
{{- $part := dict "root" $ "component" "terminal" "readsBackup" true "values" .Values.terminal "isOperator" true }}
{{- $shardFile := dict "name" "TALLY_SHARD_FILE" "value" "/etc/tallystick/shards.properties" }}
{{- $_ := set $part "env" (list $shardFile (dict "name" "TALLY_KEY" "value" "/keys/operator.key")) }}
{{ include "tallystick.deployment" $part }}
      # As process 1, sleep ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      containers:
        - {{ include "tallystick.container" $part | indent 10 | trim }}
          command: [sleep, infinity]
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, emptyDir: {}}
{{- end }}
