{{- $component := list . "console" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-console
  labels: {{- include "sagascope.labels" $component | nindent 4 }}
spec:
  replicas: {{ .Values.console.replicas }}
  selector:
    matchLabels: {{- include "sagascope.labels" $component | nindent 6 }}
  template:
    metadata:
      labels: {{- include "sagascope.labels" $component | nindent 8 }}
      annotations: {{ toJson .Values.console.podAnnotations }}
    spec:
      terminationGracePeriodSeconds: 35
      {{- include "sagascope.pod" $component | nindent 6 }}
          args: [console, --port, "4280"]
          ports:
            - { name: http, containerPort: 4280 }
          startupProbe:
            { httpGet: { path: /livez, port: http }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150 }
          livenessProbe:
            { httpGet: { path: /livez, port: http }, timeoutSeconds: 5 }
          # Not /api/health: a console must keep accepting events while no worker is alive.
          readinessProbe:
            { httpGet: { path: /livez, port: http }, timeoutSeconds: 5 }
          lifecycle:
            preStop: { sleep: { seconds: 5 } } # until the Service has stopped routing to this pod
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-console
  labels: {{- include "sagascope.labels" $component | nindent 4 }}
spec:
  selector: {{- include "sagascope.labels" $component | nindent 4 }}
  ports:
    - { name: http, port: 4280, targetPort: http }
