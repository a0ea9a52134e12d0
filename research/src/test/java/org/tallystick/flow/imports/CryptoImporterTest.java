package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;

final class CryptoImporterTest {
    static final String TARDIS = """
            exchange,symbol,timestamp,local_timestamp,is_snapshot,side,price,amount
            venue,COIN,1704067200000000,1704067200001000,true,ask,100.5,30
            venue,COIN,1704067200000000,1704067200001000,true,bid,100,20
            venue,COIN,1704067201000000,1704067201001000,false,ask,100.5,0
            """;

    static final String TARDIS_BOOKS = """
            symbol,timestamp,asks[0].price,asks[0].amount,bids[0].price,bids[0].amount,asks[1].price,asks[1].amount
            COIN,1704067200000000,101,1,100,2,102,3
            COIN,1704067201000000,102,3,101,4,,
            COIN,1704067202000000,,,,,,
            """;

    static final String BINANCE = """
            symbol,timestamp,first_update_id,last_update_id,side,update_type,price,qty,pu
            COINUSDT,1704067200000,1,1,a,snap,100.50,0.300,-1
            COINUSDT,1704067200001,2,2,b,set,100.00,0.200,1
            """;

    static final String BINANCE_LOG = """
            https://api.example/depth?symbol=COINUSDT -> 1704067200.5: {"lastUpdateId":7,"bids":[["100","1"]],"asks":[]}
            reconnected
            1704067201000000 {"stream":"coinusdt@depth","data":{"e":"depthUpdate","E":1704067201000,"s":"COINUSDT",\
            "U":7,"u":9,"b":[["100","0"]],"a":[["101","2"]]}}
            {"e":"markPriceUpdate","E":1704067201001,"s":"COINUSDT","p":"100"}
            """;

    static final String BITSTAMP = """
            id,timestamp,exchange.timestamp,price,volume,action,direction
            1,1704067200100,1704067200000,100.25,200000000,created,bid
            1,1704067200300,1704067200000,100.25,150000000,changed,bid
            """;

    static final String BITSTAMP_LOG = """
            {"event":"bts:subscription_succeeded","channel":"live_orders_coinusd","data":{}}
            {"data":{"id":1,"order_type":1,"microtimestamp":"1704067200000001","amount":2,"amount_str":"2.0","price":9},\
            "channel":"live_orders_coinusd","event":"order_created"}
            1704067200400 order_changed {"price": "9", "amount": "1.5", "datetime": "1704067200", "id": 1, "order_type": 1}
            """;

    private static final long AGGRESSOR = ImportedMarket.FIRST_AGGRESSOR_ID;

    @TempDir
    private Path folder;

    private Imported imported(CryptoFormat format, String text) throws IOException {
        return imported(format, text, null, null);
    }

    private Imported imported(CryptoFormat format, String text, Path snapshots, BigDecimal qtyUnit) throws IOException {
        return Imported.verified(
                folder,
                "data.csv.gz",
                Imported.bytes(text),
                file -> new CryptoImporter(format, file, snapshots, Set.of(), qtyUnit));
    }

    /** Compares the rows behind the phase, without their symbol and empty fields. */
    private static void assertFlow(Imported imported, String... rows) {
        assertEquals(
                List.of(rows),
                imported.deeds().stream()
                        .skip(1)
                        .map(row -> row.replaceFirst(",[^,]*", "")
                                .replaceAll("(,|LIMIT)+", " ")
                                .strip())
                        .toList());
        FlowImport.Verification verified = imported.summary().verification();
        assertEquals(verified.recorded(), verified.reproduced());
        assertEquals(0, verified.otherTrades() + verified.rejectedRows());
    }

    /** Orders as id, milliseconds, price, volume, action and direction. */
    private Imported bitstamp(String... orders) throws IOException {
        StringBuilder table = new StringBuilder("id,timestamp,price,volume,action,direction\n");
        for (String order : orders) {
            String[] fields = order.split(" ");
            fields[1] = String.valueOf(1_704_067_200_000L + Long.parseLong(fields[1]));
            table.append(String.join(",", fields)).append('\n');
        }
        return imported(CryptoFormat.BITSTAMP, table.toString(), null, BigDecimal.ONE);
    }

