package org.tallystick.node.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.memory.MemoryAdvice;
import org.tallystick.node.metrics.PageServer.Response;
import org.tallystick.node.storage.DiskRoom;

/** Answers {@code /metrics}, {@code /health}, {@code /live} and {@code /ready} on threads of its own, from counters alone. */
public final class MetricsServer implements AutoCloseable {

    private final int memberId;
    private final DiskRoom room;
    private final MetricsPage page;
    private final PageServer server;

    private volatile Health health;

    /** Why the node has not started yet; null once it starts. */
    private volatile String waiting;

    private volatile String clockWarning;
    private volatile boolean needsConsent;

    /** Null until the media driver runs. */
    private volatile CountersReader counters;

    private MetricsServer(InetSocketAddress address, int memberId, DiskRoom room, Health health, String waiting)
            throws IOException {
        this.waiting = waiting;
        this.memberId = memberId;
        this.health = health;
        this.room = room;
        this.page = new MetricsPage(memberId, room);
        this.server = new PageServer(address, "metrics-" + memberId)
                .metrics(this::metrics)
                .page("/health", this::live)
                .page("/live", this::live)
                .page("/ready", this::ready);
    }

    /** Starts it at {@code host:port}; port 0 is any free one. Throws where that is no address or taken. */
    public static MetricsServer launch(
            String address, boolean isOpenNetwork, int memberId, DiskRoom room, Health health) {
        return launch(address, isOpenNetwork, memberId, room, health, null);
    }

    /** Starts it for a node that waits before its start: that is alive, and not ready for the reason given. */
    public static MetricsServer launchWaiting(
            String address, boolean isOpenNetwork, int memberId, DiskRoom room, String reason) {
        return launch(address, isOpenNetwork, memberId, room, new Health(() -> null, System::nanoTime), reason);
    }

    private static MetricsServer launch(
            String address, boolean isOpenNetwork, int memberId, DiskRoom room, Health health, String waiting) {
        try {
            InetSocketAddress socket = PageServer.address(address, isOpenNetwork, "set openNetwork=true");
            MetricsServer metrics = new MetricsServer(socket, memberId, room, health, waiting);
            metrics.server.start();
            return metrics;
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("metrics=" + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalStateException("the metrics page cannot bind " + address + ": " + e.getMessage(), e);
        }
    }

    public void onWaiting(String reason) {
        waiting = reason;
    }

    /** The wait is over, and the page is that of a node. */
    public void onStarting(Health ofNode) {
        health = ofNode;
        waiting = null;
    }

    /** The warning may be null. A node that waits for consent stays alive, since a restart would not help. */
    public void onClock(String warning, boolean isWaiting) {
        clockWarning = warning;
        needsConsent = isWaiting;
    }

    public void onDriverStarted(Path aeronFolder) {
        counters = CountersFile.open(aeronFolder);
    }

    public int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.close();
    }

    private CounterValues values() {
        CountersReader reader = counters;
        return reader == null ? null : CounterValues.read(reader, memberId);
    }

    private String metrics() {
        CounterValues values = values();
        String problem = health.problem();
        return page.render(values, problem == null, obstacle(problem, values) == null);
    }

    private Response live() {
        return Response.ofProbe(health.problem(), warning(clockWarning));
    }

    /** A node that is short of disk or memory is ready as long as it runs; a further line warns of each shortage. */
    private Response ready() {
        CounterValues values = values();
        String obstacle = obstacle(health.problem(), values);
        return Response.ofProbe(
                obstacle,
                obstacle != null
                        ? ""
                        : warning(room.shortage()) + warning(MemoryAdvice.shortage(values)) + warning(clockWarning));
    }

    private static String warning(String shortage) {
        return shortage == null ? "" : "warning: " + shortage + "\n";
    }

    private String obstacle(String problem, CounterValues values) {
        String known = problem != null ? problem : needsConsent ? clockWarning : waiting;
        return known != null ? known : Health.obstacle(values, System.nanoTime());
    }
}
