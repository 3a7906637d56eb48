{{- /* Checks the Secrets, or creates them for a new cluster. They are hooks, which no later upgrade, rollback or uninstallation touches. */}}
{{- $name := include "stowage.name" . }}
{{- $namespace := .Release.Namespace }}
{{- $page := "docs/operating/kubernetes.md" }}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,38}$" $name) }}
{{- fail (printf "the name '%s' must begin with a letter, and have no dots and at most 39 characters. Use another release name, or set fullnameOverride" $name) }}
{{- end }}

{{- $hosts := list }}
{{- $members := list }}
{{- range until (int .Values.members) }}
{{- $hosts = append $hosts (printf "%s-%d.%s" $name . (include "stowage.domain" $)) }}
{{- $members = append $members (printf "%d=%s:5710" . (last $hosts)) }}
{{- end }}
{{- $members = join "," $members }}

{{- /* With an API server, even an empty list has fields. */}}
{{- $claims := lookup "v1" "PersistentVolumeClaim" $namespace "" }}
{{- $existing := lookup "v1" "Secret" $namespace (print $name "-member") }}

{{- if $existing }}
  {{- $found := dig "data" "stowage.conf" "" $existing | b64dec | regexFind `(?m)^ *(cluster\.)?members *=.*` | regexFind `\d+=[^"\s]+` }}
  {{- $domain := regexFind `^0=[^:]+` $found | trimPrefix (printf "0=%s-0.%s.%s.svc." $name $name $namespace) }}
  {{- if and $domain (not (hasPrefix "0=" $domain)) (ne $domain .Values.clusterDomain) }}
  {{- fail (printf "clusterDomain cannot change: the Secret %s-member was made for '%s', but the values give '%s'. If the members have never started, see 'Correct the cluster domain' in docs/reference/chart.md" $name $domain .Values.clusterDomain) }}
  {{- else if ne $found $members }}
  {{- fail (printf "the members cannot change: the Secret %s-member lists '%s', but the values give '%s'. See 'Change the number of members' in docs/operating/kubernetes.md" $name $found $members) }}
  {{- end }}
{{- else if not $claims }}
  {{- if not .Values.existingSecrets }}
  {{- fail (print "without access to the cluster, each rendering would replace the credentials. Use --dry-run=server, or set existingSecrets=true: see " $page) }}
  {{- end }}
{{- else if .Values.existingSecrets }}
  {{- fail (printf "the Secret %s-member is missing. See %s" $name $page) }}
{{- else }}
  {{- /* An upgrade may add this chart to a parent's release, but must not replace a cluster that the release already has. */}}
  {{- range (lookup "apps/v1" "StatefulSet" $namespace "").items }}
  {{- $isMembers := hasKey (dig "metadata" "annotations" dict (first (.spec.volumeClaimTemplates | default (list dict)))) "stowage.io/members" }}
  {{- $release := dig "metadata" "annotations" "meta.helm.sh/release-name" "" . }}
  {{- $chart := dig "metadata" "annotations" "stowage.io/chart" $.Chart.Name . }}
  {{- if and $isMembers (eq .metadata.name $name) }}
  {{- fail (printf "the Secret %s-member is missing. See %s" $name $page) }}
  {{- else if and $isMembers (eq $release $.Release.Name) (eq $chart $.Chart.Name) }}
  {{- fail (printf "the name cannot change: this release has the cluster '%s', but the values give '%s'. Set fullnameOverride=%s" .metadata.name $name .metadata.name) }}
  {{- end }}
  {{- end }}
  {{- range $claims.items }}
  {{- if regexMatch (printf `^data-%s-\d+$` $name) .metadata.name }}
  {{- fail (printf "the volume %s belongs to a cluster whose Secret %s-member is missing. See %s" .metadata.name $name $page) }}
  {{- end }}
  {{- end }}

  {{- $ca := genCA (print "Stowage CA " $name) 3650 }}
  {{- $certificate := genSignedCert $name nil $hosts 3650 $ca }}
  {{- $connect := printf "client.connect = \"tls:%s:5709\"\n" (join ":5709," $hosts) }}
  {{- $secrets := dict "ca" (dict "ca.crt" $ca.Cert "ca.key" $ca.Key) }}
  {{- $lines := "" }}
  {{- range $client, $role := dict "agent" "CHUNK" "extent-manager" "EXTENT_MANAGER" "service-manager" "SERVICE_MANAGER" "operator" "OPERATOR" "read-only" "READ_ONLY" }}
    {{- $token := randBytes 32 | sha256sum }}
    {{- $line := printf "%s=%s\n" $role $token }}
    {{- $lines = print $lines $line }}
    {{- $_ := set $secrets $client (dict "stowage.conf" $connect "ca.crt" $ca.Cert "secrets" $line "token" $token) }}
  {{- end }}
  {{- range until (len $hosts) }}
    {{- $lines = printf "%sMEMBER-%d=%s\n" $lines . (randBytes 32 | sha256sum) }}
  {{- end }}
  {{- $configuration := printf "server.cluster-id = %q\ncluster.members = %q\ntls.client-ca = ca.crt\nsession.remote-without-tls = false\n%s" uuidv4 $members $connect }}
  {{- $_ := set $secrets "member" (dict "stowage.conf" $configuration "ca.crt" $ca.Cert "secrets" $lines "tls.crt" $certificate.Cert "tls.key" $certificate.Key) }}

  {{- range $role, $files := $secrets }}
  {{- if lookup "v1" "Secret" $namespace (print $name "-" $role) }}
  {{- fail (printf "the Secret %s-%s exists, but %s-member is missing. See %s" $name $role $name $page) }}
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "stowage.metadata" (list $ (print "-" $role) "credentials") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # The members' Secret is created last, so it proves that the set is complete.
    helm.sh/hook-weight: {{ eq $role "member" | ternary 1 0 | quote }}
data:
  {{- range $file, $text := $files }}
  {{ $file }}: {{ b64enc $text }}
  {{- end }}
  {{- end }}
{{- end }}
