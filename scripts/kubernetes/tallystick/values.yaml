# docs/operating/deployment.md goes from these values to the first trade. values.schema.json rejects any other key.

image:
  # Build it from the Dockerfile, and push it to a registry of yours.
  repository: tallystick
  # Empty for the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Independent clusters, numbered from 0. The number can grow, but not shrink.
shards: 1

keys:
  # The public key of operator.key, as `tally keys new` prints it. Nodes do not start without one.
  bootstrap: []
  # The Secret with the processes' keys. Each pod mounts only its own. Empty for RELEASE-keys.
  secret: ""
  # The Secret with operator.key, for `setup` and `terminal`. Empty for RELEASE-operator.
  operatorSecret: ""

# A Job for each shard. It sends the genesis, and registers the processes' keys.
setup:
  enabled: true
  # Capacity limits for `tally cluster genesis`, such as `maxInstruments: 5000`. Change them later with `tally capacity set`.
  limits: {}
  # A new gateway.key gets view, trade and risk, for this participant, which represents all traders. A registered key stays as it is.
  gatewayParticipant: GATEWAY
  # A list registers gateway.key for the operator instead, such as [admin, view, trade, risk, market, money].
  # With [], you register it yourself.
  gatewayRoles: null

# A pod for `kubectl exec`, in which `tally` acts as the operator.
terminal:
  enabled: true
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 1Gi}

node:
  # Members of each shard. It is fixed at the first installation.
  replicas: 3
  heap: 4g
  # `tally` gives a node its JVM flags. These come later, and so override them.
  javaOptions: ""
  # Settings of docs/reference/settings.md, such as `heartbeatTimeout: 2s`.
  settings:
    # Fits a link of 1,400 bytes. `javaOptions` below has the same for the clients.
    mtu: 1344
  # The memory holds the heap, the shared memory and the copy for a snapshot.
  # A CPU limit would pause the node, and cause elections.
  resources:
    requests: {cpu: 2, memory: 6Gi}
    limits: {memory: 6Gi}
  storage: {size: 100Gi, className: ""}
  # `required` gives each member of a shard a machine of its own. `preferred` lets them share one.
  antiAffinity: required
  # Three or more values of the machines' label topology.kubernetes.io/zone. None gets a majority, and the first two are
  # filled first: five members run 2+2+1. Each takes its zone as its `site`, and `settings.preferredSite` may name one.
  # Empty spreads the members over any zones, where that is possible.
  zones: []
  # How long a new node must be ready before an update stops the next. Keep it above the time for which
  # the cluster caches DNS answers, usually 30 s, so that all members and clients know its new address.
  minReadySeconds: 45
  # A leader hands over before it stops, for at most 10 s. With `snapshotOnStop`, a snapshot comes first.
  terminationGracePeriodSeconds: 60
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# HTTP, WebSocket and the trading page, for all shards.
gateway:
  enabled: true
  replicas: 2
  # It holds the default capacity limits of one shard. The memory request covers a usual market.
  heap: 4g
  # The address that users call. Empty for that of the Service.
  url: ""
  # A Secret with `keystore.p12` and `password`. A LoadBalancer or NodePort needs it.
  tlsSecret: ""
  # States that something else encrypts the traffic, so that tlsSecret is not needed. So does an https `url` with trustedProxies.
  allowPlain: false
  trustedProxies: []
  # Copies the seal from the sealers, to serve proofs. Turn it off for an image whose gateway lacks --sealer.
  proofs: true
  # Only for a restore by release 0.2.0, which is not in the log: its time, such as "2026-03-01T09:30:00Z".
  restoredAt: ""
  # How long a stopping pod keeps serving, while load balancers remove it.
  drainSeconds: 10
  extraArgs: []
  # With a LoadBalancer or NodePort, the policy Local keeps the users' addresses. Empty means Cluster.
  service: {type: ClusterIP, annotations: {}, externalTrafficPolicy: ""}
  # Unless you set ephemeral-storage here, the history requests 5Gi, and is limited to 100Gi.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 5Gi}

