package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.imports.MboImporter.PriceFormat;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.testing.Fuzzing;

/** Any bytes as recorded market data. {@code scripts/fuzz.sh} searches on. */
class ImportersFuzzTest {
    static final int ROUNDS = 30;

    private static final LocalDate DATE = LocalDate.of(2019, 1, 30);
    private static final ZoneId ZONE = ZoneId.of("America/New_York");
    /** Between the message file and the orderbook file. */
    private static final byte SEPARATOR = '#';

    @Test
    void shouldImportOrRefuseChangedSamples() {
        Fuzzing.mutate(ROUNDS, lobster(), this::shouldImportOrRefuseAnyLobsterFile);
        Fuzzing.mutate(ROUNDS, itch(), this::shouldImportOrRefuseAnyItchFile);
        Fuzzing.mutate(ROUNDS, mbo(), this::shouldImportOrRefuseAnyMboFile);
        Fuzzing.mutate(ROUNDS, dbn(), this::shouldImportOrRefuseAnyDbnFile);
        Fuzzing.mutate(ROUNDS, coinbase(), this::shouldImportOrRefuseAnyCoinbaseLog);
    }

    @Test
    void shouldImportOrRefuseChangedCryptoSamples() {
        Fuzzing.mutate(ROUNDS, crypto(), this::shouldImportOrRefuseAnyFileOfACryptoVenue);
        Fuzzing.mutate(ROUNDS, trades(), this::shouldImportOrRefuseAnyTradesOfPriceLevels);
        Fuzzing.mutate(ROUNDS, tickers(), this::shouldImportOrRefuseAnyMarksAndFunding);
    }

