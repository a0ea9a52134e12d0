package org.tallystick.flow.imports;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.client.EventStreamException;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.imports.internal.ContractKind;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.FlowRun;

/** Says what a file is, how it is read, and what is wrong in it: a flow, its instruments, or recorded market data. */
public final class FileCheck {
    private static final int FIRST_ROWS = 5;

    private final Path file;
    private final FlowRun.Listener progress;
    private final Path scratch;
    private final FlowProtection protection;
    private final int rulesVersion;
    private final Remarks problems = new Remarks();
    private final Remarks warnings = new Remarks();

    /**
     * What was found.
     *
     * @param kind of file, for people
     * @param format to name to {@code tally flow import}; null if the file needs no import
     * @param form how it is written; empty for binary files
     * @param ignored columns that nothing is known of
     * @param firstRows as they were understood, as a flow or instruments file has them, its header in front
     * @param rows of the file, or of the flow that an import makes of it
     * @param beginNs time of the first row, and of the last one; 0 where there is none
     * @param problems the first ones, in the order of the file
     * @param problemCount how many there are
     * @param warnings the first ones: what depends on the market's state, or may be intended
     * @param warningCount how many there are
     */
    public record Finding(
            String kind,
            String format,
            String form,
            List<String> ignored,
            List<List<String>> firstRows,
            long rows,
            long beginNs,
            long endNs,
            List<String> problems,
            long problemCount,
            List<String> warnings,
            long warningCount) {}

    private FileCheck(Path file, FlowProtection protection, int rulesVersion, FlowRun.Listener progress, Path scratch) {
        this.rulesVersion = rulesVersion;
        this.protection = protection;
        this.file = file;
        this.progress = progress;
        this.scratch = scratch;
    }

    /** The same under a version of the rules. */
    public static Finding of(
            Path file, Path instruments, FlowProtection protection, int rulesVersion, FlowRun.Listener progress)
            throws IOException {
        Path scratch = Files.createTempDirectory("tally-check");
        try {
            return new FileCheck(file, protection, rulesVersion, progress, scratch).check(instruments);
        } finally {
            IoUtil.delete(scratch.toFile(), true);
        }
    }

    /**
     * Says what a file is that could not be read as this format, if it is of another known kind.
     *
     * @param format as {@code tally flow import} names it; null for a flow
     * @return a sentence that begins with the file's name
     */
    public static Optional<String> otherKind(Path file, String format) {
        return WrongFile.describe(file, format);
    }

    /**
     * Says what the file of an option such as {@code --trades} is, if an import failed because it is of another kind.
     *
     * @param file null if the option was not given
     */
    @InternalApi
    public static Optional<String> otherKind(Path file, String format, String option, FlowFormatException fault) {
        return Optional.ofNullable(file)
                .flatMap(given -> WrongFile.describe(given, format, option, fault.getMessage()));
    }

    /** Rejects a file that is of another known kind than a flow, and names that kind. */
    @InternalApi
    public static void checkIsFlow(Path file) throws IOException {
        Optional<String> kind = Files.isRegularFile(file) ? WrongFile.kind(file, null) : Optional.empty();
        if (kind.isPresent()) {
            throw FileFaults.of(file, kind.get());
        }
    }

    private Finding check(Path named) throws IOException {
        FileFaults.checkNoPipe(file, "is a pipe, but a check reads a file several times: save it to a file first");
        boolean isDbn = DbnReader.isDbn(file);
        if (!isDbn && !ItchMessages.isItch(file)) {
            // Other kinds of files are named here.
            CsvRows.open(file).close();
        }
        if (!isDbn
                && CsvRows.formOf(file, FlowColumn.headers(FlowColumn.REQUIRED)).isPresent()) {
            return flow(named);
        }
        Optional<String> form = isDbn ? Optional.empty() : CsvRows.formOf(file, InstrumentsFile.REQUIRED);
        if (form.isPresent()) {
            return instruments(form.get());
        }
        RecordedFile recorded = RecordedFile.of(file);
        if (recorded != null) {
            return imported(recorded);
        }
        Optional<String> content = WrongFile.content(file);
        if (content.isEmpty()) {
            checkNearHeader(FlowColumn.headers(FlowColumn.REQUIRED));
            checkNearHeader(InstrumentsFile.REQUIRED);
        }
        throw FileFaults.of(
                file,
                content.orElse(
                        "is neither a flow, nor an instruments file, nor recorded market data that tally flow import knows"));
    }

