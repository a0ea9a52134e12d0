package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of Coinbase as recorders write them. Single quotes stand for double ones. */
final class CoinbaseRecordersTest {
    private static final String TAKES = "NEW,BTC-USD," + ImportedMarket.FIRST_AGGRESSOR_ID;
    private static final String TRADE = open(101, 1, "buy", 100, 2) + match(102, 1, 100, 1);
    private static final List<String> TRADED = List.of("NEW,BTC-USD,1,B,LIMIT,,100,2", TAKES + ",S,LIMIT,IOC,100,1");

    @TempDir
    private Path folder;

    private Imported imported(String log) throws IOException {
        return imported(log, null);
    }

    private Imported imported(String log, Path books) throws IOException {
        byte[] bytes = Imported.bytes(log.replace('\'', '"').replace('`', '\''));
        return Imported.verified(folder, "feed.log", bytes, file -> new CoinbaseImporter(file, books, Set.of()));
    }

    private static void assertFlow(List<String> rows, Imported imported) {
        assertEquals(rows, imported.deeds().subList(1, imported.rows().size()));
        FlowImport.Verification verified = imported.summary().verification();
        assertEquals(verified.recorded(), verified.reproduced());
        assertEquals(0, verified.otherTrades() + verified.rejectedRows());
    }

    private static void assertRemark(String remark, Imported imported) {
        List<String> remarks = imported.summary().counts().remarks;
        assertTrue(remarks.contains(remark), remarks::toString);
    }

    private static String id(int order) {
        return String.format("00000000-0000-4000-8000-%012d", order);
    }

    /** The number of a message is also its second. */
    private static String message(String type, int sequence, String fields) {
        return String.format(
                "{'type': '%s', 'product_id': 'BTC-USD', 'sequence': %d, 'time': '2023-03-10T00:%02d:%02dZ', %s}%n",
                type, sequence, sequence / 60, sequence % 60, fields);
    }

    private static String open(int sequence, int order, String side, int price, int size) {
        String fields = "'order_id': '%s', 'side': '%s', 'price': '%d', 'remaining_size': '%d'";
        return message("open", sequence, String.format(fields, id(order), side, price, size));
    }

    private static String match(int sequence, int maker, int price, int size) {
        String fields = "'maker_order_id': '%s', 'price': '%d', 'size': '%d'";
        return message("match", sequence, String.format(fields, id(maker), price, size));
    }

    private static String listed(int order, int price, int size) {
        return String.format("['%d', '%d', '%s']", price, size, id(order));
    }

