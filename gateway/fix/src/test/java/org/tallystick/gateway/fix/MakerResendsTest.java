package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;

/** The notice of a trigger, the acknowledgement of a quote and the ids of its sides are the same at any gateway. */
@Tag("slow")
class MakerResendsTest extends SmallRingCase {
    @ParameterizedTest
    @CsvSource({"35006=N, 35=B|58=MMP_TRIGGERED: *", "35004=Y, 35=B", "35006=Y, 35=MT|6905=5|6906=0"})
    void shouldGiveATriggerOneNumberInEverySession(String option, String notice) throws IOException {
        try (RawFixClient risk = buyer("risk").logOn(withFeed, "35006=Y");
                RawFixClient maker = buyer("").logOn(withFeed, option);
                RawFixClient copy = buyer("drop").logOn(withFeed, option)) {
            risk.send("MM", "35011=m|6901=5|6903=60000|55=" + symbol);
            risk.expect("35=MR");
            maker.send("i", "117=q|296=1|302=1|304=1|295=1|299=1|55=" + symbol + "|132=5|134=9");
            maker.expect("35=b|34=2|297=0");
            copy.expect("34=2|150=0");
            sell(5, "5");
            for (RawFixClient client : List.of(maker, copy)) {
                String fill = expectTrigger(client, notice);
                assertEquals("35006=Y".equals(option), field(fill, 278) != null);
                client.send("2", "7=3|16=5");
                expectTrigger(client, notice);
                // The gateway then keeps only the numbers, and takes the reports from the history.
                for (int i = 0; i < 345; i++) {
                    client.send("1", "112=x");
                    client.expect("35=0");
                }
                client.send("2", "7=3|16=5");
                assertEquals(RawFixClient.body(fill), RawFixClient.body(expectTrigger(client, notice)));
            }
            assertEquals(List.of(), venue.warnings);
        }
    }

    private static String expectTrigger(RawFixClient client, String notice) throws IOException {
        String fill = client.expect("34=3|150=F");
        client.expect("34=4|" + notice);
        client.expect("34=5|150=4|58=MMP_TRIGGERED*");
        return fill;
    }

    @Test
    void shouldResendTheLongestListOfRejectedSides() throws IOException {
        String unknown = ("|299=x|55=" + "N".repeat(70) + "|132=1|133=2").repeat(24);
        try (RawFixClient maker = buyer("").logOn(withFeed)) {
            maker.send("i", "115=A|117=q|293=1|296=1|302=1|304=25|295=25|299=1|55=" + symbol + "|132=5" + unknown);
            String text = field(maker.expect("35=b|34=2|297=0|300=1"), 58);
            assertEquals(2 * 24 + 1, text.split("; ").length);
            maker.logOut();
            maker.logOn(withoutFeed).send("2", "7=2|16=2");
            maker.expect("35=b|34=2|43=Y|128=A|297=0|300=1|58=" + text);
        }
    }

    /** A quote with one set, whose entries are in the test's instrument unless they name another. */
    private String quote(String id, String... entries) {
        return "117=%s|293=9|294=9|296=1|302=S|304=%d|295=%2$d".formatted(id, entries.length)
                + Stream.of(entries)
                        .map(entry -> "|299="
                                + (entry.contains("|55=") ? entry : entry.replaceFirst("\\|", "|55=" + symbol + "|")))
                        .collect(Collectors.joining());
    }

    /** The fields that a resend must not change. */
    private static String fieldsOf(String message) {
        return message.replaceAll("(^8|\\|(9|10|43|52|122))=[^|]*", "");
    }

    @Test
    void shouldShowAStockEngineWhichSidesRestAndWhichQuoteIsFilled() throws Exception {
        String second = symbol + "B";
        String third = symbol + "C";
        venue.setUp(market -> market.instrument(second).instrument(third));
        try (QuickFixClient maker =
                new QuickFixClient(withFeed, "ALICE.stock", venue.token("ALICE"), "FIX44.xml", "141=Y")) {
            maker.send(
                    "i",
                    "117=Q1|301=2|293=9|294=9|296=2|302=A|304=2|295=2|299=good|55=" + symbol + "|132=5|133=7"
                            + "|299=decimals|55=" + second + "|132=5.001|133=7"
                            + "|302=B|304=2|295=2|299=unknown|55=NOPE|132=5|133=7"
                            + "|299=size|55=" + third + "|132=5|133=7|135=-1");
            assertEquals(
                    List.of("A good bid offer", "A decimals offer 8", "B unknown 1", "B size bid 3"),
                    restingSides(maker.read()));
            maker.send("AF", "584=m|585=7|54=2");
            maker.expect("150=I|583=Q1|526=good|911=2");
            maker.expect("150=I|583=Q1|526=decimals");

            sell(1, "5");
            String orderId = field(maker.expect("150=F|583=Q1|526=good"), 37);
            maker.send("i", "301=0|" + quote("Q2", "kept|132=5|134=8"));
            maker.send("i", "301=1|" + quote("Q3", "crossed|55=" + third + "|132=7|133=5"));
            assertEquals(List.of("S crossed 7"), restingSides(maker.read()));
            sell(1, "5");
            maker.expect("150=F|583=Q2|526=kept|37=" + orderId);
            maker.send("Z", "117=Z|298=4|301=2").expect("35=b|297=4|301=2");
        }
    }

