{{- $component := list . "migrate" -}}
# Helm changes nothing else until this job has succeeded.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migrate
  labels: {{- include "sagascope.labels" $component | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  template:
    metadata:
      labels: {{- include "sagascope.labels" $component | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "sagascope.pod" $component | nindent 6 }}
          args: [migrate]