    /** Reads all of a flow, also behind what is wrong in it. */
    private Finding flow(Path named) throws IOException {
        Path beside = named;
        try {
            beside = named == null ? InstrumentsFile.find(file) : named;
        } catch (IOException | IllegalArgumentException e) {
            problem("its instruments are missing: " + e.getMessage());
        }
        Instruments instruments = beside == null ? neededInstruments() : InstrumentsFile.read(beside);
        Path understood = scratch.resolve("flow.csv");
        InvalidNumbers numbers = new InvalidNumbers(instruments);
        long beginNs = 0;
        try (FlowReader reader = FlowReader.open(file, instruments)) {
            reader.warnTo(progress::onWarning);
            FlowRow row = new FlowRow();
            try (FlowWriter writer = FlowWriter.create(
                    understood, instruments, reader.accounts(), reader.commandColumns(), reader.columns())) {
                int shown = 0;
                while (reader.readOn(row, fault -> problems.add(reader.rowsRead(), fault.getMessage()))) {
                    beginNs = beginNs == 0 ? row.timeNs : beginNs;
                    numbers.onRow(row);
                    if (row.refusal == null && !row.hasTooManyDecimals() && shown++ < FIRST_ROWS) {
                        writer.write(row);
                    }
                    if (row.number % Importer.MESSAGES_A_STEP == 0) {
                        progress.onProgress("checking", reader.bytesRead(), reader.fileLength());
                    }
                }
            }
            if (beside != null) {
                numbers.onEnd(reader.rowsRead());
                run(file, beside, numbers);
            }
            reader.accountsWithoutOrders()
                    .forEach(account -> warnings.add(
                            Long.MAX_VALUE,
                            file + ": only commands name the account " + account + "; is it misspelt?"));
            return new Finding(
                    withContracts("a flow" + (beside == null ? "" : "; its instruments are in " + beside), instruments),
                    null,
                    reader.form(),
                    reader.ignoredColumns(),
                    firstRows(understood),
                    reader.rowsRead(),
                    beginNs,
                    reader.timeNs(),
                    problems.first(),
                    problems.count(),
                    warnings.first(),
                    warnings.count());
        }
    }

    /** The instruments that a flow names, with as many decimals as its numbers have. */
    private Instruments neededInstruments() throws IOException {
        List<String> columns = List.of("symbol", "price", "qty");
        Map<String, int[]> decimals = new LinkedHashMap<>();
        try (CsvRows rows = CsvRows.open(file)) {
            rows.readHeaderWith(columns, columns);
            while (rows.next()) {
                int[] needed = decimals.computeIfAbsent(rows.userText(0), symbol -> new int[columns.size()]);
                for (int column = 1; column < columns.size(); column++) {
                    while (rows.decimal(column, needed[column]) == DecimalText.TOO_MANY_DECIMALS) {
                        needed[column]++;
                    }
                }
            }
        } catch (FlowFormatException e) {
            // The rows are read once more, and then the fault counts.
        }
        Instruments instruments = new Instruments(List.of());
        decimals.forEach((symbol, needed) -> {
            if (Instruments.isSymbol(symbol)) {
                instruments.add(InstrumentSpec.of(symbol, needed[1], 1, needed[2], 1));
            }
        });
        Path file = scratch.resolve("needed.csv");
        InstrumentsFile.write(file, instruments);
        problem("an instruments file for it may begin like this, with the true tick and lot sizes: "
                + String.join(
                        " / ",
                        Files.readAllLines(file).stream().limit(1L + FIRST_ROWS).toList()));
        return instruments;
    }

