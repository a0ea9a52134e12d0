package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.body;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.embedded.EmbeddedConfig;

/** Reports that a session's ring has dropped come from its participant's history. */
@Tag("slow")
class BeyondTheRingTest {
    /** The leader keeps nothing beyond the rings, as after a failover or a long absence. */
    static final EmbeddedConfig WITHOUT_BACKLOG = EmbeddedConfig.defaults().reportBacklog(0);

    /** For about 25 reports. */
    private static final int RING_BYTES = 8 << 10;

    private static final int MANY = 60;

    private static FixFixture venue;
    private static FixGateway withoutFeed;
    private static FixGateway first;
    private static FixGateway second;

    @BeforeAll
    static void start() {
        venue = new FixFixture(WITHOUT_BACKLOG, BeyondTheRingTest::withSmallRing);
        withoutFeed = venue.start();
        first = venue.startFeed().start();
        second = venue.start();
    }

    @AfterAll
    static void stop() {
        venue.close();
    }

    static GenesisParameters withSmallRing(GenesisParameters usual) {
        return new GenesisParameters(
                usual.clusterId(),
                usual.shard(),
                usual.rulesVersion(),
                usual.clockMode(),
                usual.transactTimeNs(),
                usual.operator(),
                usual.maxOpenOrders(),
                usual.maxFillsPerCommand(),
                usual.maxAuctionOrders(),
                usual.maxWorkPerStep(),
                RING_BYTES,
                usual.ringBytesTotal(),
                usual.maxInstruments(),
                usual.maxParticipants(),
                usual.maxAccounts(),
                usual.maxSessions(),
                usual.maxConnections());
    }

