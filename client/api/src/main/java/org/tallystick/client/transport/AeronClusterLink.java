package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeFullException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.types.RejectReason;

/** A link over Aeron Cluster, which follows the leader and is made anew where it breaks. */
@InternalApi
public final class AeronClusterLink implements ClusterLink {
    private enum State {
        /** Until the next attempt. */
        WAITING,
        CONNECTING,
        CONNECTED,
        ENDED
    }

    /** Rounds over Aeron's fragment limit that one poll makes while there is something to read. */
    private static final int POLL_ROUNDS = 16;

    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    /** After so long Aeron's publication has noticed a dead leader, and Aeron waits for the next one by itself. */
    private static final long PUBLICATION_TIMEOUT_S = 5;

    private final ConnectionConfig config;
    private final Listener listener;
    private final Egress egress = new Egress();
    private final DriverClient client;
    private final SiteCheck site;

    /** After an old site has answered, each member is tried alone, because Aeron would choose the same one again. */
    private final Deque<String> untriedMembers = new ArrayDeque<>();

    private boolean isTryingMembers;
    private boolean isOutdated;

    /** Null where the configuration names the address for answers. */
    private final OwnAddress ownAddress;

    // Both are null for a client in this process.
    private final RelayedClient relayed;
    private final RelayedCredentials relayedCredentials;

    private final long minDelayNs;
    private final long maxDelayNs;
    private State state = State.WAITING;
    private AeronCluster.AsyncConnect connect;
    private AeronCluster cluster;
    private long connectionId = Aeron.NULL_VALUE;
    private String closedDetail = "";
    private ClientCredentials credentials;
    private boolean isCut;
    private boolean hasBeenConnected;
    private long lostNs;
    private long delayNs;
    private long attemptNs;
    private long keepAliveDeadlineNs;
    private boolean hasAsked;
    private int unansweredSeconds;

    public AeronClusterLink(ConnectionConfig config, Listener listener) {
        this(config, listener, new DriverClient(config.aeronFolder(), "tallystick-client", config.idle()), null);
    }

    /** The link of a gateway's client. The configuration's key, principal and shard play no part. */
    public AeronClusterLink(ConnectionConfig config, Listener listener, DriverClient client, RelayedClient relayed) {
        this.config = config;
        this.listener = listener;
        this.client = client;
        this.site = listener.site();
        this.relayed = relayed;
        this.relayedCredentials = relayed == null ? null : new RelayedCredentials(relayed);
        this.ownAddress = OwnAddress.ON_THE_ROUTE.equals(config.egressChannel()) && config.ingressEndpoints() != null
                ? new OwnAddress(List.of(
                        config.ingressEndpoints().replaceAll("\\d+=", "").split(",")))
                : null;
        this.minDelayNs = config.reconnection().minDelay().toNanos();
        this.maxDelayNs = config.reconnection().maxDelay().toNanos();
        this.delayNs = minDelayNs;
        this.attemptNs = System.nanoTime();
    }

    @Override
    public int poll(long nowNs) {
        if (state == State.ENDED) {
            return 0;
        }
        int work = housekeep(nowNs);
        switch (state) {
            case WAITING -> work += attempt(nowNs);
            case CONNECTING -> work += pollConnect(nowNs);
            case CONNECTED -> work += pollEgress(nowNs);
            default -> {
                // Ended by a listener.
            }
        }
        return work;
    }

    private int housekeep(long nowNs) {
        if (client.hasDied(nowNs)) {
            lose(nowNs, "the media driver in " + config.aeronFolder() + " is gone" + client.because());
            client.close();
            return 1;
        }
        if (state == State.CONNECTED && nowNs - keepAliveDeadlineNs >= 0) {
            keepAliveDeadlineNs = nowNs + KEEP_ALIVE_NS;
            try {
                cluster.sendKeepAlive();
                checkAnswers(nowNs);
            } catch (AeronException e) {
                lose(nowNs, failure(e));
            }
        }
        return 0;
    }

    /**
     * Nodes that restart quickly take the old connection's messages and drop them, and Aeron notices only after its image
     * timeout. Sessions ask every second, so silence shows it sooner. A pause of the client counts as one second.
     */
    private void checkAnswers(long nowNs) {
        unansweredSeconds += hasAsked && hasRoom() ? 1 : 0;
        hasAsked = false;
        if (unansweredSeconds
                        > Math.max(
                                PUBLICATION_TIMEOUT_S, config.newLeaderTimeout().toSeconds())
                && config.ingressEndpoints() != null
                && cluster.ingressPublication().isConnected()) {
            lose(nowNs, "the exchange takes messages and has answered none for " + unansweredSeconds + " s");
        }
    }

