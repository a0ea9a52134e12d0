package org.tallystick.node;

import io.aeron.cluster.client.AeronCluster;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.tallystick.base.Sleeper;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.throttle.MessageRates;
import org.tallystick.node.warmup.SampleTraders;

/**
 * A throwaway cluster for the warm-up, which one thread of this process runs. The cluster is shaped like the real one,
 * so that the same code gets compiled. The members bind the node's own ports on random loopback addresses, and admit
 * only a key that never leaves the process.
 */
final class ScratchCluster implements AutoCloseable {
    private static final int MOST_MEMBERS = 3;
    private static final int TERM_LENGTH = 256 << 10;
    private static final int ROUNDS_A_SLEEP = 127;
    private static final int MAX_CONNECTIONS = 64;
    private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(1);

    /** Longer than any warm-up, so that on a busy machine only the warm-up's own time limit ends the run. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final NodeConfig real;
    private final Path folder;
    private final BooleanSupplier isOver;
    private final List<Member> members;
    private final ExchangeNode[] nodes;
    private final SigningKey key = SigningKey.generate();
    private final NodeLog silence =
            NodeLog.toStream(0, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

    private long rounds;

    /** Once {@code isOver} is true, a member's next duty cycle throws, even while one agent waits for another. */
    ScratchCluster(NodeConfig real, Path folder, BooleanSupplier isOver) {
        this.real = real;
        this.folder = folder;
        this.isOver = isOver;
        members = membersLike(real);
        nodes = new ExchangeNode[Math.max(1, members.size())];
    }

    private static List<Member> membersLike(NodeConfig real) {
        SecureRandom random = new SecureRandom();
        String network = "127." + random.nextInt(1, 255) + "." + random.nextInt(256) + ".";
        return IntStream.rangeClosed(1, Math.min(MOST_MEMBERS, real.members().size()))
                .mapToObj(host -> new Member(network + host, real.self().basePort()))
                .toList();
    }

    int size() {
        return nodes.length;
    }

    boolean survivesItsLeader() {
        return nodes.length == MOST_MEMBERS;
    }

    void start(int id) {
        NodeConfig config = NodeConfig.builder(folder.resolve("node-" + id))
                .aeronFolder(folder.resolve("driver-" + id))
                .member(id, members)
                .access(new AccessConfig(true, List.of(key.publicKey()), key, MessageRates.DEFAULT))
                .durability(real.durability())
                .threading(real.threading().isOneThread() ? real.threading() : Threading.LOCAL, List.of())
                .heartbeatTimeout(HEARTBEAT_TIMEOUT)
                .connectionTimeout(PATIENCE)
                .maxConnections(MAX_CONNECTIONS)
                .buffers(new NodeConfig.Buffers(
                        NodeConfig.Buffers.DEFAULT.mtuLength(),
                        TERM_LENGTH,
                        TERM_LENGTH,
                        EventStreamFormat.TERM_LENGTH,
                        0,
                        256 << 20))
                .build();
        nodes[id] = ExchangeNode.scratch(config, silence, isOver);
        nodes[id].onStart();
    }

    void stop(int id) {
        if (nodes[id] != null) {
            nodes[id].onClose();
            nodes[id] = null;
        }
    }

    ExchangeNode node(int id) {
        return nodes[id];
    }

    /** The leader's member id once all running members are ready, and -1 until then. */
    int leader() {
        int leader = -1;
        for (int id = 0; id < nodes.length; id++) {
            if (nodes[id] != null && !nodes[id].isReady()) {
                return -1;
            }
            leader = nodes[id] != null && nodes[id].isLeader() ? id : leader;
        }
        return leader;
    }

    int doWork() {
        int work = 0;
        for (ExchangeNode node : nodes) {
            work += node == null ? 0 : runRound(node);
        }
        return work;
    }

    /** Runs a duty cycle and idles as a real node does, but cancels most sleeps: all members share this thread. */
    private int runRound(ExchangeNode node) {
        int work = node.doWork();
        if (node.loop() != null) {
            rounds++;
            if (rounds % ROUNDS_A_SLEEP != 0) {
                Sleeper.current().wake();
            }
            node.loop().idle(work, System.nanoTime());
        }
        return work;
    }

    /** Creates traders that use a member's media driver. The member must outlive the traders. */
    SampleTraders tradersAt(int id) {
        AeronCluster.Context context =
                nodes[id].clientContext().messageTimeoutNs(PATIENCE.toNanos()).newLeaderTimeoutNs(PATIENCE.toNanos());
        return new SampleTraders(context.egressChannel(StatedSchema.addTo(context.egressChannel())), key);
    }

    @Override
    public void close() {
        try (silence) {
            CloseHelper.closeAll(IntStream.range(0, nodes.length)
                    .<AutoCloseable>mapToObj(id -> () -> stop(id))
                    .toList());
        }
    }
}
