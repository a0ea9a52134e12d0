# Three nodes, a feed process, and an HTTP and a binary gateway on one machine. docs/operating/deployment.md goes from here to the first trade.
name: tallystick

x-process: &process
  image: tallystick
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  shm_size: 512m
  # Stated for all, because runc before 1.3.2 gives a container without shares more weight than one with 2048.
  cpu_shares: 1024
  # DuckDB and zstd unpack their libraries here, and load them.
  tmpfs: ["/tmp:exec,mode=1777"]

# For an export that you add: a tenth of the CPU weight of the services that trade.
x-background: &background
  <<: *process
  cpu_shares: 102
  restart: unless-stopped

x-node: &node
  <<: *process
  command: ["node", "run", "/keys/node.properties"]
  depends_on:
    keys: {condition: service_completed_successfully}
  restart: unless-stopped
  stop_grace_period: 60s
  mem_limit: 6g
  networks: [cluster]
  healthcheck: &ready
    # The image has Bash, but need not have curl.
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/$$PROBE_PORT && printf 'GET /ready HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200'
    interval: 5s
    timeout: 5s
    start_period: 2m

x-node-environment: &node-environment
  TALLY_JAVA_OPTS: -Xmx4g
  TALLYSTICK_FOLDER: /data/node
  TALLYSTICK_MEMBERS: node-0:20000,node-1:20000,node-2:20000
  TALLYSTICK_OPEN_NETWORK: "true"
  TALLYSTICK_NODE_KEY: /keys/nodes.key
  TALLYSTICK_METRICS: 0.0.0.0:9100
  PROBE_PORT: "9100"

x-operator: &operator
  <<: *process
  environment:
    TALLY_SHARD_FILE: /keys/shards.properties
    TALLY_KEY: /keys/operator.key
  depends_on: [node-0, node-1, node-2]
  networks: [cluster]
  volumes: ["keys:/keys:ro"]

