# Turns on what the defaults leave off, for scripts/lint-kubernetes.sh.
shards: 2
image: {repository: example.com/tallystick, tag: "1", pullSecrets: [registry]}
keys: {secret: keys, operatorSecret: operator}
node:
  replicas: 5
  antiAffinity: preferred
  settings: {threading: quiet, snapshotLogLength: 268435456, snapshotOnStop: true, aeron.socket.so_rcvbuf: 2m}
  storage: {className: fast}
  nodeSelector: {pool: exchange}
  tolerations: [{key: exchange, operator: Exists}]
  priorityClassName: exchange
gateway:
  url: https://trade.example.com
  tlsSecret: tls
  trustedProxies: [10.0.0.0/8]
  restoredAt: "2026-03-01T09:30:00Z"
  drainSeconds: 40
  extraArgs: [--keep-history=30d]
  service: {type: LoadBalancer, externalTrafficPolicy: Local, annotations: {example.com/internal: "true"}}
fix: {tlsSecret: tls}
binary: {enabled: true, tlsSecret: tls}
feed: {keep: 30d}
backup: {retention: 50G, shared: true}
networkPolicy:
  clients: [{namespaceSelector: {matchLabels: {team: desk}}}]
  users: [{ipBlock: {cidr: 10.0.0.0/8}}]
monitoring: {podMonitor: true, rules: true, dashboard: true, labels: {release: prometheus}}
nodeSelector: {pool: gateways}
podAnnotations: {example.com/note: text}
setup: {limits: {maxInstruments: 5000, ringBytesTotal: 536870912}}
