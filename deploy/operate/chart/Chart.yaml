apiVersion: v2
name: nexus
description: The services of a Nexus node. `nexus node values` prints the values for a node's folder.
type: application
version: 0.6.0
appVersion: 0.6.0
# ReadWriteOncePod, and the label with a pod's index
kubeVersion: ">=1.29.0-0"
