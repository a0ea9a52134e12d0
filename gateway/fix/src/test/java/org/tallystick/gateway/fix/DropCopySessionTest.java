package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.body;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.Trader;

/** A session whose name begins with {@code drop} gets all reports of its participant, each once. */
@Tag("slow")
class DropCopySessionTest {
    private static FixFixture venue;
    private static FixGateway first;
    private static FixGateway second;

    @BeforeAll
    static void start() {
        venue = new FixFixture().startFeed();
        first = venue.start();
        second = venue.start();
    }

    @AfterAll
    static void stop() {
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    private static void expectCopy(RawFixClient drop, String report, String more) throws IOException {
        String copy = drop.expect("35=8" + more);
        assertEquals(body(report), body(copy));
    }

    /** Shows that nothing else is on its way. */
    private static void expectNoMore(RawFixClient client) throws IOException {
        client.send("1", "112=end");
        client.expect("35=0|112=end");
    }

    @Test
    void itHasTheReportsOfAllSessionsAndInterfacesAndNoneOfOthers() throws IOException {
        try (RawFixClient drop = venue.client("ALICE.drop").logOn(first);
                RawFixClient one = venue.client("ALICE").logOn(first);
                RawFixClient two = venue.client("ALICE.two").logOn(second);
                RawFixClient bob = venue.client("BOB").logOn(second)) {
            one.order("a1", 1, "10", "100");
            expectCopy(drop, one.expect("150=0"), "|34=2");
            bob.order("b1", 2, "4", "100");
            expectCopy(drop, one.expect("150=F|32=4"), "");
            two.order("a2", 1, "1", "100.001");
            two.expect("150=8");
            two.order("a3", 1, "1", "99");
            expectCopy(drop, two.expect("150=0"), "");
            one.send("G", "11=a4|41=a1|55=ABC|54=1|60=" + RawFixClient.now() + "|38=8|40=2|44=98");
            expectCopy(drop, one.expect("150=5"), "");
            one.send("F", "11=a5|41=a4|55=ABC|54=1|60=" + RawFixClient.now() + "|38=8");
            drop.expect("150=4|11=a4|17=" + field(one.expect("150=4"), 17));

            venue.setUp(market -> {
                Trader trader = market.trader("ALICE");
                trader.await(
                        trader.place(trader.order("ABC").text("binary").buy(1).limit(100)));
            });

            drop.expect("35=8|11=binary|150=0");
        }
    }

    @Test
    void itHasBothSidesOfATradeWithinTheParticipant() throws IOException {
        venue.setUp(market -> market.participant("CAROL", "one", "two").instrument("SELF"));
        try (RawFixClient drop = venue.client("CAROL.drop").logOn(first);
                RawFixClient carol = venue.client("CAROL").logOn(first)) {
            for (int side = 1; side <= 2; side++) {
                String terms = "|55=SELF|60=" + RawFixClient.now() + "|38=1|40=2|44=5|54=";
                carol.send("D", "11=r" + side + "|1=one" + terms + side);
                carol.send("D", "11=t" + side + "|1=two" + terms + (3 - side));
                for (String execType : List.of("0", "0", "F", "F")) {
                    expectCopy(drop, carol.expect("150=" + execType), "");
                }
            }
        }
    }

    @Test
    void itHasEachCommandOfAJoinedFrame() throws IOException {
        venue.setUp(market -> market.participant("HANA").participant("IVAN").instrument("ROWS"));
        try (RawFixClient drop = venue.client("HANA.drop").logOn(first);
                RawFixClient maker = venue.client("IVAN").logOn(second)) {
            maker.send("D", "11=ask|55=ROWS|60=" + RawFixClient.now() + "|38=55|40=2|44=5|54=2");
            maker.expect("150=0");
            venue.setUp(market -> {
                Trader trader = market.trader("HANA");
                trader.together(() -> {
                    for (int quantity = 1; quantity <= 10; quantity++) {
                        trader.order("ROWS").buy(quantity).limit(500).send();
                    }
                });
                trader.await(() -> trader.pendingRequests() == 0);
            });
            for (int quantity = 1; quantity <= 10; quantity++) {
                drop.expect("150=0|38=" + quantity);
                drop.expect("150=F|32=" + quantity);
                maker.expect("150=F|32=" + quantity);
            }
            expectNoMore(drop);
        }
    }

    @Test
    void itGoesOnAtAnotherGatewayAndIsResent() throws IOException {
        venue.setUp(market -> market.participant("DAVE"));
        try (RawFixClient drop = venue.client("DAVE.drop");
                RawFixClient dave = venue.client("DAVE").logOn(first)) {
            dave.order("before", 1, "1", "10");
            dave.expect("150=0");
            drop.logOn(first);
            dave.order("d1", 1, "1", "10");
            String seen = dave.expect("150=0");
            expectCopy(drop, seen, "|34=2");
            drop.logOut();
            dave.order("d2", 1, "1", "10");
            String missed = dave.expect("150=0");

            drop.logOn(second);

            expectCopy(drop, missed, "|34=5");
            drop.send("2", "7=1|16=0");
            drop.expect("35=4|34=1|36=2");
            expectCopy(drop, seen, "|34=2|43=Y");
            drop.expect("35=4|34=3|36=5");
            expectCopy(drop, missed, "|34=5|43=Y");
            expectNoMore(drop);
        }
    }

    @Test
    void aResendIsExactAlsoBehindManyNewReports() throws IOException {
        int orders = 1500;
        venue.setUp(market -> market.participant("ERIN"));
        try (RawFixClient drop = venue.client("ERIN.drop").logOn(first);
                RawFixClient erin = venue.client("ERIN").logOn(first)) {
            for (String id : List.of("known", "lost")) {
                erin.order(id, 1, "1", "10");
                erin.expect("150=0");
                drop.expect("11=" + id);
            }
            drop.logOut();
            for (int i = 0; i < orders; i++) {
                erin.order("e" + i, 1, "1", "10");
            }
            drop.logOn(second);
            for (int i = 0; i < orders; i++) {
                drop.expect("11=e" + i);
            }

            drop.send("2", "7=3|16=0");

            assertNull(field(drop.expect("34=3|11=lost|43=Y"), 97));
            drop.expect("35=4|34=4|36=6");
            for (int i = 0; i < orders; i++) {
                drop.expect("34=" + (6 + i) + "|43=Y|11=e" + i);
            }
            expectNoMore(drop);
        }
    }

    @Test
    void itTakesNoOrders() throws IOException {
        try (RawFixClient drop = venue.client("BOB.drop").logOn(first)) {
            drop.order("x", 1, "1", "10");

            drop.expect("35=8|11=x|150=8|58=NOT_AUTHORIZED*");
        }
    }

    @Test
    void aParticipantHasEightAtAGateway() throws IOException {
        venue.setUp(market -> market.participant("GINA"));
        List<RawFixClient> eight = new ArrayList<>();
        try (RawFixClient ninth = venue.client("GINA.drop9")) {
            for (int i = 1; i <= 8; i++) {
                eight.add(venue.client("GINA.drop" + i).logOn(first));
            }

            ninth.connect(first).sendLogon();

            ninth.expect("35=5|58=a participant has 8 drop copies*");
            eight.add(venue.client("GINA.drop9").logOn(second));
        } finally {
            CloseHelper.closeAll(eight);
        }
    }

    @Test
    void itWaitsForAFeedProcessThatIsAway() throws IOException {
        venue.setUp(market -> market.participant("FRED"));
        try (RawFixClient drop = venue.client("FRED.drop").logOn(first);
                RawFixClient fred = venue.client("FRED").logOn(first)) {
            fred.order("f1", 1, "1", "10");
            expectCopy(drop, fred.expect("150=0"), "");
            venue.stopFeed();
            fred.order("f2", 1, "1", "10");
            String meanwhile = fred.expect("150=0");

            venue.startFeed();

            expectCopy(drop, meanwhile, "|34=3");
        }
    }
}
