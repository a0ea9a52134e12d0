{{- $values := .Values.feed }}
{{- range $shard := until (int .Values.shards) }}
{{- range $index := until (int $values.replicas) }}
{{- $part := dict "root" $ "component" "feed" "readsBackup" true "shard" $shard "index" $index "values" $values "keys" (list "reader.key") }}
{{- $args := list "feed" "--shard-file=/etc/tallystick/shards.properties" (printf "--shard=%d" $shard) "--key=/keys/reader.key" }}
{{- $args = concat $args (list "--data=/data/feed" "--listen=$(POD_IP):20009" "--metrics=0.0.0.0:9100" "--open-network") }}
{{- range $.Values.keys.bootstrap }}
{{- $args = append $args (printf "--trust=%s" .) }}
{{- end }}
{{- with $values.keep }}
{{- $args = append $args (printf "--keep=%s" .) }}
{{- end }}
{{- $address := dict "name" "POD_IP" "valueFrom" (dict "fieldRef" (dict "fieldPath" "status.podIP")) }}
{{- $_ := set (set (set (set $part "args" $args) "env" (list $address)) "hasClaim" true) "storage" $values.storage }}
---
{{ include "tallystick.deployment" $part }}
      {{- include "tallystick.antiAffinity" $part | nindent 6 }}
      {{- include "tallystick.awaitKey" (merge (dict "key" "reader.key" "before" "[[ ! -e /data/feed/state ]] || exit 0") (pick $part "root" "shard" "values")) | nindent 6 }}
      containers:
        - {{ include "tallystick.container" $part | indent 10 | trim }}
          ports:
            - {name: views, containerPort: 20009}
            - {name: metrics, containerPort: 9100}
          {{- include "tallystick.probes" (dict "port" "metrics") | nindent 10 }}
      volumes:
        {{- include "tallystick.volumes" $part | nindent 8 }}
        - {name: data, persistentVolumeClaim: {claimName: {{ include "tallystick.name" $part }}}}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
spec:
  # A reader of the public feed needs the pod's own address.
  clusterIP: None
  selector:
    {{- include "tallystick.selector" $part | nindent 4 }}
  ports:
    - {name: views, port: 20009}
---
{{ include "tallystick.claim" $part }}
{{- end }}
---
{{ include "tallystick.budget" (dict "root" $ "component" "feed" "shard" $shard) }}
{{- end }}
