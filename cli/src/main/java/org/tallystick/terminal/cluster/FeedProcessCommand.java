package org.tallystick.terminal.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.Failures;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.feed.FeedConfig;
import org.tallystick.gateway.feed.FeedServer;
import org.tallystick.node.Threading;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalFeed;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally feed}: runs a feed process until it is stopped. */
@Command(
        name = "feed",
        abbreviateSynopsis = true,
        description = {
            "Serves market data and own reports until Ctrl-C or SIGTERM.",
            "It publishes the public feed, gives new readers a snapshot to start from, and gives each"
                    + " participant its own",
            "orders, fills and money. It reads the event stream, so its key needs the role view; with --cluster the",
            "default is the nodes' key. 'tally cluster start' runs one by itself. See docs/operating/feed.md.",
            "It listens on TCP and UDP, and keeps its snapshots and history in --data. With --cluster,"
                    + " the defaults are the",
            "first port of node 0 plus nine, and 'feed' in the cluster's directory."
        },
        exitCodeList = {
            "0:it belonged to a cluster that no longer exists",
            "1:its port or folder is taken, its key is rejected, or it cannot continue",
            "2:usage error",
            "3:its heap is too small",
            "130:stopped by Ctrl-C; 143 after SIGTERM"
        },
        footer = {
            "  tally feed --cluster target/c3 --listen 127.0.0.1:9009 --data target/feed2",
            "  tally feed --members 10.0.0.1:20000 --key nodes.key --listen 10.0.0.1:20009 --data feed --keep 30d"
        })
public final class FeedProcessCommand extends TallyCommand {
    private static final Duration TO_STOP = Duration.ofSeconds(30);
    private static final long LOOK_MS = 500;

    @Mixin
    private final ConnectionOptions connection = ConnectionOptions.direct();

    @Mixin
    private ServerOptions options;

    @Option(names = "--folder", paramLabel = "DIR", description = "Same as --data.")
    private Path folder;

    @Option(
            names = "--channel",
            paramLabel = "URI",
            description =
                    "Aeron channel of the public feed, such as a multicast group; default: to all who subscribe at its address.")
    private String channel;

    @Option(
            names = "--keep",
            paramLabel = "DURATION",
            description = "How long it keeps past reports, such as 30d; default: forever.")
    private Duration keep;

    @Option(
            names = "--all-history",
            description = "Fill a new folder from the first event. Otherwise it starts from another feed"
                    + " process's snapshot, if one answers, and lacks the reports before that.")
    private boolean wantsAllHistory;

    @Mixin
    private PurgedEventsOption backup;

    @Option(
            names = "--trust",
            paramLabel = "KEY",
            description =
                    "A bootstrap key of the nodes, as a file or 64 digits; can be repeated. With --cluster it knows them.")
    private List<String> trusted = new ArrayList<>();

    @Option(
            names = "--open",
            description = "Let readers see everything without a key, on loopback only. Not with --cluster.")
    private boolean isOpen;

    @Option(
            names = "--threading",
            paramLabel = "PROFILE",
            description =
                    "How it waits: auto and quiet sleep until an event comes, local yields, dedicated spins; default: auto.")
    private Threading threading = Threading.AUTO;

    @Mixin
    private MetricsPages pages;

    @Option(names = LocalFeed.OWN_OPTION, hidden = true)
    private Path ownSettings;

    private final CountDownLatch stop = new CountDownLatch(1);
    private String address;

    /** Null with --members. */
    private LocalCluster cluster;

    /** Null unless 'cluster start' has started it. */
    private LocalFeed.Lifetime lifetime;

    @Override
    public Integer call() throws Exception {
        folder = options.dataOr(folder);
        address = options.listen();
        RemoteExchange.Builder way =
                connection.patientBuilder().threading(threading).driven();
        if (connection.folder() == null) {
            check(folder != null && address != null, "With --members, give --data DIR and --listen HOST:PORT");
        } else {
            check(!isOpen, "--open: with --cluster, readers always need keys");
            cluster = LocalCluster.open(connection.folder());
            folder = folder == null ? cluster.feed().folder() : folder;
            address = address == null ? cluster.feed().address() : address;
            lifetime = ownSettings == null ? null : cluster.feed().lifetime();
        }
        try (MetricsPages open = pages.needs(folder).open()) {
            if (open.isGiven()) {
                log("metrics at " + open.url());
            }
            return untilCtrlC(stop::countDown, TO_STOP, () -> {
                while (stop.getCount() > 0) {
                    open.retryingWrites(() -> stop.getCount() == 0 || hasOutlivedCluster(), this::log, () -> {
                        serve(way);
                        return null;
                    });
                }
                log("stopped");
                return ExitCodes.DONE;
            });
        }
    }

