# A pod for the test's clients.
apiVersion: v1
kind: Pod
metadata: {name: application}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {fsGroup: 1000, runAsUser: 1000, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: application
      image: IMAGE
      command: [sleep, infinity]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts:
        - {name: operator, mountPath: /clients/operator}
        - {name: agent, mountPath: /clients/agent}
  volumes:
    - name: operator
      secret: {secretName: stowage-operator, defaultMode: 0440}
    - name: agent
      secret: {secretName: stowage-agent, defaultMode: 0440}
