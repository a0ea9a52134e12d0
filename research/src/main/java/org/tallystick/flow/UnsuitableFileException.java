package org.tallystick.flow;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** A file of another kind than what is read; the message says which, and what to do with it. */
final class UnsuitableFileException extends IOException {
    static final String WORKBOOK = "is an Excel workbook, not a CSV file: open it and save the sheet as CSV UTF-8";
    static final String NUMPY_ARRAYS = "is a NumPy file, not a CSV file: export it with numpy.savetxt;"
            + " if it has events of hftbacktest, import the recording that they were made of";

    private static final long serialVersionUID = 1;
    private static final int LOOK = 512;
    private static final int TAR_MARK_AT = 257;

    /** The marks of POSIX and GNU tar. Without the zero byte, the word "mustard" could match. */
    private static final List<String> TAR_MARKS = List.of("ustar\0", "ustar  \0");

    /** Kinds of files by their first bytes. */
    private enum Kind {
        OLD_WORKBOOK(
                "d0cf11e0", "is an Excel workbook (.xls), not a CSV file: open it and save the sheet as CSV UTF-8"),
        SEVEN_ZIP("377abcaf271c", "is a 7z archive: unpack it and name the file that was in it"),
        RAR("526172211a07", "is a RAR archive: unpack it and name the file that was in it"),
        PARQUET("50415231", "is a Parquet file, not a CSV file: export it, in pandas with read_parquet and to_csv"),
        FEATHER(
                "4152524f5731",
                "is an Arrow file (Feather), not a CSV file: export it, in pandas with read_feather and to_csv"),
        FEATHER_1("4645413100", FEATHER.advice),
        ARROW_STREAM("ffffffff", "is an Arrow stream or other binary data, not a CSV file: export it as CSV"),
        AVRO("4f626a01", "is an Avro file, not a CSV file: export it as CSV"),
        PCAP(
                "d4c3b2a1",
                "is a network capture (pcap), which no importer reads; if it has ITCH 5.0, write its ITCH messages to a file, each after its length in two bytes"),
        PCAP_BIG_ENDIAN("a1b2c3d4", PCAP.advice),
        PCAP_NS("4d3cb2a1", PCAP.advice),
        PCAP_NS_BIG_ENDIAN("a1b23c4d", PCAP.advice),
        PCAP_NG("0a0d0d0a", PCAP.advice),
        HDF("894844460d0a1a0a", "is an HDF5 file, not a CSV file: export it, in pandas with read_hdf and to_csv"),
        PICKLE("8004", "is a Python pickle, not a CSV file: export it, in pandas with read_pickle and to_csv"),
        PICKLE_2("8002", PICKLE.advice),
        PICKLE_3("8003", PICKLE.advice),
        PICKLE_5("8005", PICKLE.advice),
        SQLITE("53514c69746520666f726d6174203300", "is an SQLite database, not a CSV file: export its table as CSV"),
        PDF("25504446", "is a PDF, not a CSV file"),
        NUMPY("934e554d5059", NUMPY_ARRAYS),
        MATLAB("4d41544c414220", "is a MATLAB file, not a CSV file: export it with writetable"),
        R("52445833", "is an R file, not a CSV file: export it with write.csv"),
        R_OBJECT("580a0000", "is an R file, not a CSV file: export it with write.csv"),
        GIT_LFS(
                "76657273696f6e2068747470733a2f2f6769742d6c6673",
                "only says where Git LFS keeps the file: fetch it with git lfs pull"),
        PACKED_TWICE("1f8b", "is compressed twice: unpack it with gunzip"),
        BZIP2_INSIDE("425a68", "is compressed twice: unpack it first"),
        XZ_INSIDE("fd377a585a00", BZIP2_INSIDE.advice),
        LZ4_INSIDE("04224d18", BZIP2_INSIDE.advice),
        DBN("44424e", "is a DBN file, not a CSV file: tally flow import --format mbo reads it");

        private final byte[] beginning;
        private final String advice;

        Kind(String beginning, String advice) {
            this.beginning = HexFormat.of().parseHex(beginning);
            this.advice = advice;
        }
    }

    UnsuitableFileException(String message) {
        super(message);
    }

    /** Refuses a stream that is no text; leaves it where it was. */
    static void check(InputStream in) throws IOException {
        in.mark(LOOK);
        byte[] start = in.readNBytes(LOOK);
        in.reset();
        for (Kind kind : Kind.values()) {
            int length = kind.beginning.length;
            if (start.length >= length && Arrays.equals(kind.beginning, 0, length, start, 0, length)) {
                throw new UnsuitableFileException(kind.advice);
            }
        }
        String head = new String(start, StandardCharsets.ISO_8859_1);
        if (TAR_MARKS.stream().anyMatch(mark -> head.startsWith(mark, TAR_MARK_AT))) {
            throw new UnsuitableFileException(
                    "is a tar archive: unpack it with tar -xf and name the file that was in it");
        }
        String text = head.stripLeading().toLowerCase(Locale.ROOT);
        if (text.startsWith("<!doctype html") || text.startsWith("<html")) {
            throw new UnsuitableFileException(
                    "is a web page, not a CSV file: the download gave an answer of the server");
        }
        if (text.startsWith("<?xml")) {
            throw new UnsuitableFileException("is XML, not a CSV file; a failed download also gives such a file");
        }
    }
}
