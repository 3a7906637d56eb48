{{- /*
Lets the members write one ConfigMap, which records that the cluster has served. With it, empty volumes form no new cluster.
It is no part of the release, so that it outlives an uninstallation, as the Secrets do.
*/}}
{{- $name := include "stowage.name" . -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "stowage.metadata" (list . "-member" "member") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "stowage.metadata" (list . "-member" "member") | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-started], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "stowage.metadata" (list . "-member" "member") | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-member}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-member, namespace: {{ quote .Release.Namespace }}}
