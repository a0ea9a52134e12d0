package org.tallystick.simulation.readers;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.feed.ExportFeeds;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.RowSink;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.codecs.schema.Names;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.venue.Dice;

/** An export with samples of books. However often it resumes, it must write the rows of one that never stopped. */
final class Export implements Reader {
    private static final ExportOptions OPTIONS =
            new ExportOptions(ExportTable.OF_EVENTS, TimeUnit.MINUTES.toNanos(1), 3);

    private final Source source;
    private Store store = new Store();
    private Store steady = new Store();
    private int restores;

    Export(Source source) {
        this.source = source;
    }

    @Override
    public void read(Dice dice) {
        try {
            store.follow();
        } catch (ContradictingNodesException | ExportException e) {
            source.onContradiction("export", restores, e);
            loseFolder();
            store.follow();
        }
        steady = restores == source.record.restores() ? steady : new Store();
        restores = source.record.restores();
    }

    @Override
    public void kill() {
        store.feed = null;
    }

    @Override
    public void loseFolder() {
        store = new Store();
    }

    @Override
    public void check(Dice dice) {
        steady.follow();
        steady.feed.flush();
        store.feed.flush();
        for (ExportTable table : ExportTable.values()) {
            Promise.READER_EQUALS_ENGINE.same(
                    "the table " + table.tableName(), steady.tables.get(table), store.tables.get(table));
        }
        Promise.READER_IS_WHOLE_OR_SAYS_SO.same(
                "the export's count of events", source.engine().eventSeq(), store.events);
    }

    /** Plays a database, and keeps only a digest of each table. */
    private final class Store implements RowSink {
        private final Map<ExportTable, Digest> tables = new EnumMap<>(ExportTable.class);
        private final Names owners = new Names();
        private Checkpoint ownersPlace = Checkpoint.START;
        private ExportCheckpoint checkpoint = ExportCheckpoint.START;
        private byte[] books;
        private long events;
        private ExportFeed feed;

        void follow() {
            if (feed == null) {
                feed = ExportFeeds.open(OPTIONS, storedOwners(), checkpoint, this, new SameThread())
                        .resume(books, notice -> Promise.READER_EQUALS_ENGINE.require(false, () -> notice));
            }
            source.record.read(feed.reached().place(), feed, true);
            if (feed.isRebuilding()) {
                feed.finish();
            }
        }

        /** A real store has them from its rows. */
        private Names storedOwners() {
            try (EventRecord.Cursor cursor = source.record
                    .events(true)
                    .read(
                            ownersPlace,
                            (seq, topic, templateId, buffer, offset, length) ->
                                    owners.follow(templateId, buffer, offset))) {
                while (cursor.nextSeq() <= checkpoint.lastSeq() && !cursor.isCaughtUp()) {
                    cursor.poll(checkpoint.lastSeq());
                }
                ownersPlace = cursor.checkpoint();
            }
            Names copy = new Names();
            copy.add(owners);
            return copy;
        }

        @Override
        public void write(RowBatch batch) {
            for (ExportTable table : OPTIONS.tables()) {
                TableRows rows = batch.rows(table);
                for (int row = 0; row < rows.count(); row++) {
                    tables.put(table, tables.getOrDefault(table, Digest.NONE).with(hashOf(rows, row)));
                }
                events += table == ExportTable.BOOK_LEVELS ? 0 : rows.count();
            }
            checkpoint = batch.checkpoint();
            books = batch.books() == null ? books : batch.books().array();
        }
    }

    private static long hashOf(TableRows rows, int row) {
        List<Column> columns = rows.table().columns();
        long hash = 0;
        for (int i = 0; i < columns.size(); i++) {
            hash = 31 * hash
                    + (columns.get(i).kind().isText()
                            ? Objects.hashCode(rows.text(row, i))
                            : Long.hashCode(rows.number(row, i)));
        }
        return hash;
    }
}