    private boolean hasRoom() {
        return relayed == null || relayed.hasRoom();
    }

    private void onAnswer() {
        hasAsked = false;
        unansweredSeconds = 0;
    }

    private int attempt(long nowNs) {
        if (nowNs - attemptNs < 0) {
            return 0;
        }
        if (hasBeenConnected
                && nowNs - lostNs >= config.reconnection().giveUpAfter().toNanos()) {
            end("no connection for " + config.reconnection().giveUpAfter() + client.because());
            return 1;
        }
        try {
            if (!client.connect(nowNs)) {
                attemptLater(nowNs);
                return 0;
            }
            String answers = ownAddress == null ? config.egressChannel() : ownAddress.poll();
            if (answers == null) {
                return 0;
            }
            isTryingMembers = !untriedMembers.isEmpty();
            credentials =
                    new ClientCredentials(config.key(), config.principal(), false, config.shard()).checkedBy(site);
            connect = AeronCluster.asyncConnect(clusterContext()
                    .egressChannel(relayed == null ? StatedSchema.addTo(answers) : relayed.egressChannel(answers)));
            state = State.CONNECTING;
        } catch (RuntimeException e) {
            client.onError(e);
            attemptLater(nowNs);
        }
        return 1;
    }

    private AeronCluster.Context clusterContext() {
        return new AeronCluster.Context()
                .aeron(client.aeron())
                .ownsAeronClient(false)
                .errorHandler(client::onError)
                .ingressChannel(ingressChannel())
                .ingressEndpoints(isTryingMembers ? untriedMembers.remove() : config.ingressEndpoints())
                .egressStreamId(config.egressStreamId())
                .egressListener(egress)
                .idleStrategy(config.idle())
                .messageTimeoutNs(config.reconnection().attempt().toNanos())
                .newLeaderTimeoutNs(config.newLeaderTimeout().toNanos())
                .credentialsSupplier(relayed == null ? credentials : relayedCredentials)
                .clientName("tallystick-client");
    }

    /** Each node maps three terms of the length that the client chooses. */
    private String ingressChannel() {
        ChannelUri channel = ChannelUri.parse(config.ingressChannel());
        if (channel.isUdp() && !channel.containsKey(CommonContext.TERM_LENGTH_PARAM_NAME)) {
            channel.put(CommonContext.TERM_LENGTH_PARAM_NAME, Integer.toString(ClientTerms.INGRESS_LENGTH));
        }
        return channel.toString();
    }

    private int pollConnect(long nowNs) {
        if (relayed != null && !relayedCredentials.prepare(connect)) {
            return 0;
        }
        int step = connect.step();
        try {
            cluster = connect.poll();
        } catch (OutdatedSiteException e) {
            leaveOldSite(nowNs);
            return 1;
        } catch (AuthenticationException e) {
            onRefused(e, nowNs);
            return 1;
        } catch (AeronException e) {
            int reason = String.valueOf(e.getMessage()).indexOf(ClientTerms.NO_ROOM);
            client.onError(
                    reason < 0 ? e : new ExchangeFullException(e.getMessage().substring(reason)));
            // Each attempt leaves buffers in the nodes for some seconds.
            delayNs = reason < 0 ? delayNs : maxDelayNs;
            CloseHelper.quietClose(connect);
            connect = null;
            attemptLater(nowNs);
            return 1;
        }
        if (cluster == null) {
            client.wakeDriver();
            return connect.step() == step ? 0 : 1;
        }
        connect = null;
        state = State.CONNECTED;
        delayNs = minDelayNs;
        closedDetail = "";
        isCut = false;
        isOutdated = false;
        hasBeenConnected = true;
        connectionId = cluster.clusterSessionId();
        keepAliveDeadlineNs = nowNs + KEEP_ALIVE_NS;
        onAnswer();
        listener.onConnected(connectionId);
        return 1;
    }

    private void leaveOldSite(long nowNs) {
        if (!isTryingMembers
                && config.ingressEndpoints() != null
                && config.ingressEndpoints().contains(",")) {
            untriedMembers.addAll(List.of(config.ingressEndpoints().split(",")));
        }
        if (untriedMembers.isEmpty()) {
            client.onError(site.refusal());
            delayNs = maxDelayNs;
        }
        lose(nowNs, site.refusal().getMessage());
    }

    @Override
    public void onOutdated() {
        isCut = true;
        isOutdated = true;
    }