    /** Returns when it is to stop, or the cluster's keys have changed. */
    private void serve(RemoteExchange.Builder way) throws InterruptedException {
        ClusterAccess access = cluster == null ? null : new ClusterAccess(cluster);
        if (access != null && connection.keyFile() == null) {
            // The development key may be revoked.
            way.key(ClientKey.of(access.config.nodeKey()));
        }
        ClusterWait wait = new ClusterWait(() -> stop.getCount() == 0, pages::notReady, this::log);
        try (RemoteExchange exchange = wait.untilRouted(way::open);
                FeedServer server = FeedServer.launch(checked("", () -> config(exchange, access)))) {
            pages.readiness(server::obstacle);
            pages.liveness(server::stall);
            pages.metrics(server::metrics);
            CompletableFuture<Void> ended = server.ended();
            while (!stop.await(LOOK_MS, TimeUnit.MILLISECONDS) && (access == null || !access.hasChanged())) {
                // Throws what the server has failed with.
                ended.getNow(null);
                if (hasOutlivedCluster()) {
                    stop.countDown();
                }
            }
        } catch (CompletionException e) {
            throw new IllegalStateException(
                    "the feed cannot continue: "
                            + Failures.messageOf(e.getCause() instanceof Exception cause ? cause : e),
                    e);
        }
    }

    private boolean hasOutlivedCluster() {
        Optional<String> reason = lifetime == null ? Optional.empty() : lifetime.reasonToEnd(System.nanoTime());
        reason.ifPresent(why -> log("it ends: " + why));
        return reason.isPresent();
    }

    private FeedConfig config(RemoteExchange exchange, ClusterAccess access) {
        // A feed that has a snapshot may never need the backup, and starts without waiting for a node.
        if (!FeedServer.hasSnapshot(folder)) {
            backup.verify(exchange, this::log);
        }
        FeedConfig.Builder config = FeedConfig.of(exchange, folder, address)
                .channel(channel)
                .open(isOpen)
                .keep(keep)
                .fromPeer(!wantsAllHistory)
                .backup(backup.events(connection.folder(), exchange.shard()))
                .log(this::log);
        trusted.forEach(key -> config.trust(
                key.matches("\\p{XDigit}{64}") ? VerifyingKey.parse(key) : VerifyingKey.read(Path.of(key))));
        if (access != null) {
            access.config.bootstrapKeys().forEach(config::trust);
        }
        FeedConfig built = config.build();
        log("starting at " + address
                + (isOpen ? "; anybody on this machine may read everything" : "; readers need keys"));
        return built;
    }

    private void log(String text) {
        err().println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " feed " + text);
        err().flush();
    }

    /** The keys in a local cluster's settings, which may change while the feed runs. */
    private static final class ClusterAccess {
        private final LocalCluster cluster;
        private final AccessConfig config;
        private long writtenMs;

        ClusterAccess(LocalCluster cluster) {
            this.cluster = cluster;
            writtenMs = settingsWrittenMs();
            config = cluster.access();
        }

        /** 0 where the file is gone. */
        private long settingsWrittenMs() {
            return cluster.nodes().get(0).settings().toFile().lastModified();
        }

        boolean hasChanged() {
            long nowWrittenMs = settingsWrittenMs();
            if (nowWrittenMs == writtenMs || nowWrittenMs == 0) {
                return false;
            }
            writtenMs = nowWrittenMs;
            ClusterAccess now = new ClusterAccess(cluster);
            return !now.config.bootstrapKeys().equals(config.bootstrapKeys())
                    || !now.config.nodeKey().publicKey().equals(config.nodeKey().publicKey());
        }
    }
}
