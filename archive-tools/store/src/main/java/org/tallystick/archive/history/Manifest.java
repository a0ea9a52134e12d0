package org.tallystick.archive.history;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.tallystick.archive.segment.Segment;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.base.AtomicFile;

/**
 * All that a history has committed. Replacing its file is the commit.
 *
 * @param version    of the tables
 * @param id         stays the same while the history only grows, is merged, or loses old rows
 * @param booksStart where the samples of books begin, if that is later
 * @param books      the name of the file of saved books; null for none
 * @param segments   the oldest first
 */
@JsonIgnoreProperties("crc32c")
public record Manifest(
        int version,
        String id,
        ExportCheckpoint checkpoint,
        HistoryStart start,
        HistoryStart booksStart,
        String books,
        List<Segment.Entry> segments) {
    static final String FILE = "manifest.json";

    /** The file's first member, which covers all bytes after it. */
    private static final String CHECKSUM = "{\"crc32c\":\"%s\",";

    private static final int CHECKSUM_LENGTH = CHECKSUM.formatted("01234567").length();

    static Manifest begin(ExportCheckpoint checkpoint, HistoryStart start, HistoryStart booksStart) {
        return new Manifest(
                ExportTable.VERSION, UUID.randomUUID().toString(), checkpoint, start, booksStart, null, List.of());
    }

    static Manifest empty() {
        return begin(ExportCheckpoint.START, HistoryStart.WHOLE, HistoryStart.WHOLE);
    }

    public long lastSeq() {
        return checkpoint.lastSeq();
    }

    Manifest with(ExportCheckpoint next) {
        return new Manifest(version, id, next, start, booksStart, books, segments);
    }

    Manifest with(HistoryStart nextStart, HistoryStart nextBooksStart) {
        return new Manifest(version, id, checkpoint, nextStart, nextBooksStart, books, segments);
    }

    Manifest with(String nextBooks, List<Segment.Entry> nextSegments) {
        return new Manifest(ExportTable.VERSION, id, checkpoint, start, booksStart, nextBooks, nextSegments);
    }

    /** {@return null if the file is damaged} */
    static Manifest read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        if (text.length() < CHECKSUM_LENGTH || !text.equals(withChecksum(text.substring(CHECKSUM_LENGTH)))) {
            return null;
        }
        int version = Segment.JSON.readTree(text).get("version").asInt();
        if (version > ExportTable.VERSION) {
            throw new ExportException(file + " has tables of version " + version
                    + ", and this release those of version " + ExportTable.VERSION + ": use the release that wrote it");
        }
        return Segment.JSON.readValue(text, Manifest.class);
    }

    void write(Path file) throws IOException {
        AtomicFile.of(file, AtomicFile.DRAFT)
                .forced()
                .write(withChecksum(Segment.JSON.writeValueAsString(this).substring(1) + "\n"));
    }

    private static String withChecksum(String rest) {
        int checksum = (int) Segment.checksumOf(rest.getBytes(StandardCharsets.ISO_8859_1));
        return CHECKSUM.formatted(HexFormat.of().toHexDigits(checksum)) + rest;
    }
}
