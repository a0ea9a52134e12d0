package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** One table in the forms in which spreadsheets, programs and people save it. */
final class AnyTableTest {
    private static final List<String> COLUMNS = List.of("time", "name", "price", "qty");
    private static final List<String> REQUIRED = List.of("time", "price");
    private static final String CLEAN = """
            time,name,price,qty
            1718000000000000000,one,1810.05,1500
            1718000000000000001,two,-0.5,
            1718000000000000002,three,7.25,12
            """;

    @TempDir
    private Path folder;

    private static Arguments form(final String name, final UnaryOperator<String> change) {
        return Arguments.of(name, (ToBytes) text -> change.apply(text).getBytes(StandardCharsets.UTF_8));
    }

    private static Arguments bytes(final String name, final ToBytes change) {
        return Arguments.of(name, change);
    }

    /** What saving does to a text. */
    interface ToBytes {
        byte[] apply(String text) throws IOException;
    }

    static Stream<Arguments> forms() {
        return Stream.of(
                form("Windows line ends", text -> text.replace("\n", "\r\n")),
                form("old Mac line ends", text -> text.replace('\n', '\r')),
                form("no last line end", String::strip),
                form("byte-order mark", text -> '\uFEFF' + text),
                bytes("UTF-16 with mark", text -> ('\uFEFF' + text).getBytes(StandardCharsets.UTF_16LE)),
                bytes("UTF-16 big-endian with mark", text -> ('\uFEFF' + text).getBytes(StandardCharsets.UTF_16BE)),
                form("semicolons", text -> text.replace(',', ';')),
                form("tabs", text -> text.replace(',', '\t')),
                form("vertical bars", text -> text.replace(',', '|')),
                form(
                        "semicolons and decimal commas",
                        text -> text.replace(',', ';').replace('.', ',')),
                form(
                        "tabs, decimal commas and thousands",
                        text -> text.replace(',', '\t')
                                .replace("1810.05", "1.810,05")
                                .replace("7.25", "7,25")
                                .replace("-0.5", "-0,5")),
                form("thousands in quotes", text -> text.replace("1810.05", "\"1,810.05\"")),
                form("thousands with blanks", text -> text.replace("1810.05", "1 810.05")),
                form("decimal commas in quotes", text -> text.replaceAll("(-?\\d+)\\.(\\d+)", "\"$1,$2\"")),
                form("separator line", text -> "sep=;\n" + text.replace(',', ';')),
                form("title", text -> "Orders of the morning,,,\n,,,\n" + text),
                form("comments", text -> "# made by hand\n" + text.replace("\n17", "\n# a row, with a comma\n17")),
                form("empty lines", text -> "\n" + text.replace("\n", "\n\n") + "\n\n"),
                form("empty rows", text -> text + ",,,\n,,,\n"),
                form("empty columns", text -> text.replace("\n", ",,\n")),
                form(
                        "header twice",
                        text -> text.replace("\n1718000000000000002", "\ntime,name,price,qty\n1718000000000000002")),
                form(
                        "two files with byte-order marks",
                        text -> '\uFEFF'
                                + text.replace(
                                        "\n1718000000000000002", "\n\uFEFFtime,name,price,qty\n1718000000000000002")),
                form("short rows", text -> text.replace(",\n", "\n")),
                form(
                        "all in quotes",
                        text -> text.lines()
                                .map(line -> Arrays.stream(line.split(",", -1))
                                        .collect(Collectors.joining("\",\"", "\"", "\"\n")))
                                .collect(Collectors.joining())),
                form("blanks", text -> text.replace(",", " , ")),
                form("no-break spaces", text -> text.replace(",", "\u00a0,\u00a0")),
                form("capitals", text -> text.replace("time,name,price,qty", "TIME,Name,PRICE,Qty")),
                form("names with blanks", text -> text.replace("time,", "\" Time \",")),
                form(
                        "other order",
                        text -> text.lines()
                                .map(line -> line.split(",", -1))
                                .map(fields -> fields[3] + "," + fields[2] + "," + fields[1] + "," + fields[0] + "\n")
                                .collect(Collectors.joining())),
                form("index of pandas", text -> "," + text.replace("\n17", "\n0,17")),
                form("row names of R", text -> numbered(text.replace("-0.5,\n", "-0.5,NA\n"))),
                form("row names of R, nothing for missing values", AnyTableTest::numbered),
                form(
                        "blanks between the fields",
                        text -> text.replace("-0.5,\n", "-0.5,NA\n").replace(",", "  ")),
                form("dates", text -> text.replaceAll("171800000000000000(\\d)", "2024/6/10 6:13:20.00000000$1")),
                form(
                        "dates with the day first",
                        text -> text.replaceAll("171800000000000000(\\d)", "10.06.2024 06:13:20.00000000$1")),
                form("names as formulas", text -> text.replaceAll("(one|two|three)", "=\"$1\"")),
                form(
                        "floats of pandas",
                        text -> text.replace(",1500", ",1500.0").replace(",12\n", ",12.0\n")),
                form("missing values as words", text -> text.replace("-0.5,\n", "-0.5,NaN\n")),
                form("small numbers of pandas", text -> text.replace("-0.5", "-5e-1")),
                form(
                        "exponents with all digits",
                        text -> text.replace("1810.05", "1.81005E+03").replace(",1500", ",1.500E+03")),
                form("trailing zeros", text -> text.replace("7.25", "7.250000000")),
                form("leading plus", text -> text.replace("7.25", "+7.25")),
                form("typographic minus", text -> text.replace("-0.5", "\u22120.5")),
                bytes("gzip", AnyTableTest::gzip),
                bytes("gzip in two members", text -> join(gzip(text.substring(0, 50)), gzip(text.substring(50)))),
                bytes("zstd", text -> Zstd.compress(text.getBytes(StandardCharsets.UTF_8))),
                bytes("zip", text -> zip("a/table.csv", text)),
                bytes("zip of Windows", text -> zip("B\u00f6rse.csv", text)),
                bytes("zip of a Mac", text -> zip("table.csv", text, "__MACOSX/._table.csv", "x")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void shouldReadTheSame(final String name, final ToBytes form) throws IOException {
        assertEquals(rows(CLEAN.getBytes(StandardCharsets.UTF_8)), rows(form.apply(CLEAN)));
    }

    @Test
    void shouldReadNamesInWindowsEncoding() throws IOException {
        final byte[] bytes = CLEAN.replace("one", "Z\u00fcrich").getBytes(Charset.forName("windows-1252"));
        assertTrue(rows(bytes).get(0).contains("Z\u00fcrich"), "no Z\u00fcrich");
    }

    @Test
    void shouldReadQuotesInsideQuotesAndLinesInsideRows() throws IOException {
        final List<String> rows =
                rows(CLEAN.replace("one", "\"The \"\"first\"\",\nor so\"").getBytes(StandardCharsets.UTF_8));
        assertEquals("1718000000000000000|The \"first\",\nor so|181005|1500", rows.get(0));
        assertEquals(3, rows.size());
    }

    /** Each can mean two things, or has lost something. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\0', textBlock = """
                    7.25        | "1,810"        | "1,810" is not a price; it can be read with a decimal comma or as thousands
                    7.25        | 1.8E+12        | "1.8E+12" is not a price; a spreadsheet or program has shortened it
                    7.25        | 7.3e+00        | "7.3e+00" is not a price; a spreadsheet or program has shortened it
                    7.25        | 7,25           | row 3: 5 fields, but the header has 4; a number or text with a comma in it
                    7.25        | "7,25"         | "7,25" is not a price; it has a decimal comma, but other numbers
                    7.25        | #REF!          | "#REF!" is not a price; a spreadsheet wrote this
                    7.25        | "7.25          | row 3: a quote opens in this row and is never closed
                    7.25        | "7".25         | row 3: there is text after a closing quote
                    """)
    void shouldNameWhatIsAmbiguousOrLost(final String old, final String now, final String problem) {
        final boolean isOnly = now.equals("\"1,810\"");
        final String table = (isOnly ? CLEAN.replace("1810.05", "5").replace("-0.5", "6") : CLEAN).replace(old, now);
        final IOException fault = assertThrows(IOException.class, () -> rows(table.getBytes(StandardCharsets.UTF_8)));
        assertTrue(fault.getMessage().contains(problem), fault::getMessage);
    }

    /** Between semicolons, a point may stand for thousands. */
    @ParameterizedTest
    @CsvSource({"1.810, false", "0.810, true", "1.81, true", "1810.000, true", "1e+05, true", "1E+05, false"})
    void shouldReadANumberBetweenSemicolonsIfItIsClear(final String price, final boolean isClear) throws IOException {
        final byte[] table = ("time;price\n1;" + price + "\n").getBytes(StandardCharsets.UTF_8);
        if (isClear) {
            final long expected = new BigDecimal(price).movePointRight(2).longValueExact();
            assertEquals(List.of("1||" + expected + "|-1"), rows(table));
        } else {
            assertThrows(IOException.class, () -> rows(table));
        }
    }

    @Test
    void shouldTellWhereFilesWereJoinedWrongly() {
        final String other = "qty,price,name,time\n12,7.25,x,1718000000000000003\n";
        assertFault(CLEAN.strip() + CLEAN, " row 3: 7 fields, but the header has 4; two rows are in one line");
        assertFault(CLEAN + other, "; a second header row is here");
        assertFault(CLEAN.replaceAll("(.+)", "\"$1\""), " is one field in quotes, as if the table had one column");
        assertFault("[{\"time\":1}]", " is JSON, not CSV");
    }

    private void assertFault(final String table, final String problem) {
        final IOException fault = assertThrows(IOException.class, () -> rows(table.getBytes(StandardCharsets.UTF_8)));
        assertTrue(fault.getMessage().contains(problem), fault::getMessage);
    }

    @Test
    void shouldTellTheLineWhereRowsAndLinesCountApart() {
        final String table = "# title\n\n" + CLEAN.replace("7.25", "x");
        final IOException fault = assertThrows(IOException.class, () -> rows(table.getBytes(StandardCharsets.UTF_8)));
        assertTrue(fault.getMessage().contains(" row 3 (line 6), column price: \"x\""), fault::getMessage);
    }

    @Test
    void shouldTellAFileThatEndsInTheMiddleOfARow() {
        final String table = CLEAN.substring(0, CLEAN.length() - 9);
        final IOException fault = assertThrows(IOException.class, () -> rows(table.getBytes(StandardCharsets.UTF_8)));
        assertTrue(fault.getMessage().contains(" row 3: the file ends in the middle of it"), fault::getMessage);
    }

    @Test
    void shouldTellWhereACutArchiveEnds() throws IOException {
        final byte[] cut = Arrays.copyOf(zip("table.csv", CLEAN), 70);
        final IOException fault = assertThrows(IOException.class, () -> rows(cut));
        assertTrue(fault.getMessage().endsWith("download; the file ends after 70 bytes"), fault::getMessage);
    }

    @ParameterizedTest
    @CsvSource({"gz", "bzip2", "xz", "lz4-framed", "zstd"})
    void shouldReadAllMembersAndRejectACutOne(final String format) throws IOException {
        final byte[] first = compressed(format, CLEAN.substring(0, 50));
        final byte[] both = join(first, compressed(format, CLEAN.substring(50)));
        assertEquals(rows(CLEAN.getBytes(StandardCharsets.UTF_8)), rows(both));
        for (int length = 12; length < both.length; length++) {
            final byte[] cut = Arrays.copyOf(both, length);
            if (length != first.length) {
                final IOException fault = assertThrows(IOException.class, () -> rows(cut), "cut at " + length);
                assertTrue(fault.getMessage().contains("compressed data"), fault::getMessage);
            }
        }
    }

    private static byte[] compressed(final String format, final String text) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new CompressorStreamFactory().createCompressorOutputStream(format, bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void shouldNameOtherKindsOfFiles() throws IOException {
        assertKind("is an Excel workbook", zip("[Content_Types].xml", "x", "xl/workbook.xml", "x"));
        assertKind("is a zip archive with 2 files (a.csv, b.csv)", zip("a.csv", "x", "b.csv", "x"));
        assertKind("is an Excel workbook (.xls)", new byte[] {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0, 0});
        assertKind("is binary data, or UTF-16 without a byte-order mark", CLEAN.getBytes(StandardCharsets.UTF_16LE));
        assertKind("is a Parquet file", "PAR1....".getBytes(StandardCharsets.US_ASCII));
        assertKind("is compressed twice", gzip(gzip(CLEAN)));
        assertKind("is a tar archive", ("\1".repeat(257) + "ustar\0").getBytes(StandardCharsets.US_ASCII));
        assertKind("is a tar archive", ("\1".repeat(257) + "ustar  \0").getBytes(StandardCharsets.US_ASCII));
        assertKind("is a web page", "\n<!DOCTYPE html><html>".getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @CsvSource({
        "1718000000, 1718000000000000000",
        "1718000000.25, 1718000000250000000",
        "1718000000123, 1718000000123000000",
        "1718000000123.5, 1718000000123500000",
        "1718000000123456, 1718000000123456000",
        "1718000000123456789, 1718000000123456789",
        "1, 1",
        "2024-06-10T06:13:20Z, 1718000000000000000",
        "2024-06-10 06:13:20.000000001, 1718000000000000001",
        "2024-06-10T08:13:20.5+02:00, 1718000000500000000",
        "2024-06-10T08:13:20.5+02:00[Europe/Zurich], 1718000000500000000",
        "20240610-06:13:20.250, 1718000000250000000",
        "10.06.2024 06:13:20.5, 1718000000500000000",
        "Mon 10 Jun 2024 06:13:20 GMT, 1718000000000000000",
        "10-Sept-2024 6:13:20+02:00, 1725941600000000000",
        "2024/6/10 6:13 PM, 1718043180000000000",
        "2024/06/10 06:13, 1717999980000000000",
        "2024-06-10 06:13:20.123456789+00:00, 1718000000123456789"
    })
    void shouldReadTimesInTheirUnit(final String text, final long timeNs) throws IOException {
        final Path file = Files.writeString(folder.resolve("times.csv"), "time,price\n" + text + ",1\n");
        try (CsvRows rows = CsvRows.open(file)) {
            rows.readHeader(COLUMNS, REQUIRED);
            assertTrue(rows.next());
            assertEquals(timeNs, rows.time(0));
        }
    }

    private void assertKind(final String kind, final byte[] content) {
        final IOException fault = assertThrows(IOException.class, () -> rows(content));
        assertTrue(fault.getMessage().contains(": " + kind), fault::getMessage);
    }

    private List<String> rows(final byte[] content) throws IOException {
        final Path file = Files.write(folder.resolve("table.csv"), content);
        final List<String> rows = new ArrayList<>();
        try (CsvRows table = CsvRows.open(file)) {
            table.readHeader(COLUMNS, REQUIRED);
            while (table.next()) {
                final long price = table.decimal(2, 2);
                if (price < Long.MIN_VALUE + 1000) {
                    throw table.unexpected(2, "a price");
                }
                rows.add(table.time(0) + "|" + table.text(1) + "|" + price + "|" + table.wholeNumber(3));
            }
        }
        return rows;
    }

    /** The rows with their numbers in front, which the header does not name. */
    private static String numbered(final String text) {
        final String[] lines = text.split("\n");
        for (int i = 1; i < lines.length; i++) {
            lines[i] = "\"" + i + "\"," + lines[i];
        }
        return String.join("\n", lines) + "\n";
    }

    private static byte[] gzip(final String text) throws IOException {
        return gzip(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] gzip(final byte[] content) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] join(final byte[] one, final byte[] other) {
        final byte[] both = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }

    private static byte[] zip(final String... namesAndTexts) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, Charset.forName("IBM437"))) {
            for (int i = 0; i < namesAndTexts.length; i += 2) {
                zip.putNextEntry(new ZipEntry(namesAndTexts[i]));
                zip.write(namesAndTexts[i + 1].getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
