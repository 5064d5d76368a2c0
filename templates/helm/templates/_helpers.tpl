{{/* Both templates take a list: the root context, and the component's name. */}}

{{- define "sagascope.labels" -}}
app.kubernetes.io/name: sagascope
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* A pod's spec. It ends inside its only container, so that the caller can add arguments and probes. */}}
{{- define "sagascope.pod" -}}
{{- $values := (first .).Values -}}
{{- $own := get $values (last .) -}}
{{- $fixed := dict "HOST" "0.0.0.0" "SAGASCOPE_STOP_MS" (mul $values.worker.stopSeconds 1000) -}}
{{- range $name, $_ := $fixed }}
{{- if hasKey $values.env $name }}{{ fail (printf "env.%s is set by the chart; see values.yaml" $name) }}{{ end }}
{{- end -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with $values.serviceAccountName }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- range $name := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
{{- with get $values $name }}
{{ $name }}: {{ toJson . }}
{{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 1000 # the image's user "node"; Kubernetes can verify only a number
  runAsGroup: 1000
  seccompProfile: { type: RuntimeDefault }
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{- include "sagascope.labels" . | nindent 8 }}
volumes:
  - { name: tmp, emptyDir: {} }
  {{- range $values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
containers:
  - name: {{ last . }}
    image: {{ required "set 'image' to your project's image" $values.image | quote }}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: { drop: [ALL] }
    volumeMounts:
      - { name: tmp, mountPath: /tmp }
      {{- range $values.extraVolumeMounts }}
      - {{ toJson . }}
      {{- end }}
    resources: {{ toJson $own.resources }}
    envFrom:
      - secretRef: { name: {{ required "set 'secretName' to the Secret that holds DATABASE_URL" $values.secretName | quote }} }
      {{- with $own.secretName }}
      - secretRef: { name: {{ quote . }} }
      {{- end }}
    env:
      {{- range $name, $value := merge $fixed $values.env }}
      - name: {{ quote $name }}
        {{- /* toJson writes 1000000 where toString would write 1e+06. */}}
        value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
      {{- end }}
{{- end }}
