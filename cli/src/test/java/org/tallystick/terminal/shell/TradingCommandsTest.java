package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** The trading commands on one exchange. Each test has an instrument of its own. */
@Timeout(180)
@Tag("process")
final class TradingCommandsTest {
    private static Seat seat;

    @BeforeAll
    static void beginWithTerminalsThatRace(@TempDir Path dir) {
        seat = new Seat(dir);
        seat.type("instrument list", "open").says("no instruments", "no open orders");
        seat.type("buy 1 ABC at 1").fails(1, "The exchange is empty");
        Stream.of("ALICE", "BOB", "CAROL")
                .map(name -> CompletableFuture.supplyAsync(
                        () -> seat.alone("participant add " + name), task -> new Thread(task).start()))
                .toList()
                .forEach(added -> added.join().says("with the account"));
    }

    @AfterAll
    static void close() {
        CloseHelper.close(seat);
    }

    private static String enter(String order) {
        return seat.type(order + " --json").says("orderId").text("/orders/0/orderId");
    }

    @Test
    void shouldNotEchoEscapeSequences() {
        seat.type("x\u001b[2J").fails(ExitCodes.WRONG_USAGE, "'x\\u001b[2J'");
        seat.type("book x\u001b[2J").fails(ExitCodes.FAILED, "x\\u001b[2J");
    }

    @Test
    void shouldTellAllThatBecameOfAnOrder() {
        seat.type("instrument add FILL", "sell 30 FILL at 10.05 --as BOB", "sell 30 FILL @10.1 --as BOB")
                .done();
        seat.type("buy 100 FILL at 10.10 id first --as ALICE").says("""
                buy 100 FILL at 10.10 id first
                  bought 30 at 10.05
                  bought 30 at 10.10
                  resting: 40 open, 60 filled at 10.075 on average
                """);
        seat.type("reduce first by 10 --as ALICE").says("reduced by 10", "30 open");
        seat.type("replace first open 5 at 10 id second --as ALICE").says("buy 65 FILL at 10.00 id second");
        seat.type("cancel secnod --as ALICE").fails(1, "Did you mean second?");
        seat.type("cancel second --as BOB").fails(1, "BOB has no live order");
        seat.type("cancel second --as ALICE").says("cancelled with 60 filled");
        Typed ended = seat.type("status second --as ALICE --json");
        assertEquals("REQUESTED", ended.text("/orders/0/reason"));
        assertEquals("10.05", ended.text("/orders/0/fills/0/price"));
        seat.type("account positions --as ALICE --json")
                .says("\"symbol\":\"FILL\",\"quantity\":\"60\",\"averagePrice\":\"10.075\"");
    }

