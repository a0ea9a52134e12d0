package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tallystick.gateway.fix.RawFixClient.field;
import static org.tallystick.gateway.fix.RawFixClient.now;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.client.trading.Trader;
import org.tallystick.codecs.MessageLimits;

/** Average prices and routing tags are the same at every gateway, however old the order is. */
@Tag("slow")
class ReportDetailsTest extends SmallRingCase {
    private static final String HUB = "50=ann|57=desk|142=LDN|143=NYC|115=FUND7|116=pm|144=ZRH|";
    private static final String BACK = "57=ann|50=desk|143=LDN|142=NYC|128=FUND7|129=pm|145=ZRH|";
    private static final int BURST = 16;

    /** Buys 10 at 10.00 and 30 at 11.00 of an order for 100, and returns the first fill. */
    private String buyInPart(RawFixClient buyer, String route, String back) throws IOException {
        sell(10, "10");
        sell(30, "11");
        buyer.send("D", route + buy("a", 100, "12"));
        buyer.expect(back + "150=0|6=0");
        String first = buyer.expect(back + "14=10|6=10.00");
        buyer.expect(back + "14=40|6=10.75");
        return first;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepBothThroughAFailoverAndABust(boolean hasFeed) throws IOException {
        FixGateway next = hasFeed ? withFeed : withoutFeed;
        try (RawFixClient buyer = buyer("").logOn(hasFeed ? withoutFeed : withFeed)) {
            String first = buyInPart(buyer, HUB, BACK);
            failOver(buyer, next);
            sell(20, "12");
            String third = buyer.expect(BACK + "14=60|6=11.1666666666667");
            bust(third);
            buyer.expect(BACK + "150=H|14=60|6=11.1666666666667");
            buyer.send("H", "115=RISK|" + named("a"));
            buyer.expect("128=RISK|150=I|6=11.1666666666667");
            sell(40, "12");
            buyer.expect(BACK + "39=2|6=11.50");
            failOver(buyer, next);
            bust(first);
            buyer.expect(BACK + "150=H|39=2|14=100|6=11.50|11=a" + symbol);
            assertEquals(List.of(), venue.warnings);
        }
    }

    @Test
    void shouldHaveBothInReportsFromTheHistory() throws IOException {
        try (RawFixClient buyer = buyer("").logOn(withoutFeed)) {
            buyInPart(buyer, HUB, BACK);
            buyer.send("F", "41=a" + symbol + "|60=" + now() + "|" + named("c"));
            buyer.expect(BACK + "150=4|6=10.75");
            failOver(buyer, withFeed);
            buyer.send("H", named("a"));
            buyer.expect("150=I|39=4|6=10.75");
            buyer.send("2", "7=2|16=0");
            buyer.expect("35=4");
            for (String average : List.of("0", "10.00", "10.75", "10.75")) {
                buyer.expect(BACK + "43=Y|6=" + average);
            }
        }
    }

    @Test
    void shouldKnowTheAverageOfAnOrderOfAnotherInterface() throws IOException {
        sell(10, "10");
        sell(30, "11");
        venue.setUp(market -> {
            Trader alice = market.trader("ALICE");
            alice.await(alice.place(alice.order(symbol).buy(100).limit(1200)));
        });
        try (RawFixClient asker = buyer("").logOn(withoutFeed);
                RawFixClient copy = buyer("drop").logOn(withFeed)) {
            asker.send("AF", HUB + "584=all|585=1|55=" + symbol);
            asker.expect(BACK + "150=I|14=40|6=10.75");
            sell(10, "12");
            sell(50, "12");
            copy.expect("14=50|6=11.00");
            copy.expect("14=100|6=11.50");
        }
    }

    @Test
    void shouldResendEachAnswerToItsOwnClient() throws IOException {
        try (RawFixClient hub = buyer("").logOn(withoutFeed)) {
            hub.send("F", "115=A|41=none|60=" + now() + "|" + named("c"));
            hub.send("D", "115=B|" + buy("b", 1, "1.001"));
            hub.send("q", "115=C|11=m|530=1|55=" + symbol + "|60=" + now());
            hub.send("i", "115=D|117=q|296=1|302=1|304=1|295=1|299=1|55=" + symbol + "|132=5|134=1");
            hub.send("D", buy("plain", 1, "1"));
            List<String> answers = List.of("35=9|128=A", "150=8|128=B", "35=r|128=C", "35=b|128=D");
            for (String answer : answers) {
                hub.expect(answer);
            }
            assertNull(field(hub.expect("150=0"), 128));
            hub.logOut();
            hub.logOn(withFeed).send("2", "7=2|16=6");
            for (String answer : answers) {
                hub.expect(answer + "|43=Y");
            }
            assertNull(field(hub.expect("150=0"), 128));
            sell(2, "1");
            hub.expect("150=F|128=D");
            assertNull(field(hub.expect("150=F"), 128));
        }
    }

    @Test
    void shouldAddTheSubIdsOfTheLogonUnlessTheOrderHasItsOwn() throws IOException {
        try (RawFixClient firm = buyer("").connect(withFeed)) {
            firm.send("A", "50=firm|142=LDN|98=0|108=0|554=" + firm.token);
            firm.expect("35=A|57=firm|143=LDN");
            firm.send("D", "50=ann|" + buy("a", 1, "1"));
            firm.expect("150=0|57=ann|143=LDN");
            firm.send("D", "50=ben|11=incomplete");
            firm.expect("35=3|57=ben|143=LDN");
        }
    }

    @Test
    void shouldSendMarketDataToItsSubscriber() throws IOException {
        try (RawFixClient hub = buyer("").logOn(withFeed)) {
            hub.send("V", HUB + "262=m|263=1|264=1|267=1|269=1|146=1|55=" + symbol);
            hub.expect(BACK + "35=W");
            hub.send("e", "115=B|324=s|263=0|55=" + symbol);
            hub.expect("35=f|128=B");
            sell(1, "10");
            hub.expect(BACK + "35=X");
        }
    }

    @Test
    void shouldFindBothWithoutMemosUnderOlderRules() throws IOException {
        try (FixFixture old = new FixFixture(
                        BeyondTheRingTest.WITHOUT_BACKLOG,
                        usual -> BeyondTheRingTest.withSmallRing(usual.rulesVersion(3)));
                RawFixClient buyer = old.client("ALICE");
                RawFixClient bob = old.client("BOB")) {
            FixGateway gateway = old.start();
            bob.logOn(gateway).order("s1", 2, "10", "10");
            bob.expect("150=0");
            buyer.logOn(gateway).send("D", HUB + "11=a|55=ABC|54=1|38=50|40=2|44=11|60=" + now());
            buyer.expect("150=0");
            buyer.expect("6=10.00");
            buyer.logOut();
            buyer.logOn(gateway);
            bob.order("s2", 2, "30", "11");
            buyer.expect(BACK + "6=10.75");
            failOver(buyer, gateway);
            bob.order("s3", 2, "10", "11");
            buyer.expect("6=10.80");
            assertThrows(IllegalStateException.class, () -> old.start(config -> config.withSchedules("00:00")));
        }
    }

    @Test
    void shouldReuseOnlyTheRoutesOfEndedOrders() throws IOException {
        int orders = 2 * MessageLimits.MEMO_SLOTS;
        try (RawFixClient hub = buyer("").logOn(withoutFeed)) {
            for (int first = 0; first < orders; first += BURST) {
                for (int i = first; i < first + BURST; i++) {
                    hub.send("D", "115=C" + i + "|" + buy("o" + i, 1, "1") + (i % 5 == 0 ? "" : "|59=3"));
                }
                for (int i = first; i < first + BURST; i++) {
                    hub.expect("150=0|128=C" + i);
                    if (i % 5 != 0) {
                        hub.expect("150=4|128=C" + i);
                    }
                }
            }
            failOver(hub, withFeed);
            for (int i = 0; i < orders; i += 5) {
                sell(1, "1");
                hub.expect("150=F|128=C" + i);
            }
        }
    }

    @Test
    void shouldFillAnOrderThatIsReplacedDownToItsFills() throws IOException {
        try (RawFixClient buyer = buyer("").logOn(withFeed)) {
            buyInPart(buyer, "", "");
            buyer.send("G", "41=a" + symbol + "|" + buy("b", 25, "12"));
            buyer.expect("150=5|39=2|38=40|14=40|151=0|6=10.75|11=b" + symbol + "|41=a" + symbol);
            buyer.send("H", named("b"));
            buyer.expect("150=I|39=2|38=40");
            buyer.send("F", "41=b" + symbol + "|60=" + now() + "|" + named("c"));
            buyer.expect("35=9|39=2|102=0");
        }
    }
}
