{{/* Names every object, and tells this cluster from others in the namespace. */}}
{{- define "stowage.name" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{/* The DNS domain of the members. A pod finds its own full name in /etc/hosts, so it never binds to a stale address. */}}
{{- define "stowage.domain" -}}
{{ include "stowage.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Takes a list of the root context and a component. Selectors are immutable, so there is no version here. */}}
{{- define "stowage.labels" -}}
{app.kubernetes.io/name: stowage, app.kubernetes.io/instance: {{ include "stowage.name" (first .) | quote }}, app.kubernetes.io/component: {{ last . }}}
{{- end }}

{{/* Takes a list of the root context, a suffix for the name, and a component. */}}
{{- define "stowage.metadata" -}}
name: {{ print (include "stowage.name" (first .)) (index . 1) | quote }}
namespace: {{ (first .).Release.Namespace | quote }}
labels: {{ include "stowage.labels" . }}
{{- end }}

{{/* The user and group of members and backups. Empty if the platform assigns them. */}}
{{- define "stowage.userId" -}}
{{- $value := .Values.userId | default "auto" }}
{{- if not (kindIs "string" $value) }}
  {{- int64 $value }}
{{- else if eq $value "auto" }}
  {{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
    {{- 5707 }}
  {{- else }}
    {{- /* Pods that were admitted with a fixed ID keep it, because it owns their files. */}}
    {{- $existing := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "stowage.name" .) }}
    {{- if dig "status" "replicas" 0 $existing }}
      {{- dig "spec" "template" "spec" "securityContext" "runAsUser" "" $existing }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes a list of the root context and the user ID, which may be empty. */}}
{{- define "stowage.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with (first .).Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
securityContext:
  runAsNonRoot: true
  {{- with last . }}
  runAsUser: {{ . }}
  runAsGroup: {{ . }}
  fsGroup: {{ . }}
  {{- end }}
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

{{/* The value 'image.tag' may also end in a digest, or be only that. */}}
{{- define "stowage.image" -}}
{{- $parts := .Values.image.tag | default "" | split "@" }}
{{- $digest := .Values.image.digest | default $parts._1 }}
{{- if and $parts._1 (ne $parts._1 $digest) }}
{{- fail "image.tag and image.digest have different digests; set only one" }}
{{- end }}
{{- $tag := $parts._0 | default (empty $digest | ternary .Chart.AppVersion "") }}
{{- .Values.image.repository }}{{ with $tag }}:{{ . }}{{ end }}{{ with $digest }}@{{ . }}{{ end }}
{{- end }}

{{- define "stowage.container" -}}
image: {{ include "stowage.image" . | quote }}
{{- with .Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Takes a list of the root context and the role whose Secret the pod gets. */}}
{{- define "stowage.volumes" -}}
- name: credentials
  secret: {secretName: {{ include "stowage.name" (first .) }}-{{ last . }}, defaultMode: 0440}
- name: tmp
  emptyDir: {}
{{- end }}

{{/* The volume with the files for requests to the API server. */}}
{{- define "stowage.account" -}}
- name: account
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap: {name: kube-root-ca.crt}
{{- end }}

{{/*
Process settings as environment variables. The shipped stowage.conf says which keys exist.
Takes a list of the root context, the name of the value, its content, and the keys that the chart sets.
*/}}
{{- define "stowage.settings" -}}
{{- $known := (first .).Files.Get "stowage.conf" }}
{{- $path := index . 1 }}
{{- $fixed := last . }}
{{- range $section, $values := index . 2 }}
{{- range $name, $value := $values }}
{{- $key := printf "%s.%s" $section $name }}
{{- if has $key $fixed }}
{{- fail (printf "%s.%s is set by the chart, and cannot be changed" $path $key) }}
{{- else if not (regexMatch (printf `(?m)^%s \{\n( .*\n|\n)*  #%s = ` (regexQuoteMeta $section) (regexQuoteMeta $name)) $known) }}
{{- fail (printf "%s.%s is not a process setting; see docs/reference/configuration.md" $path $key) }}
{{- end }}
- name: STOWAGE_{{ $key | upper | replace "." "_" | replace "-" "_" }}
  value: {{ kindIs "string" $value | ternary $value (toJson $value) | replace "$" "$$" | quote }}
{{- end }}
{{- end }}
{{- end }}
