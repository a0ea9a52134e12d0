package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tallystick.archive.scenario.ScenarioClient.ABSENT;
import static org.tallystick.codecs.types.Side.BUY;
import static org.tallystick.codecs.types.Side.SELL;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.Text;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.Golden;

/** The life of an order, from the events alone. */
class OrderLifeTest {
    private static final int ALICES = 2;
    private static final int BOBS = 3;
    private static final int ABC = 1;

    private Scenario node;
    private ScenarioClient ops;
    private ScenarioClient alice;
    private ScenarioClient bob;

    @BeforeEach
    void market() {
        node = new Scenario(ClockMode.LOG).open(genesis -> genesis.maxWorkPerStep = 2);
        ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(2, "ALICE", 1);
        ops.defineParticipant(3, "BOB", 1);
        ops.defineAccount(ALICES, 2, "");
        ops.defineAccount(BOBS, 3, "prop");
        ops.instrument(ABC, "ABC");
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        alice = node.client("ALICE", "a1");
        bob = node.client("BOB", "b1");
    }

    private OrderSearch search() {
        return new OrderSearch(node, JobProgress.NONE);
    }

    private static String text(OrderLives lives) {
        StringWriter text = new StringWriter();
        lives.print(new PrintWriter(text));
        return text.toString();
    }

    private long order(ScenarioClient client, int account, long clOrdId, boolean isBuy, long price, long quantity) {
        client.limit(account, clOrdId, ABC, isBuy ? BUY : SELL, price, quantity);
        return node.engine().venue().exchange().nextOrderId() - 1;
    }

    @Test
    void shouldTellPartialFillsReplacesAndWhatWasRefused() throws IOException {
        long first = order(alice, ALICES, 1, false, 1010, 100);
        order(bob, BOBS, 1, true, 1010, 30);
        alice.replace(ALICES, 1, ABSENT, 7, ABC, 1012, ABSENT, QuantityMeaning.OPEN, ABSENT);
        alice.reduce(ALICES, 1, ABSENT, ABC, 10);
        alice.replace(ALICES, 7, ABSENT, ABSENT, ABC, 1_012, 1_000, QuantityMeaning.TOTAL, 0);
        alice.replace(ALICES, 7, ABSENT, ABSENT, ABC, 0, ABSENT, QuantityMeaning.OPEN, ABSENT);
        alice.limit(ALICES, 7, ABC, SELL, 1_020, 5);
        long taker = order(bob, BOBS, 2, true, 1015, 1_000);
        alice.cancel(ALICES, 1, ABSENT, ABC);
        alice.cancel(ALICES, ABSENT, first, ABC);
        order(alice, ALICES, 1, false, 1_030, 5);
        alice.reduce(ALICES, 1, ABSENT, ABC, 0);

        Golden.check(
                "orders/partial-fills.txt", text(search().byOrderId(first)) + "\n" + text(search().byOrderId(taker)));
    }

    @Test
    void shouldTellExpiryMassCancelAndDisconnect() throws IOException {
        long expired = order(alice, ALICES, 1, false, 1010, 100);
        ops.tradingPhase(ABC, TradingPhase.CLOSED);
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        order(alice, ALICES, 2, false, 1010, 100);
        order(alice, ALICES, 3, false, 1010, 100);
        long massCancelled = order(alice, ALICES, 4, false, 1010, 100);
        alice.massCancel(ALICES, 5, ExchangeCommands.NO_ID, null);
        node.timer(1);
        bob.terms(CancelOnDisconnect.DISCONNECT, 250_000_000).attachOn(node.connect("BOB"));
        long disconnected = order(bob, BOBS, 5, true, 1000, 10);
        node.disconnect(bob.connection());
        node.timer(5);
        ScenarioClient hasty = node.client("BOB", "b2");
        hasty.terms(CancelOnDisconnect.DISCONNECT, 0).attachOn(node.connect("BOB"));
        long atOnce = order(hasty, BOBS, 6, true, 1000, 10);
        node.disconnect(hasty.connection());
        long live = order(alice, ALICES, 9, true, 900, 10);

        StringBuilder all = new StringBuilder();
        for (long id : new long[] {expired, massCancelled, disconnected, atOnce, live}) {
            all.append(text(search().byOrderId(id))).append('\n');
        }
        Golden.check("orders/ends.txt", all.toString());
    }

    @Test
    void shouldTellAuctionsMarketOrdersAndBounds() throws IOException {
        ops.tradingPhase(ABC, TradingPhase.OPENING_AUCTION);
        long buy = order(bob, BOBS, 1, true, 1010, 40);
        order(alice, ALICES, 1, false, 1000, 30);
        ops.uncross(ABC, ABSENT);
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        alice.order(ALICES, 2, ABC, SELL, ABSENT, 25, org.tallystick.codecs.types.TimeInForce.IOC);
        long market = node.engine().venue().exchange().nextOrderId() - 1;

        Golden.check("orders/auctions.txt", text(search().byOrderId(buy)) + "\n" + text(search().byOrderId(market)));
    }

    @Test
    void shouldTellAllOrdersOfAName() throws IOException {
        order(alice, ALICES, 8, false, 1010, 10);
        alice.limit(ALICES, 8, ABC, SELL, 1011, 10);
        alice.cancel(ALICES, 8, ABSENT, ABC);
        alice.cancel(ALICES, 8, ABSENT, ABC);
        order(alice, ALICES, 8, false, 1012, 10);
        alice.cancel(ALICES, 8, ABSENT, ABC);
        order(alice, ALICES, 9, false, 1013, 10);
        alice.replace(ALICES, 9, ABSENT, 8, ABC, ABSENT, ABSENT, QuantityMeaning.OPEN, ABSENT);

        Golden.check("orders/one-name.txt", text(search().byClOrdId(8, "ALICE")));
    }

    @Test
    void shouldTellTheOrdersOfAllAccountsThatUsedTheNameOrOfOne() {
        order(alice, ALICES, 8, false, 1010, 10);
        order(bob, BOBS, 8, true, 1000, 10);

        assertEquals(2, search().byClOrdId(8, null).orders().size());
        for (String account : new String[] {"BOB/prop", "prop", "ALICE"}) {
            assertEquals(1, search().byClOrdId(8, account).orders().size(), account);
        }
    }

    @Test
    void shouldSayThatThereIsNoSuchOrder() {
        assertEquals(
                "scenario has no order #77",
                assertThrows(StorageException.class, () -> search().byOrderId(77))
                        .getMessage());
        assertEquals(
                "scenario has no order with the client order id 77 of account prop",
                assertThrows(StorageException.class, () -> search().byClOrdId(77, "prop"))
                        .getMessage());
        assertEquals(
                "there is no account nobody; there are: ALICE, BOB/prop",
                assertThrows(IllegalArgumentException.class, () -> search().byClOrdId(77, "nobody"))
                        .getMessage());
    }

    @Test
    void shouldGiveTheSameAsJson() throws IOException {
        long first = order(alice, ALICES, 1, false, 1010, 100);
        order(bob, BOBS, 1, true, 1010, 30);
        StringWriter json = new StringWriter();
        Text.printJson(new PrintWriter(json), search().byOrderId(first));

        Golden.check("orders/partial-fill.json", json.toString());
    }
}
