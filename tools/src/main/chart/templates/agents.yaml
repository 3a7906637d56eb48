{{- if .Values.agents.nodeSelector }}
{{- $name := include "stowage.name" . }}
{{- $fixed := list "agent.node-name" "agent.data-ip" "agent.zone" "agent.rack" "agent.chunk-directories" "agent.require-mount-points" "agent.host-root" }}
{{- /* 'helm upgrade --reuse-values' supplies no defaults for new values. */}}
{{- $requireMountPoints := dig "requireMountPoints" true .Values.agents }}
{{- $userId := .Values.agents.userId | default 5707 | int64 }}
{{- $labels := include "stowage.labels" (list . "agent") }}
{{- $role := printf "stowage:%s:%s-agent" .Release.Namespace $name -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "stowage.metadata" (list . "-agent" "agent") | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role }}
  labels: {{ $labels }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role }}
  labels: {{ $labels }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-agent, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  {{- include "stowage.metadata" (list . "-agent" "agent") | nindent 2 }}
spec:
  # An agent that exits at startup stops the update at its first node.
  minReadySeconds: 20
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "stowage.pod" (list . $userId) | nindent 6 }}
      {{- include "stowage.placement" .Values.agents | nindent 6 }}
      serviceAccountName: {{ $name }}-agent
      # Agents probe each other at their nodes' addresses.
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      terminationGracePeriodSeconds: 3
      initContainers:
        - name: location
          {{- include "stowage.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - java -XX:TieredStopAtLevel=1 -cp '/opt/stowage/lib/*' io.stowage.tools.kubernetes.NodeLabels "$NODE" "$@" >/tmp/location
            - sh
            - {{ quote .Values.agents.zoneLabel }}
            - {{ quote .Values.agents.rackLabel }}
          env:
            - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
          resources: &resources
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: account, mountPath: /account, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: agent
          {{- include "stowage.container" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              { read -r zone; read -r rack; } </tmp/location
              for disk in "$DISKS"/*; do
                case ${disk##*/} in '*' | lost+found) ;; *) set -- "$@" --chunk-dir "$disk" ;; esac
              done
              [ $# != 0 ] || { echo "$DISKS is empty: mount each disk at a subdirectory" >&2; exit 1; }
              cd /etc/stowage
              [ ! -e client.crt ] || set -- "$@" --tls-cert client.crt --tls-key client.key
              exec stowage agent --config stowage.conf --secrets secrets --tls-ca ca.crt --zone "$zone" --rack "$rack" "$@"
          env:
            - {name: DISKS, value: {{ clean .Values.agents.disks | quote }}}
            - {name: STOWAGE_AGENT_NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: STOWAGE_AGENT_DATA_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            {{- if $requireMountPoints }}
            - {name: STOWAGE_AGENT_REQUIRE_MOUNT_POINTS, value: "true"}
            {{- else }}
            - {name: STOWAGE_AGENT_HOST_ROOT, value: /host}
            {{- end }}
            {{- with include "stowage.settings" (list . "agents.settings" .Values.agents.settings $fixed) }}
            {{- trim . | nindent 12 }}
            {{- end }}
          resources: *resources
          volumeMounts:
            - {name: state, mountPath: /var/lib/stowage}
            - {name: credentials, mountPath: /etc/stowage, readOnly: true}
            # With one volume for each disk, an unmounted disk would look like an empty replacement.
            - {name: disks, mountPath: {{ clean .Values.agents.disks | quote }}, mountPropagation: HostToContainer}
            {{- if not $requireMountPoints }}
            - {name: host-etc, mountPath: /host/etc, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
      volumes:
        {{- include "stowage.volumes" (list . "agent") | nindent 8 }}
        - name: state
          hostPath: {path: /var/lib/{{ $name }}-agent, type: Directory}
        - name: disks
          hostPath: {path: {{ clean .Values.agents.disks | quote }}, type: Directory}
        {{- if not $requireMountPoints }}
        # The node's fstab and mount units say which directories are waiting for a disk. A mount of fstab alone would miss edits.
        - name: host-etc
          hostPath: {path: /etc, type: Directory}
        {{- end }}
        {{- include "stowage.account" . | nindent 8 }}
{{- end }}
