package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.imports.FlowImport.Verification;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.testing.ShanghaiDay;

/**
 * The recorded day of 600519, 2023-02-07. Its flow and trades are first written as the tables that Shanghai publishes;
 * the import must find the same flow again.
 */
@Tag("slow")
final class ShanghaiDayImportTest {
    private static final List<String> FLOW =
            List.of("time_ns", "action", "symbol", "cl_ord_id", "side", "type", "price", "qty");
    private static final List<String> TRADE =
            List.of("time_ns", "symbol", "price", "qty", "buy_cl_ord_id", "sell_cl_ord_id", "aggressor");

    @TempDir
    private Path folder;

    private final Map<String, List<String[]>> tradesByCause = new HashMap<>();
    private final Map<String, Long> openQty = new HashMap<>();
    private long index;

    @Test
    void shouldFindTheFlowOfTheDayInItsTables() throws IOException {
        final Path orders = folder.resolve("orders.csv");
        final Path trades = folder.resolve("trades.csv");
        writeTables(orders, trades);

        final Path flow = folder.resolve("flow.csv");
        final Importer importer =
                new ChinaImporter(ChinaExchange.SHANGHAI, orders, trades, Set.of(), LocalDate.of(2023, 2, 7));
        final FlowImport.Summary summary =
                new FlowImport(importer, orders, flow, (stage, done, total) -> {}).runAndVerify();

        assertEquals(new Verification(18_685, 18_685, 0, 0, 0, 0, null), summary.verification());
        assertEquals(List.of(), summary.counts().remarks);
        assertEquals(rows(ShanghaiDay.file("flow.csv.gz"), FLOW), rows(flow, FLOW));
    }

    private void writeTables(final Path ordersFile, final Path tradesFile) throws IOException {
        for (final String trade : rows(ShanghaiDay.file("trades.csv.gz"), TRADE)) {
            final String[] fields = trade.split(",");
            final String cause = fields[6].equals("N") ? fields[0] : fields[fields[6].equals("B") ? 4 : 5];
            tradesByCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(fields);
        }
        try (CsvFile orders = new CsvFile(
                        ordersFile, "BizIndex,SecurityID,OrderTime,OrdType,OrderNo,OrderPrice,Balance,OrderBSFlag");
                CsvFile trades = new CsvFile(
                        tradesFile,
                        "BizIndex,SecurityID,TradeTime,TradePrice,TradeQty,TradeBuyNo,TradeSellNo,TradeBSFlag")) {
            for (final String row : rows(ShanghaiDay.file("flow.csv.gz"), FLOW)) {
                final String[] fields = row.split(",", -1);
                final String id = fields[3];
                switch (fields[1]) {
                    case "NEW" -> {
                        openQty.put(id, Long.parseLong(fields[7]));
                        write(trades, id);
                        if (openQty.get(id) > 0) {
                            write(orders, fields, "A", fields[6], fields[4]);
                        }
                    }
                    case "CANCEL" -> write(orders, fields, "D", "0", "B");
                    case "UNCROSS" -> write(trades, fields[0]);
                    default -> {}
                }
            }
        }
    }

    /** Writes the trades that an order or an uncross caused. */
    private void write(final CsvFile trades, final String cause) {
        for (final String[] trade : tradesByCause.getOrDefault(cause, List.of())) {
            openQty.merge(trade[4], -Long.parseLong(trade[3]), Long::sum);
            openQty.merge(trade[5], -Long.parseLong(trade[3]), Long::sum);
            trades.number(++index)
                    .text(trade[1])
                    .text(clock(trade[0]))
                    .text(trade[2])
                    .text(trade[3]);
            trades.text(trade[4]).text(trade[5]).text(trade[6]).endRow();
        }
    }

    private void write(
            final CsvFile orders, final String[] row, final String type, final String price, final String side) {
        orders.number(++index)
                .text(row[2])
                .text(clock(row[0]))
                .text(type)
                .text(row[3])
                .text(price);
        orders.number(openQty.get(row[3])).text(side).endRow();
    }

    private static String clock(final String timeNs) {
        return Instant.ofEpochSecond(0, Long.parseLong(timeNs))
                .atZone(ZoneId.of("Asia/Shanghai"))
                .toLocalTime()
                .toString();
    }

    private static List<String> rows(final Path file, final List<String> columns) throws IOException {
        final List<String> rows = new ArrayList<>();
        try (CsvRows csv = CsvRows.open(file)) {
            csv.readHeaderWith(columns, columns);
            while (csv.next()) {
                final StringBuilder row = new StringBuilder();
                for (int column = 0; column < columns.size(); column++) {
                    row.append(column == 0 ? "" : ",").append(csv.text(column));
                }
                rows.add(row.toString());
            }
        }
        return rows;
    }
}
