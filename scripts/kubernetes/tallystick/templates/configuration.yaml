{{- $all := dict "root" $ "component" "configuration" }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "tallystick.metadata" $all | nindent 2 }}
data:
  shards.properties: |
    {{- include "tallystick.shardFile" $all | trim | nindent 4 }}
{{- range $shard := until (int .Values.shards) }}
{{- $part := dict "root" $ "component" "configuration" "shard" $shard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "tallystick.metadata" $part | nindent 2 }}
data:
  shards.properties: |
    {{- include "tallystick.shardFile" $part | trim | nindent 4 }}
  node.properties: |
    {{- include "tallystick.nodeSettings" $part | nindent 4 }}
  {{- if $.Values.backup.enabled }}
  NoBackup.java: |
    {{- $.Files.Get "files/NoBackup.java" | trim | nindent 4 }}
  {{- end }}
  {{- if include "tallystick.learnsSite" $ }}
  LearnSite.java: |
    {{- $.Files.Get "files/LearnSite.java" | trim | nindent 4 }}
  {{- end }}
{{- end }}
