package org.tallystick.archive.segment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.IoUtil;
import org.agrona.io.ExpandableDirectBufferOutputStream;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.NativeLibraries;

/** Writes one segment after another into new directories below a scratch directory. One thread at a time. */
public final class SegmentWriter implements AutoCloseable {
    /** A page of the newest rows decodes a whole row group, and a search through all rows pays for each group. */
    private static final int GROUP_ROWS = 1 << 15;

    private final Path scratch;
    private final ColumnEncoder encoder;
    private final ExpandableDirectBufferOutputStream buffer =
            new ExpandableDirectBufferOutputStream(new ExpandableArrayBuffer());
    private final Map<ExportTable, TableRows> pending = new EnumMap<>(ExportTable.class);
    private final Map<ExportTable, ParquetWriter> files = new EnumMap<>(ExportTable.class);
    private Path directory;

    /** Chooses rows by their table and event. */
    @FunctionalInterface
    public interface RowFilter {
        RowFilter ALL = (table, seq) -> true;

        boolean keeps(ExportTable table, long seq);

        /** Keeps what a history that ends with an event lacks. A sample of books comes with the transaction after its event. */
        static RowFilter after(long lastSeq) {
            return (table, seq) -> seq > lastSeq || seq == lastSeq && !table.isOfEvents();
        }
    }

    public SegmentWriter(Path scratch) {
        this.scratch = scratch;
        try {
            encoder = new ColumnEncoder();
        } catch (LinkageError e) {
            throw new ExportException(NativeLibraries.problem("zstd", e), new IOException(e));
        }
    }

    /** Adds rows to the present segment. After an {@link UncheckedIOException}, the writer can only be closed. */
    public void add(TableRows rows, RowFilter filter) {
        long[] seqs = rows.numbers(0);
        for (int first = 0; first < rows.count(); first++) {
            int end = first;
            while (end < rows.count() && filter.keeps(rows.table(), seqs[end])) {
                end++;
            }
            while (first < end) {
                first += add(rows, first, end);
            }
        }
    }

    /** Returns how many of the rows fitted into the row group. */
    private int add(TableRows rows, int first, int end) {
        TableRows group = pending.computeIfAbsent(rows.table(), TableRows::new);
        int count = Math.min(end - first, GROUP_ROWS - group.count());
        group.addAll(rows, first, first + count);
        if (group.count() == GROUP_ROWS) {
            try {
                // One large sync at the end would hold up that of a node's log on the same disk.
                write(group).force();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return count;
    }

    private ParquetWriter write(TableRows group) throws IOException {
        ParquetWriter file = file(group.table());
        file.writeRowGroup(group, encoder);
        group.clear();
        return file;
    }

    private ParquetWriter file(ExportTable table) throws IOException {
        ParquetWriter file = files.get(table);
        if (file == null) {
            file = new ParquetWriter(directory().resolve(Segment.fileName(table)), table, buffer);
            files.put(table, file);
        }
        return file;
    }

    private Path directory() throws IOException {
        if (directory == null) {
            directory = Files.createDirectory(
                    scratch.resolve(Long.toUnsignedString(System.nanoTime(), Character.MAX_RADIX)));
        }
        return directory;
    }

    /** Ends the present segment, which is not forced to the disk yet. */
    public Segment finish(long firstSeq, long lastSeq) throws IOException {
        for (TableRows group : pending.values()) {
            if (group.count() > 0) {
                write(group);
            }
        }
        // A merge or a burst grows the arrays to a whole row group.
        pending.clear();
        Map<String, TableFile> written = new TreeMap<>();
        for (Map.Entry<ExportTable, ParquetWriter> file : files.entrySet()) {
            written.put(file.getKey().tableName(), file.getValue().finish());
        }
        Segment segment = Segment.of(directory(), firstSeq, lastSeq, written);
        files.clear();
        directory = null;
        return segment;
    }

    /** {@return a segment in which every table has a file without rows} */
    public Segment empty() throws IOException {
        for (ExportTable table : ExportTable.values()) {
            file(table);
        }
        return finish(1, 0);
    }

    /** {@return a new segment with those rows of others that a filter keeps} The present segment must be empty. */
    public Segment merge(List<Segment> segments, RowFilter filter, long firstSeq, long lastSeq) throws IOException {
        try {
            for (Segment segment : segments) {
                segment.tables().forEach(table -> segment.read(table, rows -> add(rows, filter)));
            }
        } catch (DamagedSegmentException e) {
            abandon();
            throw e;
        }
        return finish(firstSeq, lastSeq);
    }

    private void abandon() {
        CloseHelper.quietCloseAll(files.values());
        files.clear();
        pending.clear();
        if (directory != null) {
            IoUtil.delete(directory.toFile(), true);
            directory = null;
        }
    }

    @Override
    public void close() {
        abandon();
        encoder.close();
    }
}