services:
  # Makes the keys at the first start. The gateway's has a volume of its own, and the other services share the rest.
  keys:
    <<: *process
    build: .
    network_mode: none
    volumes: ["keys:/keys", "gateway-keys:/data"]
    entrypoint:
      - bash
      - -euc
      - |
        cd /keys
        # An installation of 0.2.0 keeps the operator's key at its gateway, until you delete this copy.
        [[ ! -f operator.key || -f /data/gateway.key || -f /data/shards.properties ]] || cp operator.key /data/gateway.key
        [[ -f /data/gateway.key ]] || tally keys new /data/gateway.key
        [[ -f nodes.key ]] || tally keys new nodes.key
        [[ -f operator.key ]] || tally keys new operator.key
        public=$$(tally keys show operator.key | grep -oE '[0-9a-f]{64}')
        echo "bootstrapKey=$$public" >node.properties
        echo shard.0.members=node-0:20000,node-1:20000,node-2:20000 >shards.properties
        cp shards.properties /data
        # After a power cut, the servers restart without this service.
        sync ./* /data/*

  node-0:
    <<: *node
    environment: {<<: *node-environment, TALLYSTICK_MEMBER_ID: "0"}
    volumes: ["node-0:/data", "keys:/keys:ro"]
  node-1:
    <<: *node
    environment: {<<: *node-environment, TALLYSTICK_MEMBER_ID: "1"}
    volumes: ["node-1:/data", "keys:/keys:ro"]
  node-2:
    <<: *node
    environment: {<<: *node-environment, TALLYSTICK_MEMBER_ID: "2"}
    volumes: ["node-2:/data", "keys:/keys:ro"]

  # Sends the genesis, and registers the gateway's key for a participant that represents all traders.
  setup:
    <<: *operator
    volumes: ["keys:/keys", "gateway-keys:/data:ro"]
    entrypoint:
      - bash
      - -euc
      - |
        participants=$$(tally participant list --json --timeout=300)
        # The nodes cannot write this note themselves. With it, they refuse to begin a new exchange on empty volumes.
        echo /data/node >/keys/node.properties.started
        sync /keys/node.properties.started /keys
        if cmp -s /keys/operator.key /data/gateway.key; then
          echo "The gateway still has the operator's key. See 'Replacing an admin key' in docs/operating/deployment.md."
          exit
        fi
        [[ $$participants == *'"name":"GATEWAY","roles":["gateway","all-traders"]'* ]] ||
          tally participant add GATEWAY --roles=gateway,all-traders
        tally keys register /data/gateway.key --participant=GATEWAY --client=gateway --roles=view,trade,risk

  # For `docker compose exec`, in which `tally` acts as the operator.
  terminal:
    <<: *operator
    entrypoint: [sleep, infinity]
    init: true
    restart: unless-stopped

  # A second gateway, for the operator's routes. It starts only when you name it.
  admin:
    <<: *operator
    profiles: [admin]
    command: ["gateway", "--data=/data/gateway", "--listen=0.0.0.0:8081", "--allow-plain-http", "--url=http://127.0.0.1:8081"]
    networks: [cluster, default]
    ports: ["127.0.0.1:8081:8081"]

  gateway:
    <<: *process
    # Twice the weight of a node, so that its live market keeps up with a burst.
    cpu_shares: 2048
    command: ["gateway", "--data=/data/gateway", "--listen=0.0.0.0:8080", "--allow-plain-http", "--url=http://localhost:8080", "--metrics=0.0.0.0:9100", "--open-network"]
    environment:
      TALLY_SHARD_FILE: /keys/shards.properties
      TALLY_KEY: /keys/gateway.key
      PROBE_PORT: "8080"
    depends_on:
      setup: {condition: service_completed_successfully}
    restart: unless-stopped
    stop_grace_period: 30s
    healthcheck: *ready
    networks: [cluster, default]
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["gateway:/data", "gateway-keys:/keys:ro"]

  # Market data and own views for the binary gateway's clients.
  feed:
    <<: *process
    command: ["feed", "--shard-file=/keys/shards.properties", "--key=/keys/nodes.key", "--trust=/keys/operator.key", "--listen=feed:20009", "--data=/data/feed", "--metrics=0.0.0.0:9100", "--open-network"]
    environment:
      TALLY_JAVA_OPTS: -Xmx2g -XX:+UseSerialGC
      PROBE_PORT: "9100"
    depends_on:
      setup: {condition: service_completed_successfully}
    restart: unless-stopped
    stop_grace_period: 30s
    healthcheck: *ready
    networks: [cluster]
    volumes: ["feed:/data", "keys:/keys:ro"]

  # Makes a self-signed certificate at the first start. The volume protects its key, and not the password.
  certificate:
    <<: *process
    network_mode: none
    depends_on: [keys]
    volumes: ["binary-tls:/keys"]
    entrypoint:
      - bash
      - -euc
      - |
        cd /keys
        store=(-keystore tls.p12 -storepass development -alias binary)
        [[ -f tls.p12 ]] || (umask 077 && keytool -genkeypair "$${store[@]}" -keyalg EC -startdate -1d -validity 3650 \
          -dname CN=localhost -ext san=dns:localhost,dns:binary,ip:127.0.0.1)
        keytool -exportcert "$${store[@]}" -rfc -file tls.pem
        sync tls.p12 tls.pem

  # It has no key of the exchange. 200 clients fit its shared memory, and that of the nodes.
  binary:
    <<: *process
    command: ["binary", "--members=node-0:20000,node-1:20000,node-2:20000", "--feed=feed:20009", "--listen=0.0.0.0:9880", "--tls-keystore=/keys/tls.p12", "--max-clients=200", "--metrics=0.0.0.0:9100", "--open-network"]
    environment:
      TALLY_TLS_PASSWORD: development
      PROBE_PORT: "9100"
    depends_on:
      certificate: {condition: service_completed_successfully}
      feed: {condition: service_started}
    restart: unless-stopped
    stop_grace_period: 30s
    ulimits: {nofile: 8192}
    healthcheck: *ready
    networks: [cluster, default]
    ports: ["127.0.0.1:9880:9880"]
    volumes: ["binary-tls:/keys:ro"]

networks:
  # The members' ports check neither key nor sender.
  cluster: {internal: true}

volumes:
  keys:
  node-0:
  node-1:
  node-2:
  gateway:
  gateway-keys:
  feed:
  binary-tls:
