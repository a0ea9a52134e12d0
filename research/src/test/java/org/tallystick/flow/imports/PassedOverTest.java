package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.MboImporter.PriceFormat;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;

/** Filler rows, and columns and keys that a format does not have. */
final class PassedOverTest {
    private static final LocalDate DAY = LocalDate.of(2026, 1, 5);

    @TempDir
    private Path folder;

    private Imported imported(String format, String text, Path second) throws IOException {
        return Imported.of(folder, text, file -> switch (format) {
            case "mbo" -> new MboImporter(file, Set.of(), PriceFormat.AUTO, 2);
            case "sse" -> new ChinaImporter(ChinaExchange.SHANGHAI, file, second, Set.of(), DAY);
            case "szse" -> new ChinaImporter(ChinaExchange.SHENZHEN, file, second, Set.of(), DAY);
            case "lobster" -> new LobsterImporter(file, second, "A", DAY, ZoneId.of("UTC"));
            case "coinbase" -> new CoinbaseImporter(file, second, Set.of());
            default -> new CryptoImporter(CryptoFormat.valueOf(format), file, second, Set.of(), null);
        });
    }

    private static List<String> warnings(Imported imported) {
        return imported.summary().counts().remarks.stream()
                .filter(remark -> remark.startsWith("warning"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mbo      | flag     | flags      | ts_event,rtype,action,side,price,size,order_id,symbol | 1767607200,160,A,B,1.5,1,1,A
            TARDIS   | exchang  | exchange   | symbol,timestamp,is_snapshot,side,price,amount | A,1767607200,true,bid,1,1
            TARDIS   | exchang  | exchange   | symbol,timestamp,asks[0].price,asks[0].amount,bids[0].price,bids[0].amount | A,1767607200,2,1,1,1
            BINANCE  | symbl    | symbol     | timestamp,first_update_id,side,update_type,price,qty | 1767607200,1,b,set,1,1
            BITSTAMP | symbl    | symbol     | id,timestamp,price,volume,action,direction | 1,1767607200,1,1,created,bid
            sse      | TradinDay | TradingDay | BizIndex,Channel,SecurityID,TickTime,Type,BuyOrderNO,SellOrderNO,Price,Qty,TickBSFlag | 1,1,6,93000000,A,1,0,1.5,1,B
            """)
    void shouldCountFillersAndNameUnknownColumns(String format, String typed, String meant, String header, String row)
            throws IOException {
        String zeros = row.replaceAll("[^,]+", "0") + ",0\n";
        String blanks = row.replaceAll("[\\d.]+", "0.00").replaceAll("[A-Za-z]+", " ") + ",\n";

        Imported imported = imported(format, header + "," + typed + "\n" + zeros + row + ",1\n" + blanks, null);

        assertEquals(imported(format, header + "\n" + row + "\n", null).rows(), imported.rows());
        assertEquals(2, imported.count("-", Outcome.FILLER));
        assertEquals(
                List.of("warning: data: unknown column \"" + typed + "\" is ignored (did you mean " + meant + "?)"),
                warnings(imported));
    }

    @Test
    void shouldSkipWindsFillersButNoDamagedOrder() throws IOException {
        String orders = """
                万得代码,交易所代码,自然日,时间,委托编号,交易所委托号,委托类型,委托代码,委托价格,委托数量,
                000001.SZ,1,0,92600000,0,0, , ,0,0,
                000001.SZ,1,20260105,93000100,0,11,0,S,115000,500,
                """;
        Path trades = Files.writeString(folder.resolve("trades.csv"), """
                万得代码,交易所代码,自然日,时间,成交编号,成交代码,委托代码,BS标志,成交价格,成交数量,叫卖序号,叫买序号,
                000001.SZ,1,0,92600000,0,\0, , ,0,0,0,0,
                """);

        Imported imported = imported("szse", orders, trades);

        assertEquals(2, imported.count("-", Outcome.FILLER));
        assertEquals(List.of(), warnings(imported));
        assertThrows(IOException.class, () -> imported("szse", orders.replace(" ,0,0,", " ,0,100,"), trades));
    }

    @Test
    void shouldKeepLobstersTwoFilesInStepBehindAFiller() throws IOException {
        String messages = "1,1,1,5,100,1\n%s2,1,2,3,100,1\n3,3,1,5,100,1\n";
        String levels = "200,1,100,5\n%s200,1,100,8\n200,1,100,3\n";
        Path book = Files.writeString(folder.resolve("book.csv"), levels.formatted(""));
        List<String> rows = imported("lobster", messages.formatted(""), book).rows();

        for (String filler : List.of("", "0,0,0,0\n", "200,1,100,5\n")) {
            Files.writeString(book, levels.formatted(filler));
            Imported imported = imported("lobster", messages.formatted("0,0,0,0,0,0\n"), book);
            assertEquals(rows, imported.rows(), filler);
            assertEquals(1, imported.count("-", Outcome.FILLER));
        }
    }

    @Test
    void shouldNameEachUnknownKeyOfAMessageOnce() throws IOException {
        String open = """
                {"host":"a","data":{"type":"open","product_id":"A-B","sequence":5,"time":"2023-03-28T23:24:03Z","side":"sell",\
                "order_id":"12aca6e0-7400-418a-9e59-c0020a3bf8cc","price":"1","remaining_size":"2","user_id":"u","reson":"x"}}
                {"type":"ticker","best_bid":"1"}
                """;
        String warning = "warning: data: unknown key \"%s\" is ignored (did you mean %s?)";

        assertEquals(List.of(warning.formatted("reson", "reason")), warnings(imported("coinbase", open + open, null)));
        assertEquals(
                List.of(warning.formatted("ask", "asks")),
                warnings(imported("BINANCE", PriceLevelsTest.LOG.replace("asks", "ask"), null)));
        assertEquals(
                List.of(warning.formatted("amount_st", "amount_str")),
                warnings(imported("BITSTAMP", CryptoImporterTest.BITSTAMP_LOG.replace("_str", "_st"), null)));
    }
}
