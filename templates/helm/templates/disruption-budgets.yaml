{{- range $name := list "console" "worker" }}
{{- $component := list $ $name }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $.Release.Name }}-{{ $name }}
  labels: {{- include "sagascope.labels" $component | nindent 4 }}
spec:
  maxUnavailable: 1
  # No worker is ready during a database outage, which must not block a node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "sagascope.labels" $component | nindent 6 }}
{{- end }}
