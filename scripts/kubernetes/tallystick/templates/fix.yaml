{{- if .Values.fix.enabled }}
{{- range $shard := until (int .Values.shards) }}
{{- $values := $.Values.fix }}
{{- $part := dict "root" $ "component" "fix" "shard" $shard "values" $values "keys" (list "gateway.key") }}
{{- $args := list "fix" "--shard-file=/etc/tallystick/shards.properties" (printf "--shard=%d" $shard) "--key=/keys/gateway.key" }}
{{- $args = concat $args (list "--data=/data/fix" "--listen=0.0.0.0:9878" "--metrics=0.0.0.0:9100" "--open-network") }}
{{- $args = append $args (empty $values.tlsSecret | ternary "--allow-plain" "--tls-keystore=/keys/keystore.p12") }}
{{- $_ := set $part "args" $args }}
---
{{ include "tallystick.deployment" $part }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.awaitKey" (merge (dict "key" "gateway.key") (pick $part "root" "shard" "values")) | nindent 6 }}
      {{- include "tallystick.drainedContainer" $part | nindent 6 }}
          ports:
            - {name: fix, containerPort: 9878}
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, emptyDir: {}}
---
{{ include "tallystick.service" (dict "root" $ "component" "fix" "shard" $shard "service" $values.service "portName" "fix" "port" 9878) }}
---
{{ include "tallystick.budget" $part }}
{{- end }}
{{- end }}
