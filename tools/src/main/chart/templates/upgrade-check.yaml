{{- /* A rolling update ignores the disruption budget: it stops the last member first, even if another one is down. */}}
{{- $name := include "stowage.name" . }}
{{- $members := int .Values.members }}
{{- if and .Release.IsUpgrade (ne (int .Values.allowOutageInRevision) (int .Release.Revision)) }}
  {{- $down := list }}
  {{- range until $members }}
    {{- $podName := printf "%s-%d" $name . }}
    {{- $pod := lookup "v1" "Pod" $.Release.Namespace $podName }}
    {{- $isReady := false }}
    {{- range dig "status" "conditions" list $pod }}
      {{- if and (eq .type "Ready") (eq .status "True") }}
        {{- $isReady = true }}
      {{- end }}
    {{- end }}
    {{- if or (not $isReady) (dig "metadata" "deletionTimestamp" "" $pod) }}
      {{- $down = append $down $podName }}
    {{- end }}
  {{- end }}
  {{- /* With more members down, there is no service to lose. If the last one is down, the update waits for it. */}}
  {{- if and (eq (len $down) (int (div $members 2))) (not (has (printf "%s-%d" $name (sub $members 1)) $down)) }}
    {{- fail (printf "%s not ready, and an update would stop another member and with it the cluster. Repair that first. If the repair needs this upgrade, add --set allowOutageInRevision=%d" (print (join " and " $down) (eq (len $down) 1 | ternary " is" " are")) (int .Release.Revision)) }}
  {{- end }}
{{- end }}
