package org.tallystick.flow.run;

import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.flow.CsvFile;

/** Writes {@code book.csv}: the orders that rest at the end. */
final class BookFile {
    private BookFile() {}

    /** Bids from the best price down, then asks from the best up, each price by priority. */
    static void write(Path folder, MarketReplica market) throws IOException {
        try (CsvFile csv =
                new CsvFile(folder.resolve("book.csv"), "symbol,side,price,cl_ord_id,open_qty,displayed_qty")) {
            for (ReplicaBook book : market.books()) {
                writeOrders(csv, book, "B", book.bidsFromBest());
                writeOrders(csv, book, "S", book.asksFromBest());
            }
        }
    }

    private static void writeOrders(CsvFile csv, ReplicaBook book, String side, Iterable<ReplicaLevel> levels) {
        for (ReplicaLevel level : levels) {
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                csv.userText(book.symbol())
                        .text(side)
                        .decimal(order.price(), book.priceDecimals())
                        .number(order.clOrdId())
                        .decimal(order.leavesQty(), book.qtyDecimals())
                        .decimal(order.displayedQty(), book.qtyDecimals())
                        .endRow();
            }
        }
    }
}
