{{- $name := include "stowage.name" . }}
{{- $fixed := list "server.cluster-id" "server.secrets-file" "cluster.members" "cluster.member" "cluster.encryption" "tls.endpoint" "admin.probe-port" }}
{{- $labels := include "stowage.labels" (list . "member") -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "stowage.metadata" (list . "" "member") | nindent 2 }}
spec:
  clusterIP: None
  # A pod's /etc/hosts has all its addresses. DNS must have them too, so that a member and its peers choose the same one.
  ipFamilyPolicy: PreferDualStack
  # A member is ready only once it has found the others.
  publishNotReadyAddresses: true
  selector: {{ $labels }}
  ports:
    - {name: tls, port: 5709}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "stowage.metadata" (list . "" "member") | nindent 2 }}
spec:
  minAvailable: {{ sub .Values.members 1 }}
  selector:
    matchLabels: {{ $labels }}
---
# Clients use TLS, so only members need the UDP ports. The kubelet's probes are exempt from policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "stowage.metadata" (list . "" "member") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{ $labels }}
  ingress:
    - ports: [{protocol: TCP, port: 5709}]
    - from: [{podSelector: {matchLabels: {{ $labels }}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "stowage.metadata" (list . "" "member") | nindent 2 }}
  annotations:
    # The alias, if a parent chart has this one several times.
    stowage.io/chart: {{ quote .Chart.Name }}
spec:
  replicas: {{ .Values.members }}
  serviceName: {{ quote $name }}
  # A member cannot become ready alone. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "stowage.pod" (list . (include "stowage.userId" .)) | nindent 6 }}
      {{- include "stowage.placement" .Values | nindent 6 }}
      serviceAccountName: {{ $name }}-member
      {{- with .Values.antiAffinityLabel }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: {{ quote . }}
              labelSelector:
                matchLabels: {{ $labels }}
      {{- end }}
      containers:
        - name: member
          {{- include "stowage.container" . | nindent 10 }}
          command:
            - sh
            - -c
            - |
              while read -r _ host _; do
                domain=${host#*.{{ $name }}.{{ .Release.Namespace }}.svc.}
                case $domain in "$host" | {{ .Values.clusterDomain }}) continue ;; esac
                echo "clusterDomain is {{ .Values.clusterDomain }}, but this cluster's domain is $domain; see 'Correct the cluster domain' in docs/reference/chart.md"
                break
              done </etc/hosts
              [ -n "$RESTORING" ] || exec stowage serve --config-dir /etc/stowage
              echo 'stopped for a restore, by the ConfigMap {{ $name }}-restoring'
              trap exit TERM
              sleep infinity & wait
          env:
            - name: RESTORING
              valueFrom:
                configMapKeyRef: {name: {{ $name }}-restoring, key: restoring, optional: true}
            - {name: START_RECORD, value: {{ .Release.Namespace }}/{{ $name }}-started}
            - name: STOWAGE_CLUSTER_MEMBER
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            # A subdirectory can be private, and a restore can move it aside.
            - {name: STOWAGE_DIR, value: /var/lib/stowage/data}
            - {name: STOWAGE_TLS_ENDPOINT, value: "0.0.0.0:5709"}
            - {name: STOWAGE_ADMIN_PROBE_PORT, value: "5708"}
            - {name: STOWAGE_CLUSTER_ENCRYPTION, value: required}
            {{- with .Values.javaOptions }}
            - {name: STOWAGE_OPTS, value: {{ quote . }}}
            {{- end }}
            {{- with include "stowage.settings" (list . "settings" .Values.settings $fixed) }}
            {{- trim . | nindent 12 }}
            {{- end }}
          ports:
            - {name: tls, containerPort: 5709}
            - {name: probes, containerPort: 5708}
          # Holds the liveness probe back until the listener is open, and throughout a restore.
          startupProbe:
            httpGet: {port: probes, path: /livez}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1000000000
          # This succeeds during replay and catch-up, and without a leader.
          livenessProbe:
            httpGet: {port: probes, path: /livez}
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            httpGet: {port: probes, path: /readyz}
            periodSeconds: 2
            timeoutSeconds: 5
            successThreshold: 2
          resources:
            requests: {{ toJson .Values.resources }}
            limits: {memory: {{ .Values.resources.memory }}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/stowage}
            - {name: credentials, mountPath: /etc/stowage, readOnly: true}
            - {name: account, mountPath: /account, readOnly: true}
            - {name: shm, mountPath: /dev/shm}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: credentials
          projected:
            defaultMode: 0440
            sources:
              - secret: {name: {{ $name }}-member}
              - configMap: {name: {{ $name }}-started, optional: true}
        {{- include "stowage.account" . | nindent 8 }}
        - name: tmp
          emptyDir: {}
        - name: shm
          emptyDir: {medium: Memory}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations:
          # This is immutable, so the API server also refuses another number from 'helm template'.
          stowage.io/members: {{ quote .Values.members }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
