# The trial runs all pods on two cores.
node:
  heap: 512m
  javaOptions: -XX:TieredStopAtLevel=1
  settings: {heartbeatTimeout: 2s, diskWarning: 0}
gateway: {heap: 384m}
fix: {replicas: 1, heap: 256m}
binary: {enabled: true, replicas: 1, heap: 256m, tlsSecret: tallystick-tls}
feed: {heap: 256m}
backup: {heap: 256m}
javaOptions: -XX:+UseSerialGC -XX:+PerfDisableSharedMem -Daeron.mtu.length=1344 -XX:TieredStopAtLevel=1
