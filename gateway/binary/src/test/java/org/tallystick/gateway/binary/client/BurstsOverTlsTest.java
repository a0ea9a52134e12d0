package org.tallystick.gateway.binary.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.Side;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

/** One command causes many rings of reports for clients of a gateway, and there is no feed process. */
@Tag("slow")
@Timeout(600)
class BurstsOverTlsTest {
    private static final int ORDERS = Integer.getInteger("tallystick.burst", 10_000);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Client> clients = new ArrayList<>();
    private Client seller;
    private Client buyer;

    private final class Client implements SessionListener, ConnectionListener {
        private final ExchangeConnection connection;
        private final ExchangeSession session;
        private long reports;
        private int fills;
        private int cancels;

        Client(ExchangeEndpoint gateway, String participant) {
            connection = keep(gateway.connect(participant, this));
            session = connection.openSession(SessionConfig.of(participant, "desk"), this);
        }

        @Override
        public void onReport(ReportHeaderDecoder header) {
            reports++;
            assertEquals(reports, header.reportSeq());
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            fills += report.execType() == ExecType.TRADE ? 1 : 0;
            cancels += report.execType() == ExecType.CANCELED ? 1 : 0;
        }

        @Override
        public void onDisconnected(String detail) {
            fail(detail);
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.push(resource);
        return resource;
    }

    @BeforeEach
    void restSells(@TempDir Path folder) throws IOException {
        EmbeddedExchange exchange =
                keep(EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY)));
        ServerCertificate certificate = ServerCertificate.development(folder);
        BinaryGateway gateway =
                keep(BinaryGateway.launch(BinaryConfig.of(exchange, TestPorts.next(), certificate, news -> {})));
        ExchangeEndpoint tls = GatewayEndpoint.at(gateway.url())
                .trust(folder.resolve(ServerCertificate.DEVELOPMENT_PEM))
                .timeout(Polling.TIMEOUT)
                .withKey(exchange.developmentKey());
        try (MarketSetup market = MarketSetup.on(tls)) {
            market.instrument("ABC").participant("SELLER").participant("BUYER");
        }
        seller = new Client(tls, "SELLER");
        buyer = new Client(tls, "BUYER");
        clients.addAll(List.of(seller, buyer));
        await(() -> seller.session.isEstablished() && buyer.session.isEstablished());
        for (int i = 1; i <= ORDERS; i++) {
            send(seller.session.order(1).account(1).id(i).sell(1).limit(100)::send);
        }
        await(() -> seller.reports == ORDERS);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    private void await(BooleanSupplier condition) {
        Polling.await(condition, () -> {
            if (clients.stream().mapToInt(client -> client.connection.poll()).sum() == 0) {
                Polling.pause();
            }
        });
    }

    private void send(LongSupplier command) {
        await(() -> command.getAsLong() > 0);
    }

    @Test
    void shouldReportEveryFillOfOneOrderToBothSides() {
        send(buyer.session.order(1).account(2).id(1).buy(ORDERS).limit(100)::send);

        await(() -> seller.fills == ORDERS && buyer.fills == ORDERS);
    }

    @Test
    void shouldReportEveryCancelOfAMassCancel() {
        send(() -> seller.session.massCancel(1, 1, 1, Side.SELL));

        await(() -> seller.cancels == ORDERS && seller.reports == 2L * ORDERS + 1);
    }
}