    /** Enters orders of one unit, each after the response to the last, and returns the responses. */
    private static List<String> enter(RawFixClient client, int side, String price) throws IOException {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            client.order(client.compId + i, side, "1", price);
            answers.add(client.expect("35=8|150=0"));
        }
        return answers;
    }

    /** The ExecIDs of a resend from a number on, up to the last number that the client has read. */
    private static List<String> resent(RawFixClient client, long begin) throws IOException {
        List<String> execIds = new ArrayList<>();
        client.send("2", "7=" + begin + "|16=0");
        for (long next = begin; next <= client.lastIn; ) {
            String message = client.expect("34=" + next + "|43=Y");
            boolean isGap = "4".equals(field(message, 35));
            next = isGap ? Long.parseLong(field(message, 36)) : next + 1;
            if (!isGap) {
                execIds.add(field(message, 17));
            }
        }
        return execIds;
    }

    private static List<String> execIds(List<String> reports) {
        return reports.stream().map(report -> field(report, 17)).toList();
    }

    @Test
    void fillsThatCameWhileTheClientWasAwayAreResent() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.away").logOn(first);
                RawFixClient bob = venue.client("BOB.away").logOn(first)) {
            alice.order("away", 1, Integer.toString(MANY), "100");
            alice.expect("150=0");
            alice.logOut();
            for (int i = 0; i < MANY; i++) {
                bob.order("away" + i, 2, "1", "100");
                bob.expect("150=0");
                bob.expect("150=F");
            }

            alice.logOn(second).send("2", "7=4|16=0");

            for (int i = 1; i <= MANY; i++) {
                alice.expect("35=8|34=" + (3 + i) + "|43=Y|11=away|150=F|14=" + i);
            }
            alice.expect("35=4|34=" + (4 + MANY));
        }
    }

    @Test
    void aLiquidationIsTheSameFillInSessionDropCopyAndEveryResend() throws IOException {
        venue.definePerpetual("PERP", "LONG", "SHORT");
        try (RawFixClient buyer = venue.client("LONG").logOn(first);
                RawFixClient seller = venue.client("SHORT").logOn(first);
                RawFixClient drop = venue.client("LONG.drop").logOn(second)) {
            String order = "11=p|55=PERP|38=10|40=2|44=100|60=" + RawFixClient.now();
            buyer.send("D", order + "|54=1");
            seller.send("D", order + "|54=2");
            for (RawFixClient each : List.of(buyer, seller, drop)) {
                each.expect("150=0");
                each.expect("150=F");
            }

            venue.setUp(market -> {
                market.treasury()
                        .marginTerms(
                                "PERP",
                                new MarginTerms(
                                        List.of(new ClearingTerms.Tier(0, 100_000, 50_000)),
                                        20_000,
                                        ClearingTerms.ABSENT));
                market.treasury().mark("PERP", BigDecimal.valueOf(94));
            });
            String liquidated = buyer.expect(
                    "35=8|34=4|37=L*|150=F|39=2|55=PERP|54=2|32=7|31=94|14=7|151=0|137=7.00|139=7|58=CLOSE_OUT: the position is now 3");
            String deleveraged = seller.expect("34=4|150=F|54=1|32=7|31=93|58=DELEVERAGING: the position is now -3");
            assertNotEquals(field(liquidated, 17), field(deleveraged, 17));
            assertEquals(body(liquidated), body(drop.expect("34=4")));
            buyer.send("2", "7=4|16=4");
            assertEquals(body(liquidated), body(buyer.expect("34=4|43=Y")));

            drop.logOut();
            drop.logOn(first).send("2", "7=4|16=4");
            assertEquals(body(liquidated), body(drop.expect("34=4|43=Y")));
            enter(buyer, 1, "1");
            buyer.logOut();
            buyer.logOn(second).send("2", "7=4|16=4");
            assertEquals(body(liquidated), body(buyer.expect("34=4|43=Y")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"FinalPriceRequest", "DelistRequest"})
    void theEndOfADerivativeIsAFillEvenAfterItsSymbolIsReused(String command) throws IOException {
        String symbol = "END" + command.charAt(0);
        int instrumentId = defineFuture(symbol);
        String fill = "35=8|34=4|37=L*|150=F|39=2|55=" + symbol + "|32=1.5|31=10.25|58=EXPIRY: the position is now 0.0";
        try (RawFixClient buyer = venue.client("B" + symbol).logOn(withoutFeed);
                RawFixClient seller = venue.client("S" + symbol).logOn(first);
                RawFixClient drop = venue.client("B" + symbol + ".drop").logOn(second)) {
            String order = "11=p|55=" + symbol + "|38=1.5|40=2|44=10|60=" + RawFixClient.now();
            buyer.send("D", order + "|54=1");
            seller.send("D", order + "|54=2");
            for (RawFixClient each : List.of(buyer, seller, drop)) {
                each.expect("150=0");
                each.expect("150=F");
            }
            seller.logOut();

            venue.operate(session -> session.command(OperatorCommand.of(command)
                    .set("instrumentId", instrumentId)
                    .set("price", 1025)));
            venue.operate(session ->
                    session.defineInstrument(instrumentId + 1, symbol, "", InstrumentKind.SPOT, 4, 1, 3, 1, 1, 1000));

            String sold = body(buyer.expect(fill + "|54=2"));
            assertEquals(sold, body(drop.expect(fill)));
            drop.logOut();
            enter(buyer, 1, "1");
            FixGateway restarted = venue.start();
            seller.logOn(restarted).send("2", "7=5|16=5");
            seller.expect(fill.replace("34=4", "34=5") + "|54=1|43=Y");
            buyer.logOut();
            for (RawFixClient each : List.of(buyer, drop)) {
                each.logOn(restarted).send("2", "7=4|16=4");
                String resent = each.read();
                // The drop copy also catches up on the later orders.
                while (!resent.contains("|43=Y|")) {
                    resent = each.read();
                }
                assertEquals(sold, body(resent));
            }
        }
    }

    /** Prices have two decimals, and quantities one. Its traders are the symbol with B and S before it. */
    private static int defineFuture(String symbol) {
        try (MarketSetup market = MarketSetup.on(venue.admin())) {
            List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
            int asset = market.asset("EUR", 3).id();
            market.instrument(symbol, 2, 1, 1, 1, ClearingTerms.derivative(ClearingKind.FUTURE, asset, 0, 0, tiers));
            market.treasury().mark(symbol, BigDecimal.TEN);
            for (String name : List.of("B" + symbol, "S" + symbol)) {
                int account = market.trader(name).funds().accountId();
                market.treasury().deposit("EUR", account, BigDecimal.TEN, Treasury.NO_REFERENCE);
            }
            return market.treasury().ledger().instrument(symbol).id();
        }
    }

    @Test
    void aResendHasOnlyTheReportsOfItsSession() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.own").logOn(first);
                RawFixClient other = venue.client("ALICE.other").logOn(first)) {
            enter(other, 1, "10");
            List<String> own = execIds(enter(alice, 1, "10"));
            other.order("between", 1, "1", "10");
            other.expect("150=0");

            assertEquals(own, resent(alice, 1));
            assertEquals(own.subList(10, MANY), resent(alice, 12));
            alice.logOut();
            assertEquals(own, resent(alice.logOn(second), 1));
            assertEquals(own.subList(10, MANY), resent(alice, 12));
        }
    }

    @Test
    void whereTheBeginningIsNotKnownEarlierReportsComeAsPossibleResends() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.unsure").logOn(first)) {
            alice.order("known", 1, "1", "10");
            String known = alice.expect("34=2|150=0");
            alice.send("1", "112=takes a number");
            alice.expect("35=0|34=3");
            List<String> missed = execIds(enter(alice, 1, "10"));
            alice.logOut();

            alice.logOn(second).send("2", "7=3|16=3");

            alice.expect("34=3|43=Y|97=Y|17=" + field(known, 17));
            assertEquals(missed, resent(alice, 4));
        }
    }

    @Test
    void aResendDoesNotReachConfirmedReportsBehindAReset() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.reset").logOn(first, "141=Y")) {
            alice.order("old", 1, "1", "10");
            alice.expect("150=0");
            alice.confirmAndLogOut();
            alice.nextOut = 1;
            List<String> own = execIds(enter(alice.logOn(first, "141=Y"), 1, "10"));
            alice.confirmAndLogOut();

            assertEquals(own, resent(alice.logOn(second), 1));
        }
    }

    @Test
    void oneOrderMayCauseMoreReportsThanTheRingHolds() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.sweep").logOn(first);
                RawFixClient bob = venue.client("BOB.sweep").logOn(second)) {
            enter(bob, 2, "200");

            alice.order("sweep", 1, Integer.toString(MANY), "200");

            alice.expect("34=2|11=sweep|150=0");
            for (int i = 0; i < MANY; i++) {
                assertNull(field(alice.expect("34=" + (3 + i) + "|150=F|14=" + (i + 1)), 43));
                bob.expect("34=" + (2 + MANY + i) + "|150=F|11=BOB.sweep" + i);
            }
            assertEquals(MANY + 1, new HashSet<>(resent(alice, 1)).size());
        }
    }

    /** The searches of a participant take turns, so the drop copy's has failed when that of the trading session has. */
    @Test
    void aDropCopyWaitsForAFeedProcessWhereATradingSessionGoesOn() throws IOException {
        venue.setUp(market -> market.participant("CAROL"));
        try (RawFixClient drop = venue.client("CAROL.drop").logOn(first);
                RawFixClient carol = venue.client("CAROL").logOn(first)) {
            List<String> own = execIds(enter(carol, 1, "10"));
            for (String execId : own) {
                drop.expect("17=" + execId);
            }
            venue.stopFeed();
            drop.send("2", "7=2|16=2");
            drop.expect("35=B|58=No feed process answers*");

            assertTrue(resent(carol, 2).size() < MANY);
            assertTrue(carol.expect("35=B").contains("may be missing: no feed process answers"));
            venue.startFeed();

            drop.expect("34=2|43=Y|17=" + own.get(0));
        }
    }

    @Test
    void theClientAndTheOperatorHearWhereTheHistoryCannotBeRead() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.notice").logOn(first)) {
            List<String> own = execIds(enter(alice, 1, "10"));
            alice.logOut();

            List<String> kept = resent(alice.logOn(withoutFeed), 2);

            assertEquals(own.subList(MANY - kept.size(), MANY), kept);
            String text = "Reports among the messages 2 to " + (1 + MANY - kept.size())
                    + " may be missing: the gateway knows no feed process.";
            alice.expect("35=B|148=Reports may be missing|58=" + text);
            assertTrue(venue.warnings.contains("ALICE.notice: " + text), venue.warnings::toString);
            alice.logOut();
            assertTrue(resent(alice.logOn(second), 2).containsAll(own));
        }
    }
}
