apiVersion: v2
name: tallystick
description: The Tallystick exchange, with its nodes, gateways, backup and seal
type: application
version: 0.5.0
appVersion: 0.5.0
# A node takes its id from the label apps.kubernetes.io/pod-index, which older versions do not set.
kubeVersion: ">=1.28.0-0"
