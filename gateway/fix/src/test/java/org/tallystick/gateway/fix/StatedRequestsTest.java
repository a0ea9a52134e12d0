package org.tallystick.gateway.fix;

import static org.tallystick.gateway.fix.RawFixClient.field;
import static org.tallystick.gateway.fix.RawFixClient.now;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request is carried out as stated, or rejected, whatever the session remembers of its order. */
@Tag("slow")
class StatedRequestsTest extends SmallRingCase {
    private static final String CONTRADICTS = "35=9|58=FIELD_NOT_ALLOWED*";
    private static final String ICEBERG = "54=1|38=50|40=2|44=9|59=1|111=5";

    private RawFixClient send(RawFixClient client, String type, String fields) throws IOException {
        client.send(type, fields.replace("$", symbol) + "|55=" + symbol + "|60=" + now());
        return client;
    }

    @ParameterizedTest
    @ValueSource(strings = {"session", "orders", "gateway"})
    void shouldCompareACancelOrReplaceWithItsOrder(String between) throws IOException {
        try (RawFixClient owner = buyer("").logOn(withoutFeed);
                RawFixClient other = buyer("desk").logOn(withoutFeed)) {
            String orderId = field(send(owner, "D", "11=a$|" + ICEBERG).expect("150=0"), 37);
            RawFixClient client = "session".equals(between) ? other : owner;
            if ("gateway".equals(between)) {
                failOver(owner, withFeed);
            }
            // Enough for a list that serves several requests.
            for (int i = 0; !"gateway".equals(between) && i < 220; i++) {
                send(owner, "D", "11=" + i + "$|54=2|38=1|40=2|44=99").expect("150=0");
            }

            for (String wrong : "54=2 40=4 59=0 111=6".split(" ")) {
                String stated = ICEBERG.replaceFirst("\\b" + wrong.split("=")[0] + "=\\d", wrong);
                send(client, "G", "11=b$|41=a$|" + stated).expect(CONTRADICTS + "|39=0|37=" + orderId);
            }
            send(client, "G", "11=b$|41=a$|18=6|" + ICEBERG).expect(CONTRADICTS);
            send(client, "G", "11=b$|41=a$|432=21000101|" + ICEBERG).expect("35=9|58=UNSUPPORTED*");
            send(client, "F", "11=b$|41=a$|54=2").expect(CONTRADICTS);
            send(client, "F", "11=b$|41=a$|54=1|37=" + orderId + "0").expect(CONTRADICTS);
            send(client, "F", "11=b$|41=a$|54=1|202=50").expect("35=9|58=UNKNOWN_INSTRUMENT*");

            send(client, "G", "11=b$|41=a$|" + ICEBERG.replace("44=9", "44=8")).expect("150=5|44=8.00|111=5|59=1");
            send(client, "F", "11=c$|41=b$|54=1|37=" + orderId).expect("150=4");
        }
    }

    @Test
    void shouldCompareWithTheOrderThatHasTheIdNow() throws IOException {
        try (RawFixClient first = buyer("").logOn(withoutFeed);
                RawFixClient second = buyer("desk").logOn(withoutFeed)) {
            send(first, "D", "11=a$|54=1|38=1|40=2|44=9");
            send(first, "F", "11=x$|41=a$|54=1");
            send(first, "D", "11=a$|54=2|38=1|40=2|44=11");
            send(first, "F", "11=x$|41=a$|54=5|37=999999");
            send(first, "G", "11=a$|41=a$|54=2|38=2|40=2|44=11");
            send(first, "F", "11=x$|41=a$|54=2");
            for (String answer : "150=0 150=4 150=0 35=9 150=5 150=4".split(" ")) {
                first.expect(answer);
            }

            send(second, "D", "11=a$|54=1|38=1|40=2|44=9").expect("150=0");
            send(first, "G", "11=b$|41=a$|54=2|38=1|40=2|44=11").expect(CONTRADICTS);
            send(first, "G", "11=b$|41=a$|54=1|38=2|40=2|44=9").expect("150=5|54=1|38=2");
        }
    }

    @Test
    void shouldCompareWithAnOrderThatIsNamedByAnEarlierId() throws IOException {
        try (RawFixClient owner = buyer("").logOn(withoutFeed);
                RawFixClient other = buyer("desk").logOn(withoutFeed)) {
            String orderId = field(send(owner, "D", "11=a$|54=1|38=1|40=2|44=9").expect("150=0"), 37);
            send(owner, "G", "11=b$|41=a$|54=1|38=2|40=2|44=9").expect("150=5");
            send(owner, "D", "11=s$|54=2|38=1|40=2|44=11").expect("150=0");

            send(other, "G", "11=c$|41=a$|54=2|38=3|40=2|44=12").expect("35=0");
            other.expect(CONTRADICTS + "|434=2|37=" + orderId);
            send(other, "F", "11=c$|41=a$|54=2").expect("35=0");
            other.expect(CONTRADICTS + "|434=1|37=" + orderId);
            send(other, "G", "11=c$|41=a$|54=1|38=3|40=2|44=9").expect("35=0");
            other.expect("150=5|38=3");

            send(other, "F", "11=x|41=never|54=1").expect("35=9|11=x|41=never|434=1|102=1");
            send(other, "G", "11=y|41=never|54=1|38=3|40=2|44=9").expect("35=9|11=y|41=never|434=2|102=1");
            other.logOut();
            // Both count as applied, so no ResendRequest follows the Logon.
            other.logOn(withFeed).logOut();
        }
    }

