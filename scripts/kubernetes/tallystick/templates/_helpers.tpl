{{/*
A "part" is a dict: `root` is the chart's context, `component` the kind of process, and `shard` and `index` are
present where it has them.
`helm upgrade --reuse-values` ignores this values.yaml, so a template must also work without a value that 0.2.0 lacks.
*/}}

{{- define "tallystick.name" -}}
{{- $name := printf "%s-%s" .root.Release.Name .component -}}
{{- if eq .component "node" }}{{ $name = printf "%s-shard" .root.Release.Name }}{{ end -}}
{{- $name }}{{ if hasKey . "shard" }}-{{ .shard }}{{ end }}{{ if hasKey . "index" }}-{{ .index }}{{ end -}}
{{- end }}

{{- define "tallystick.host" -}}
{{ include "tallystick.name" . }}.{{ .root.Release.Namespace }}.svc.{{ .root.Values.clusterDomain }}
{{- end }}

{{- define "tallystick.selector" -}}
app.kubernetes.io/name: tallystick
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- with .component }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- if hasKey . "shard" }}
tallystick.org/shard: {{ .shard | quote }}
{{- end }}
{{- if hasKey . "index" }}
tallystick.org/index: {{ .index | quote }}
{{- end }}
{{- end }}

{{- define "tallystick.labels" -}}
{{ include "tallystick.selector" . }}
app.kubernetes.io/version: {{ .root.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{- define "tallystick.metadata" -}}
name: {{ include "tallystick.name" . }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  {{- include "tallystick.labels" . | nindent 2 }}
{{- end }}

{{/*
The first port of a shard's members. Aeron's messages do not name their cluster, and the address of a dead pod may go to
a member of another shard. So no two shards have the same ports.
*/}}
{{- define "tallystick.port" -}}
{{ add 20000 (mul 10 .shard) }}
{{- end }}

{{/* The setting `members` of a part's shard. */}}
{{- define "tallystick.members" -}}
{{- $nodes := dict "root" .root "component" "node" "shard" .shard -}}
{{- range $id := until (int .root.Values.node.replicas) -}}
{{ if $id }},{{ end }}{{ include "tallystick.name" $nodes }}-{{ $id }}.{{ include "tallystick.host" $nodes }}:{{ include "tallystick.port" $nodes }}
{{- end -}}
{{- end }}

{{- define "tallystick.feeds" -}}
{{- range $index := until (int .root.Values.feed.replicas) -}}
{{ if $index }},{{ end }}{{ include "tallystick.host" (dict "root" $.root "component" "feed" "shard" $.shard "index" $index) }}:20009
{{- end -}}
{{- end }}

{{/*
The port at which gateways copy the seal from the sealers. Empty if they do not, as when gateway.extraArgs names another
source. It takes the chart's context.
*/}}
{{- define "tallystick.sealerPort" -}}
{{- $gateway := .Values.gateway -}}
{{- $hasOwnSource := regexMatch `"--seal(er)?[="]` (toJson $gateway.extraArgs) -}}
{{- if and .Values.seal.enabled $gateway.enabled (dig "proofs" true $gateway) (not $hasOwnSource) }}20080{{ end -}}
{{- end }}

{{/* The shard file of a part: with its own shard, so that a new shard does not restart it, or else with all. */}}
{{- define "tallystick.shardFile" -}}
{{- range $shard := hasKey . "shard" | ternary (list .shard) (until (int .root.Values.shards)) }}
{{- $part := dict "root" $.root "shard" $shard }}
shard.{{ $shard }}.members={{ include "tallystick.members" $part }}
shard.{{ $shard }}.feeds={{ include "tallystick.feeds" $part }}
{{- end }}
{{- end }}

{{- define "tallystick.nodeSettings" -}}
folder=/data/node
members={{ include "tallystick.members" . }}
openNetwork=true
nodeKey=/keys/nodes.key
bootstrapKey={{ join "," .root.Values.keys.bootstrap }}
metrics=0.0.0.0:9100
{{- $settings := .root.Values.node.settings }}
{{- range $key, $value := $settings }}
{{- /* Helm would write a large number with an exponent. */}}
{{ $key }}={{ kindIs "float64" $value | ternary (int64 $value) $value }}
{{- end }}
{{- end }}

{{/*
A binary gateway's /dev/shm: its media driver, the streams of each feed process, and the clients. Closed buffers linger,
so there is room for each twice.
*/}}
{{- define "tallystick.binarySharedMemory" -}}
{{ add 32 (mul 50 .Values.shards .Values.feed.replicas) (mul 2 .Values.binary.maxClients) }}Mi
{{- end }}

{{- define "tallystick.keysSecret" -}}
{{ .Values.keys.secret | default (printf "%s-keys" .Release.Name) }}
{{- end }}

{{- define "tallystick.operatorSecret" -}}
{{ .Values.keys.operatorSecret | default (printf "%s-operator" .Release.Name) }}
{{- end }}

{{- define "tallystick.claimSpec" -}}
accessModes: [{{ empty .shared | ternary "ReadWriteOnce" "ReadWriteMany" }}]
{{- with .className }}
storageClassName: {{ . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .size }}
{{- end }}

{{/* A claim that outlives the release, as those of a StatefulSet do. The part has `storage`. */}}
{{- define "tallystick.claim" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "tallystick.metadata" . | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- include "tallystick.claimSpec" .storage | nindent 2 }}
{{- end }}

{{- define "tallystick.budget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "tallystick.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "tallystick.selector" . | nindent 6 }}
{{- end }}

{{/* The Service of a gateway. The part has `service`, `portName` and `port`. */}}
{{- define "tallystick.service" -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "tallystick.metadata" . | nindent 2 }}
  {{- with .service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .service.type }}
  {{- with .service.externalTrafficPolicy }}
  {{- if eq $.service.type "ClusterIP" }}
  {{- fail (printf "%s.service.externalTrafficPolicy needs the type LoadBalancer or NodePort" $.component) }}
  {{- end }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  selector:
    {{- include "tallystick.selector" . | nindent 4 }}
  ports:
    - {name: {{ .portName }}, port: {{ .port }}, targetPort: {{ .portName }}}
{{- end }}
