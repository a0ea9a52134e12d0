package org.tallystick.flow;

import com.github.luben.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.CharConversionException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.tallystick.base.NativeLibraries;

/** How a file is compressed, as its first bytes say. */
enum Compression {
    NONE(""),
    GZIP("gzip, "),
    ZSTD("zstd, "),
    ZIP("zip, ");

    private static final int ZSTD_MAX_WINDOW_LOG = 31;

    private static final String WORKBOOK_ENTRY = "[Content_Types].xml";

    private final String text;

    Compression(String text) {
        this.text = text;
    }

    /** What stands in front of a text's other properties. */
    String text() {
        return text;
    }

    static Compression of(BufferedInputStream in) throws IOException {
        in.mark(4);
        byte[] start = in.readNBytes(4);
        in.reset();
        int first = start.length < 4
                ? 0
                : (start[0] & 0xFF) << 24 | (start[1] & 0xFF) << 16 | (start[2] & 0xFF) << 8 | start[3] & 0xFF;
        if (start.length >= 2 && (start[0] & 0xFF) == 0x1F && (start[1] & 0xFF) == 0x8B) {
            return GZIP;
        }
        // A file may begin with a frame to pass over, which programs use for notes of their own.
        boolean isZstd = first == 0x28B52FFD || (first & 0xF0FFFFFF) == 0x502A4D18;
        return isZstd ? ZSTD : first == 0x504B0304 || first == 0x504B0506 ? ZIP : NONE;
    }

    BufferedInputStream unpacked(BufferedInputStream in, Path path) throws IOException {
        return switch (this) {
            case NONE -> in;
            case GZIP -> buffered(new GZIPInputStream(in, SourceFile.BUFFER_LENGTH));
            case ZSTD -> {
                try {
                    yield buffered(new ZstdInputStream(in).setLongMax(ZSTD_MAX_WINDOW_LOG));
                } catch (LinkageError e) {
                    throw new IOException(NativeLibraries.problem("zstd", e), e);
                }
            }
            case ZIP -> {
                try {
                    yield buffered(onlyFile(in, path));
                } catch (IllegalArgumentException e) {
                    throw new ZipException("a name in it cannot be read");
                }
            }
        };
    }

    private static BufferedInputStream buffered(InputStream in) {
        return new BufferedInputStream(in, SourceFile.BUFFER_LENGTH);
    }

    private static InputStream onlyFile(InputStream in, Path path) throws IOException {
        String wanted = Files.isRegularFile(path) ? onlyFile(path) : null;
        // Windows writes names in its own code page, unless it marks them as UTF-8.
        ZipInputStream zip = new ZipInputStream(in, StandardCharsets.ISO_8859_1);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (entry.getName().equals(WORKBOOK_ENTRY)) {
                throw new UnsuitableFileException(UnsuitableFileException.WORKBOOK);
            }
            if (wanted == null ? !entry.isDirectory() : entry.getName().equals(wanted)) {
                return zip;
            }
        }
        throw new ZipException("no file in it");
    }

    /**
     * Name of the one file in an archive, besides what a Mac adds for itself. Null if the list of files is missing, which stands at the
     * end: then the archive was cut off, and what is there of its first file is read.
     */
    private static String onlyFile(Path path) throws IOException {
        try (ZipFile zip = new ZipFile(path.toFile(), StandardCharsets.ISO_8859_1)) {
            List<String> names = zip.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .filter(name -> !name.startsWith("__MACOSX/") && !name.endsWith(".DS_Store"))
                    .toList();
            if (names.contains(WORKBOOK_ENTRY)) {
                throw new UnsuitableFileException(UnsuitableFileException.WORKBOOK);
            }
            if (names.contains("content.xml") && names.contains("mimetype")) {
                throw new UnsuitableFileException(
                        "is an OpenDocument file (.ods), not a CSV file: open it and save the sheet as CSV");
            }
            if (names.stream().anyMatch(name -> name.endsWith(".iwa"))) {
                throw new UnsuitableFileException(
                        "is a Numbers document, not a CSV file: open it and export it as CSV");
            }
            if (names.stream().anyMatch(name -> name.endsWith(".npy"))) {
                throw new UnsuitableFileException(UnsuitableFileException.NUMPY_ARRAYS);
            }
            if (names.size() != 1) {
                String some = String.join(", ", names.subList(0, Math.min(3, names.size())))
                        .replaceAll("\\p{Cc}", "?");
                throw new UnsuitableFileException("is a zip archive with " + names.size() + " files"
                        + (names.isEmpty() ? "" : " (" + some + (names.size() > 3 ? ", …)" : ")"))
                        + ", where one is expected: unpack it and name the file");
            }
            return names.get(0);
        } catch (ZipException e) {
            return null;
        }
    }

    /** Why a file cannot be read, in words for those who made or fetched it. */
    static String problem(IOException e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof CharConversionException) {
            return message;
        }
        boolean isCutOff = e instanceof EOFException
                || message.contains("Truncated source")
                || message.contains("Unexpected end")
                || message.contains("zip END header not found");
        if (isCutOff) {
            return "ends in the middle of its compressed data: it was cut off, perhaps by an interrupted download";
        }
        return e instanceof ZipException || e.getClass().getName().startsWith("com.github.luben")
                ? "the compressed data is damaged (" + message + ")"
                : "cannot be read (" + message + ")";
    }
}
