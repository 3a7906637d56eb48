{{/* The DNS domain of the members. A pod finds its own full name in /etc/hosts, so it never binds to a stale address. */}}
{{- define "stowage.domain" -}}
{{ .Release.Name }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Takes a list of the root context and a component. Selectors are immutable, so there is no version here. */}}
{{- define "stowage.labels" -}}
{app.kubernetes.io/name: stowage, app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}, app.kubernetes.io/component: {{ last . }}}
{{- end }}

{{/* Takes a list of the root context, a suffix for the name, and a component. */}}
{{- define "stowage.metadata" -}}
name: {{ print (first .).Release.Name (index . 1) | quote }}
namespace: {{ (first .).Release.Namespace | quote }}
labels: {{ include "stowage.labels" . }}
{{- end }}

{{- define "stowage.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  runAsUser: 5707
  runAsGroup: 5707
  fsGroup: 5707
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{/* Takes the values that have a nodeSelector and tolerations. */}}
{{- define "stowage.placement" -}}
nodeSelector: {{ merge (dict "kubernetes.io/os" "linux") (.nodeSelector | default dict) | toJson }}
{{- with .tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "stowage.container" -}}
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Takes a list of the root context and the role whose Secret the pod gets. */}}
{{- define "stowage.volumes" -}}
- name: credentials
  secret: {secretName: {{ (first .).Release.Name }}-{{ last . }}, defaultMode: 0440}
- name: tmp
  emptyDir: {}
{{- end }}

{{/* The value 'settings' as environment variables. The shipped stowage.conf says which keys exist. */}}
{{- define "stowage.settings" -}}
{{- $fixed := list "server.cluster-id" "server.secrets-file" "cluster.members" "cluster.member" "cluster.encryption" "cluster.bootstrap-needs-all" "tls.endpoint" "admin.probe-port" }}
{{- range $section, $values := .Values.settings }}
{{- range $name, $value := $values }}
{{- $key := printf "%s.%s" $section $name }}
{{- if has $key $fixed }}
{{- fail (printf "settings.%s is set by the chart, and cannot be changed" $key) }}
{{- else if not (regexMatch (printf `(?m)^%s \{\n( .*\n|\n)*  #%s = ` (regexQuoteMeta $section) (regexQuoteMeta $name)) ($.Files.Get "stowage.conf")) }}
{{- fail (printf "settings.%s is not a process setting; see docs/reference/configuration.md" $key) }}
{{- end }}
- name: STOWAGE_{{ $key | upper | replace "." "_" | replace "-" "_" }}
  value: {{ kindIs "string" $value | ternary $value (toJson $value) | replace "$" "$$" | quote }}
{{- end }}
{{- end }}
{{- end }}
