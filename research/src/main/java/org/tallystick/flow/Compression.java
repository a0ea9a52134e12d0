package org.tallystick.flow;

import static org.apache.commons.compress.compressors.CompressorStreamFactory.BZIP2;
import static org.apache.commons.compress.compressors.CompressorStreamFactory.GZIP;
import static org.apache.commons.compress.compressors.CompressorStreamFactory.LZ4_FRAMED;
import static org.apache.commons.compress.compressors.CompressorStreamFactory.XZ;
import static org.apache.commons.compress.compressors.CompressorStreamFactory.ZSTANDARD;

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
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.tallystick.base.NativeLibraries;

/** Recognizes a compressed file by its first bytes, and unpacks all its members. */
final class Compression {
    static final String NONE = "";

    private static final String ZIP = "zip";

    /** The marks of the library's other formats are so short that a text may begin with one. */
    private static final Set<String> FORMATS = Set.of(GZIP, BZIP2, XZ, LZ4_FRAMED, ZSTANDARD);

    private static final int ZSTD_MAX_WINDOW_LOG = 31;
    private static final int MAX_MEMORY_KIB = 256 * 1024;
    private static final String WORKBOOK_ENTRY = "[Content_Types].xml";

    private Compression() {}

    /** The name of a stream's format, or {@link #NONE}. Leaves the stream where it was. */
    static String of(BufferedInputStream in) throws IOException {
        in.mark(Integer.BYTES);
        byte[] start = in.readNBytes(Integer.BYTES);
        in.reset();
        try {
            String format = CompressorStreamFactory.detect(in);
            return FORMATS.contains(format) ? format : NONE;
        } catch (CompressorException e) {
            return ZipArchiveInputStream.matches(start, start.length) ? ZIP : NONE;
        }
    }

    /** What stands in front of a text's other properties. */
    static String text(String format) {
        return NONE.equals(format) ? "" : (GZIP.equals(format) ? "gzip" : format) + ", ";
    }

    /** Commons Compress neither reads zstd with a long window nor verifies the checksum in a zip archive. */
    static InputStream unpacked(String format, InputStream in, Path path) throws IOException {
        try {
            return switch (format) {
                case NONE -> in;
                case ZSTANDARD -> new ZstdInputStream(in).setLongMax(ZSTD_MAX_WINDOW_LOG);
                case ZIP -> onlyFile(in, path);
                default -> new CompressorStreamFactory(true, MAX_MEMORY_KIB).createCompressorInputStream(format, in);
            };
        } catch (CompressorException e) {
            throw e.getCause() instanceof IOException cause ? cause : e;
        } catch (LinkageError e) {
            throw new IOException(NativeLibraries.problem(format, e), e);
        } catch (IllegalArgumentException e) {
            throw new IOException("a name in it cannot be read", e);
        }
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
    static String problem(String format, IOException e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof CharConversionException || e instanceof UnsuitableFileException) {
            return message;
        }
        if (e instanceof EOFException || message.matches("(?i).*(truncated|(unexpected|premature) end).*")) {
            return "ends in the middle of its compressed data: it was cut off, perhaps by an interrupted download";
        }
        boolean isUnpacking = !NONE.equals(format) && !(e.getCause() instanceof LinkageError);
        return (isUnpacking ? "the compressed data is damaged (" : "cannot be read (") + message + ")";
    }
}
