package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.FlowImport.Verification;

final class CoinbaseImporterTest {
    private static final long AGGRESSOR = ImportedMarket.FIRST_AGGRESSOR_ID;

    @TempDir
    private Path folder;

    private Imported imported(final String log, final String orderbook, final String... symbols) throws IOException {
        final Path book =
                orderbook == null ? null : Imported.write(folder.resolve("book.json"), Imported.bytes(orderbook));
        return Imported.verified(
                folder, "full.jsonl", Imported.bytes(log), file -> new CoinbaseImporter(file, book, Set.of(symbols)));
    }

    private Imported imported(final String log) throws IOException {
        return imported(log, null);
    }

    private void assertRefused(final String file, final String message, final String log, final String orderbook) {
        final IOException fault = assertThrows(IOException.class, () -> imported(log, orderbook));
        assertTrue(fault.getMessage().startsWith(folder.resolve(file) + message), fault::getMessage);
    }

    /** A UUID that a reader can tell from others. */
    private static String id(final int order) {
        return String.format("%08d-5a6b-4c7d-8e9f-00000000000%d", order, order % 10);
    }

    /** One message; single quotes stand for double ones. */
    private static String message(final String type, final long sequence, final String fields) {
        return String.format(
                        "{'type':'%s','product_id':'BTC-USD','sequence':%d,'time':'2023-03-28T23:24:%02d.185394Z',%s}%n",
                        type, sequence, sequence % 60, fields)
                .replace('\'', '"');
    }

    private static String received(final long sequence, final int order) {
        return message("received", sequence, "'order_id':'" + id(order) + "','order_type':'market','funds':'3000.234'");
    }

    private static String open(
            final long sequence, final int order, final String side, final String price, final String size) {
        return message(
                "open",
                sequence,
                String.format(
                        "'order_id':'%s','side':'%s','price':'%s','remaining_size':'%s'",
                        id(order), side, price, size));
    }

    private static String match(
            final long sequence, final int maker, final int taker, final String price, final String size) {
        return message(
                "match",
                sequence,
                String.format(
                        "'trade_id':10,'maker_order_id':'%s','taker_order_id':'%s','side':'sell','price':'%s','size':'%s'",
                        id(maker), id(taker), price, size));
    }

    private static String done(final long sequence, final int order, final String reason) {
        return message("done", sequence, "'order_id':'" + id(order) + "','reason':'" + reason + "'");
    }

    private static String change(final long sequence, final int order, final String fields) {
        return message("change", sequence, "'order_id':'" + id(order) + "'," + fields);
    }

    private static final String DAY = received(10, 1)
            + open(11, 1, "sell", "27268.10", "1.50000000")
            + received(12, 2)
            + open(13, 2, "sell", "27268.1", "0.25")
            + open(14, 3, "buy", "27268.09", "0.02")
            // A market order takes the first order and part of the second.
            + received(15, 4)
            + match(16, 1, 4, "27268.10", "1.5")
            + done(17, 1, "filled")
            + match(18, 2, 4, "27268.10", "0.00000001")
            + done(19, 4, "filled")
            // Self-trade prevention makes an order smaller, and ends one that is not in the book.
            + change(20, 2, "'reason':'STP','side':'sell','old_size':'0.24999999','new_size':'0.2','price':'27268.10'")
            + change(21, 5, "'reason':'STP','side':'sell','old_size':'9','new_size':'8','price':null")
            + done(22, 5, "canceled")
            + message("activate", 23, "'order_id':'" + id(6) + "','stop_type':'entry'")
            + done(24, 3, "canceled");

    private static final List<String> DEEDS = List.of(
            "PHASE,BTC-USD,,,CONTINUOUS,,,",
            "NEW,BTC-USD,1,S,LIMIT,,27268.10,1.50000000",
            "NEW,BTC-USD,2,S,LIMIT,,27268.10,0.25000000",
            "NEW,BTC-USD,3,B,LIMIT,,27268.09,0.02000000",
            "NEW,BTC-USD," + AGGRESSOR + ",B,LIMIT,IOC,27268.10,1.50000000",
            "NEW,BTC-USD," + (AGGRESSOR + 1) + ",B,LIMIT,IOC,27268.10,0.00000001",
            "REDUCE,BTC-USD,2,,,,,0.04999999",
            "CANCEL,BTC-USD,3,,,,,");