# FIX gateways for each shard. The values mean the same as above.
fix:
  enabled: true
  replicas: 2
  # It holds the default capacity limits. The memory request covers a usual market.
  heap: 3g
  tlsSecret: ""
  allowPlain: false
  drainSeconds: 10
  extraArgs: []
  service: {type: ClusterIP, annotations: {}, externalTrafficPolicy: ""}
  resources:
    requests: {cpu: 500m, memory: 1536Mi}
    limits: {memory: 3584Mi}

# Binary gateways, for all shards. They have no key. They need tlsSecret or allowPlain, even behind a ClusterIP.
binary:
  enabled: false
  replicas: 2
  heap: 512m
  # Of each service in each pod. A trading client also takes a connection at the members: see sharedMemory.
  maxClients: 500
  # A renewed keystore.p12 needs no restart if its password stays.
  tlsSecret: ""
  # For tcp:// inside a tunnel. A load balancer must pass TLS through, because a logon is bound to the certificate.
  allowPlain: false
  drainSeconds: 10
  extraArgs: []
  service: {type: ClusterIP, annotations: {}, externalTrafficPolicy: ""}
  # The memory holds the heap and /dev/shm: 32Mi, 50Mi for each feed process, and 2Mi for each of maxClients.
  resources:
    requests: {cpu: 1, memory: 2Gi}
    limits: {memory: 2Gi}

# Feed processes for each shard. Each has its own Deployment, name and volume.
feed:
  replicas: 2
  # It holds the default capacity limits. The memory request covers a usual market.
  heap: 2g
  # How long past reports are kept, such as 30d. Empty keeps them forever.
  keep: ""
  extraArgs: []
  storage: {size: 100Gi, className: ""}
  resources:
    requests: {cpu: 250m, memory: 1536Mi}
    limits: {memory: 2560Mi}

# Backup and seal of a shard share a pod, because a purge must know what is sealed.
backup:
  enabled: true
  heap: 512m
  # Purges the nodes down to a size or an age, such as 50G or 30d. It needs purge.key. Empty for no purge.
  retention: ""
  # Makes the claim ReadWriteMany, so that gateways, feeds and the terminal read purged events from it. A claim's mode cannot change.
  shared: false
  # The backup is merged. --no-merge turns that off.
  extraArgs: []
  storage: {size: 500Gi, className: ""}
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# Fills the members' empty claims from a backup. See "A restore" in docs/operating/deployment.md.
restore:
  # A name that no earlier restore had, such as march-1. Empty for no restore.
  id: ""
  # Also fences the old site. Leave it off to practise.
  takeOver: false
  # A ReadWriteMany claim with the directory `backup`. {shard} stands for the shard's number. Empty for the release's own.
  claim: ""
  # Empty for all.
  shards: []
  # For `tally backup restore`, such as --keep=200G.
  extraArgs: []

seal:
  enabled: true
  heap: 256m
  # Prefix of the origin of the checkpoints, such as exchange.example.com.
  name: tallystick
  extraArgs: []
  storage: {size: 10Gi, className: ""}
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}

# Relays transfers where there are several shards.
relay:
  replicas: 1
  heap: 512m
  extraArgs: []
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# Each list holds peers as in a NetworkPolicy's `from`.
networkPolicy:
  enabled: true
  # Who reaches order entry, archive and feed, beside pods of this namespace with the label tallystick.org/client=RELEASE.
  clients: []
  # Who reaches the HTTP, FIX and binary gateways. Empty for everybody.
  users: []
  # Who reads the metrics.
  monitoring:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: monitoring}

monitoring:
  # These two need the Prometheus Operator.
  podMonitor: false
  rules: false
  # A ConfigMap with the label that Grafana's sidecar looks for.
  dashboard: false
  labels: {}

# For all pods but the nodes, which have their own.
javaOptions: -XX:+UseSerialGC -XX:+PerfDisableSharedMem -Daeron.mtu.length=1344
nodeSelector: {}
tolerations: []

# For all pods.
podAnnotations: {}
# A member holds about 220 connections with 512Mi, and rejects further ones. A thousand need 2Gi. Binary gateways size their own.
sharedMemory: 512Mi
clusterDomain: cluster.local
