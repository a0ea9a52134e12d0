package org.tallystick.archive.table;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Rows of whole transactions of the stream, and the place behind them. */
public final class RowBatch {
    private final Map<ExportTable, TableRows> rows = new EnumMap<>(ExportTable.class);
    private ExportCheckpoint checkpoint = ExportCheckpoint.START;
    private ByteBuffer books;

    /** Keeps the rows of these tables only. */
    public RowBatch(Set<ExportTable> tables) {
        tables.forEach(table -> rows.put(table, new TableRows(table)));
    }

    /** Rows of a table; null if they are not kept. */
    public TableRows rows(ExportTable table) {
        return rows.get(table);
    }

    public ExportCheckpoint checkpoint() {
        return checkpoint;
    }

    public long nextSeq() {
        return checkpoint.place().nextSeq();
    }

    /** The saved books at its checkpoint, which a store keeps for the next export; null if it has none. */
    public ByteBuffer books() {
        return books;
    }

    public void books(byte[] saved) {
        books = ByteBuffer.wrap(saved);
    }

    public void begin(ExportCheckpoint from) {
        books = null;
        rows.values().forEach(each -> each.truncate(0));
        commit(from);
    }

    /** A place between transactions, which all rows so far are before. */
    public void commit(ExportCheckpoint place) {
        checkpoint = place;
        rows.values().forEach(TableRows::commit);
    }

    /** Drops the rows once they are written, and the memory that a burst has taken. */
    public void release() {
        rows.replaceAll((table, kept) -> kept.hasGrown() ? new TableRows(table) : kept);
        rows.values().forEach(each -> each.truncate(0));
    }

    public void rollback() {
        rows.values().forEach(TableRows::rollback);
    }
}
