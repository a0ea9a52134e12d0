{{- if (.Values.binary).enabled }}
{{- $values := .Values.binary }}
{{- if not (or $values.tlsSecret $values.allowPlain) }}
{{- fail "the binary gateway has no certificate: set binary.tlsSecret, or binary.allowPlain=true if a tunnel encrypts its traffic" }}
{{- end }}
{{- $part := dict "root" $ "component" "binary" "values" $values "sharedMemory" (include "tallystick.binarySharedMemory" $) }}
{{- $args := list "binary" "--shard-file=/etc/tallystick/shards.properties" (printf "--max-clients=%d" (int $values.maxClients)) }}
{{- $args = concat $args (list "--listen=0.0.0.0:9880" "--metrics=0.0.0.0:9100" "--open-network") }}
{{- /* /keys has no subPath, so a renewed Secret reaches the running pod. */}}
{{- $args = append $args (empty $values.tlsSecret | ternary "--allow-plain" "--tls-keystore=/keys/keystore.p12") }}
{{- $_ := set $part "args" $args }}
{{ include "tallystick.deployment" $part }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.drainedContainer" $part | nindent 6 }}
          ports:
            - {name: binary, containerPort: 9880}
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, emptyDir: {}}
---
{{ include "tallystick.service" (dict "root" $ "component" "binary" "service" $values.service "portName" "binary" "port" 9880) }}
---
{{ include "tallystick.budget" $part }}
{{- end }}
