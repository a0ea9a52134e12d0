package org.tallystick.client.transport;

import io.aeron.Aeron;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.NewLeaderDecoder;
import org.tallystick.codecs.types.RejectReason;

/** A {@link ClusterLink} through binary gateways, which fails over to the next gateway if a connection breaks. */
@InternalApi
public final class TcpLink implements ClusterLink {
    /** What a listener sends waits so long at most for the listeners of the other messages that were read with its own. */
    private static final long LONGEST_HOLD_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final Listener listener;
    private final Gateways gateways;
    private final SiteCheck site;
    private final GatewayConnection.Logon logon;
    private final Duration giveUpAfter;

    private GatewayConnection connection;
    private ClientCredentials proof;
    private RuntimeException lastFailure;
    private IOException cut;
    private long connectionId = Aeron.NULL_VALUE;
    private long lostNs;
    private boolean isConnected;
    private boolean isDelivering;
    private boolean isInBatch;
    private boolean isClosing;
    private boolean hasEnded;

    public TcpLink(ConnectionConfig config, Listener listener) {
        this.listener = listener;
        site = listener.site();
        GatewayAddress address = GatewayAddress.ofChannel(config.ingressChannel());
        gateways = new Gateways(address.withShard(config.shard()), config.reconnection());
        logon = new GatewayConnection.Logon(
                GatewayService.ORDERS,
                config.key(),
                config.principal(),
                0,
                new byte[0],
                config.reconnection().attempt());
        giveUpAfter = config.reconnection().giveUpAfter();
    }

    @Override
    public int poll(long nowNs) {
        if (hasEnded) {
            return 0;
        }
        if (!isConnected && proof != null && nowNs - lostNs >= giveUpAfter.toNanos()) {
            end("no connection for " + giveUpAfter + ": " + gateways.obstacle());
            return 1;
        }
        try {
            if (connection == null && gateways.isDue(nowNs)) {
                connection = gateways.open(logon);
                connection.credentials.checkedBy(site);
            }
            return connection == null ? 0 : deliver(nowNs);
        } catch (IOException e) {
            lose(e, nowNs);
            return 1;
        }
    }

    private int deliver(long nowNs) throws IOException {
        checkNotCut();
        int work = 0;
        long flushedNs = nowNs;
        isDelivering = true;
        try {
            for (GatewayConnection.Event event = connection.poll(nowNs); event != null; event = connection.next()) {
                tell(event, nowNs);
                work++;
                if (!isConnected) {
                    break;
                }
                checkNotCut();
                if (connection.hasUnsent() && System.nanoTime() - flushedNs > LONGEST_HOLD_NS) {
                    connection.flush();
                    flushedNs = System.nanoTime();
                }
            }
        } finally {
            isDelivering = false;
            endBatch();
        }
        return work;
    }

    private void checkNotCut() throws IOException {
        if (cut != null) {
            throw cut;
        }
    }

    private void tell(GatewayConnection.Event event, long nowNs) throws IOException {
        DirectBuffer message = connection.message();
        switch (event) {
            case MESSAGE -> listener.onMessage(message, 0, message.capacity());
            case NEW_LEADER ->
                listener.onNewLeader(new NewLeaderDecoder()
                        .wrapAndApplyHeader(message, 0, connection.in.header)
                        .memberId());
            case CONNECTED -> {
                if (site.isRetired() && !gateways.isLastResort()) {
                    throw new IOException(SiteCheck.RETIRED);
                }
                isConnected = true;
                lastFailure = null;
                proof = connection.credentials;
                connectionId = connection.connected().connectionId();
                gateways.onServed(nowNs);
                listener.onConnected(connectionId);
            }
            default -> throw new IOException("it has sent market data on a connection for orders");
        }
    }

    private void lose(IOException cause, long nowNs) {
        String detail = "gateway " + gateways.current() + ": " + cause.getMessage();
        boolean wasConnected = isConnected;
        disconnect();
        RuntimeException verdict = gateways.onFailure(cause, nowNs);
        if (verdict == null && gateways.outdated() != null) {
            lastFailure = gateways.outdated();
        } else if (verdict == null) {
            lastFailure = gateways.isFull()
                    ? new ExchangeFullException(gateways.obstacle())
                    : new UncheckedIOException(gateways.obstacle(), cause);
        } else {
            lastFailure = verdict;
        }
        if (wasConnected) {
            lostNs = nowNs;
            listener.onLost(detail);
        }
        if (verdict != null || wasConnected && giveUpAfter.isZero()) {
            end(lastFailure.getMessage());
        }
    }

    private void disconnect() {
        CloseHelper.close(connection);
        connection = null;
        cut = null;
        isConnected = false;
    }

    private void end(String detail) {
        if (!hasEnded) {
            close();
            listener.onEnded(detail);
        }
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
        if (!isConnected) {
            return hasEnded ? ExchangeSession.CLOSED : ExchangeSession.NOT_CONNECTED;
        }
        if (length > MessageLimits.MAX_CLIENT_MESSAGE_LENGTH) {
            throw new IllegalArgumentException(
                    "a message may have " + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH + " bytes, not " + length);
        }
        if (!connection.makeRoom(length) && !isClosing) {
            return ExchangeSession.BACK_PRESSURED;
        }
        connection.add(buffer, offset, length);
        if (!isInBatch && !isDelivering) {
            connection.flush();
        }
        return 1;
    }

    @Override
    public void beginBatch() {
        isInBatch = true;
    }

    @Override
    public void endBatch() {
        isInBatch = false;
        if (isConnected && !isDelivering) {
            connection.flush();
        }
    }

    @Override
    public boolean isConnected() {
        return isConnected;
    }

    @Override
    public ClientCredentials proof() {
        return proof;
    }

    @Override
    public void onCut(RejectReason reason) {
        cut = new IOException("the exchange has dropped the connection: " + reason);
    }

    @Override
    public void onOutdated() {
        cut = site.failure();
    }

    @Override
    public long connectionId() {
        return connectionId;
    }

    @Override
    public RuntimeException lastFailure() {
        return lastFailure;
    }

    @Override
    public void beginClose() {
        isClosing = true;
    }

    @Override
    public void close() {
        hasEnded = true;
        if (isConnected) {
            connection.logOut();
        }
        disconnect();
    }
}
