package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** Files that are given to the wrong command or format. A slash stands for the end of a line. */
final class OtherKindsTest {
    private final StringWriter said = new StringWriter();

    @TempDir
    private Path folder;

    private void assertSays(int exitCode, String text, String... arguments) {
        said.getBuffer().setLength(0);
        assertEquals(exitCode, Typed.execute(said, said, arguments), said::toString);
        assertTrue(said.toString().contains(text), said::toString);
    }

    private String file(String content) throws IOException {
        return Files.writeString(folder.resolve("data.csv"), content.replace('/', '\n'))
                .toString();
    }

    private String[] importing(String format, String file) {
        return new String[] {
            "flow",
            "import",
            "--format",
            format,
            file,
            "--out",
            folder.resolve("out.csv").toString()
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exchange,symbol,timestamp,local_timestamp,id,side,price,amount/v,C,1,1,1,buy,1,1/ | tardis   | trades only
            7,100.5,0.1,10.05,1704067200000,True,True/                                        | binance  | trades only
            Date,Open,High,Low,Close,Volume/2024-01-02,1,2,1,2,9/                             | mbo      | candles
            1704067200000,1,2,1,2,9,1704067259999,9,1,1,1,0/                                  | binance  | candles
            symbol,timestamp,ask_amount,ask_price,bid_price,bid_amount/C,1,1,2,1,1/           | tardis   | best bids and offers
            ts_event,action,side,price,size,bid_px_00,ask_px_00/1,A,B,1,1,1,2/                | mbo      | the schema mbo
            timestamp,percentage,depth,notional/2024-01-02 00:00:00,-5,1,1/                   | binance  | bookDepth
            SecurityID,UpdateTime,BidPrice1,AskPrice1/1,93000000,1,2/                         | szse     | best levels
            5859400,200,5853300,18/                                                           | bitstamp | --orderbook
            {"type":"l2update","product_id":"A-B","changes":[]}/                              | coinbase | level2
            """)
    void shouldNameDataThatMakesNoFlow(String content, String format, String kind) throws IOException {
        assertSays(ExitCodes.FAILED, kind, importing(format, file(content)));
        assertSays(ExitCodes.FAILED, kind, "flow", "check", file(content));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            symbol,timestamp,is_snapshot,side,price,amount/C,1704067200000,true,bid,1,1/      | mbo      | tardis
            timestamp,side,update_type,price,qty/1704067200000,b,set,1,1/                     | coinbase | binance
            id,timestamp,price,volume,action,direction/1,1704067200000,1,1,created,bid/       | sse      | bitstamp
            ts_event,action,side,price,size,order_id,symbol/1718000000,A,B,5.25,1,7,ABC/      | tardis   | mbo
            34200.5,1,7,10,5853000,1/                                                         | binance  | lobster
            """)
    void shouldNameTheRightFormat(String content, String wrong, String right) throws IOException {
        assertSays(ExitCodes.FAILED, "--format " + right + " reads it", importing(wrong, file(content)));
        assertSays(ExitCodes.DONE, "--format " + right, "flow", "check", file(content));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tardis  | --trades    | v_liquidations_C.csv | timestamp,side,price,amount/1704067200000,buy,1,1/ | has liquidations
            tardis  | --trades    | side.csv | timestamp,ask_price,bid_price/1,2,1/                 | best bids and offers; --trades
            tardis  | --trades    | side.csv | symbol,timestamp,is_snapshot,side,price,amount/      | price levels of Tardis, not trades
            tardis  | --trades    | side.csv | timestamp,side,price,amount/1704067200000,buy,x,1/   | row 1, column price
            binance | --trades    | side.csv | timestamp,side,price,amount/1704067200000,buy,1,1/   | trades of another format
            binance | --orderbook | side.log | {"topic":"orderbook.50.C","type":"snapshot"}/        | Bybit
            """)
    void shouldNameTheWrongFileOfAnOption(String format, String option, String name, String content, String kind)
            throws IOException {
        String levels = file(
                "tardis".equals(format)
                        ? "symbol,timestamp,is_snapshot,side,price,amount/C,1704067200000,true,bid,1,1/"
                        : "timestamp,side,update_type,price,qty/1704067200000,b,set,1,1/");
        Path other = Files.writeString(folder.resolve(name), content.replace('/', '\n'));

        assertSays(
                ExitCodes.FAILED,
                kind,
                "flow",
                "import",
                "--format=" + format,
                levels,
                option + "=" + other,
                "--out=" + folder.resolve("out.csv"));
    }

    @Test
    void shouldNameWhatIsGivenToPaperTrading() throws IOException {
        String candles = file("Date,Open,High,Low/2024-01-02,1,2,1/");

        assertSays(ExitCodes.FAILED, "has candles", "paper", candles);
        assertSays(ExitCodes.FAILED, "has candles", "paper", candles, "--instruments", candles);
    }

    @ParameterizedTest
    @CsvSource({"bybit, BTCUSD, 1", "bitstamp, BTCUSD, 0", "kraken, XBTUSD, 0"})
    void shouldWarnOfAnInverseContractByItsVenue(String venue, String symbol, long count) throws IOException {
        String levels = file("exchange,symbol,timestamp,is_snapshot,side,price,amount/" + venue + "," + symbol
                + ",1704067200000,true,bid,1,1/");
        assertSays(ExitCodes.DONE, "an approximation", importing("tardis", levels));
        assertEquals(
                count,
                said.toString()
                        .lines()
                        .filter(line -> line.contains("inverse contract"))
                        .count(),
                said::toString);
    }

    @Test
    void shouldCheckAndRunContractsOfUnknownSizeButNotTradeThem() throws IOException {
        String levels = file("exchange,symbol,timestamp,is_snapshot,side,price,amount,note/"
                + "okex-swap,BTC-USDT-SWAP,1704067200000,true,bid,1,1,/");
        String flow = folder.resolve("out.csv").toString();
        String instruments = folder.resolve("out.instruments.csv").toString();
        String warning = "BTC-USDT-SWAP: the venue counts contracts, not coins";
        assertSays(ExitCodes.DONE, "--multiplier BTC-USDT-SWAP=SIZE", importing("tardis", levels));

        for (String checked : List.of(levels, flow, instruments)) {
            assertSays(ExitCodes.DONE, warning, "flow", "check", "--strict", checked);
        }
        assertSays(
                ExitCodes.DONE,
                "rows",
                "flow",
                "run",
                flow,
                "--out",
                folder.resolve("run").toString());
        assertSays(ExitCodes.FAILED, "--multiplier BTC-USDT-SWAP=SIZE", "paper", flow, "--exit-at-end");
    }

    @Test
    void shouldNotImportAFileOverItself() throws IOException {
        Path levels = Files.writeString(
                folder.resolve("out.csv"), "timestamp,side,update_type,price,qty\n1704067200000,b,set,1,1\n");

        assertSays(ExitCodes.FAILED, "is the recorded file", importing("binance", levels.toString()));
        assertEquals(2, Files.readAllLines(levels).size());
    }

    @Test
    void shouldTellFlowsFromRecordedData() throws IOException {
        String flow = file("time_ns,action,symbol,cl_ord_id,side,type,price,qty/");
        assertSays(ExitCodes.FAILED, "is a flow already", importing("mbo", flow));

        String levels = file("timestamp,side,update_type,price,qty/1704067200000,b,set,1,1/");
        assertSays(ExitCodes.FAILED, "--format binance", "flow", "run", levels, "--out", folder.toString());
        assertSays(ExitCodes.DONE, "an approximation", importing("binance", levels));
    }

    @Test
    void shouldKeepTheFaultOfATableThatOnlyLacksAColumn() throws IOException {
        String table = file("ts_event,action,side,price,size,symbol/1718000000,A,B,5.25,1,ABC/");

        assertSays(ExitCodes.FAILED, "column order_id is missing", importing("mbo", table));
    }
}