    /** Each entry with its set, the sides that rest and the reason, if it was sent with both sides. */
    private static List<String> restingSides(Message acknowledgement) throws FieldNotFound {
        List<String> entries = new ArrayList<>();
        for (Group set : acknowledgement.getGroups(296)) {
            for (Group entry : set.getGroups(295)) {
                entries.add(set.getString(302) + " " + entry.getString(299)
                        + (entry.isSetField(134) ? "" : " bid")
                        + (entry.isSetField(135) ? "" : " offer")
                        + entry.getOptionalString(368)
                                .map(reason -> " " + reason)
                                .orElse(""));
            }
        }
        return entries;
    }

    @Test
    void shouldResendTheSameAcknowledgementsAndIds() throws IOException {
        List<String> messages = new ArrayList<>();
        try (RawFixClient maker = buyer("").logOn(withFeed)) {
            maker.send("i", "301=2|" + quote("A", "a|132=5|133=7|135=-1", "x|55=NOPE|132=1"));
            messages.add(maker.expect("35=b|297=0|301=2|295=2|299=a|135=0|368=3|299=x|134=0|368=1"));
            sell(1, "5");
            String fill = maker.expect("150=F|583=A|526=a");
            messages.add(fill);
            for (String id : List.of("B", "C")) {
                maker.send("i", "301=2|" + quote(id, "b|132=5|134=8"));
                messages.add(maker.expect("35=b|299=b|117=" + id));
            }
            sell(1, "5");
            messages.add(maker.expect("150=F|583=C|526=b|11=" + field(fill, 11)));
            bust(fill);
            messages.add(maker.expect("150=H|583=A|526=a"));
            maker.logOut();
            maker.logOn(withoutFeed);
            for (String message : messages) {
                maker.send("2", "7=%s|16=%1$s".formatted(field(message, 34)));
                assertEquals(fieldsOf(message), fieldsOf(maker.expect("43=Y")));
            }
            maker.send("q", "11=all|530=1|55=" + symbol + "|60=" + RawFixClient.now());
            maker.expect("150=4|583=C|526=b");
        }
    }

    @Test
    void shouldKeepTheNumbersOfSuppressedAcknowledgements() throws IOException {
        try (RawFixClient maker = buyer("").logOn(withFeed)) {
            maker.send("i", "301=0|" + quote("A", "a|132=5.001"));
            maker.expect("35=0|34=2");
            maker.send("i", "301=1|" + quote("B", "b|132=5"));
            maker.expect("35=0|34=3");
            maker.send("i", "301=0|1=NOBODY|" + quote("C", "c|132=6"));
            maker.send("i", "301=1|1=NOBODY|" + quote("D", "d|132=6"));
            maker.expect("35=b|34=4|117=D|297=5|301=1");
            maker.send("Z", "117=E|298=1|301=1|295=1|55=" + symbol);
            maker.expect("35=0|34=5");
            maker.logOut();
            maker.logOn(withoutFeed).send("2", "7=2|16=5");
            maker.expect("35=4|34=2|123=Y|36=4");
            maker.expect("35=b|34=4|117=D|301=1");
            maker.expect("35=4|34=5|36=6");
        }
    }

    @Test
    void shouldNameAQuoteWhileTheRingDropsItsNotes() throws IOException {
        try (RawFixClient maker = buyer("").logOn(withoutFeed)) {
            for (int i = 0; i < 15; i++) {
                maker.send("i", quote("Q" + i, "same|132=5"));
                maker.expect("35=b|297=0");
            }
            for (int i = 0; i < 6; i++) {
                maker.logOut();
                maker.logOn(withoutFeed).send("AF", "584=m|585=1|55=" + symbol);
                maker.expect("150=I|583=Q14|526=same");
            }
        }
    }

    @Test
    void shouldNameQuotesThatTheRingHasDropped() throws IOException {
        String[] others = IntStream.range(0, 12)
                .mapToObj(i -> "%-64d|55=%sX%1$d|132=5".formatted(i, symbol))
                .toArray(String[]::new);
        venue.setUp(market -> IntStream.range(0, others.length).forEach(i -> market.instrument(symbol + "X" + i)));
        try (RawFixClient maker = buyer("").logOn(withoutFeed)) {
            for (String id : List.of("A", "B")) {
                maker.send("i", "115=DESK|" + quote(id, "of" + id + "|132=5|134=99"));
                maker.expect("35=b|297=0");
            }
            maker.send("i", quote("others", others));
            maker.expect("35=b|297=0");
            maker.logOut();
            long first = maker.lastIn + 1;
            for (int i = 0; i < 40; i++) {
                sell(1, "5");
            }
            maker.logOn(withFeed).send("i", quote("C", "ofC|132=5|134=50"));
            maker.expect("35=b|297=0");
            maker.send("2", "7=" + first + "|16=" + (first + 39));
            for (int i = 0; i < 40; i++) {
                maker.expect("150=F|583=B|526=ofB|128=DESK");
            }
            failOver(maker, withoutFeed);
            sell(1, "5");
            maker.expect("150=F|583=C|526=ofC");
            maker.send("AF", "584=m|585=1|55=" + symbol + "X11");
            maker.expect("150=I|583=others|526=%-64d".formatted(11));
        }
    }
}