    @Test
    void shouldMakeOneOrderOfEachLevelAndCallThatAnApproximation() throws IOException {
        Imported tardis = imported(CryptoFormat.TARDIS, TARDIS);

        assertFlow(tardis, "NEW 1 S 100.5 30", "NEW 2 B 100.0 20", "CANCEL 1");
        assertTrue(tardis.rows().get(0).startsWith("1704067200000000000,"));
        assertTrue(tardis.summary().counts().remarks.get(0).startsWith("an approximation"));
        assertFlow(imported(CryptoFormat.BINANCE, BINANCE), "NEW 1 S 100.5 0.3", "NEW 2 B 100.0 0.2");
    }

    @Test
    void shouldFollowLevelsThatGrowShrinkCrossAndAreReplaced() throws IOException {
        Imported imported = imported(CryptoFormat.TARDIS, TARDIS + """
                venue,COIN,1704067202000000,1704067202001000,false,bid,100,25
                venue,COIN,1704067202000000,1704067202001000,false,bid,99,0.30000000000000004
                venue,COIN,1704067203000000,1704067203001000,false,bid,99,1e-1
                venue,COIN,1704067204000000,1704067204001000,false,ask,100,5
                venue,COIN,1704067204000000,1704067204001000,false,bid,100,0
                venue,COIN,1704067205000000,1704067205001000,true,ask,100,5
                venue,COIN,1704067205000000,1704067205001000,true,bid,98,1
                """);

        assertFlow(
                imported,
                "NEW 1 S 100.5 30.0",
                "NEW 2 B 100.0 20.0",
                "CANCEL 1",
                "REPLACE 2 100.0 25.0",
                "NEW 3 B 99.0 0.3",
                "REDUCE 3 0.2",
                "CANCEL 2",
                "NEW 4 S 100.0 5.0",
                "NEW 5 B 98.0 1.0",
                "CANCEL 3");
    }

    @Test
    void shouldReadOneWholeBookARow() throws IOException {
        assertFlow(
                imported(CryptoFormat.TARDIS, TARDIS_BOOKS),
                "NEW 1 S 101 1",
                "NEW 2 B 100 2",
                "NEW 3 S 102 3",
                "CANCEL 1",
                "NEW 4 B 101 4",
                "CANCEL 2",
                "CANCEL 3",
                "CANCEL 4");
    }

    @Test
    void shouldKeepTheBooksOfTwoExchangesApart() throws IOException {
        Imported imported = imported(CryptoFormat.TARDIS, TARDIS + "other,COIN,1704067202000000,,false,ask,99,1\n");

        assertEquals("NEW,COIN@other,3,S,LIMIT,,99,1", imported.deeds().get(5));
    }

    @Test
    void shouldMergeBinancesSnapshotsWithItsUpdatesAndCountGaps() throws IOException {
        String header = BINANCE.substring(0, BINANCE.indexOf('\n') + 1);
        Path snapshots = Files.writeString(folder.resolve("snap.csv"), header + "C,1704067200005,5,5,b,snap,10,3,-1\n");

        Imported imported = imported(CryptoFormat.BINANCE, header + """
                C,1704067200001,1,2,b,set,9,1,0
                C,1704067200006,3,6,b,set,10,2,2
                C,1704067200007,3,4,b,set,10,7,2
                C,1704067200009,9,9,a,set,11,1,8
                """, snapshots, null);

        assertFlow(imported, "NEW 1 B 9 1", "NEW 2 B 10 3", "CANCEL 1", "REDUCE 2 1", "NEW 3 S 11 1");
        assertEquals(1, imported.count("u", Outcome.OLD));
        assertEquals(1, imported.summary().counts().sequenceGaps);
    }

