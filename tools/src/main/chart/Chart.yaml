apiVersion: v2
name: stowage
description: The chunk manager of a distributed block store, as a cluster with TLS and encrypted replication
# The build sets both versions.
version: 0.0.0
appVersion: 0.0.0
# For the label apps.kubernetes.io/pod-index.
kubeVersion: ">=1.28.0-0"
