# The chart's smallest size with three members, on the guest's one machine with two cores.
image: {tag: trial}
node:
  antiAffinity: preferred
  minReadySeconds: 8
  resources: {requests: {cpu: 200m, memory: 512Mi}}
gateway:
  replicas: 1
  resources: &small {requests: {cpu: 100m, memory: 256Mi}}
fix: {replicas: 1, resources: *small}
binary: {enabled: true, replicas: 1, tlsSecret: tallystick-tls, resources: *small}
feed: {replicas: 1, resources: *small}
backup: {resources: *small}
seal: {resources: *small}
