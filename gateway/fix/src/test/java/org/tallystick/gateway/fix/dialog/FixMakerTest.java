package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.testing.Polling;

/** Market maker protection, its flags, and mass quotes with a bad entry. */
@Tag("slow")
class FixMakerTest extends FixDialogs {
    private static final String MAKER_TAGS = "35006=Y";
    private static final String OLD = "|132=9|133=11|134=5|135=5";
    private static final String NEW = "|132=10|133=12|134=5|135=5";

    private static String quotes(String... entries) {
        return "117=q|296=1|302=1|304=%d|295=%1$d|299=e|".formatted(entries.length) + String.join("|299=e|", entries);
    }

    /** The firm's live orders as sorted prices. Those in a second instrument begin with its last letter. */
    private String resting() throws IOException {
        return firm.send("AF", "584=m|585=7").rest().stream()
                .filter(each -> field(each, 44) != null)
                .map(each ->
                        field(each, 55).replace(symbol, "") + field(each, 44).replace(".00", ""))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private void quoteTwo() throws IOException {
        venue.setUp(market -> market.instrument(symbol + "B"));
        firm.send("i", quotes("55=$S" + OLD, "55=$SB" + OLD)).expect("297=0|!300|!301|!296|!35010");
    }

    @ParameterizedTest
    @CsvSource({
        "132=10.000000000000002|133=12|134=5|135=5, 8, PRICE_OFF_TICK, 12 B10 B12",
        "132=10|133=12|134=5.5|135=5, 99, QUANTITY_OFF_LOT, 12 B10 B12",
        "132=99999999999999999999|133=12|134=5|135=5, 99, BAD_VALUE, 12 B10 B12",
        "132=10|133=12|134=-9223372036854775808|135=5, 99, BAD_VALUE, 12 B10 B12",
        "132=10|133=12|134=-5|135=5, 99, QUANTITY_NOT_POSITIVE, 12 B10 B12",
        "132=10|133=12|135=5, 99, MISSING_FIELD, 12 B10 B12",
        "133=12|134=5|135=5, 8, PRICE_MISSING, 12 B10 B12",
        "132=10|133=12|134=5|135=5|62=$T, 99, UNSUPPORTED, B10 B12",
        "201=1|132=10|134=5, 1, UNKNOWN_INSTRUMENT, B10 B12"
    })
    void rejectsOnlyTheBadSide(String fields, int code, String reason, String left) throws IOException {
        quoteTwo();
        firm.send("i", quotes("55=$S|" + fields, "55=$SB" + NEW))
                .expect("35=b|297=0|300=" + code + "|58=$S bid " + reason + "*|295=1|55=$S|134=0|368="
                        + (code == 99 ? 3 : code));
        assertEquals(left, resting());
    }

    @Test
    void withdrawsTheQuoteOfARepeatedRenamedOrWhollyRejectedEntry() throws IOException {
        quoteTwo();
        firm.send("i", quotes("55=$S" + OLD, "55=$SB" + NEW, "55=$S" + NEW, "132=1"))
                .expect("297=0|58=$S bid DUPLICATE_ID*|295=3|368=6");
        assertEquals("B10 B12", resting());
        firm.send("i", quotes("55=$SB|132=1.001|134=1")).expect("297=5|300=8|58=PRICE_OFF_TICK: tag 132*");
        assertEquals("", resting());
        firm.send("i", quotes("55=$S" + OLD)).expect("297=0|!58");
        commandForInstrument(OperatorCommand.of("RenameRequest").set("newSymbol", symbol + "R"));
        firm.send("i", quotes("55=$S" + NEW, "55=$SB" + NEW)).expect("297=0|300=1");
        assertEquals("B10 B12", resting());
    }

    @Test
    void quotesAndCancelsBesideADelistedSymbol() throws IOException {
        quoteTwo();
        commandForInstrument(OperatorCommand.of("DelistRequest"));
        firm.rest();
        firm.send("i", quotes("55=$S" + NEW, "55=$SB" + NEW)).expect("297=0|300=1|58=$S bid UNKNOWN_INSTRUMENT*");
        assertEquals("B10 B12", resting());
        firm.send("Z", "117=z|298=1|295=3|55=$S|55=$SB|55=$SB")
                .expect("297=1|300=1|58=$S UNKNOWN_INSTRUMENT*|295=1|299=1|368=1");
        assertEquals("", resting());
    }

    /** With 25 unknown symbols, the exchange does not get the quote. */
    @ParameterizedTest
    @CsvSource({"24, 0", "25, 5"})
    void resendsTheLongestIds(int unknown, int status) throws IOException {
        String sets = IntStream.range(0, 25)
                .mapToObj(i -> "|302=%-70d|304=1|295=1|299=%1$-70d|55=%s|132=5|133=6"
                        .formatted(i, i < unknown ? "N".repeat(70) : symbol))
                .collect(Collectors.joining());
        try (RawFixClient maker = venue.client(firmName + ".long").logOn(gateway)) {
            maker.send("i", "117=" + "q".repeat(36) + "|301=2|293=1|294=1|296=25" + sets);
            String answer = maker.expect("297=%d|296=25|302=%-64d|299=%2$-64d".formatted(status, 24));
            assertEquals(unknown + 1, answer.split("\\|368=1").length);
            maker.logOut();
            maker.logOn(gateway).send("2", "7=2|16=2");
            maker.expect("43=Y" + answer.substring(answer.indexOf("|117="), answer.lastIndexOf("|10=")));
        }
    }

    @Test
    void setsGroupsResetsAndRemovesAProtection() throws IOException {
        try (FixPeer maker = connect(firmName + ".mm", MAKER_TAGS)) {
            maker.send("MM", "35011=a|6900=g|6902=2.5|6903=60000|6904=600000").expect("35=MR|35011=a|372=MM|1=main");
            maker.send("MG", "35011=b|55=$S|6900=g").expect("35=MR|35011=b|372=MG");
            String entry = field(maker.send("i", quotes("55=$S" + OLD)).expect("297=0|35010=2|54=1|278=*"), 278);
            maker.order("11=m|54=1|38=1|40=2|44=8|35008=Y").expect("150=0|35008=Y|!35009|278=*");
            maker.replace("11=n|41=m|54=1|38=1|40=2|44=7|35008=N").expect("35=9|58=FIELD_NOT_ALLOWED*");
            maker.place("plain", 1, 1, "7");
            other.place("hit", 2, 3, "9");
            maker.expect("150=F|278=" + entry);
            maker.expect("35=MT|6900=g|!55|6905=3|6906=0|6908=2|6907=*");
            for (int i = 0; i < 3; i++) {
                maker.expect((i < 2 ? "583=q|526=e" : "!583") + "|150=4|58=MMP_TRIGGERED*");
            }
            assertEquals("7", resting());
            maker.order("11=m|54=1|38=1|40=2|44=8|35008=Y").expect("150=8|103=0|58=MMP_FROZEN*|!278");
            maker.send("i", quotes("55=$S" + OLD)).expect("297=5|300=9|!35010|134=0|135=0|368=9");
            maker.send("MZ", "35011=c").send("i", quotes("55=$S" + OLD)).expect("35=MR|372=MZ");
            maker.expect("297=0");
            maker.send("MG", "35011=d|55=$S").expect("35=MR");
            maker.send("MM", "35011=e|6900=g").expect("35=MR");
            maker.send("MZ", "35011=f|6900=g").expect("35=j|372=MZ|379=f|380=1|58=UNKNOWN_MMP*");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "6901=-1|6903=5, BAD_VALUE: tag 6901",
        "6901=1.00001|6903=5, BAD_VALUE: tag 6901",
        "6901=1|6903=0, BAD_VALUE",
        "6901=1, MISSING_FIELD",
        "1=ALICE|6901=1|6903=5, UNKNOWN_ACCOUNT",
        "55=NOPE|6901=1|6903=5, UNKNOWN_INSTRUMENT",
        "55=$S|6900=g|6901=1|6903=5, FIELD_NOT_ALLOWED",
        "6900=abcdefghijklmnopqrstuvwxyz, BAD_VALUE: tag 6900"
    })
    void rejectsABadProtection(String fields, String text) throws IOException {
        firm.send("MM", "35011=a|" + fields).expect("35=j|45=2|372=MM|379=a|58=" + text + "*");
        firm.send("MM", "35011=b").expect("35=j|58=UNKNOWN_MMP*");
    }

    @Test
    void keepsMarkedOrdersOnDisconnect() throws IOException {
        try (FixPeer desk = connect(firmName + ".desk", "35002=3", "35004=Y")) {
            desk.order("11=k|54=1|38=1|40=2|44=1|35008=Y|35009=Y").expect("150=0|!35008|!35009|!278");
            desk.send("i", "35008=Y|35009=Y|" + quotes("55=$S" + OLD)).expect("297=0|!35010");
            desk.send(
                    "E",
                    "66=l|394=3|68=2|73=2|11=a|67=1|55=$S|54=2|38=1|40=2|44=20|11=b|67=2|55=$S|54=2|38=1|40=4|44=3|99=4|35009=Y");
            desk.expect("150=0|11=a");
            desk.expect("150=0|11=b");
        }
        Polling.await(() -> !assertDoesNotThrow(this::resting).contains("20"));
        assertEquals("1 11 3 9", resting());
    }

    @Test
    void separatesEntriesAndRejectsProtectionUnderOlderRules() throws IOException {
        try (FixFixture old = new FixFixture(usual -> usual.rulesVersion(3));
                FixPeer maker = FixPeer.of(old.client("ALICE").logOn(old.start(), MAKER_TAGS), "ABC")) {
            maker.send("MZ", "35011=a").expect("35=j|58=UNSUPPORTED_RULES*");
            maker.order("11=k|54=1|38=1|40=2|44=1|35009=Y").expect("150=8|58=UNSUPPORTED_RULES*");
            maker.order("11=k|54=1|38=1|40=2|44=1|35008=N").expect("150=0|!278");
            String answer =
                    maker.send("i", quotes("55=NOPE" + OLD, "55=$S" + OLD)).expect("297=0|300=1|35010=2|!278|368=1");
            assertFalse(answer.contains("|55=NOPE|"), "only the accepted sides have a symbol");
        }
    }
}