    @Test
    void shouldEnterEveryKindOfOrder() {
        seat.type("instrument add KIND", "buy 1000 KIND at 10", "sell 1 KIND at 10", "sell 1000 KIND at 10.10")
                .done();
        String cases = """
                buy 5 KIND --limit 9 --post-only --gtc | buy 5 KIND at 9.00 gtc post-only
                order new sell short 5 KIND at 11 post-only | sell short 5 KIND at 11.00 post-only
                order new 'buy 5 KIND at market' | bought 5 at 10.10
                buy 5 KIND market limit 10.05 | cancelled | A market order does not rest
                buy 5 KIND market-to-limit | at 10.10 market-to-limit
                buy 5 KIND at 9 fok | fill-or-kill
                buy 5 KIND at 9 min-qty 2 | min-qty 2 ioc
                buy 5 KIND at 9 at-the-close | awaiting-auction
                buy 5 KIND at 9 display 2 until 2200-01-01T00:00:00Z | display 2 until 2200-01-01T00:00:00Z
                buy 5 KIND at 9 until 1d | until 2 | resting
                sell 5 KIND limit 9.45 stop 9.50 | at 9.45 stop 9.50 | sleeping
                sell 5 KIND trail 0.50 | stop 9.60 trail 50
                sell 5 KIND trail 1000bp | stop 9.09 trail 1000bp
                buy 5 KIND peg mid offset -1 | resting at 10.04
                buy 5 KIND when 9.50 offset +2 | at 9.52 when below 9.50
                buy 5 KIND when above 12 limit 12.5 | at 12.50 when above 12.00
                sell 5 KIND at 11 gtc or buy 7 KIND stop 13 | sell 5 KIND at 11.00 gtc | buy 7 KIND stop 13.00 gtc
                buy 5 KIND at 9 take-profit 11 stop-loss 8 stop-loss-limit 7 | sell 5 KIND at 7.00 stop 8.00 | held
                buy 5 KIND at 9 self-trade decrement self-trade-group 4 cl-ord-id 12 --json | Group":4 | Id":"12"
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" \\| ");
            seat.type(parts[0] + " --as CAROL").says(Arrays.copyOfRange(parts, 1, parts.length));
        }
        seat.type("open --as CAROL").done().lines().forEach(line -> assertTrue(line.length() <= 80, line));
        seat.type("mass-cancel KIND --side sell --as CAROL").says("orders cancelled");
        seat.type("open --side sell --as CAROL").says("no open orders");
        seat.type("status cl=12 --as CAROL").says("resting");
    }

    @Test
    void shouldSayWhatIsWrongAndWhatToDo() {
        seat.type("instrument add TICK --tick 0.05 --lot 10", "buy 10 TICK at 10")
                .done();
        assertEquals(
                "PRICE_OFF_TICK",
                seat.type("buy 10 TICK at 10.031 --json")
                        .fails(1, "10.00 or 10.05")
                        .text("/error/code"));
        assertEquals(
                "WRONG_USAGE",
                seat.type("buy --postonly --json")
                        .fails(2, "Did you mean --post-only?")
                        .text("/error/code"));
        seat.type("buy 15 TICK at 10").fails(1, "10 or 20");
        seat.type("buy 10 TICK at 99999999999999999999").fails(1, "too large");
        seat.type("buy 10 tikc at 10").fails(1, "Did you mean TICK?");
        seat.type("open --as ALCIE").fails(1, "Did you mean ALICE?");
        seat.type("buy 10 TICK").fails(2, "At which price?");
        seat.type("buy TICK 10 at 10").fails(2, "'TICK' is not a quantity");
        seat.type("buy 10 TICK at 10,05").fails(2, "'10,05' is not a valid price");
        seat.type("buy 10 TICK at 10 --price 11").fails(2, "given twice");
        seat.type("buy 10 TICK at 10 ioc gtc").fails(2, "cannot be combined");
        seat.type("buy 10 TICK at 10 take-profit 11 link one-cancels-other").fails(2, "needs both");
        seat.type("buy 10 TICK at 10 link one-reduces-other").fails(2, "needs a pair or a bracket");
        seat.type("buy 10 TICK at 10 stop-loss-limit 9").fails(2, "needs 'stop-loss'");
        seat.type("quote TICK").fails(2, "say bid, ask or none");
        seat.type("quote TICK bid 10").fails(2, "needs a quantity and a price");
        seat.type("quote TICK none TICK none").fails(2, "quoted twice");
        seat.type("quote TICK bid 10 at 10.01").fails(1, "10.00 or 10.05");
        seat.type("mass-cancel --all-participants --session x").fails(2, "cannot be combined with");
        seat.type("buy 10 TICK at 10 self-trade cancel-both").fails(2, "anonymous account");
        seat.type("sell 10 TICK at 11 or at 10 post-only")
                .fails(1, "sell 10 TICK at 10.00 post-only", "never trades on arrival");
        seat.type("instrument add TICK").fails(1, "already exists");
        seat.type("instrument add \u00c4").fails(2, "is not a valid symbol");
        seat.type("instrument phase TICK halted --as BOB").fails(1, "Its roles: trader");
        seat.type("# halt", "instrument phase TICK halted", "buy 10 TICK at 10", "mass-cancel TICK")
                .fails(1, "phase halted", "line 3 failed");
        assertEquals(1, seat.type("open TICK --json").json().get("orders").size());
        assertEquals(
                "UNAVAILABLE",
                Typed.alone("order open --json --cluster nowhere")
                        .fails(1, "cluster start")
                        .text("/error/code"));
    }

    @Test
    void shouldLinkOrdersAsThePhraseSays() {
        seat.type("instrument add LINK --no-protect", "participant add LINA", "sell 100 LINK at 10")
                .done();
        assertFalse(seat.type("buy 10 LINK at 8 take-profit 12 stop-loss 7 --as LINA")
                .done()
                .contains("link"));
        String stop = seat.type("buy 100 LINK at 10 take-profit 11 stop-loss 9 link one-reduces-other --as LINA --json")
                .text("/orders/2/orderId");
        seat.type("buy 1 LINK at 11", "status " + stop + " --as LINA")
                .says("link one-reduces-other", "sleeping: 99 open");
        seat.type("buy 1 LINK at 8 stop-loss 9 --as LINA").fails(1, "on the side of loss");
        seat.type("buy 1 LINK at 8 take-profit 12 --as LINA").says("sell 1 LINK at 12.00 link one-triggers-other");
        seat.type("sell 1 LINK at 10", "buy 1 LINK at 10 stop-loss-trail 0.50 --as LINA")
                .says("stop 9.50 trail 50");
        seat.type("sell 5 LINK at 13 or stop 6 link one-reduces-other --as LINA")
                .says("at 13.00 link one-reduces-other");
    }

    @Test
    void shouldRejectOnlyTheBadSideOfAQuote() {
        seat.type("instrument add BA", "instrument add BB", "participant add BEA")
                .done();
        String old = "quote BA bid 1 at 5 BB bid 1 at 6 --as BEA";
        Supplier<List<String>> resting =
                () -> seat.type("open --as BEA --json").json().findValuesAsText("price");
        Map.of(
                        "bid 1 at 6.000000000000001",
                        "PRICE_OFF_TICK",
                        "bid 1 at 99999999999999999999",
                        "BAD_VALUE",
                        "bid nan at 7",
                        "BAD_VALUE",
                        "bid 1 at abc",
                        "BAD_VALUE",
                        "bid 1 at",
                        "MISSING_FIELD",
                        "bid at 7",
                        "MISSING_FIELD",
                        "bid 0 at 7",
                        "QUANTITY_NOT_POSITIVE",
                        "bid 1 at 7 bid 1 at 8",
                        "DUPLICATE_ID",
                        "bid 1 at 7 BB none",
                        "DUPLICATE_ID")
                .forEach((bad, reason) -> {
                    seat.type(old).done();
                    assertEquals(
                            reason,
                            seat.type("quote BB " + bad + " BA bid 1 at 4 --as BEA --json")
                                    .fails(1, "Rejected: BB bid")
                                    .text("/sides/0/reason"),
                            bad);
                    assertEquals(List.of("4.00"), resting.get(), bad);
                });
        seat.type("quote BA bid 1 at 4.001 --as BEA").fails(1, "4.00 or 4.01", "were cancelled: BA bid 1 at 4.00.");
        assertEquals(List.of(), resting.get());
        seat.type(old, "quote BA bid 1 at 5 ask 1 at 4 --as BEA").fails(1, "were cancelled: BA bid 1 at 5.00.");
        seat.alone("order quote BB bid 1 at --as BEA").fails(2, "were cancelled: BB bid 1 at 6.00.");
        assertFalse(seat.type("quote BB bid 1 at 6.001 --as BEA").fails(1).err().contains("cancelled"));
        assertFalse(seat.type("quote NONE bid 1 at 6 --as BEA").fails(1).err().contains("cancelled"));

        seat.type(old, "instrument rename BB BC").done();
        String id = seat.type("quote BB bid 1 at 7 BA bid 1 at 4 --as BEA --json")
                .fails(1, "no instrument 'BB'")
                .text("/sides/1/orderId");
        assertEquals(List.of("4.00"), resting.get());
        seat.type("mass-cancel --ids x," + id + " --as BEA").fails(1, "Skipped");
        assertEquals(List.of(), resting.get());
    }

    @Test
    void shouldProtectAMarketMaker() {
        seat.type("instrument add MM", "participant add MIA").done();
        seat.type("mmp set --as MIA").fails(2, "or --remove");
        seat.type("mmp set --net-limit 1 --window-ms 0 --as MIA").fails(1, "window");
        seat.type("mmp reset --account MIA/MIA --as BOB").fails(1, "no account");
        seat.type("mmp set --group g --quantity-limit 2 --window-ms 600000 --as MIA", "mmp group MM --group g --as MIA")
                .says("in group g");
        Typed bracket = seat.type("buy 5 MM at 9 stop-loss 8 mmp keep-on-disconnect --as MIA --json");
        assertEquals(1, bracket.json().findValues("mmp").size());
        assertEquals(2, bracket.json().findValues("keepOnDisconnect").size());
        assertEquals(1, bracket.json().findValues("entryId").size());

        seat.type("quote MM ask 5 at 10 --as MIA", "buy 2 MM at 10").done();
        seat.type("watch --once --as MIA").says("group g: quantity limit reached", "mmp-triggered");
        seat.type("mmp list --as MIA").says("group g: MM", "frozen until a reset");
        seat.type("mmp list --as BOB").says("no protections");
        assertEquals(
                "MMP_FROZEN",
                seat.type("quote MM ask 5 at 10 --as MIA --json")
                        .fails(1, "Rejected")
                        .text("/sides/0/reason"));
        seat.type("mmp reset --account MIA/MIA", "quote MM ask 5 at 10 --as MIA")
                .done();
        seat.type("mmp set --group g --remove --as MIA", "mmp list --as MIA").says("no protections");
    }

    @Test
    void shouldQuoteAndCancelByConditions() {
        seat.type("instrument add QA", "instrument add QB", "participant add QUIN", "sell 2 QB at 7")
                .done();
        seat.type("quote QA bid 100 at 9.98 ask 100 at 10.02 QB bid 5 @7 --as QUIN")
                .says("QA bid 100 at 9.98: order ", "buy 5 QB at 7.00 quote", "bought 2 at 7.00");
        Typed again = seat.type("quote QA bid 60 at 9.98 ask 100 at 10.03 QB none --as QUIN --json");
        assertEquals("KEPT NEW", again.text("/sides/0/status") + " " + again.text("/sides/1/status"));
        seat.type("quote QB bid 1 at 8 ask 1 at 8 --as QUIN").fails(1, "Rejected: QB bid 1 at 8.00");

        seat.type("mass-cancel --participant QUIN --as BOB").fails(1, "no participant 'QUIN'");
        seat.type("mass-cancel --all-participants --as BOB").fails(1, "No order was cancelled", "Its roles: trader");
        seat.type("mass-cancel --ids " + again.text("/sides/0/orderId") + ",99999999 --as QUIN")
                .says("1 order cancelled (2 found, 1 too late)");
        String session = seat.type("participant sessions QUIN --json").text("/sessions/0/name");
        seat.type("mass-cancel QA --participant QUIN --account QUIN --session " + session + " --side sell --json")
                .says("{\"cancelled\":1,\"found\":1,\"tooLate\":0}");
        seat.type("open --as QUIN", "watch --once --as QUIN").says("no open orders", "(2 found, 1 too late)");
    }

    @Test
    void shouldShowRefusalsBandsAndBusts() {
        seat.type("instrument add BAND", "participant add LIMA", "sell 5 BAND at 10", "sell 5 BAND at 11")
                .done();
        Typed bought = seat.type("buy 5 BAND at 10 --as LIMA --json");
        seat.type(
                        "participant limit LIMA order-quantity 10",
                        "instrument protect BAND --collar 20 --dynamic-band 5 --auction-seconds 3600")
                .done();
        Typed refused = seat.type("buy 15 BAND at 9 --as LIMA --json")
                .fails(1, "The participant's limit ORDER_QUANTITY (quantity of one order) is 10, and 15 was asked.");
        assertEquals("10 15", refused.text("/refusal/limitValue") + " " + refused.text("/refusal/limitAsked"));
        String order = enter("buy 1 BAND at 11 --as LIMA");
        assertEquals(
                "12.00",
                seat.type("replace " + order + " at 13 --as LIMA --json")
                        .fails(1, "ends at 12.00")
                        .text("/refusal/collarPrice"));
        seat.type("quote BAND bid 11 at 9 --as LIMA").fails(1, "is 10, and 11 was asked");

        seat.type("book BAND --once").says("bands 9.50 to 10.50  collar 8.00 to 12.00");
        seat.type("instrument bust BAND " + bought.text("/orders/0/fills/0/tradeId"))
                .done();
        seat.type("book BAND --once").says("volatility-auction", "volume 0", "continuous in ", "10.00 X");
        seat.type("watch --once --as LIMA").says("is busted (bought 5 BAND at 10.00)", "ends at 12.00", "15 was asked");
        seat.type("status " + bought.text("/orders/0/orderId") + " --as LIMA").says("bought 5 at 10.00, busted");
    }

    @Test
    void shouldPreventSelfTradesOfNamedAccountsOnly() {
        seat.type("instrument add SELF", "buy 5 SELF at 10", "sell 5 SELF at 10")
                .says("sold 5", "your order", "bought 5");
        seat.type("buy 5 SELF at 10 --as BOB", "sell 5 SELF at 10 --as BOB")
                .says("cancelled", "Two orders of one owner");
        seat.type("account add hedge --participant BOB", "buy 5 SELF at 10 --as BOB --account hedge")
                .says("bought 5");
    }

    @Test
    void shouldReachTheOrdersOfAnotherTerminalWithoutUsingUpSessions() {
        seat.type("instrument add FAR", "sell 4 FAR at 11 --as BOB").done();
        String order = enter("buy 10 FAR at 10 --as ALICE");
        seat.alone("order replace " + order + " at 11 --as ALICE").says("replaced", "bought 4 at 11.00", "6 open");
        seat.alone("order cancel " + order + " --as ALICE").says("cancelled with 4 filled");
        List<String> attached = seat.type("watch --topic sessions --once")
                .done()
                .lines()
                .filter(line -> line.contains(" ATTACHED "))
                .map(line -> line.split(" ")[4])
                .toList();
        assertEquals(attached.get(attached.size() - 2), attached.get(attached.size() - 1));
    }

    @Test
    void shouldTellMoreFillsThanASessionKeeps() {
        seat.type("instrument add SWEEP").done();
        try (RemoteExchange exchange = RemoteExchange.at(seat.cluster).open();
                Trader bob = Trader.connect(exchange, TraderConfig.of("BOB", "sweep"))) {
            for (int i = 0; i < 3000; i++) {
                bob.await(() -> bob.pendingRequests() < 100);
                bob.order("SWEEP").sell(1).limit(200).send();
            }
            bob.catchUp();
            seat.type("buy 3000 SWEEP at 2").says("and 2980 more", "filled at 2.00 on average");
        }
    }

    @Test
    void shouldRunAnAuction() {
        seat.type(
                        "instrument add CALL --spread --lot 0.1 --phase pre-open",
                        "buy 2 CALL at -0.05",
                        "sell 1.5 CALL at -0.06 --as BOB")
                .done();
        seat.type("instrument show CALL").says("1.5 at -0.05, 0.5 more to buy");
        seat.type("instrument phase CALL continuous").fails(1, "--uncross");
        seat.type("instrument phase CALL continuous --uncross")
                .says("1.5 at -0.05 in 1 trade", "continuous, was pre-open");
        Typed book = seat.type("book CALL --json");
        assertEquals("0.5", book.text("/bids/0/own"));
        assertEquals("NONE", book.text("/trades/0/aggressor"));
    }

    @Test
    void shouldWatchFillsAndAlertsUntilCtrlCAndGoOn() {
        seat.type("instrument add SEEN", "buy 5 SEEN at 10").done();
        seat.type("alert add SEEN at 10").fails(1, "Say 'above' or 'below'");
        String other = seat.type("alert add SEEN above 20 --json").text("/alerts/0/alertId");
        seat.type("alert add SEEN below 10 --note 'the dip'", "alert cancel " + other)
                .says("waiting", "cancelled");
        List<String> news = new CopyOnWriteArrayList<>();
        seat.shell.tellNewsTo(news::add);
        CompletableFuture<Typed> view = seat.begin("watch --symbol SEEN", "watching");
        seat.alone("order sell 2 SEEN at market --as BOB").done();
        seat.awaitSaid("(the dip): triggered at 10.00");
        seat.shell.interrupt();
        assertEquals(2, view.join().fails(130).out().lines().count());
        Polling.await(() -> news.stream().anyMatch(line -> line.endsWith("SEEN at 10.00: bought 2 at 10.00, 3 open")));
        seat.type("alert list").says("no alerts");
        assertEquals(
                "10.00",
                seat.type("watch --topic trades --symbol SEEN --once --json").text("/price"));
    }

    @Test
    void shouldSendACommandOfTheDictionary() {
        seat.type("participant add DORA", "instrument add OWN").done();
        seat.type("participant self-trade DORA none").says("done: participant DORA, mode none");
        seat.type("sell 5 OWN at 10 --as DORA", "buy 5 OWN at 10 --as DORA").says("bought 5 at 10.00");
        assertEquals(
                "CANCEL_BOTH",
                seat.alone("participant self-trade DORA cancel-both --as DORA --json")
                        .text("/selfTradePrevention"));
        seat.type("help participant self-trade").says("PARTICIPANT MODE", "A key needs the role", "decrement");
    }

    @Test
    void shouldRefuseBadInputToACommandOfTheDictionary() {
        seat.type("participant self-trade BOB decremnt").fails(2, "is not a valid mode", "Did you mean decrement?");
        seat.type("participant self-trade BOB").fails(2, "MODE");
        seat.type("participant self-trade BOBB none").fails(1, "no participant 'BOBB'", "Did you mean BOB?");
        seat.type("participant self-trade BOB none --as ALICE").fails(1, "no participant 'BOB'");
        seat.type("instrument add FINE", "instrument phase FINE --uncross --price 1.001")
                .fails(1, "1.00 or 1.01");
    }

    @Test
    void shouldCompleteTheParametersOfACommandOfTheDictionary() {
        Map.of(
                        "participant ",
                        "self-trade",
                        "participant self-trade ",
                        "BOB",
                        "participant self-trade BOB ",
                        "decrement")
                .forEach(seat::assertCompletes);
    }

    @Test
    void shouldCompleteWordsAndNames() {
        seat.type("instrument add TAB").done();
        String order = enter("buy 1 TAB at 1 id 77 --as BOB");
        Map.of(
                        "",
                        "buy",
                        "instrument ",
                        "phase",
                        "buy --p",
                        "--post-only",
                        "buy 1 ",
                        "TAB",
                        "order new sell short 1 ",
                        "TAB",
                        "buy 1 TAB at 1 peg ",
                        "mid",
                        "book --as ",
                        "ALICE",
                        "instrument phase TAB ",
                        "halted",
                        "cancel --as BOB ",
                        order,
                        "status --as BOB i",
                        "id=77")
                .forEach(seat::assertCompletes);
    }

    @Test
    void shouldAcceptAnExistingRegistrationWithoutRoles(@TempDir Path dir) {
        Path old = dir.resolve("old.key");
        Path fresh = dir.resolve("fresh.key");
        seat.type("participant add KIM", "participant add KAI").done();
        seat.type("keys new " + old + " --participant KIM", "keys new " + fresh + " --participant KIM")
                .done();
        seat.type("keys register " + old + " --client bot --roles view,trade").done();

        seat.type("keys register " + old).says("KIM/bot: view,trade");
        seat.type("keys register " + fresh).says("KIM/main: trade");
        for (String other : List.of(" --roles trade --client bot", " --participant KAI", " --client main")) {
            assertEquals(
                    "DUPLICATE_ID",
                    seat.type("keys register --json " + old + other).text("/error/code"));
        }
        seat.type("keys revoke " + old).done();
        assertEquals("KEY_REVOKED", seat.type("keys register --json " + old).text("/error/code"));
    }

    @Test
    void shouldKeepToTheRolesOfAKey(@TempDir Path dir) {
        Path key = dir.resolve("dave.key");
        seat.type("instrument add KEY", "participant add DAVE", "keys new " + key + " --participant DAVE")
                .done();
        assertEquals("UNKNOWN_KEY", seat.type("open --json --key " + key).text("/error/code"));
        seat.type("keys register " + key + " --roles view", "book KEY --key " + key)
                .says("no orders");
        assertEquals(
                "MISSING_ROLE", seat.type("buy 1 KEY at 1 --json --key " + key).text("/error/code"));
        assertEquals(
                "MISSING_ROLE", seat.type("mass-cancel --json --key " + key).text("/error/code"));
    }

    @Test
    void shouldSayThatTheOutcomeIsUnknownWhereNoAnswerComes() {
        seat.type("instrument add LOST", "open").done();
        CommandFailure failure = assertThrows(
                CommandFailure.class,
                () -> seat.shell.ask(List.of("--timeout=2"), desk -> {
                    OrderBuilder order = desk.session()
                            .order(desk.directory().instrument("LOST").id())
                            .account(desk.directory().ownAccount(null).id())
                            .buy(1)
                            .limit(1);
                    seat.cluster.pause(0);
                    try {
                        return desk.request(order::send, () -> "order open");
                    } finally {
                        seat.cluster.resume(0);
                    }
                }));
        assertEquals(3, failure.exitCode());
        assertTrue(failure.getMessage().contains("tally order open --as OPERATOR"), failure::getMessage);
        assertTrue(seat.type("open LOST --json")
                        .says("orders")
                        .json()
                        .get("orders")
                        .size()
                <= 1);
    }

    @Test
    void shouldEndQuietlyWhenItsReaderHasGone() throws Exception {
        Process watch = TestJvm.of(
                        List.of(),
                        Tally.class,
                        "watch",
                        "--topic=all",
                        "--from-seq=1",
                        "--timeout=60",
                        "--cluster=" + seat.cluster.folder())
                .start();
        try {
            try (BufferedReader head = watch.inputReader()) {
                assertTrue(head.readLine().contains(" 1 "));
            }
            assertEquals(0, watch.waitFor());
        } finally {
            watch.destroy();
        }
    }

    @Test
    void shouldListAndRemoveTheSessionsThatATraderHasLeft() {
        seat.type("participant add HOARDER").done();
        try (RemoteExchange exchange = RemoteExchange.at(seat.cluster).open();
                ExchangeConnection connection = exchange.connect("HOARDER", new ConnectionListener() {})) {
            List<ExchangeSession> sessions = IntStream.range(0, 100)
                    .mapToObj(i ->
                            connection.openSession(SessionConfig.of("HOARDER", "left-" + i), new SessionListener() {}))
                    .toList();
            sessions.forEach(session -> assertTrue(connection.awaitEstablished(session)));
            List<ExchangeSession> ending = sessions.subList(1, sessions.size());
            ending.forEach(ExchangeSession::terminate);
            Polling.await(() -> connection.poll() >= 0 && ending.stream().allMatch(ExchangeSession::isEnded));

            assertEquals(
                    "HOARDER", seat.type("participant sessions HOARDER --json").text("/sessions/99/participant"));
            seat.type("participant sessions").says("HOARDER", "100", "99");
            seat.type("participant sessions HOARDER").says("left-0   attached", "left-99  idle");
            seat.type("participant remove-session HOARDER left-0").fails(1, "It is in use: attached");
            seat.type("participant remove-session HOARDER right").fails(1, "HOARDER has no session 'right'");
            seat.type("participant remove-session HOARDER left-1 --as BOB").fails(1, "no participant 'HOARDER'");
            seat.type("participant remove-session --idle").fails(2, "needs a participant or --prefix");
            seat.type("participant remove-session HOARDER left-1").says("removed HOARDER/left-1");
            seat.type("participant remove-session HOARDER " + sessions.get(2).sessionId())
                    .says("removed HOARDER/left-2");
            seat.type("participant remove-session --idle --prefix left-9").says("removed: 11, kept: 0");
            seat.type("participant remove-session HOARDER --idle").says("removed: 86, kept: 1");
        }
    }
}
