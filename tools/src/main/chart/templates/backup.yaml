{{- if .Values.backup.claim }}
{{- $name := include "stowage.name" . -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "stowage.metadata" (list . "-backup" "backup") | nindent 2 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that hangs would block all later ones.
      activeDeadlineSeconds: 3000
      template:
        metadata:
          labels: {{ include "stowage.labels" (list . "backup") }}
        spec:
          {{- include "stowage.pod" (list . (include "stowage.userId" .)) | nindent 10 }}
          {{- include "stowage.placement" .Values | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "stowage.container" . | nindent 14 }}
              args: [cluster, backup, --dir, /etc/stowage, --to, /backups/{{ .Values.backup.directory }}]
              # The backup is verified by loading it.
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: {{ .Values.resources.memory }}}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: credentials, mountPath: /etc/stowage, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            {{- include "stowage.volumes" (list . "operator") | nindent 12 }}
            - name: backups
              persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}
---
# Scale this to 1 to copy a backup out of the volume.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "stowage.metadata" (list . "-backup-files" "backup-files") | nindent 2 }}
spec:
  replicas: 0
  serviceName: {{ $name }}-backup-files
  selector:
    matchLabels: {{ include "stowage.labels" (list . "backup-files") }}
  template:
    metadata:
      labels: {{ include "stowage.labels" (list . "backup-files") }}
    spec:
      {{- include "stowage.pod" (list . (include "stowage.userId" .)) | nindent 6 }}
      {{- include "stowage.placement" .Values | nindent 6 }}
      terminationGracePeriodSeconds: 1
      containers:
        - name: files
          {{- include "stowage.container" . | nindent 10 }}
          command: [sleep, infinity]
          env:
            - {name: BACKUP, value: /backups/{{ .Values.backup.directory }}}
          resources:
            requests: {cpu: 10m}
            limits: {memory: 64Mi}
          volumeMounts:
            - {name: backups, mountPath: /backups, readOnly: true}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote .Values.backup.claim }}}
{{- end }}