    private static String book(int sequence, String... bids) {
        return "{'sequence': " + sequence + ", 'bids': [" + String.join(", ", bids) + "], 'asks': []}\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wss://feed.example <-> 1678406700.84",
                "wss://feed.example <- 1678406700.9: {'type':'subscribe','product_ids':['BTC-USD']}",
                "[INFO] subscribing to 'BTC-USD' {full}",
                "WARNING closed: {code=1006, reason=None}",
                "sequence gap; subscribed to [`BTC-USD`]"
            })
    void shouldPassOverTheLinesOfTheRecorder(String own) throws IOException {
        assertFlow(TRADED, imported(own + "\n" + TRADE.replace("\n", "\n" + own + "\n")));
    }

    @Test
    void shouldReadMessagesThatArePrintedQuotedOrFollowedByText() throws IOException {
        assertFlow(
                TRADED,
                imported(TRADE.replace("}", ", 'stp': None, 'post': False}").replace('\'', '`')));
        assertFlow(
                TRADED,
                imported(TRADE.replace("'", "\\'").replace("{", "{'data': '{").replace("}", "}'}")));
        assertFlow(TRADED, imported(TRADE.replace("}", "} received at 1678406700.9")));
        assertFlow(TRADED, imported(TRADE.replace("}", "} 1678406700.9")));
        assertThrows(IOException.class, () -> imported(TRADE.replaceFirst("\n", " and ")));
    }

    @Test
    void shouldPassOverAMessageThatARestartCutOff() throws IOException {
        String cut = match(102, 1, 100, 1).substring(0, 70);

        Imported imported = imported(TRADE.replaceFirst("\n", "\n" + cut + "\nconnected\n"));

        assertFlow(TRADED, imported);
        assertRemark("messages that break off where the recorder restarted, skipped: 1", imported);
        assertRemark("lines of the recorder, skipped: 1", imported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"B BTC-USD ", "", "https://api.example/products/BTC-USD/book?level=3 -> 1678406700.2: "})
    void shouldBeginWithABookThatHasNoType(String inFront) throws IOException {
        Imported imported = imported(inFront + book(100, listed(9, 19_999, 1)) + "W " + match(101, 9, 19_999, 1));

        assertFlow(List.of("NEW,BTC-USD,1,B,LIMIT,,19999,1", TAKES + ",S,LIMIT,IOC,19999,1"), imported);
    }

    @Test
    void shouldTakeTheBooksOfSeveralProductsFromALogOfTheirOwn() throws IOException {
        String books = "ETH-USD 1: " + book(100, listed(8, 7, 1)) + "BTC-USD 2: " + book(100, listed(9, 5, 1));
        Path file = Files.writeString(folder.resolve("books.log"), books.replace('\'', '"'));

        Imported imported = imported(match(101, 9, 5, 1) + match(101, 8, 7, 1).replace("BTC", "ETH"), file);

        assertEquals(2, imported.summary().verification().reproduced());
    }

    @Test
    void shouldSetTheBookToTheSnapshotAfterAReconnect() throws IOException {
        Imported imported = imported(book(100, listed(1, 100, 5), listed(2, 99, 5), listed(3, 98, 5))
                + open(101, 4, "buy", 97, 5)
                + "reconnecting\n"
                + match(199, 7, 100, 1)
                + match(201, 2, 99, 3)
                + book(200, listed(2, 99, 3), listed(5, 99, 1), listed(6, 98, 1), listed(3, 98, 5), listed(4, 97, 5))
                + match(200, 2, 99, 2));

        assertFlow(
                List.of(
                        "NEW,BTC-USD,1,B,LIMIT,,100,5",
                        "NEW,BTC-USD,2,B,LIMIT,,99,5",
                        "NEW,BTC-USD,3,B,LIMIT,,98,5",
                        "NEW,BTC-USD,4,B,LIMIT,,97,5",
                        "REDUCE,BTC-USD,2,,,,,2",
                        "CANCEL,BTC-USD,1,,,,,",
                        "CANCEL,BTC-USD,3,,,,,",
                        "NEW,BTC-USD,5,B,LIMIT,,99,1",
                        "NEW,BTC-USD,6,B,LIMIT,,98,1",
                        "NEW,BTC-USD,7,B,LIMIT,,98,5",
                        TAKES + ",S,LIMIT,IOC,99,3"),
                imported);
        assertEquals(2, imported.count("f", Outcome.MAPPED));
        assertEquals(2, imported.count("m", Outcome.OLD));
    }

    @Test
    void shouldKeepWhatCameBeforeTheFirstBookIfThatFollowsAGap() throws IOException {
        Imported imported = imported(TRADE + book(110, listed(2, 99, 1)) + open(111, 3, "sell", 100, 1));

        assertEquals(TRADED, imported.deeds().subList(1, 3));
        assertFlow(
                List.of(
                        TRADED.get(0),
                        TRADED.get(1),
                        "CANCEL,BTC-USD,1,,,,,",
                        "NEW,BTC-USD,2,B,LIMIT,,99,1",
                        "NEW,BTC-USD,3,S,LIMIT,,100,1"),
                imported);
    }

    @Test
    void shouldLeaveOutBooksThatSayNothingNewOrHaveOnlyLevels() throws IOException {
        Imported imported =
                imported(book(100) + TRADE + book(102, listed(1, 100, 1)) + book(103, "['100', '1', 1]") + TRADE);

        assertFlow(TRADED, imported);
        assertEquals(1, imported.count("f", Outcome.MAPPED));
        assertRemark("snapshots left out, of price levels or of a product without messages: 1", imported);
    }

    @Test
    void shouldPutLateMessagesInTheirPlaces() throws IOException {
        Imported imported = imported(match(103, 2, 101, 1) + open(101, 1, "buy", 100, 1) + open(102, 2, "buy", 101, 1));

        assertFlow(
                List.of("NEW,BTC-USD,1,B,LIMIT,,100,1", "NEW,BTC-USD,2,B,LIMIT,,101,1", TAKES + ",S,LIMIT,IOC,101,1"),
                imported);
        assertEquals(0, imported.summary().counts().sequenceGaps);
        assertEquals(3, imported.summary().counts().messages());
        assertRemark("late messages, put in their places: 2", imported);
    }

    @Test
    void shouldInventNoTradeWithAnOrderThatEndedInAGap() throws IOException {
        assertFlow(
                List.of("NEW,BTC-USD,1,B,LIMIT,,100,1", "CANCEL,BTC-USD,1,,,,,", "NEW,BTC-USD,2,S,LIMIT,,99,1"),
                imported(open(101, 1, "buy", 100, 1) + open(105, 2, "sell", 99, 1)));
    }

    @Test
    void shouldKeepThePriceOfAChangeThatHasNone() throws IOException {
        String change = message("change", 102, "'order_id': '" + id(1) + "', 'price': '', 'new_size': '1'");

        assertFlow(List.of(TRADED.get(0), "REDUCE,BTC-USD,1,,,,,1"), imported(open(101, 1, "buy", 100, 2) + change));
    }

    @Test
    void shouldNameALogOfOtherChannels() {
        String log = "{'type': 'l2update', 'product_id': 'BTC-USD', 'changes': []}\n" + match(7, 1, 100, 1);

        assertTrue(assertThrows(IOException.class, () -> imported(log))
                .getMessage()
                .contains("level2"));
    }
}
