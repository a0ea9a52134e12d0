{{- if .Values.gateway.enabled }}
{{- $values := deepCopy .Values.gateway }}
{{- /* In values.yaml, one of these could contradict the other as a user has set it. */}}
{{- if not (contains "ephemeral-storage" (toJson $values.resources)) }}
{{- $_ := merge $values.resources (dict "requests" (dict "ephemeral-storage" "5Gi") "limits" (dict "ephemeral-storage" "100Gi")) }}
{{- end }}
{{- $part := dict "root" $ "component" "gateway" "readsBackup" true "values" $values "keys" (list "gateway.key" "cookie.secret") }}
{{- $url := printf "%s://%s:8080" (empty $values.tlsSecret | ternary "http" "https") (include "tallystick.host" $part) }}
{{- $args := list "gateway" "--shard-file=/etc/tallystick/shards.properties" "--key=/keys/gateway.key" }}
{{- $args = concat $args (list "--cookie-secret=/keys/cookie.secret" "--data=/data/gateway" "--listen=0.0.0.0:8080") }}
{{- $args = concat $args (list "--metrics=0.0.0.0:9100" "--open-network") }}
{{- $args = append $args (printf "--url=%s" ($values.url | default $url)) }}
{{- $args = append $args (empty $values.tlsSecret | ternary "--allow-plain-http" "--tls-keystore=/keys/keystore.p12") }}
{{- range $values.trustedProxies }}
{{- $args = append $args (printf "--trusted-proxy=%s" .) }}
{{- end }}
{{- with $values.restoredAt }}
{{- $args = append $args (printf "--restored-at=%s" .) }}
{{- end }}
{{- with $port := include "tallystick.sealerPort" $ }}
{{- range $shard := until (int $.Values.shards) }}
{{- $sealer := include "tallystick.host" (dict "root" $ "component" "record" "shard" $shard) }}
{{- $args = append $args (printf "--sealer=%d=%s:%s" $shard $sealer $port) }}
{{- end }}
{{- end }}
{{- $_ := set $part "args" $args }}
{{ include "tallystick.deployment" $part }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.awaitKey" (merge (dict "key" "gateway.key") (pick $part "root" "shard" "values")) | nindent 6 }}
      {{- include "tallystick.drainedContainer" $part | nindent 6 }}
          ports:
            - {name: web, containerPort: 8080}
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "web" "isTls" $values.tlsSecret) | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, emptyDir: {}}
---
{{ include "tallystick.service" (dict "root" $ "component" "gateway" "service" $values.service "portName" "web" "port" 8080) }}
---
{{ include "tallystick.budget" $part }}
{{- end }}