    @Test
    void shouldReadTheLogsOfBinanceAndBitstamp() throws IOException {
        Imported binance = imported(CryptoFormat.BINANCE, BINANCE_LOG);
        assertFlow(binance, "NEW 1 B 100 1", "CANCEL 1", "NEW 2 S 101 2", "MARK 100");
        assertEquals(
                "1704067200500000000,PHASE,COINUSDT,,,CONTINUOUS,,,,",
                binance.rows().get(0));

        Imported bitstamp = imported(CryptoFormat.BITSTAMP, BITSTAMP_LOG);
        assertFlow(bitstamp, "NEW 1 S 9 2.0", "NEW " + AGGRESSOR + " B IOC 9 0.5");
        assertTrue(bitstamp.rows().get(2).startsWith("1704067200400000000,NEW,COINUSD,"));
    }

    @Test
    void shouldLoseNoMessageThatSharesItsLine() throws IOException {
        String created = BITSTAMP_LOG.lines().toList().get(1);
        String deleted = created.replace("created", "deleted");

        assertFlow(imported(CryptoFormat.BITSTAMP, created + "\r" + deleted + " at 7\n"), "NEW 1 S 9 2", "CANCEL 1");
        assertFlow(imported(CryptoFormat.BITSTAMP, "[" + created + "," + deleted + "]"), "NEW 1 S 9 2", "CANCEL 1");
        assertThrows(IOException.class, () -> imported(CryptoFormat.BITSTAMP, created + " and " + deleted + "\n"));
    }

    @Test
    void shouldReadBitstampsWholeNumbersAsSatoshisAndALossOfVolumeAsAnExecution() throws IOException {
        assertFlow(
                imported(CryptoFormat.BITSTAMP, BITSTAMP),
                "NEW 1 B 100.25 2.00000000",
                "NEW " + AGGRESSOR + " S IOC 100.25 0.50000000");
    }

    @Test
    void shouldLetOnlyTheRestOfAnAggressorIntoTheBook() throws IOException {
        assertFlow(
                bitstamp(
                        "1 0 100 5 created bid",
                        "2 1 99 5 created bid",
                        "3 9000 98 12 created ask",
                        "1 9001 100 0 deleted bid",
                        "3 9002 98 7 changed ask",
                        "3 9003 98 2 changed ask",
                        "2 9004 99 0 deleted bid",
                        "3 20000 98 2 deleted ask"),
                "NEW 1 B 100 5",
                "NEW 2 B 99 5",
                "NEW " + AGGRESSOR + " S IOC 100 5",
                "NEW " + (AGGRESSOR + 1) + " S IOC 99 5",
                "NEW 3 S 98 2",
                "CANCEL 3");
    }

    @Test
    void shouldLearnAnOrderFromBeforeTheRecordingByItsFill() throws IOException {
        assertFlow(
                bitstamp("9 0 95 4 created ask", "1 1 100 6 changed bid", "9 2 95 0 deleted ask"),
                "NEW 1 B 100 10",
                "NEW " + AGGRESSOR + " S IOC 100 4");
    }

    @Test
    void shouldInventNoTradeWhereChangesOvertakeEachOtherOrGetLost() throws IOException {
        assertFlow(
                bitstamp(
                        "1 0 100 5 deleted bid",
                        "1 1 100 5 created bid",
                        "2 2 101 5 created ask",
                        "3 3 102 5 created bid",
                        "3 4 102 5 deleted bid",
                        "4 9000 101 1 created bid",
                        "4 20000 100 1 changed bid"),
                "NEW 2 S 101 5",
                "CANCEL 2",
                "NEW 4 B 101 1",
                "REPLACE 4 100 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false   | maybe                 | row 3, column is_snapshot: "maybe" is not one of 0, 1, false, true
            bid     | up                    | row 2, column side: "up" is not one of a, ask, b, bid
            ,30     | ,-30                  | row 1, column amount: "-30" is not a decimal number of 0 or more
            ,30     | ,1e-19                | row 1: a price or quantity has more than 18 decimals
            ,30     | ,1e-18                | row 2: 20 is too large for the 18 decimals that other rows need
            ,amount | ,size                 | header: column amount is missing
            """)
    void shouldNameWhatIsMalformed(String text, String damaged, String message) {
        IOException fault =
                assertThrows(IOException.class, () -> imported(CryptoFormat.TARDIS, TARDIS.replace(text, damaged)));

        assertTrue(fault.getMessage().contains(message), fault::getMessage);
    }
}
