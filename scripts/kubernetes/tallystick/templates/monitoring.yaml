{{- define "tallystick.monitoringMetadata" -}}
{{ include "tallystick.metadata" . }}
  {{- with .root.Values.monitoring.labels }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "tallystick.monitoringMetadata" (dict "root" $ "component" "metrics") | nindent 2 }}
spec:
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "tallystick.selector" (dict "root" $) | nindent 6 }}
  podMetricsEndpoints:
    {{- range list "metrics" "seal-metrics" }}
    - port: {{ . }}
      interval: 15s
      relabelings:
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance], targetLabel: exchange}
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_label_tallystick_org_shard], targetLabel: shard}
    {{- end }}
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "tallystick.monitoringMetadata" (dict "root" $ "component" "alerts") | nindent 2 }}
spec:
  {{- .Files.Get "files/alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "tallystick.monitoringMetadata" (dict "root" $ "component" "dashboard") | nindent 2 }}
    grafana_dashboard: "1"
data:
  tallystick.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
