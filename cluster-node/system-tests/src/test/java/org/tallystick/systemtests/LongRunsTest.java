package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.MarketClient;

/** Runs over so many positions that the service lets the other parts of its node work in the middle of them. */
@Timeout(300)
@Tag("slow")
class LongRunsTest {
    private static final int POSITIONS = 5_000;
    private static final int ASSET = 1;
    private static final int FUTURE = 2;

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    /** An election ends by waiting for the service, which is then still replaying a settlement cycle. */
    @Test
    void shouldReplayThemWhileItIsElected() throws IOException {
        TestCluster cluster = clusters.start(1);
        HashReportDecoder hash;
        try (MarketClient client = new MarketClient(cluster.access())) {
            client.open("runs", 0, new SessionListener() {});
            openPositions(client);
            cluster.snapshot();
            for (int price = 101; price < 110; price++) {
                mark(client, price);
            }
            // More than a round replays: the consensus module reaches the end of the log from within the settlement
            // cycles.
            for (int i = 0; i < 1_500; i++) {
                deposit(client, MarketClient.ACCOUNT);
            }
            hash = client.request(client.session()::hash).first(HashReportDecoder::new);
        }

        cluster.restart(0);

        assertTrue(hash.eventSeq() > 9 * POSITIONS, "each mark moved the money of all positions");
        cluster.awaitAllHave(hash.eventSeq());
        cluster.assertSameRecords();
    }

    private static void openPositions(MarketClient client) throws IOException {
        ExchangeSession session = client.session();
        ClearingTerms terms = ClearingTerms.derivative(
                ClearingKind.FUTURE, ASSET, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));
        client.send(() -> session.defineAsset(ASSET, "USD", 0));
        client.send(() -> session.defineClearedInstrument(FUTURE, "FUT", "", 0, 1, 0, 1, 1, 1, terms));
        client.send(() -> session.tradingPhase(FUTURE, TradingPhase.CONTINUOUS));
        mark(client, 100);
        for (int i = 1; i <= POSITIONS; i++) {
            int account = MarketClient.ACCOUNT + i;
            Side side = i % 2 == 0 ? Side.BUY : Side.SELL;

            client.send(() -> session.defineAccount(account, 1, "A" + account));
            deposit(client, account);
            client.send(() -> session.newOrder(account, 1, FUTURE, side, OrdType.LIMIT, TimeInForce.DAY, 100, 1, 0));
        }
        client.awaitAnswers();
    }

    private static void deposit(MarketClient client, int account) throws IOException {
        OperatorCommand deposit = OperatorCommand.of("DepositRequest")
                .set("assetId", ASSET)
                .set("accountId", account)
                .set("amount", 100);
        client.send(() -> client.session().command(deposit));
    }

    private static void mark(MarketClient client, long price) throws IOException {
        OperatorCommand mark =
                OperatorCommand.of("MarkRequest").set("instrumentId", FUTURE).set("price", price);
        assertEquals(
                RejectReason.NONE,
                client.request(() -> client.session().command(mark)).reason());
    }
}
