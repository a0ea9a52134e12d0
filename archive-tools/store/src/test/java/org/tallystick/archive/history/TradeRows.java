package org.tallystick.archive.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.EventStreamConfig.Checkpoint;

/** A stream in which every event is a trade, of one of seven instruments in turn. */
final class TradeRows {
    static final int INSTRUMENTS = 7;

    private TradeRows() {}

    static RowBatch batch(long afterSeq, int events) {
        RowBatch batch = new RowBatch(Set.of(ExportTable.TRADES));
        TableRows rows = batch.rows(ExportTable.TRADES);
        for (long seq = afterSeq + 1; seq <= afterSeq + events; seq++) {
            rows.begin();
            for (Column column : ExportTable.TRADES.columns()) {
                rows.number(
                        switch (column.name()) {
                            case "seq", "engine_time_ns", "trade_id" -> seq;
                            case "instrument_id" -> instrumentOf(seq);
                            default -> TableRows.ABSENT;
                        });
            }
            rows.end();
        }
        long lastSeq = afterSeq + events;
        batch.commit(new ExportCheckpoint(1, new Checkpoint(lastSeq, lastSeq + 1, lastSeq), lastSeq, lastSeq));
        return batch;
    }

    static int instrumentOf(long seq) {
        return 1 + (int) (seq % INSTRUMENTS);
    }

    static List<Long> upTo(long lastSeq) {
        return LongStream.rangeClosed(1, lastSeq).boxed().toList();
    }

    /** The events of all committed rows. */
    static List<Long> committed(HistoryFolder folder) {
        List<Long> seqs = new ArrayList<>();
        for (Segment segment : folder.state().segments()) {
            segment.read(ExportTable.TRADES, rows -> {
                for (int row = 0; row < rows.count(); row++) {
                    seqs.add(rows.number(row, 0));
                }
            });
        }
        return seqs;
    }

    /**
     * Commits to a history until it is killed, and prints the last event of each commit.
     *
     * @param arguments the gateways' directory
     */
    public static void main(String[] arguments) throws IOException {
        try (HistoryFolder folder = new HistoryFolder(Path.of(arguments[0]))) {
            long seq = folder.load().manifest().lastSeq();
            try (SegmentStore store = new SegmentStore(folder, SegmentStore.MEMORY_MB, System.err::println)) {
                for (int commit = 0; commit < 100_000; commit++) {
                    store.write(batch(seq, 3));
                    store.commit();
                    seq += 3;
                    System.out.println(seq);
                }
            }
        }
    }
}
