# See docs/operating/kubernetes.md and docs/reference/chart.md.
image:
  repository: localhost/stowage
  # Empty: the chart's version.
  tag: ""
  # As in sha256:0123... It pins the image, whatever the tag.
  digest: ""
  # Always, IfNotPresent or Never. Empty: Kubernetes' default.
  pullPolicy: ""
  # Names of Secrets.
  pullSecrets: []

# These four cannot change after the installation.
# The name of the StatefulSet and the Service, and the prefix of all other names. Empty: the release's name.
fullnameOverride: ""
# 3 or 5.
members: 3
clusterDomain: cluster.local
storage:
  size: 25Gi
  # Empty: the default storage class.
  className: ""

# true: you create the Secrets, and the chart never does. Required for 'helm template' and Argo CD.
existingSecrets: false

# An upgrade is refused if stopping a member would stop the cluster. This allows it once: the refusal names the number.
allowOutageInRevision: 0

# The user and group of members and backups: a number, or 'platform' if your cluster assigns them. auto: 'platform' on OpenShift, and otherwise 5707.
userId: auto

# Of each member. The memory is both request and limit, and includes shared memory. There is no CPU limit, because throttling causes elections.
resources:
  cpu: 500m
  memory: 2Gi

# Members never share a value of this node label. Empty: they may share a node, which suits only a trial.
antiAffinityLabel: kubernetes.io/hostname
# Of members and backups.
nodeSelector: {}
tolerations: []

# The members' process settings, as in {upgrade: {level: hold}}.
settings: {}

# JVM options of the members.
javaOptions: ""

agents:
  # Agents run on the nodes with these labels. Empty: no agents.
  nodeSelector: {}
  tolerations: []
  # Each subdirectory of this directory on a node is one chunk.
  disks: /mnt/stowage
  # true: a subdirectory becomes a chunk only once a disk is mounted at it.
  # false: plain directories do too, unless the node's fstab or mount units expect a disk there. The agents then mount the node's /etc.
  requireMountPoints: true
  # The owner of the disks and of the agents' state directory on the nodes.
  userId: 5707
  # The agents' process settings, in the form of 'settings'.
  settings: {}
  # An agent does not start on a node that lacks one of these labels.
  zoneLabel: topology.kubernetes.io/zone
  rackLabel: topology.stowage.io/rack

backup:
  # An existing PersistentVolumeClaim. Empty: no backups.
  claim: ""
  # Within that volume. A restored cluster needs a new one.
  directory: stowage
  schedule: "17 * * * *"

monitoring:
  # Creates a ServiceMonitor and a PrometheusRule, which need the Prometheus Operator.
  enabled: false
  # The labels by which your Prometheus selects them.
  labels: {}
