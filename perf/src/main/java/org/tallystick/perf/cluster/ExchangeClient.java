package org.tallystick.perf.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.Access;
import org.tallystick.perf.rig.PeerLostException;
import org.tallystick.perf.rig.SessionPeer;

/** A client of the exchange, which sends a mix through the sessions of one connection, and defines the mix's market. */
public final class ExchangeClient extends SessionPeer {
    private final Market market;

    private final MarketClient client;
    final IdleStrategy idle;

    /** Connects, attaches so many sessions, and opens the market where that was not done. */
    ExchangeClient(Access access, Market market, int sessions) throws IOException {
        this(connect(access, MarketClient.PARTICIPANT), access.idle(), market, sessions, "desk-");
    }

    private ExchangeClient(MarketClient client, IdleStrategy idle, Market market, int sessions, String prefix)
            throws IOException {
        super(market.mix.hasOneReportEach(), market.mix.hasRefusals());
        this.client = client;
        this.idle = idle;
        this.market = market;
        try {
            if (!market.hasGenesis) {
                client.sendGenesis(market.ringBytes, market.rulesVersion);
                market.hasGenesis = true;
            }
            for (int i = 0; i < sessions; i++) {
                Lane lane = new Desk();
                ExchangeSession session = client.attach(prefix + (i + 1), market.maxUnanswered, lane);
                lane.use(client.connection(), session, market.sender(session));
            }
            for (Lane lane : lanes) {
                client.await("every session is established", lane.session()::isEstablished);
            }
        } catch (Throwable e) {
            client.close();
            throw e;
        }
    }

    static MarketClient connect(Access access, String participant) {
        return new MarketClient(ConnectionConfig.of(access.aeronFolder(), access.ingressEndpoints(), participant)
                .ingressChannel(access.ingressChannel())
                .responsesTo(access.egressChannel())
                .egressStreamId(access.egressStreamId())
                .timeout(MarketClient.TIMEOUT)
                .idle(access.idle())
                .key(access.key()));
    }

    /** Connects one session to a new cluster, over a media driver of its own. */
    static ExchangeClient open(LocalCluster cluster, Mix mix) throws IOException {
        return open(new ClusterAccess(cluster), mix, 1);
    }

    /** The same in a market that has room for the rings of so many sessions. */
    public static ExchangeClient open(ClusterAccess access, Mix mix, int allSessions) throws IOException {
        return new ExchangeClient(
                new MarketClient(access), access.idleStrategy(), new Market(mix, allSessions), 1, "desk-");
    }

    /** Another client with one session, which continues the same mix in its turns. */
    public ExchangeClient beside(ConnectionConfig config) throws IOException {
        return new ExchangeClient(new MarketClient(config), config.idle(), market, 1, "beside-");
    }

    /** The connection, which hears of new leaders. */
    MarketClient connection() {
        return client;
    }

    /** The first session, which is the operator's. */
    ExchangeSession session() {
        return lanes.get(0).session();
    }

    /** Sends a command of the operator between two rounds, and waits for it. A refusal ends the run. */
    void administer(LongSupplier command) throws IOException {
        end();
        client.send(command);
        client.await("the operator's command is answered", () -> session().unacknowledged() == 0);
    }

    /** What the mix needs is prepared and defined before the first message. */
    @Override
    public void begin(Answers next, long count) {
        Mix mix = market.mix;
        end();
        try {
            mix.prepare(market.sent, count);
            while (market.defined < mix.definitions()) {
                client.send(() -> mix.define(session(), market.defined));
                market.defined++;
            }
            client.await("everything before the round is answered", this::isAnswered);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        super.begin(next, count);
    }

    @Override
    public int poll() {
        if (!client.connection().isOpen()) {
            throw new PeerLostException("the exchange's connection has ended");
        }
        return client.pollOnly();
    }

    @Override
    public void close() {
        client.close();
    }

    /** A session whose commands between rounds must not be rejected. */
    private final class Desk extends Lane {
        @Override
        public void onAdminReport(AdminReportDecoder report) {
            if (!isInRound() && report.reason() != RejectReason.NONE) {
                throw new IllegalStateException("the exchange rejected a definition: " + report.reason());
            }
            super.onAdminReport(report);
        }
    }
}
