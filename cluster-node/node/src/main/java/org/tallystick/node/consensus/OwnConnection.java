package org.tallystick.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.exceptions.AeronException;
import io.aeron.security.AuthenticationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.node.driver.DriverNotices;

/** A node's own connection to the leader, as any client has one. It connects by itself, again and again. */
public final class OwnConnection implements BlockReporter.Connection, AutoCloseable {
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Between two looks: it carries a message a second or so. */
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Aeron aeron;
    private final Function<Boolean, AeronCluster.Context> contexts;
    private final Consumer<Throwable> warnings;
    private AeronCluster.AsyncConnect connecting;
    private AeronCluster cluster;
    private boolean showsKey;
    private long pollNs;
    private long deadlineNs;
    private long correlationId;

    /** The client of the node's driver is closed with this. A context is asked for with the nodes' key or without. */
    public OwnConnection(
            Aeron aeron,
            Function<Boolean, AeronCluster.Context> contexts,
            boolean showsKey,
            Consumer<Throwable> warnings) {
        this.showsKey = showsKey;
        this.aeron = aeron;
        this.contexts = contexts;
        this.warnings = warnings;
        this.pollNs = System.nanoTime();
        this.deadlineNs = pollNs;
    }

    /** One round: connects, keeps the connection alive, notices its end; nothing where the last was a moment ago. */
    public int poll(long nowNs) {
        if (nowNs - pollNs < 0) {
            return 0;
        }
        pollNs = nowNs + POLL_NS;
        int work = keepClient();
        try {
            return work + (cluster == null ? connect(nowNs) : keep(nowNs));
        } catch (AeronException e) {
            // During an upgrade one leader knows no keys, and the next takes no names.
            showsKey ^= e instanceof AuthenticationException;
            warnings.accept(e);
            drop(nowNs);
            return work + 1;
        }
    }

    /** Drives its client of the media driver, and connects to nobody. */
    public int keepClient() {
        return DriverNotices.readAll(aeron);
    }

    @Override
    public void reconnect() {
        drop(System.nanoTime());
    }

    @Override
    public boolean offer(DirectBuffer buffer, int length) {
        return cluster != null && !cluster.isClosed() && cluster.offer(buffer, 0, length) > 0;
    }

    /** Asks the leader for a snapshot on all nodes; false where that is not possible now. */
    public boolean requestSnapshot() {
        return cluster != null && !cluster.isClosed() && cluster.sendAdminRequestToTakeASnapshot(++correlationId);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connecting, cluster, aeron);
    }

    private int connect(long nowNs) {
        if (connecting == null) {
            if (nowNs - deadlineNs < 0) {
                return 0;
            }
            connecting = AeronCluster.asyncConnect(
                    contexts.apply(showsKey).aeron(aeron).ownsAeronClient(false));
        }
        cluster = connecting.poll();
        if (cluster == null) {
            return 0;
        }
        connecting = null;
        deadlineNs = nowNs + KEEP_ALIVE_NS;
        return 1;
    }

    private int keep(long nowNs) {
        int work = cluster.pollEgress();
        if (cluster.isClosed()) {
            drop(nowNs);
        } else if (nowNs - deadlineNs >= 0) {
            deadlineNs = nowNs + KEEP_ALIVE_NS;
            cluster.sendKeepAlive();
        }
        return work;
    }

    private void drop(long nowNs) {
        CloseHelper.quietCloseAll(connecting, cluster);
        connecting = null;
        cluster = null;
        deadlineNs = nowNs + TimeUnit.MILLISECONDS.toNanos(500);
    }
}
