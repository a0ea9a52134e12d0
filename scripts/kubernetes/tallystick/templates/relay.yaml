{{- if gt (int .Values.shards) 1 }}
{{- $part := dict "root" $ "component" "relay" "values" .Values.relay "keys" (list "relay.key") }}
{{- $args := list "shards" "relay" "--shard-file=/etc/tallystick/shards.properties" "--key=/keys/relay.key" }}
{{- $_ := set $part "args" (concat $args (list "--metrics=0.0.0.0:9100" "--open-network")) }}
{{ include "tallystick.deployment" $part }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.awaitKey" (merge (dict "key" "relay.key") (pick $part "root" "shard" "values")) | nindent 6 }}
      containers:
        - {{ include "tallystick.container" $part | indent 10 | trim }}
          ports:
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, emptyDir: {}}
{{- end }}
