package org.tallystick.perf.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.LocalCluster;

/** A cluster's feed process, as {@code tally cluster start} runs it, whose metrics say how far it has read. */
final class WatchedFeed {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Pattern SEQUENCE =
            Pattern.compile("^tallystick_feed_event_sequence (\\d+)$", Pattern.MULTILINE);

    private final LocalCluster cluster;
    private final String address;

    /** Starts it; it ends with the cluster, which must have a second member. */
    WatchedFeed(LocalCluster cluster, String mainClass) throws IOException {
        this.cluster = cluster;
        // That port is the cluster's, and only the first member has a feed process.
        address = cluster.members().get(1).feed();
        cluster.feed().want(null, null);
        cluster.feed().startMissing(mainClass, List.of("--metrics=" + address));
        if (!cluster.feed().awaitListening(TIMEOUT)) {
            throw failure("did not start");
        }
    }

    /** The events that the nodes have and it has not read. */
    long lag() throws IOException {
        URLConnection page =
                URI.create("http://" + address + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
        page.setReadTimeout((int) TIMEOUT.toMillis());
        try (InputStream in = page.getInputStream()) {
            Matcher metric = SEQUENCE.matcher(new String(in.readAllBytes(), StandardCharsets.US_ASCII));
            long read = metric.find() ? Long.parseLong(metric.group(1)) : 0;
            return Math.max(0, NodeReadings.greatest(cluster, NodeCounter.EVENT_SEQUENCE) - read);
        }
    }

    /** Waits until it has read all events, and keeps the entrant's connections alive meanwhile. */
    void awaitCaughtUp(Entrant entrant) throws IOException {
        long beganNs = System.nanoTime();
        while (lag() > 0) {
            if (System.nanoTime() - beganNs > TIMEOUT.toNanos()) {
                throw failure("did not catch up in " + TIMEOUT.toSeconds() + " s");
            }
            entrant.idle().idle(entrant.peer().poll());
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    private IOException failure(String what) {
        return new IOException("the feed process " + what + "; its log ends with: "
                + cluster.feed().lastLine());
    }
}
