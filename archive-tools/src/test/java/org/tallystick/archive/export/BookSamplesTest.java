package org.tallystick.archive.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** A book at any multiple of the interval is its last sample before. */
@Timeout(60)
@Tag("slow")
final class BookSamplesTest {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int DEPTH = 2;

    @TempDir
    private Path folder;

    @Test
    void shouldShowTheBooksAsTheyStood() throws SQLException {
        Path node = folder.resolve("node");
        RecordedMarket.record(node, 711, 1, 4_000);
        String store = "duckdb:" + folder.resolve("store.duckdb");
        new StoreExport(
                        RowStore.at(store),
                        new ExportOptions(ExportTable.OF_EVENTS, INTERVAL_NS, DEPTH),
                        JobProgress.NONE)
                .recorded(NodeFolder.open(node), Long.MAX_VALUE, () -> false);

        Map<Long, String> books = new BooksAtTimes().read(node);
        assertTrue(books.size() > 200, () -> books.size() + " times");
        try (Connection connection = DriverManager.getConnection("jdbc:" + store);
                PreparedStatement query =
                        connection.prepareStatement("SELECT b.instrument_id, side, level, price_units,"
                                + " qty_units, orders FROM book_levels b JOIN (SELECT instrument_id, max(sample_time_ns) AS last"
                                + " FROM book_levels WHERE sample_time_ns <= ? GROUP BY 1) l ON l.instrument_id ="
                                + " b.instrument_id AND l.last = b.sample_time_ns ORDER BY 1, 2, 3")) {
            for (Map.Entry<Long, String> expected : books.entrySet()) {
                query.setLong(1, expected.getKey());
                assertEquals(expected.getValue(), text(query), () -> "at " + expected.getKey());
            }
        }
    }

    private static String text(PreparedStatement query) throws SQLException {
        List<String> levels = new ArrayList<>();
        try (ResultSet row = query.executeQuery()) {
            while (row.next()) {
                levels.add(row.getInt(1) + " " + row.getString(2) + " " + row.getInt(3) + ": " + row.getString(4) + " "
                        + row.getLong(5) + " " + row.getInt(6));
            }
        }
        return String.join("\n", levels);
    }

    /** All books at the first multiple of the interval behind each transaction, from where on anything has rested. */
    private static final class BooksAtTimes implements EventHandler {
        private final MarketReplica market = new MarketReplica(true);
        private final Map<Long, String> books = new TreeMap<>();
        private long lastNs = -1;

        private Map<Long, String> read(Path node) {
            try (EventReader reader = new EventReader(NodeFolder.open(node), this)) {
                while (reader.next()) {
                    // To the end.
                }
            }
            return books;
        }

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            long multiple = (lastNs / INTERVAL_NS + 1) * INTERVAL_NS;
            boolean haveChanged =
                    market.books().size() == 2 && market.books().stream().allMatch(book -> book.changes() > 0);
            if (lastNs >= 0 && frame.engineTime() >= multiple && haveChanged) {
                List<String> levels = new ArrayList<>();
                // Both symbols are in the order of their instruments' numbers.
                for (ReplicaBook book : market.books()) {
                    side(levels, book.instrumentId() + " BUY ", book.bidsFromBest());
                    side(levels, book.instrumentId() + " SELL ", book.asksFromBest());
                }
                books.put(multiple, String.join("\n", levels));
            }
            lastNs = frame.engineTime();
        }

        private static void side(List<String> levels, String name, Iterable<ReplicaLevel> fromBest) {
            int number = 0;
            for (ReplicaLevel level : fromBest) {
                if (number == DEPTH) {
                    return;
                }
                levels.add(name + ++number + ": " + level.price() + " " + level.quantity() + " " + level.count());
            }
            if (number == 0) {
                levels.add(name + "1: null 0 0");
            }
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            market.onEvent(templateId, buffer, offset);
        }

        @Override
        public void onCommit(FrameHeaderDecoder frame) {
            market.onCommit();
        }
    }
}
