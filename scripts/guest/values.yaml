# The chart's smallest size with three members, on the guest's one machine with two cores.
image: {tag: trial}
node:
  antiAffinity: preferred
  minReadySeconds: 8
  # Requests divide the busy cores. With too small a share, a member misses heartbeats while the other pods start.
  resources: {requests: {cpu: 400m, memory: 512Mi}}
gateway:
  replicas: 1
  resources: &small {requests: {cpu: 50m, memory: 256Mi}}
fix: {replicas: 1, resources: *small}
binary: {enabled: true, replicas: 1, tlsSecret: tallystick-tls, resources: *small}
feed: {replicas: 1, resources: *small}
backup: {resources: *small}
seal: {resources: *small}
