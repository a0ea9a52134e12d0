package org.tallystick.terminal.flow;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.JsonFile;
import org.tallystick.flow.generate.CrashOptions;
import org.tallystick.flow.generate.FallOptions;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Figures;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally flow generate}: writes a seeded flow and its instruments. */
@Command(
        name = "generate",
        description = {
            "Generates an order flow from a seed.",
            "The same profile, count and seed give the same rows on every machine. The instruments go to",
            "X.instruments.csv beside X.csv or X.csv.gz."
        },
        exitCodeList = {"0:done", "1:the files could not be written"})
public final class FlowGenerateCommand extends TallyCommand {
    private static final long DEFAULT_COUNT = 1_000_000;
    private static final int ROWS_A_STEP = 1 << 14;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "equity",
            description = "What the flow is like, one of ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
    private FlowProfile profile;

    @Option(names = "--count", paramLabel = "N", description = "Number of data rows; default: " + DEFAULT_COUNT + ".")
    private Long statedCount;

    @Option(names = "--seed", paramLabel = "N", description = "Any 64-bit number; default: ${DEFAULT-VALUE}.")
    private long seed = 1;

    @Option(
            names = "--accounts",
            paramLabel = "N",
            description =
                    "Profile liquidation: margined accounts, 2 to 100,000; default: one for 20 rows, at most 10,000.")
    private Integer accounts;

    @Option(
            names = "--budget",
            paramLabel = "USD",
            description = "Profile liquidation: what the insurance fund may spend on liquidation orders; default: 0.")
    private BigDecimal budget;

    @Option(
            names = "--fall",
            paramLabel = "PERCENT",
            description = "Profile ordinary-fall: how far the price falls, 1 to 90; default: 20.")
    private Integer fall;

    @Option(
            names = "--max-leverage",
            paramLabel = "N",
            description = "Profile ordinary-fall: the highest leverage, 2 to 200; default: 50.")
    private Integer maxLeverage;

    @Option(
            names = "--protect",
            description = "Profile ordinary-fall: set the collar and price bands of 'instrument add'.")
    private boolean isProtected;

    @Mixin
    private FlowRulesOption rules;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            required = true,
            description = "The flow, X.csv or, gzipped, X.csv.gz. Overwritten if it exists.")
    private Path out;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the figures to this file.")
    private Path json;

    @Override
    public Integer call() throws IOException {
        check(accounts == null || profile == FlowProfile.LIQUIDATION, "--accounts is for --profile liquidation");
        check(budget == null || profile == FlowProfile.LIQUIDATION, "--budget is for --profile liquidation");
        boolean isFall = profile == FlowProfile.ORDINARY_FALL;
        check(
                isFall || fall == null && maxLeverage == null && !isProtected,
                "--fall, --max-leverage and --protect are for --profile ordinary-fall");
        check(!isFall || statedCount == null, "--count is not for --profile ordinary-fall, which lasts 20 minutes");
        long mostRows = statedCount == null ? DEFAULT_COUNT : statedCount;
        FlowGenerator generator = checked("", () -> generator(mostRows));
        Path instruments = checked("", () -> InstrumentsFile.beside(out));
        Files.createDirectories(out.toAbsolutePath().getParent());
        Map<FlowAction, Long> actions = new EnumMap<>(FlowAction.class);
        FlowAction.NAMED.forEach(action -> actions.put(action, 0L));
        long beganNs = System.nanoTime();
        try (Progress progress = Progress.on(err(), "generating", "rows", mostRows)) {
            generator.write(out, row -> {
                actions.merge(row.action, 1L, Long::sum);
                if (row.number % ROWS_A_STEP == 0) {
                    progress.show(row.number);
                }
            });
        }
        long wallNs = System.nanoTime() - beganNs;
        long count = actions.values().stream().mapToLong(Long::longValue).sum();
        long bytes = Files.size(out);
        say("%s: %,d rows, %,d bytes", out, count, bytes);
        long assets = generator.instruments().all().stream()
                .filter(InstrumentSpec::isAsset)
                .count();
        say(
                "%s: %d instruments%s",
                instruments, generator.instruments().count() - assets, assets == 0 ? "" : ", with the asset");
        say("%s", Figures.time(wallNs, count, "rows"));
        if (json != null) {
            Map<String, Object> figures = new LinkedHashMap<>();
            figures.put("profile", profile.label());
            figures.put("seed", seed);
            figures.put("rows", count);
            figures.put("rows_by_action", actions);
            figures.put("live_orders", generator.liveOrders());
            figures.put("levels", generator.levels());
            figures.put("flow", out.toString());
            figures.put("flow_bytes", bytes);
            figures.put("instruments", instruments.toString());
            figures.put("wall_ns", wallNs);
            figures.put("rows_per_second", (long) (count * 1e9 / Math.max(1, wallNs)));
            JsonFile.write(json, figures);
        }
        return ExitCodes.DONE;
    }

    private FlowGenerator generator(long count) {
        if (profile == FlowProfile.ORDINARY_FALL) {
            return FlowGenerator.ofFall(
                    new FallOptions(
                            fall == null ? FallOptions.DEFAULT.percent() : fall,
                            maxLeverage == null ? FallOptions.DEFAULT.maxLeverage() : maxLeverage,
                            isProtected),
                    seed);
        }
        if (profile != FlowProfile.LIQUIDATION) {
            return new FlowGenerator(profile, count, seed);
        }
        CrashOptions options = new CrashOptions(
                accounts == null ? CrashOptions.usualAccounts(count) : accounts,
                rules.orNewest(),
                budget == null ? BigDecimal.ZERO : budget);
        return FlowGenerator.ofLiquidation(options, count, seed);
    }
}
