package org.tallystick.terminal.cluster;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.agrona.ExpandableArrayBuffer;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.ShardFile;
import org.tallystick.engine.Genesis;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.memory.MemoryAdvice;
import org.tallystick.node.memory.MemoryLimits;
import org.tallystick.node.status.CapacityLimit;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.NamedMembers;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code tally cluster genesis}. */
@Command(
        name = "genesis",
        abbreviateSynopsis = true,
        description = {
            "Sets the capacity limits of an empty exchange.",
            "'capacity set' changes them later. Run it before you add anything, register a key or start a gateway: those set the",
            "defaults. It first checks that every node of every shard has enough memory. If the exchange already has",
            "limits, it prints them, or fails if they differ from those that you give."
        },
        exitCodeList = {
            "0:the exchange has these limits, now or already",
            "1:it has other limits, lacks memory, or is unavailable",
            "2:usage error"
        },
        footer = {
            "  tally cluster start --dir target/c3 --heap 6g",
            "  tally cluster genesis --dir target/c3 --max-instruments 5000",
            "  tally cluster genesis --members ex0:20000 --key op.key --max-accounts 50000"
        })
final class GenesisCommand extends TallyCommand {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final GenesisParameters DEFAULTS =
            GenesisParameters.of(1, ClockMode.LOG, ConnectionOptions.OPERATOR);

    @Option(
            names = {"--dir", "--cluster"},
            paramLabel = "DIR",
            description = "Directory of a cluster on this machine; default: TALLY_CLUSTER.")
    private Path dir;

    @Mixin
    private MembersOptions members;

