package org.tallystick.archive.segment;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.TableRows;
import org.tallystick.base.AtomicFile;

/**
 * The rows of a range of events: a directory with a Parquet file for each table that has any, and an index of these files.
 * It never changes. Whatever needs a damaged or missing file throws {@link DamagedSegmentException}.
 */
public final class Segment {
    public static final ObjectMapper JSON =
            JsonMapper.builder().disable(MapperFeature.AUTO_DETECT_IS_GETTERS).build();

    private static final String INDEX = "index.json";

    private final Path directory;
    private final Entry entry;

    /** By table, the attributes that its file had when it last matched its checksum. */
    private final Map<ExportTable, List<?>> verified;

    private volatile Map<String, TableFile> files;

    /**
     * A segment as a history lists it.
     *
     * @param name     of its directory
     * @param firstSeq no row is of an earlier event, except a sample of the books after the event before
     * @param checksum of its index
     */
    public record Entry(String name, long firstSeq, long lastSeq, List<String> tables, long checksum) {}

    public Segment(Path parent, Entry entry) {
        this(parent, entry, null, new ConcurrentHashMap<>());
    }

    private Segment(Path parent, Entry entry, Map<String, TableFile> files, Map<ExportTable, List<?>> verified) {
        directory = parent.resolve(entry.name);
        this.entry = entry;
        this.files = files;
        this.verified = verified;
    }

    /** Completes a directory whose Parquet files were just written. */
    static Segment of(Path directory, long firstSeq, long lastSeq, Map<String, TableFile> files) throws IOException {
        byte[] index = JSON.writeValueAsBytes(files);
        Files.write(directory.resolve(INDEX), index);
        Entry entry = new Entry(
                directory.getFileName().toString(), firstSeq, lastSeq, List.copyOf(files.keySet()), checksumOf(index));
        Segment segment = new Segment(directory.getParent(), entry, files, new ConcurrentHashMap<>());
        for (ExportTable table : segment.tables()) {
            segment.verified.put(table, attributesOf(segment.file(table)));
        }
        return segment;
    }

    public Entry entry() {
        return entry;
    }

    public Path directory() {
        return directory;
    }

    public long events() {
        return entry.lastSeq - entry.firstSeq + 1;
    }

    public List<ExportTable> tables() {
        return List.of(ExportTable.values()).stream().filter(this::has).toList();
    }

    public boolean has(ExportTable table) {
        return entry.tables.contains(table.tableName());
    }

    public Path file(ExportTable table) {
        return directory.resolve(fileName(table));
    }

    public static String fileName(ExportTable table) {
        return table.tableName() + ".parquet";
    }

    /** Whether a query needs its file of a table. */
    public boolean mayMatch(ExportTable table, Where where) {
        return entry.lastSeq >= where.firstSeq()
                && entry.firstSeq - (table.isOfEvents() ? 0 : 1) <= where.lastSeq()
                && has(table)
                && where.mayMatch().test(described(table).index());
    }

    public long rows(ExportTable table) {
        return described(table).rows();
    }

    private TableFile described(ExportTable table) {
        if (files == null) {
            Path index = directory.resolve(INDEX);
            try {
                files = JSON.readValue(checked(index, entry.checksum), new TypeReference<>() {});
            } catch (IOException e) {
                throw unreadable(index, e);
            }
        }
        return files.get(table.tableName());
    }

    /** Returns the file of a table. Its checksum is compared at its first use, and whenever it was changed. */
    public Path verifiedFile(ExportTable table) {
        Path file = file(table);
        try {
            List<?> attributes = attributesOf(file);
            if (!attributes.equals(verified.get(table))) {
                try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
                    in.transferTo(OutputStream.nullOutputStream());
                    compare(file, in.getChecksum().getValue(), described(table).checksum());
                }
                verified.put(table, attributes);
            }
            return file;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Makes the next use of each file compare its checksum: a failing disk changes no attribute. */
    public void distrust() {
        verified.clear();
    }

    private static List<?> attributesOf(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return List.of(attributes.size(), attributes.lastModifiedTime());
    }

    /** Passes on the rows of a table, a row group at a time. */
    public void read(ExportTable table, Consumer<TableRows> sink) {
        try {
            new ParquetReader(checked(file(table), described(table).checksum())).read(table, sink);
        } catch (IOException e) {
            throw unreadable(file(table), e);
        }
    }

    private static byte[] checked(Path file, long checksum) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        compare(file, checksumOf(bytes), checksum);
        return bytes;
    }

    private static void compare(Path file, long found, long written) {
        if (found != written) {
            throw new DamagedSegmentException(file, "is damaged", null);
        }
    }

    public static long checksumOf(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }

    private static DamagedSegmentException unreadable(Path file, IOException cause) {
        return new DamagedSegmentException(
                file, cause instanceof NoSuchFileException ? "is missing" : "cannot be read", cause);
    }

    /** Moves it so that its content and its new name survive a power cut. */
    public Segment moveForced(Path to) throws IOException {
        for (ExportTable table : tables()) {
            AtomicFile.force(file(table));
        }
        AtomicFile.force(directory.resolve(INDEX));
        AtomicFile.renameForced(directory, to);
        return new Segment(
                to.getParent(),
                new Entry(to.getFileName().toString(), entry.firstSeq, entry.lastSeq, entry.tables, entry.checksum),
                files,
                verified);
    }
}
