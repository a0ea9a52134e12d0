package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;

/** An exchange of one node with a trader who enters bids, on a folder of its own. */
final class OtherCluster implements ConnectionListener, SessionListener, AutoCloseable {
    private static final String OPERATOR = "operator";
    private static final int ACCOUNT = 1;
    private static final int INSTRUMENT = 1;
    private static final int BIDS = 500;

    private final EmbeddedExchange exchange;
    private final IdleStrategy idle;
    private final ExchangeConnection connection;
    private ExchangeSession session;
    private boolean hasGenesis;
    private long adminReports;
    private long reports;
    private long bids;

    private OtherCluster(Path folder) {
        exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().folder(folder).durability(Durability.MEMORY));
        idle = exchange.idleStrategy();
        connection = exchange.connect(OPERATOR, this);
    }

    /** Starts an exchange with a genesis and an instrument that trades. */
    static OtherCluster start(Path folder, long clusterId) {
        OtherCluster cluster = new OtherCluster(folder);
        cluster.open(clusterId);
        return cluster;
    }

    /** Records some bids; answers the folder of the node, which is stopped. */
    static Path record(Path folder, long clusterId) {
        try (OtherCluster cluster = start(folder, clusterId)) {
            cluster.bid(BIDS);
        }
        return folder;
    }

    /** Enters bids that rest, and waits for their reports. */
    void bid(int count) {
        for (int i = 0; i < count; i++) {
            long clOrdId = ++bids;
            await(() -> session.newOrder(
                            ACCOUNT,
                            clOrdId,
                            INSTRUMENT,
                            Side.BUY,
                            OrdType.LIMIT,
                            TimeInForce.GTC,
                            100 + clOrdId % 100,
                            10,
                            0)
                    > 0);
        }
        await(() -> reports >= bids);
    }

    void snapshot() {
        assertTrue(exchange.takeSnapshot(Duration.ofSeconds(30)), "a snapshot was taken");
    }

    @Override
    public void onGenesisAck(GenesisAckDecoder ack) {
        hasGenesis = true;
    }

    @Override
    public void onAdminReport(AdminReportDecoder report) {
        adminReports++;
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        reports++;
    }

    @Override
    public void close() {
        connection.close();
        exchange.close();
    }

    private void open(long clusterId) {
        await(() -> connection.sendGenesis(GenesisParameters.of(clusterId, ClockMode.LOG, OPERATOR)) > 0);
        await(() -> hasGenesis);
        session = connection.openSession(SessionConfig.of(OPERATOR, "orders"), this);
        assertTrue(connection.awaitEstablished(session), "established");
        await(() -> session.defineAccount(ACCOUNT, 1, "house") > 0);
        await(() ->
                session.defineInstrument(INSTRUMENT, "600519", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000_000L)
                        > 0);
        await(() -> session.tradingPhase(INSTRUMENT, TradingPhase.CONTINUOUS) > 0);
        await(() -> adminReports == 3);
    }

    private void await(BooleanSupplier condition) {
        Polling.await(condition, () -> idle.idle(connection.poll()));
    }
}
