{{/* The rules of alerts.yml for this cluster alone, and one for members without a pod. */}}
{{- define "stowage.alerts" -}}
{{- $name := include "stowage.name" . }}
{{- /* The Prometheus Operator gives each target these labels, but does not restrict rules to them. */}}
{{- $labels := dict "namespace" .Release.Namespace "service" $name }}
{{- $selector := printf "namespace=%q,service=%q" .Release.Namespace $name }}
{{- $alerts := .Files.Get "alerts.yml" | fromYaml }}

{{- /* A pod without an address is not a target, so it has no 'up' series that could be 0. */}}
{{- $absent := list }}
{{- range until (int .Values.members) }}
  {{- $absent = append $absent (printf `absent(up{instance="%s-%d"})` $name .) }}
{{- end }}
{{- $missing := dict "alert" "StowageMemberMissing" "expr" (join " or " $absent) "for" "2m" "labels" (dict "severity" "warning") }}
{{- $_ := set $missing "annotations" (dict
  "summary" "{{ $labels.instance }} has no running pod"
  "action" (printf "Run: kubectl -n %s describe pod {{ $labels.instance }}" .Release.Namespace)) }}
{{- $group := first $alerts.groups }}
{{- $_ := set $group "rules" (append $group.rules $missing) }}

{{- range $alerts.groups }}
  {{- range .rules }}
    {{- $expression := regexReplaceAll `\b(up|stowage_\w+)([^-\w"]|$)` .expr (printf "${1}{%s}${2}" $selector) }}
    {{- $_ := set . "expr" (replace "}{" "," $expression) }}
    {{- $_ := set . "labels" (merge .labels $labels) }}
  {{- end }}
{{- end }}
{{- toYaml $alerts }}
{{- end }}