    @Test
    void shouldApplyEveryStatedPrice() throws IOException {
        try (RawFixClient client = buyer("").logOn(withoutFeed)) {
            send(client, "D", "11=a$|54=1|38=1|40=3|99=20").expect("150=0");
            send(client, "G", "11=b$|41=a$|54=1|38=1|40=3|99=21");
            send(client, "G", "11=c$|41=a$|54=1|38=1|40=3|99=20");
            client.expect("150=5|99=21.00");
            client.expect("150=5|99=20.00");

            send(client, "D", "11=j$|54=1|38=1|40=J|99=5|211=0.10").expect("150=0|44=5.10");
            send(client, "G", "11=k$|41=j$|54=1|38=1|40=J|99=5|211=0.20").expect("150=5|44=5.20");
            send(client, "G", "11=l$|41=k$|54=1|38=1|40=J|99=5|211=0.20|44=6").expect("35=9|58=BAD_VALUE*");
        }
    }

    @Test
    void shouldRejectWhatWouldReachOtherOrdersThanItStates() throws IOException {
        try (RawFixClient client = buyer("").logOn(withoutFeed)) {
            send(client, "D", "11=long$|54=2|38=1|40=2|44=11").expect("150=0");
            send(client, "D", "11=short$|54=5|38=1|40=2|44=11").expect("150=0");

            send(client, "G", "11=b$|41=long$|54=5|38=1|40=2|44=11").expect(CONTRADICTS);
            send(client, "q", "11=m|530=7").expect("35=r|531=0|58=UNSUPPORTED*");
            send(client, "q", "11=m|530=1|54=5").expect("35=r|531=0|58=UNSUPPORTED*");
            client.send("AF", "584=m|585=7|55=" + symbol);
            client.expect("35=j|58=UNSUPPORTED*");
            client.send("Z", "117=z|298=4|295=1|55=" + symbol);
            client.expect("35=b|297=5");
            client.send("x", "320=x|559=4|263=1");
            client.expect("35=j|58=UNSUPPORTED*");
            client.send("AF", "584=m|585=1|54=5|55=" + symbol);
            client.expect("150=I|911=1|11=short" + symbol);
        }
    }

    @Test
    void shouldNotOpenAPositionWithAnOrderThatStatesThatItCloses() throws IOException {
        venue.definePerpetual("PERP", "ALICE");
        try (RawFixClient client = buyer("").logOn(withoutFeed)) {
            client.send("D", "11=close|55=PERP|54=1|38=1|40=2|44=99|77=C|60=" + now());
            client.expect("150=8|58=NOT_REDUCING*");
            send(client, "D", "11=share$|54=1|38=1|40=2|44=9|77=C").expect("150=0");
        }
    }

    @Test
    void shouldRejectAStaleOrderThatIsResentButNotAStaleCancel() throws IOException {
        try (RawFixClient client = buyer("")) {
            client.nextOut = 4;
            client.logOn(withoutFeed).expect("35=2|7=1");
            client.nextOut = 1;
            send(client, "D", resentAfter(client, 60) + "11=a$|" + ICEBERG).expect("150=0");
            send(client, "D", resentAfter(client, 180) + "11=b$|" + ICEBERG)
                    .expect("150=8|58=BAD_VALUE: the request is stale*");
            send(client, "F", resentAfter(client, 180) + "11=c$|41=a$|54=1").expect("150=4");
        }
    }

    private static String resentAfter(RawFixClient client, int seconds) {
        client.clockError = Duration.ofSeconds(-seconds);
        String firstSent = field(client.header("D", 1), 52);
        client.clockError = Duration.ZERO;
        return "43=Y|122=" + firstSent + "|";
    }

    @Test
    void shouldRejectLogonOptionsThatItWouldNotFollow() throws IOException {
        try (RawFixClient client = buyer("")) {
            client.connect(withoutFeed).sendLogon("464=Y");
            client.expect("35=5|58=TestMessageIndicator(464)*");
            client.nextOut = 1;
            client.logOn(withoutFeed, "464=N").nextOut = 1;
            client.sendLogon("141=Y", "35002=0");
            client.expect("35=A|34=1");
            client.nextOut = 1;
            client.sendLogon("141=Y", "35002=1");
            client.expect("35=5|58=a further Logon cannot change tag 35002*");
        }
    }

    @Test
    void shouldResendARejectInPlaceOfAList() throws IOException {
        try (RawFixClient client = buyer("").logOn(withoutFeed)) {
            send(client, "D", "11=a$|" + ICEBERG).expect("150=0");
            send(client, "D", "11=b$|" + ICEBERG).expect("150=0");
            client.send("AF", "584=all|585=1|55=" + symbol);
            client.expect("34=4|911=2|912=N");
            client.logOn(withFeed).send("2", "7=4|16=5");

            client.expect("35=4|34=4|36=5");
            client.expect("35=j|34=5|372=AF|379=all|58=HISTORY_LOST*");
        }
    }
}