    private void onRefused(AuthenticationException refusal, long nowNs) {
        if (refusal instanceof AccessRefusedException) {
            client.onError(refusal);
        } else if (config.key() == null) {
            boolean isName = ClientCredentials.isName(config.principal());
            client.onError(new AccessRefusedException(
                    isName ? RejectReason.KEY_REQUIRED : RejectReason.BAD_TEXT, null, config.principal()));
        } else {
            client.onError(new AeronException("the leader rejected the connection without a reason"));
            lose(nowNs, "");
            return;
        }
        end(client.lastFailure().getMessage());
    }

    @Override
    public ClientCredentials proof() {
        return credentials == null || credentials.challenge() == null ? null : credentials;
    }

    @Override
    public void onCut(RejectReason reason) {
        isCut = true;
        closedDetail = "the exchange has dropped the connection: " + reason;
    }

    private int pollEgress(long nowNs) {
        int work = 0;
        try {
            for (int i = 0; i < POLL_ROUNDS && state == State.CONNECTED && !cluster.isClosed() && hasRoom(); i++) {
                int fragments = cluster.pollEgress();
                work += fragments;
                if (fragments == 0) {
                    break;
                }
            }
        } catch (AeronException e) {
            if (state == State.CONNECTED) {
                lose(nowNs, failure(e));
            }
            return work + 1;
        }
        if (state == State.CONNECTED && isOutdated) {
            leaveOldSite(nowNs);
            work++;
        } else if (state == State.CONNECTED && (isCut || cluster.isClosed())) {
            lose(nowNs, closedDetail.isEmpty() ? "the exchange does not answer any more" : closedDetail);
            work++;
        }
        return work;
    }

    private String failure(AeronException e) {
        client.onError(e);
        return e.getMessage();
    }

    /** The connection, or the attempt to make one, has failed. */
    private void lose(long nowNs, String detail) {
        boolean wasConnected = state == State.CONNECTED;
        CloseHelper.quietCloseAll(connect, cluster);
        connect = null;
        cluster = null;
        attemptLater(nowNs);
        if (wasConnected) {
            lostNs = nowNs;
            if (!isOutdated) {
                untriedMembers.clear();
            }
            listener.onLost(detail);
            if (config.reconnection().giveUpAfter().isZero()) {
                end(detail);
            }
        }
    }

    private void attemptLater(long nowNs) {
        state = State.WAITING;
        attemptNs = nowNs + ThreadLocalRandom.current().nextLong(delayNs / 2, delayNs + 1);
        delayNs = Math.min(maxDelayNs, 2 * delayNs);
    }

    private void end(String detail) {
        if (state != State.ENDED) {
            close();
            listener.onEnded(detail);
        }
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
        if (state != State.CONNECTED) {
            return state == State.ENDED ? ExchangeSession.CLOSED : ExchangeSession.NOT_CONNECTED;
        }
        long result = cluster.offer(buffer, offset, length);
        if (result > 0) {
            hasAsked = true;
            client.wakeDriver();
            return result;
        }
        return result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION
                ? ExchangeSession.BACK_PRESSURED
                : ExchangeSession.NOT_CONNECTED;
    }

    @Override
    public boolean isConnected() {
        return state == State.CONNECTED;
    }

    /** False during an election, and for a moment after it. */
    public boolean reachesLeader() {
        return isConnected() && cluster.ingressPublication().isConnected();
    }

    @Override
    public long connectionId() {
        return connectionId;
    }

    @Override
    public RuntimeException lastFailure() {
        return client.lastFailure();
    }

    @Override
    public void close() {
        state = State.ENDED;
        CloseHelper.quietCloseAll(connect, cluster, client);
        connect = null;
        cluster = null;
    }

    private final class Egress implements EgressListener {
        @Override
        public void onMessage(
                long clusterSessionId, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
            onAnswer();
            if (!isCut) {
                listener.onMessage(buffer, offset, length);
            }
        }

        @Override
        public void onSessionEvent(
                long correlationId,
                long clusterSessionId,
                long leadershipTermId,
                int leaderMemberId,
                EventCode code,
                String detail) {
            if (!isCut && code != EventCode.OK && code != EventCode.REDIRECT) {
                closedDetail =
                        "the exchange has closed the connection: " + code + (detail.isEmpty() ? "" : ", " + detail);
            }
        }

        @Override
        public void onNewLeader(
                long clusterSessionId, long leadershipTermId, int leaderMemberId, String ingressEndpoints) {
            onAnswer();
            listener.onNewLeader(leaderMemberId);
        }
    }
}