    static Stream<byte[]> lobster() {
        return Stream.of("""
                        34200.004241176,1,11,100,5853300,1
                        34200.005,1,12,50,5854000,-1
                        34201.5,2,11,40,5853300,1
                        34202,4,12,50,5854000,-1
                        34203,5,0,7,5853650,1
                        34204,3,13,20,5854000,-1
                        34205,6,-1,1000,5853500,-1
                        34206,7,0,0,-1,-1
                        34207,7,0,0,0,-1
                        34208,1,14,5,5853400,1
                        34209,7,0,0,1,-1
                        #5854000,100,5853300,140,9999999999,0,-9999999999,0
                        """, "1,4,1,1,1,1,0\n#1,1,2,1\n").map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("lobster")
    @FuzzTest
    void shouldImportOrRefuseAnyLobsterFile(final byte[] bytes) throws IOException {
        int messages = 0;
        while (messages < bytes.length && bytes[messages] != SEPARATOR) {
            messages++;
        }
        final boolean hasOrderbook = messages < bytes.length;
        final Path source = Fuzzing.file("lobster", Arrays.copyOf(bytes, messages));
        final Path orderbook =
                hasOrderbook ? Fuzzing.file("orderbook", Arrays.copyOfRange(bytes, messages + 1, bytes.length)) : null;
        importOrRefuse(new LobsterImporter(source, orderbook, "AAPL", DATE, ZONE), source);
    }

    static Stream<byte[]> itch() {
        return Stream.of(
                new ItchFile()
                        .system('O')
                        .directory(1, "A")
                        .action(1, "A", 'T')
                        .add(1, 1, 'B', 100, "A", 10_000)
                        .addAttributed(1, 2, 'S', 200, "A", 11_000)
                        .executed(1, 1, 50)
                        .executedAt(1, 2, 20, 'Y', 10_500)
                        .cancel(1, 2, 30)
                        .replace(1, 2, 3, 150, 11_000)
                        .action(1, "A", 'H')
                        .action(1, "A", 'Q')
                        .add(2, 9, 'B', 7, "B", 1)
                        .hiddenTrade(1, "A", 10, 10_500)
                        .cross(1, "A", 1000, 10_000)
                        .broken(1)
                        .delete(1, 3)
                        .raw(new byte[0], 0)
                        .bytes(),
                new ItchFile().add(1, 1, 'B', 100, "A", 10_000).bytes());
    }

    @MethodSource("itch")
    @FuzzTest
    void shouldImportOrRefuseAnyItchFile(final byte[] bytes) throws IOException {
        final Path source = Fuzzing.file("itch", bytes);
        importOrRefuse(new ItchImporter(source, Set.of(), DATE, ZONE), source);
    }

    static Stream<byte[]> mbo() {
        final String rows = """
                ts_recv,ts_event,publisher_id,instrument_id,action,side,price,size,order_id,flags,symbol
                9,1,1,7,A,B,1.50,10,1,0,ABC
                9,2,1,7,A,A,1.75,10,2,0,ABC
                9,2,1,7,T,A,1.50,4,0,0,ABC
                9,2,1,7,F,B,1.50,4,1,0,ABC
                9,2,1,7,C,B,1.50,4,1,0,ABC
                9,2023-02-07T14:30:00.000000005Z,1,7,M,B,1.25,6,1,0,ABC
                9,3,1,7,M,A,1.75,5,2,0,
                0,0,0,0, , ,0,0,0,0,
                9,3,1,7,A,A,1.25,2,3,128,ABC
                9,4,1,7,T,N,1.25,3,0,0,ABC
                9,4,1,7,F,N,1.25,3,1,0,ABC
                9,4,1,7,F,N,1.25,2,3,0,ABC
                9,4,1,7,F,N,1.25,1,4,128,ABC
                9,4,1,7,N,N,,0,0,0,ABC
                9,5,1,7,R,N,,0,0,0,ABC
                """;
        return Stream.of(
                        rows,
                        rows.replace("1.25", "1250000000")
                                .replace("1.50", "1500000000")
                                .replace("1.75", "1750000000"))
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("mbo")
    @FuzzTest
    void shouldImportOrRefuseAnyMboFile(final byte[] bytes) throws IOException {
        final Path source = Fuzzing.file("mbo", bytes);
        importOrRefuse(new MboImporter(source, Set.of(), PriceFormat.AUTO, 9), source);
    }

    static Stream<byte[]> dbn() {
        final long price = 1_500_000_000;
        return Stream.of(1, 2, 3)
                .map(version -> DbnFile.of(version, version == 3 ? DbnFile.NO_SCHEMA : 0)
                        .other(version == 3 ? 'A' : 0x17, 80)
                        .symbolMapping(9, "ABC")
                        .status(1)
                        .order('A', 'B', price, 10, 1)
                        .order('F', 'B', price, 4, 1)
                        .order('C', 'B', price, 4, 1)
                        .order('M', 'A', price, 6, 1, 40, 9, DbnFile.NOON, 3)
                        .order('A', 'A', price, 6, 1, 194, 9, DbnFile.NOON, 3)
                        .other(0x17, 80)
                        .order('R', 'N', DbnFile.UNDEFINED, 0, 0)
                        .bytes());
    }

    @MethodSource("dbn")
    @FuzzTest
    void shouldImportOrRefuseAnyDbnFile(final byte[] bytes) throws IOException {
        final Path source = Fuzzing.file("dbn", bytes);
        importOrRefuse(new MboImporter(source, Set.of(), PriceFormat.AUTO, 9), source);
    }

    static Stream<byte[]> coinbase() {
        final String log = """
                9 {"type":"open","product_id":"A-B","sequence":5,"time":"2023-03-28T23:24:03.185394Z","order_id":"%1$s",\
                "side":"sell","price":"1.50","remaining_size":"2"}
                {"type":"change","product_id":"A-B","sequence":6,"time":"2023-03-28T23:24:03Z","order_id":"%1$s",\
                "old_size":"2","new_size":"3.5","new_price":"1.25"}
                {"data":{"type":"match","product_id":"A-B","sequence":7,"time":"2023-03-28T23:24:04Z","maker_order_id":"%1$s",\
                "price":"1.25","size":"0.5"}}
                {"type":"full_snapshot","product_id":"A-B","sequence":4,"bids":[["1","2","%2$s"]],"asks":[]}
                reconnected to "A-B"
                B A-B {"sequence":9,"bids":[["1","1","%2$s"]],"asks":[]}
                {'type':'noop','product_id':'A-B','sequence':11,'time':'2023-03-28T23:24:05Z','x': None} at 12
                {"type":"level3","schema":{"noop":["type","product_id","sequence","time"]}}
                ["done","A-B","8","%1$s","2023-03-28T23:24:04+01:00"]
                #{"sequence":5,"bids":[["1","2","%2$s"]],"asks":[["1.5","2","%1$s"]]}
                """;
        final String id = "12aca6e0-7400-418a-9e59-c0020a3bf8cc";
        final String lines = String.format(log, id, id.replace('1', '2'));
        return Stream.of(
                        lines,
                        lines.substring(0, lines.indexOf('#')),
                        "[" + lines.replace("}\n", "},").replace("9 ", ""))
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("coinbase")
    @FuzzTest
    void shouldImportOrRefuseAnyCoinbaseLog(final byte[] bytes) throws IOException {
        int log = 0;
        while (log < bytes.length && bytes[log] != SEPARATOR) {
            log++;
        }
        final Path source = Fuzzing.file("coinbase", Arrays.copyOf(bytes, log));
        final Path orderbook =
                log < bytes.length ? Fuzzing.file("book", Arrays.copyOfRange(bytes, log + 1, bytes.length)) : null;
        importOrRefuse(new CoinbaseImporter(source, orderbook, Set.of()), source);
    }

    static Stream<byte[]> crypto() {
        return Stream.of(
                        CryptoImporterTest.TARDIS,
                        CryptoImporterTest.TARDIS_BOOKS,
                        CryptoImporterTest.BINANCE + (char) SEPARATOR + CryptoImporterTest.BINANCE,
                        CryptoImporterTest.BINANCE_LOG,
                        PriceLevelsTest.LOG.replace("1767607200000", "2147483648"),
                        PriceLevelsTest.LOG,
                        CryptoImporterTest.BITSTAMP,
                        CryptoImporterTest.BITSTAMP_LOG)
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("crypto")
    @FuzzTest
    void shouldImportOrRefuseAnyFileOfACryptoVenue(final byte[] bytes) throws IOException {
        int end = 0;
        while (end < bytes.length && bytes[end] != SEPARATOR) {
            end++;
        }
        final Path source = Fuzzing.file("crypto", Arrays.copyOf(bytes, end));
        final Path snapshots =
                end < bytes.length ? Fuzzing.file("snap", Arrays.copyOfRange(bytes, end + 1, bytes.length)) : null;
        for (final CryptoFormat format : CryptoFormat.values()) {
            final Path books = format == CryptoFormat.BINANCE ? snapshots : null;
            importOrRefuse(new CryptoImporter(format, source, books, Set.of(), null), source);
        }
    }

    static Stream<byte[]> trades() {
        return Stream.of(
                        PriceLevelsTest.TRADES,
                        PriceLevelsTest.LOG,
                        "7,100,3,1,2,1767607200005,True,True\n",
                        "exchange,symbol,timestamp,id,side,price,amount\nvenue,COIN,1704067200500000,a,buy,100.5,31\n")
                .map(Imported::bytes);
    }

    @MethodSource("trades")
    @FuzzTest
    void shouldImportOrRefuseAnyTradesOfPriceLevels(final byte[] bytes) throws IOException {
        final Path trades = Fuzzing.file("tape", bytes);
        final ImportTerms terms = ImportTerms.parse(List.of("0.25"), List.of("0.5"), List.of("50"), List.of("USD"));
        final Path log = Fuzzing.file("log", Imported.bytes(PriceLevelsTest.LOG));
        final Path table = Fuzzing.file("table", Imported.bytes(CryptoImporterTest.TARDIS));
        importOrRefuse(new CryptoImporter(CryptoFormat.BINANCE, log, null, Set.of(), null).withTrades(trades), log);
        importOrRefuse(
                new CryptoImporter(CryptoFormat.TARDIS, table, null, Set.of(), null)
                        .withTrades(trades)
                        .withTerms(terms),
                table);
    }

    static Stream<byte[]> tickers() {
        return PerpetualsTest.samples().map(Imported::bytes);
    }

    @MethodSource("tickers")
    @FuzzTest
    void shouldImportOrRefuseAnyMarksAndFunding(final byte[] bytes) throws IOException {
        final Path file = Fuzzing.file("ticker", bytes);
        final Path levels = Fuzzing.file("levels", Imported.bytes(PerpetualsTest.LEVELS));
        for (final Recorded.Kind kind : List.of(Recorded.Kind.MARK, Recorded.Kind.FUNDING)) {
            importOrRefuse(
                    new CryptoImporter(CryptoFormat.TARDIS, levels, null, Set.of(), null).with(kind, file), levels);
        }
        importOrRefuse(new CryptoImporter(CryptoFormat.BINANCE, file, null, Set.of(), null), file);
    }

    /** A file of each kind, also compressed and in UTF-16. */
    static Stream<byte[]> files() throws IOException {
        final byte[] table = mbo().findFirst().orElseThrow();
        final ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        final ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (GZIPOutputStream toGzip = new GZIPOutputStream(gzip);
                ZipOutputStream toZip = new ZipOutputStream(zip)) {
            toGzip.write(table);
            toZip.putNextEntry(new ZipEntry("table.csv"));
            toZip.write(table);
        }
        final byte[] wide = new String(table, StandardCharsets.UTF_8)
                .replace(',', ';')
                .replace('.', ',')
                .getBytes(StandardCharsets.UTF_16);
        final Stream<byte[]> packed = Stream.of(gzip.toByteArray(), zip.toByteArray(), Zstd.compress(table), wide);
        return Stream.of(packed, lobster(), itch(), dbn(), coinbase(), crypto(), ChinaImporterFuzzTest.tables())
                .flatMap(files -> files);
    }

    @MethodSource("files")
    @FuzzTest
    void shouldNameOrRefuseAnyFile(final byte[] bytes) throws IOException {
        final Path file = Fuzzing.file("any", bytes);
        try {
            FileCheck.of(file, null, FlowProtection.NONE, FlowRun.ANY_RULES, (stage, done, total) -> {});
        } catch (final IOException e) {
            assertTrue(e.getMessage().startsWith(file.toString()), e.getMessage());
            Fuzzing.assertNamesCause(e, file);
        }
    }

    /** The input is refused in one line, with nothing left behind, or it becomes a flow that can be read to its end. */
    static void importOrRefuse(final Importer importer, final Path source) throws IOException {
        final Path flow = Fuzzing.path(source.getFileName() + "-imported.csv");
        final FlowImport.Summary summary;
        try {
            summary = new FlowImport(importer, source, flow, (stage, done, total) -> {}).run();
        } catch (final IOException e) {
            Fuzzing.assertNamesCause(e, source.getParent());
            assertTrue(e.getMessage().startsWith(source.getParent().toString()), e.getMessage());
            assertFalse(Files.exists(flow), e.getMessage());
            return;
        }
        final Instruments instruments = InstrumentsFile.read(InstrumentsFile.beside(flow));
        assertEquals(summary.instrumentCount(), instruments.count());
        final FlowRow row = new FlowRow();
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            while (reader.read(row)) {
                assertTrue(row.timeNs >= 0);
                final InstrumentSpec spec = instruments.get(row.instrument);
                assertTrue(row.price == FlowRow.ABSENT || row.price % spec.tickSize() == 0, "on the tick");
                assertTrue(row.qty == FlowRow.ABSENT || row.qty % spec.lotSize() == 0, "in whole lots");
            }
            assertEquals(summary.counts().rows(), reader.rowsRead());
        }
    }
}
