"""The trial of the Helm chart: a real control plane, and this package in the place of kubelet, DNS and network."""