    @Mixin
    private LocalShardOption shard;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "How long to wait at each step; default: 15.")
    private int timeout = 15;

    @Option(names = "--skip-memory-check", description = "Set the limits even if a node may not hold them.")
    private boolean skipsMemoryCheck;

    @Spec
    void addLimitOptions(CommandSpec command) {
        for (CapacityLimit limit : CapacityLimit.values()) {
            command.addOption(OptionSpec.builder(option(limit))
                    .type(Long.class)
                    .paramLabel("N")
                    .description(limit.description + ", " + limit.min() + " to " + limit.max + "; default: "
                            + limit.of(decoded(DEFAULTS)) + ".")
                    .build());
        }
    }

    private static String option(CapacityLimit limit) {
        return "--" + limit.field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }

    private static Genesis decoded(GenesisParameters genesis) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        genesis.encode(buffer, 0);
        return Genesis.decode(new GenesisDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()));
    }

    private Long given(CapacityLimit limit) {
        return spec().findOption(option(limit)).getValue();
    }

    private long value(CapacityLimit limit) {
        long value = Objects.requireNonNullElse(given(limit), limit.of(decoded(DEFAULTS)));
        check(
                value >= limit.min() && value <= limit.max,
                option(limit) + " " + value + ": expected " + limit.min() + " to " + limit.max);
        return value;
    }

    /** Each call draws another cluster id. */
    private GenesisParameters genesis() {
        return new GenesisParameters(
                new SecureRandom().nextLong(1, Long.MAX_VALUE),
                DEFAULTS.shard(),
                DEFAULTS.rulesVersion(),
                DEFAULTS.clockMode(),
                DEFAULTS.transactTimeNs(),
                DEFAULTS.operator(),
                value(CapacityLimit.OPEN_ORDERS),
                value(CapacityLimit.FILLS),
                value(CapacityLimit.AUCTION_ORDERS),
                value(CapacityLimit.WORK),
                value(CapacityLimit.RING),
                value(CapacityLimit.ALL_RINGS),
                (int) value(CapacityLimit.INSTRUMENTS),
                (int) value(CapacityLimit.PARTICIPANTS),
                (int) value(CapacityLimit.ACCOUNTS),
                (int) value(CapacityLimit.SESSIONS),
                (int) value(CapacityLimit.CONNECTIONS));
    }

    @Override
    public Integer call() {
        check(timeout > 0, "--timeout " + timeout + ": expected 1 or more");
        Genesis wanted = decoded(genesis());
        long ringBytes = wanted.maxSessions() * CapacityLimit.RING.min();
        check(
                wanted.ringBytesTotal() >= ringBytes,
                wanted.maxSessions() + " sessions need --ring-bytes-total " + ringBytes + " or more");
        List<ShardFile.Entry> clusters = members.clusters(dir, shard);
        // A genesis cannot be undone, so no shard gets one until all have passed.
        int checks = LocalShardOption.each(clusters, new PrintWriter(Writer.nullWriter()), err(), cluster -> {
            checkCluster(nodesOf(cluster), wanted);
            return ExitCodes.DONE;
        });
        return checks == ExitCodes.DONE ? LocalShardOption.each(clusters, out(), err(), this::apply) : checks;
    }

    private NamedMembers nodesOf(ShardFile.Entry cluster) {
        if (cluster.cluster() == null) {
            return members.open(cluster);
        }
        // Fails at once if the cluster is stopped.
        RemoteExchange.at(cluster.cluster());
        Path developmentKey = cluster.cluster().resolve(LocalCluster.DEVELOPMENT_KEY);
        return new NamedMembers(
                LocalCluster.open(cluster.cluster()).members(),
                cluster.number(),
                members.key() == null && Files.exists(developmentKey) ? ClientKey.read(developmentKey) : members.key());
    }

    private void checkCluster(NamedMembers nodes, Genesis wanted) {
        ClusterStatus status = await(
                nodes, now -> skipsMemoryCheck || now.nodes().stream().allMatch(node -> now.takesPart(node.id())));
        if (hasGenesis(nodes)) {
            checkLimits(nodes.cluster());
        } else if (!skipsMemoryCheck) {
            for (NodeStatus node : status.nodes()) {
                Optional<MemoryLimits> memory = nodes.cluster().memory(node.id());
                String problem = memory.isEmpty()
                        ? "its memory is unknown: "
                                + Objects.requireNonNullElse(node.warning(), "it runs an older build")
                        : MemoryAdvice.shortage(
                                memory.get().heap(),
                                memory.get().heapFor(wanted),
                                memory.get().machine());
                if (problem != null) {
                    throw new IllegalStateException("node " + node.id() + ": " + problem
                            + ". No limits were set; --skip-memory-check sets them anyway");
                }
            }
        }
    }

    private static boolean hasGenesis(NamedMembers nodes) {
        return nodes.cluster().identity().isPresent();
    }

    /** Polls until the nodes have a genesis, the condition holds, or the time is up. */
    private ClusterStatus await(NamedMembers nodes, Predicate<ClusterStatus> condition) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeout);
        ClusterStatus status = nodes.status();
        while (!hasGenesis(nodes) && !condition.test(status) && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(POLL_NS);
            status = nodes.status();
        }
        return status;
    }

    private void checkLimits(RemoteCluster cluster) {
        List<String> others = new ArrayList<>();
        for (CapacityLimit limit : CapacityLimit.values()) {
            long present = cluster.limit(limit)
                    .orElseThrow(() -> new IllegalStateException("the exchange already has limits, but no node"
                            + " reports them: the nodes run an older build, or cannot be reached by TCP"));
            if (given(limit) != null && given(limit) != present) {
                others.add(option(limit) + " is " + present + ", not " + given(limit));
            }
        }
        if (!others.isEmpty()) {
            throw new IllegalStateException("the exchange already has other limits (see 'tally capacity set'): "
                    + String.join("; ", others) + " (GENESIS_EXISTS)");
        }
    }

    private int apply(ShardFile.Entry cluster) {
        NamedMembers nodes = nodesOf(cluster);
        nodes.status();
        boolean isNew = !hasGenesis(nodes) && send(cluster);
        if (!isNew) {
            await(nodes, status -> false);
            checkLimits(nodes.cluster());
        }
        say("the exchange %s has these limits:", isNew ? "now" : "already");
        for (CapacityLimit limit : CapacityLimit.values()) {
            say("  %-24s %10d", option(limit), nodes.cluster().limit(limit).orElse(value(limit)));
        }
        return ExitCodes.DONE;
    }

    /** Returns false if another client was first. */
    private boolean send(ShardFile.Entry cluster) {
        Duration wait = Duration.ofSeconds(timeout);
        RemoteExchange.Builder way = cluster.way().timeout(wait);
        try (RemoteExchange exchange = (members.key() == null ? way : way.key(members.key())).open()) {
            return ConnectionOptions.sendGenesis(exchange, genesis(), wait, challenge -> {});
        }
    }
}