    /** Lets the engine judge the instruments and the rows, so that a check and a run cannot differ. */
    private void run(Path flow, Path instruments, InvalidNumbers numbers) {
        FlowRun.Listener listener = new FlowRun.Listener() {
            @Override
            public void onProgress(String stage, long done, long total) {
                progress.onProgress(stage, done, total);
            }

            @Override
            public void onRejection(FlowRun.Refusal rejection, boolean dependsOnState) {
                long row = rejection.row();
                String text = file + " " + rejection.text();
                RejectReason mistake = numbers.takeMistake(row);
                if (numbers.isPlanted(row)) {
                    warnings.add(row, text + " (The generator writes such rows on purpose.)");
                } else if (dependsOnState && mistake != null) {
                    problems.add(row, text + " (No market could accept it: " + mistake + ".)");
                } else {
                    (dependsOnState ? warnings : problems).add(row, text);
                }
            }
        };
        try {
            FlowRun run = new FlowRun(flow, instruments, scratch.resolve("run"), 0, protection, rulesVersion);
            new EngineRunner(run, listener).runReadableRows();
        } catch (IOException | EventStreamException e) {
            problem("a run stops: " + e.getMessage());
        }
    }

    private Finding instruments(String form) throws IOException {
        Path understood = scratch.resolve("instruments.csv");
        Instruments instruments = InstrumentsFile.read(file);
        instruments.warnings().forEach(progress::onWarning);
        InstrumentsFile.write(understood, instruments);
        String noRows = String.join(",", FlowColumn.headers(FlowColumn.REQUIRED)) + "\n";
        run(Files.writeString(scratch.resolve("flow.csv"), noRows), file, new InvalidNumbers(instruments));
        return new Finding(
                withContracts("instruments of a flow", instruments),
                null,
                form,
                instruments.ignoredColumns(),
                firstRows(understood),
                instruments.count(),
                0,
                0,
                problems.first(),
                problems.count(),
                List.of(),
                0);
    }

    /** Imports a file to see what comes of it. */
    private Finding imported(RecordedFile recorded) throws IOException {
        Path understood = scratch.resolve("flow.csv");
        long rows = 0;
        String kind = recorded.kind();
        List<String> unknown = new ArrayList<>();
        try {
            if (recorded.importer() == null) {
                rows = recorded.alone().check(file);
            } else {
                ImportCounts counts = new FlowImport(recorded.importer(), file, understood, progress)
                        .run()
                        .counts();
                rows = counts.rows();
                Instruments instruments = InstrumentsFile.read(InstrumentsFile.beside(understood));
                kind = withContracts(kind, instruments);
                counts.unknownNames.forEach((name, nearest) -> unknown.add(
                        JsonLines.shown(name) + (nearest.isEmpty() ? "" : " (did you mean " + nearest + "?)")));
            }
        } catch (FlowFormatException e) {
            problem(e.getMessage());
            kind = recorded.isGuess(file) ? "a format that no importer reads, or faulty " + kind : kind;
        }
        return new Finding(
                kind,
                recorded.format(),
                recorded.form(),
                unknown,
                rows == 0 || recorded.importer() == null ? List.of() : firstRows(understood),
                rows,
                0,
                0,
                problems.first(),
                problems.count(),
                List.of(),
                0);
    }

    /** Adds what would stop a backtest. A run needs no money, so even a strict check passes such a file. */
    private static String withContracts(String kind, Instruments instruments) {
        return Stream.concat(Stream.of(kind), ContractKind.doubts(instruments).stream())
                .collect(Collectors.joining("; "));
    }

    private void problem(String text) {
        problems.add(0, text);
    }

    private static List<List<String>> firstRows(Path csv) throws IOException {
        try (CsvReader<CsvRecord> rows = CsvReader.builder().ofCsvRecord(csv)) {
            return rows.stream()
                    .limit(1L + FIRST_ROWS)
                    .map(CsvRecord::getFields)
                    .toList();
        }
    }

    /** Names what is wrong with a header that has all but two of these columns. */
    private void checkNearHeader(List<String> required) throws IOException {
        List<String> header = CsvRows.headerOf(file, required);
        if (required.stream()
                        .filter(column -> header.stream().noneMatch(name -> CsvRows.isSameName(name, column)))
                        .count()
                <= 2) {
            try (CsvRows rows = CsvRows.open(file)) {
                rows.readHeaderWith(required, required);
            }
        }
    }
}