    @Test
    void shouldMapEveryMessageWithAllDigits() throws IOException {
        final Imported imported = imported(DAY);

        assertEquals(DEEDS, imported.deeds());
        assertEquals("1680045851185394000", imported.rows().get(0).split(",")[0]);
        assertEquals(
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nBTC-USD,2,0.01,8,0.00000001\n",
                imported.instruments());
        assertEquals(
                new Verification(2, 2, 0, 0, 0, 0, null), imported.summary().verification());
        assertEquals(3, imported.count("r", Outcome.NO_EFFECT));
        assertEquals(1, imported.count("c", Outcome.UNKNOWN_ORDER));
        assertEquals(1, imported.count("d", Outcome.UNKNOWN_ORDER));
        assertEquals(2, imported.count("d", Outcome.NO_EFFECT));
        assertEquals(1, imported.count("a", Outcome.NO_EFFECT));
        assertEquals(
                List.of("decimals of prices and quantities, as many as the log needs: BTC-USD 2 and 8"),
                imported.summary().counts().remarks);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    2023-03-28T23:24:03.2000000Z         | {            | }
                    [2023-03-28 23:24:03,200] INFO       | {            | }
                    1680045843.2,                        | {            | }
                    {"type":"ws","time":"later","data":  | {            | },"time":0}
                    ``                                   | {            | },
                    """)
    void shouldReadWhatRecordersPutAroundAMessage(final String before, final String begin, final String end)
            throws IOException {
        final String log = DAY.lines()
                .map(line -> before + begin + line.substring(1, line.length() - 1) + end)
                .collect(Collectors.joining("\r\n\r\n", "", "\r\n"));

        assertEquals(DEEDS, imported(log).deeds());
    }

    @Test
    void shouldReadAListOfMessages() throws IOException {
        final String messages = DAY.strip().replace("\n", ",\n");

        assertEquals(DEEDS, imported("[" + messages + "]").deeds());
        assertEquals(DEEDS, imported("[\n" + messages + "\n]\n").deeds());
        assertEquals(DEEDS, imported("[" + messages.replace("\n", "") + "]").deeds());
    }

    /** The level3 channel sends lists, whose fields its first message names; what changes no book is a noop there. */
    @Test
    void shouldReadTheCompactForm() throws IOException {
        final String schema =
                "{\"type\":\"level3\",\"schema\":{\"done\":[\"type\",\"product_id\",\"order_id\",\"sequence\","
                        + "\"time\"]}}\n";
        final String log = """
                ["open","BTC-USD","57","%1$s","sell","27268.10","0.03","2023-03-28T23:24:03.185394Z"]
                ["noop","BTC-USD","58","2023-03-28T23:24:04Z"]
                ["change","BTC-USD","59","%1$s","27268.20","0.02","2023-03-28T23:24:05.1Z"]
                ["match","BTC-USD","60","%1$s","%2$s","27268.20","0.01","2023-03-28T23:24:06Z"]
                {"received_at":1,"data":["done","BTC-USD","%1$s","61","2023-03-28T23:24:07Z"]}
                """;

        final Imported imported = imported(schema + String.format(log, id(1), id(2)));

        assertEquals(
                List.of(
                        "PHASE,BTC-USD,,,CONTINUOUS,,,",
                        "NEW,BTC-USD,1,S,LIMIT,,27268.1,0.03",
                        "REPLACE,BTC-USD,1,,,,27268.2,0.02",
                        "NEW,BTC-USD," + AGGRESSOR + ",B,LIMIT,IOC,27268.2,0.01",
                        "CANCEL,BTC-USD,1,,,,,"),
                imported.deeds());
        assertEquals(
                new Verification(1, 1, 0, 0, 0, 0, null), imported.summary().verification());
    }

    private static final String BOOK = String.format("""
            {
              "bids": [["100.5", "2", "%s"], ["100", "1", "%s"]],
              "asks": [["101.125", "3", "%s"]],
              "sequence": 12
            }
            """, id(1), id(2), id(3));

    @Test
    void shouldBeginWithTheOrderBookInTheMiddleOfTheDay() throws IOException {
        final String log = open(10, 1, "buy", "100.5", "2")
                + done(11, 9, "canceled")
                + match(12, 3, 8, "101.125", "7")
                + match(13, 1, 8, "100.5", "2")
                + match(14, 2, 8, "100", "1")
                + match(15, 3, 7, "101.125", "1");

        final Imported imported = imported(log, BOOK);

        assertEquals(
                List.of(
                        "NEW,BTC-USD,1,B,LIMIT,,100.500,2",
                        "NEW,BTC-USD,2,B,LIMIT,,100.000,1",
                        "NEW,BTC-USD,3,S,LIMIT,,101.125,3"),
                imported.deeds().subList(1, 4));
        assertEquals(1, imported.count("m", Outcome.OLD));
        assertEquals(
                new Verification(3, 3, 0, 0, 0, 0, null), imported.summary().verification());
        assertEquals(0, imported.summary().counts().sequenceGaps);

        final Imported without = imported(log);
        assertEquals(3, without.count("m", Outcome.UNKNOWN_ORDER));
        assertEquals(new Verification(4, 1, 0, 3, 0, 0, null), without.summary().verification());
    }

    /** Recorders that ask for the book while they listen have it behind the first messages that change it. */
    @Test
    void shouldBeginWithAnOrderBookInTheLog() throws IOException {
        final String book = "{\"type\":\"full_snapshot\",\"product_id\":\"BTC-USD\","
                + BOOK.replace("\n", "").substring(1) + "\n";

        final Imported imported = imported(match(12, 3, 8, "101.125", "7") + match(13, 1, 8, "100.5", "2") + book);

        assertEquals(
                new Verification(1, 1, 0, 0, 0, 0, null), imported.summary().verification());
        assertEquals(1, imported.count("f", Outcome.MAPPED));
    }

    @Test
    void shouldCountGapsAndPassOverWhatIsOld() throws IOException {
        final Imported imported = imported(open(1, 1, "buy", "100", "2")
                + open(4, 2, "buy", "99", "2")
                + open(1, 1, "buy", "100", "2")
                + done(3, 2, "canceled")
                + done(4, 2, "canceled")
                + done(9, 1, "canceled"));

        assertEquals(4, imported.rows().size());
        assertEquals(1, imported.count("o", Outcome.OLD));
        assertEquals(1, imported.count("d", Outcome.OLD));
        assertEquals(2, imported.summary().counts().sequenceGaps);
        assertEquals(
                "gaps in the sequence numbers, so that orders may have been lost: 2, with 5 messages; the first: BTC-USD"
                        + " goes from 1 to 3 in row 4",
                imported.summary().counts().remarks.get(1));
    }

    /** The sizes of a change by the trader are those of the whole order, what was executed included. */
    @Test
    void shouldFollowOrdersThatTheirTradersChange() throws IOException {
        final Imported imported = imported(open(1, 1, "buy", "100", "2")
                + open(2, 2, "sell", "103", "1")
                + match(3, 1, 9, "100", "0.5")
                + change(
                        4,
                        1,
                        "'reason':'modify_order','old_size':'2','new_size':'3','old_price':'100','new_price':'101'")
                // The new price is that of the other order: the changed one takes it, and the rest comes to rest.
                + match(5, 2, 1, "103", "1")
                + done(6, 2, "filled")
                + change(
                        7,
                        1,
                        "'reason':'remainder_after_modification','old_size':'2.5','new_size':'1.5','old_price':'101',"
                                + "'new_price':'103'")
                + match(8, 1, 9, "103", "0.5")
                + change(
                        9,
                        1,
                        "'reason':'modify_order','old_size':'3','new_size':'2','old_price':'103','new_price':'103'")
                + done(10, 1, "filled"));

        assertEquals(
                List.of(
                        "NEW,BTC-USD," + AGGRESSOR + ",S,LIMIT,IOC,100,0.5",
                        "REPLACE,BTC-USD,1,,,,101,2.5",
                        "NEW,BTC-USD," + (AGGRESSOR + 1) + ",B,LIMIT,IOC,103,1.0",
                        "REPLACE,BTC-USD,1,,,,103,1.5",
                        "NEW,BTC-USD," + (AGGRESSOR + 2) + ",S,LIMIT,IOC,103,0.5",
                        "CANCEL,BTC-USD,1,,,,,"),
                imported.deeds().subList(3, 9));
        assertEquals(
                new Verification(3, 3, 0, 0, 0, 0, null), imported.summary().verification());
    }

    @Test
    void shouldKeepProductsApart() throws IOException {
        final String log = open(1, 1, "buy", "100.5", "2")
                + open(900, 2, "buy", "0.00000123", "5000000").replace("BTC-USD", "SHIB-BTC")
                + match(901, 2, 3, "0.00000123", "1").replace("BTC-USD", "SHIB-BTC")
                + match(2, 1, 3, "100.5", "2");

        final Imported both = imported(log);
        assertTrue(both.instruments().endsWith("BTC-USD,1,0.1,0,1\nSHIB-BTC,8,0.00000001,0,1\n"), both::instruments);
        assertEquals(new Verification(2, 2, 0, 0, 0, 0, null), both.summary().verification());

        final Imported one = imported(log, null, "SHIB-BTC");
        assertEquals(1, one.summary().instrumentCount());
        assertEquals(1, one.count("o", Outcome.OTHER_SYMBOL));
        assertRefused("book.json", ": is the order book of one product, but 2 are imported", log, BOOK);
    }

    @Test
    void shouldNotTakeTheOrderOfAnotherProduct() throws IOException {
        final Imported imported = imported(open(1, 1, "buy", "100", "2")
                + change(1, 1, "'old_size':'2','new_size':'3','price':'100'").replace("BTC-USD", "ETH-USD")
                + match(2, 1, 9, "100", "1").replace("BTC-USD", "ETH-USD"));

        assertEquals(1, imported.count("c", Outcome.UNKNOWN_ORDER));
        assertEquals(1, imported.count("m", Outcome.UNKNOWN_ORDER));
        assertEquals(2, imported.rows().size());
    }

    /** Other channels have no orders, and the recorder's own ones come once more without a number. */
    @Test
    void shouldPassOverWhatIsNotOfTheChannel() throws IOException {
        final Imported imported = imported(
                "{\"type\":\"subscriptions\",\"channels\":[{\"name\":\"full\",\"product_ids\":[\"BTC-USD\"]}]}\n"
                        + "{\"type\":\"heartbeat\",\"sequence\":90,\"product_id\":\"BTC-USD\"}\n"
                        + open(1, 1, "buy", "100", "2")
                        + "{\"type\":\"done\",\"product_id\":\"BTC-USD\",\"order_id\":\"" + id(1)
                        + "\",\"user_id\":\"1\"}\n");

        assertEquals(2, imported.count("-", Outcome.NO_EFFECT));
        assertEquals(1, imported.count("d", Outcome.NO_EFFECT));
        assertEquals(2, imported.rows().size());
    }

    @Test
    void shouldPassOverAMessageThatTheRecordingBrokeOffIn() throws IOException {
        final String last = done(25, 2, "canceled");
        for (final int length : new int[] {1, 30, last.length() / 2, last.length() - 2}) {
            final Imported imported = imported(DAY + "2023-03-28T23:24:03Z " + last.substring(0, length));

            assertEquals(DEEDS, imported.deeds());
            assertEquals(
                    "the log ends in the middle of a message, which was skipped",
                    imported.summary().counts().remarks.get(1));
        }
        assertEquals(DEEDS.size() + 1, imported(DAY + last.strip()).rows().size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'sequence':2              | 'sequence':-2            | sequence "-2" is not a whole number
                    'buy'                     | 'BUY'                    | side "BUY" is not buy or sell
                    'price':'100'             | 'price':'1e2'            | price "1e2" is not a decimal number from 0 to 922
                    'price':'100'             | 'cost':'100'             | price is missing, must be a decimal number from
                    'remaining_size':'2'      | 'remaining_size':'1e19'  | remaining_size "1e19" is not a decimal number
                    '2'                       | '0.0000000000000000001'  | remaining_size "0.0000000000000000001" is not a number of at most 18 decimals
                    00000002-                 | 0000002--                | order_id "0000002--5a6b-4c7d-8e9f-000000000002" is not an order id like
                    'BTC-USD'                 | ' '                      | product_id " " is not a symbol of 1 to 128
                    2023-03                   | 2023-13                  | time "2023-13-28T23:24:02.185394Z" is not a time like 2023-03-28T23:24:03.185394Z
                    'buy'                     | 'buy                     | no JSON: Unexpected character
                    '2'}                      | '2'                      | ends in the middle of a message, which must be on one line
                    {'type':'open',           | 'type':'open',           | does not begin with a JSON object
                    'type'                    | {'type'                  | no JSON: Unexpected character
                    """)
    void shouldNameWhatIsMalformed(final String text, final String damaged, final String message) {
        final String line = open(2, 2, "buy", "100", "2");

        assertRefused(
                "full.jsonl",
                " row 2: " + message,
                open(1, 1, "buy", "100", "2")
                        + line.replace(text.replace('\'', '"'), damaged.replace('\'', '"'))
                        + open(3, 3, "buy", "100", "2"),
                null);
    }

    @Test
    void shouldNameFilesWithoutOrders() {
        assertRefused("full.jsonl", " row 1: no JSON object in it", "time,price\n", null);
        assertRefused(
                "full.jsonl", ": no message of Coinbase's full or level3 channel", "{\"type\":\"ticker\"}\n", null);
        assertRefused("full.jsonl", ": no message after number 12", open(12, 1, "buy", "100", "2"), BOOK);
        assertRefused("book.json", ": sequence is missing", DAY, "{}");
        assertRefused("book.json", ": no JSON: Unexpected end-of-input", DAY, BOOK.substring(0, 99));
        assertRefused(
                "book.json",
                ": order id \"3\" is not an order id like",
                DAY,
                "{\"sequence\":9,\"bids\":[[\"100\",\"1\",3]],\"asks\":[]}");
    }
}
