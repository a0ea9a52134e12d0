package org.tallystick.archive.table;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Rows of whole transactions of the stream, and the place behind them. */
public final class RowBatch {
    private final Map<ExportTable, TableRows> rows = new EnumMap<>(ExportTable.class);
    private final List<TableRows> changedTables = new ArrayList<>();
    private ExportCheckpoint checkpoint = ExportCheckpoint.START;
    private ByteBuffer books;

    /** Keeps the rows of these tables only. */
    public RowBatch(Set<ExportTable> tables) {
        tables.forEach(table -> rows.put(table, new TableRows(table, changedTables)));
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
        rows.values().forEach(TableRows::clear);
        commit(from);
    }

    /** A place between transactions, which all rows so far are before. */
    public void commit(ExportCheckpoint place) {
        checkpoint = place;
        changedTables.forEach(TableRows::commit);
        changedTables.clear();
    }

    /** Drops the rows once they are written, and the memory of a burst that is over. */
    public void release() {
        rows.replaceAll((table, kept) -> kept.isOversized() ? new TableRows(table, changedTables) : kept);
        rows.values().forEach(TableRows::clear);
    }

    public void rollback() {
        rows.values().forEach(TableRows::rollback);
    }
}
