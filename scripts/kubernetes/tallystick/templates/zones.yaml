{{- /* Not empty if the members ask Kubernetes for their zones. It takes the chart's context. */}}
{{- define "tallystick.learnsSite" -}}
{{ if and .Values.node.zones (not (.Values.node.settings).site) }}true{{ end }}
{{- end }}

{{- /*
With `node.zones`, no zone gets a majority of a shard. Kubernetes counts the skew from zero while it finds fewer zones
than minDomains, so maxSkew becomes a limit for each zone. A true skew of 1 would keep a member from restarting
while another zone is down.
*/}}
{{- define "tallystick.spread" -}}
topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    {{- if .zones }}
    whenUnsatisfiable: DoNotSchedule
    maxSkew: {{ div .values.replicas 2 }}
    minDomains: {{ add1 (len .zones) }}
    {{- else }}
    whenUnsatisfiable: ScheduleAnyway
    maxSkew: 1
    {{- end }}
    labelSelector:
      matchLabels:
        {{- include "tallystick.selector" . | nindent 8 }}
{{- end }}

{{- /* Takes the zones `preferred`, and optionally the zones `required`. */}}
{{- define "tallystick.zoneAffinity" -}}
nodeAffinity:
  {{- with .required }}
  requiredDuringSchedulingIgnoredDuringExecution:
    nodeSelectorTerms:
      - matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: {{ toJson . }}}]
  {{- end }}
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      preference:
        matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: {{ toJson .preferred }}}]
{{- end }}

{{- /* Writes /tmp/node.properties. Only this container gets the service account's token. */}}
{{- define "tallystick.siteContainer" -}}
{{- $machine := dict "name" "MACHINE" "valueFrom" (dict "fieldRef" (dict "fieldPath" "spec.nodeName")) -}}
- {{ include "tallystick.container" (dict "root" .root "container" "site" "values" .values "env" (list $machine)) | indent 2 | trim }}
    - {name: account, mountPath: /account, readOnly: true}
  command:
    - java
    - /etc/tallystick/LearnSite.java
    - https://$(KUBERNETES_SERVICE_HOST):$(KUBERNETES_SERVICE_PORT)/api/v1/nodes/$(MACHINE)
    - /account
    - /etc/tallystick/node.properties
    - /tmp/node.properties
{{- end }}

{{- define "tallystick.siteVolume" -}}
- name: account
  projected:
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 600}
      - configMap: {name: kube-root-ca.crt}
{{- end }}

{{- $node := .Values.node }}
{{- if and $node.zones (lt (int $node.replicas) 3) }}
{{- fail "node.zones needs node.replicas of 3 or more" }}
{{- end }}
{{- $sites := $node.zones | default list }}
{{- with ($node.settings).site }}
{{- $sites = splitList "," . }}
{{- if not (has (len $sites) (list 1 (int $node.replicas))) }}
{{- fail (printf "node.settings.site names %d sites: give one, or one for each of the %d members" (len $sites) (int $node.replicas)) }}
{{- end }}
{{- end }}
{{- with ($node.settings).preferredSite }}
{{- if not (has . $sites) }}
{{- fail (printf "node.settings.preferredSite is %s, where no member runs: list it in node.zones or node.settings.site" .) }}
{{- end }}
{{- end }}

{{- if include "tallystick.learnsSite" . }}
{{- $part := dict "root" $ "component" "site" }}
{{- $role := printf "tallystick:%s:%s" .Release.Namespace (include "tallystick.name" $part) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels:
    {{- include "tallystick.labels" $part | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
  labels:
    {{- include "tallystick.labels" $part | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "tallystick.name" $part }}, namespace: {{ .Release.Namespace | quote }}}
{{- end }}
