{{- /* Policies add up. They limit only what comes in, and what answers a pod's own packets always passes. */}}
{{- define "tallystick.policy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tallystick.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tallystick.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
{{- end }}

{{- define "tallystick.peer" -}}
- podSelector:
    matchLabels:
      {{- include "tallystick.selector" . | nindent 6 }}
{{- end }}

{{- define "tallystick.clients" -}}
{{ include "tallystick.peer" (dict "root" .) }}
- podSelector:
    matchLabels:
      tallystick.org/client: {{ .Release.Name | quote }}
{{- with .Values.networkPolicy.clients }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- range $shard := until (int .Values.shards) }}
{{- $nodes := dict "root" $ "component" "node" "shard" $shard }}
{{- $port := include "tallystick.port" $nodes | int }}
---
{{ include "tallystick.policy" $nodes }}
    # Elections and the log check neither key nor sender. Members also send to ports that the system assigns.
    - from:
        {{- include "tallystick.peer" $nodes | nindent 8 }}
      ports:
        - {protocol: UDP}
        - {protocol: TCP, port: 9100}
    - from:
        {{- include "tallystick.clients" $ | nindent 8 }}
      ports:
        - {protocol: UDP, port: {{ $port }}}
        - {protocol: TCP, port: {{ $port }}}
        - {protocol: UDP, port: {{ add $port 4 }}}
{{- end }}
---
{{ include "tallystick.policy" (dict "root" $ "component" "feed") }}
    - from:
        {{- include "tallystick.clients" $ | nindent 8 }}
      ports:
        - {protocol: TCP, port: 20009}
        - {protocol: UDP, port: 20009}
---
{{ include "tallystick.policy" (dict "root" $ "component" "record") }}
    # An empty member asks whether its shard has a backup.
    - from:
        {{- include "tallystick.peer" (dict "root" $ "component" "node") | nindent 8 }}
      ports:
        - {protocol: TCP, port: 9100}
{{- with include "tallystick.sealerPort" $ }}
    - from:
        {{- include "tallystick.peer" (dict "root" $ "component" "gateway") | nindent 8 }}
      ports:
        - {protocol: TCP, port: {{ . }}}
{{- end }}
{{- range $component, $port := dict "gateway" 8080 "fix" 9878 "binary" 9880 }}
{{- if (get $.Values $component | default dict).enabled }}
---
{{ include "tallystick.policy" (dict "root" $ "component" $component) }}
    - ports:
        - {protocol: TCP, port: {{ $port }}}
      {{- with $.Values.networkPolicy.users }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tallystick.metadata" (dict "root" $ "component" "clients") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tallystick.selector" (dict "root" $) | nindent 6 }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: NotIn, values: [node]}
  policyTypes: [Ingress]
  ingress:
    # A node sends its responses from another port to one that the system assigns, so they do not count as reply
    # traffic.
    - from:
        {{- include "tallystick.peer" (dict "root" $ "component" "node") | nindent 8 }}
        {{- include "tallystick.peer" (dict "root" $ "component" "feed") | nindent 8 }}
      ports:
        - {protocol: UDP}
{{- with .Values.networkPolicy.monitoring }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tallystick.metadata" (dict "root" $ "component" "metrics") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tallystick.selector" (dict "root" $) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - {protocol: TCP, port: 9100}
        - {protocol: TCP, port: 9101}
{{- end }}
{{- end }}
