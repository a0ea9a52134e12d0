package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.imports.RecordedPerpetual.Table;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.testing.Seeded;

/** Each damage to a side file of price levels either leaves the flow as it was, or is named with its file. */
@Timeout(120)
final class DamagedSideFilesTest {
    private static final int ROUNDS = Integer.getInteger("side.rounds", 1);
    private static final long DAY_MS = 86_400_000;

    @TempDir
    private Path folder;

    private final Random random = new Random(Seeded.seed(1));

    private enum Damage {
        EACH_ROW_TWICE,
        SOME_ROWS_TWICE,
        OVERLAPPING_DOWNLOADS,
        INTERLEAVED,
        SHUFFLED,
        NEWEST_FIRST,
        OTHER_DAYS_TOO,
        ANOTHER_DAY,
        ANOTHER_SYMBOL,
        A_SIMILAR_SYMBOL_UNNAMED,
        PRICES_SCALED,
        ONE_PRICE_SCALED,
        SIZES_SCALED,
        RATES_IN_PERCENT
    }

    /** These have one right reading, if rows can be told apart. */
    private static final Set<Damage> REPAIRABLE = EnumSet.range(Damage.EACH_ROW_TWICE, Damage.OTHER_DAYS_TOO);

    /** A rejected file gives no rows, and its rejection as the only warning. */
    private record Result(List<String> rows, List<String> warnings, List<String> remarks) {}

    @ParameterizedTest
    @EnumSource(Table.class)
    void shouldRepairOrNameEachDamage(Table table) throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            RecordedPerpetual market = new RecordedPerpetual(random, 7);
            Result clean = run(market, table, table.name, market.tables.get(table));
            assertEquals(List.of(), clean.warnings);
            assertTrue(clean.remarks.stream().noneMatch(remark -> remark.contains("rows out")), clean::toString);
            for (Damage damage : Damage.values()) {
                if (applies(damage, table)) {
                    check(market, table, damage, clean);
                }
            }
        }
    }

    private static boolean applies(Damage damage, Table table) {
        return switch (damage) {
            case ANOTHER_SYMBOL -> table.header.contains("symbol") || table.name.contains(RecordedPerpetual.SYMBOL);
            case A_SIMILAR_SYMBOL_UNNAMED, PRICES_SCALED -> table.columns.contains("p");
            case ONE_PRICE_SCALED -> table.columns.contains("p") && table != Table.SNAPSHOTS;
            case SIZES_SCALED -> table.columns.contains("s");
            case RATES_IN_PERCENT -> table.columns.contains("r");
            default -> true;
        };
    }

    private void check(RecordedPerpetual market, Table table, Damage damage, Result clean) throws IOException {
        String name = damage == Damage.ANOTHER_SYMBOL ? table.name.replace("ABC", "XYZ") : table.name;
        Result result = run(market, table, name, damaged(table, damage, market.tables.get(table)));
        String context = table + " " + damage + ": " + result.remarks;
        boolean isClean = clean.rows.equals(result.rows);
        if (REPAIRABLE.contains(damage) && table != Table.SNAPSHOTS && table != Table.ANONYMOUS_TRADES) {
            assertTrue(isClean, context);
            assertEquals(List.of(), result.warnings, context);
        } else if (!isClean) {
            // Without ids, the trades of one time lose their sequence when a file is sorted.
            boolean isCounted = REPAIRABLE.contains(damage)
                    && table == Table.ANONYMOUS_TRADES
                    && result.rows.size() >= clean.rows.size()
                    && damage.compareTo(Damage.INTERLEAVED) >= 0;
            List<String> told = isCounted ? result.remarks : result.warnings;
            assertTrue(told.stream().anyMatch(line -> line.contains(name)), context);
        }
    }

    private List<String[]> damaged(Table table, Damage damage, List<String[]> clean) {
        List<String[]> rows = new ArrayList<>(clean);
        int half = rows.size() / 2;
        return switch (damage) {
            case EACH_ROW_TWICE -> twice(clean, 1);
            case SOME_ROWS_TWICE -> twice(clean, 0.3);
            case OVERLAPPING_DOWNLOADS -> joined(clean.subList(0, half), clean.subList(half / 2, clean.size()));
            case INTERLEAVED -> {
                for (int i = 0; i < half; i++) {
                    rows.set(2 * i, clean.get(i));
                    rows.set(2 * i + 1, clean.get(half + i));
                }
                yield rows;
            }
            case SHUFFLED -> {
                Collections.shuffle(rows, random);
                yield rows;
            }
            case NEWEST_FIRST -> {
                Collections.reverse(rows);
                yield rows;
            }
            case OTHER_DAYS_TOO -> joined(joined(later(table, clean, -9), clean), later(table, clean, 20));
            case ANOTHER_DAY -> later(table, clean, random.nextBoolean() ? -3 : 3);
            case ANOTHER_SYMBOL -> changed(table, clean, '.', text -> text.replace("ABC", "XYZ"));
            case A_SIMILAR_SYMBOL_UNNAMED -> scaled(table, clean, 'p', pick("0.6", "0.93", "1.07", "1.5"));
            case PRICES_SCALED -> scaled(table, clean, 'p', pick("0.000003", "0.01", "10", "1000"));
            case ONE_PRICE_SCALED -> {
                rows.set(
                        half,
                        scaled(table, clean, 'p', pick("0.1", "0.8", "10")).get(half));
                yield rows;
            }
            case SIZES_SCALED -> scaled(table, clean, 's', pick("0.001", "0.01", "100", "61234"));
            case RATES_IN_PERCENT -> scaled(table, clean, 'r', "100");
        };
    }

    private static List<String[]> joined(List<String[]> first, List<String[]> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private String pick(String... factors) {
        return factors[random.nextInt(factors.length)];
    }

    private List<String[]> twice(List<String[]> rows, double share) {
        return rows.stream()
                .flatMap(row -> Collections.nCopies(random.nextDouble() < share ? 2 : 1, row).stream())
                .toList();
    }

    private static List<String[]> later(Table table, List<String[]> rows, long days) {
        List<String[]> timed = changed(table, rows, 't', time -> String.valueOf(Long.parseLong(time) + days * DAY_MS));
        return changed(
                table, timed, 'n', id -> String.valueOf(Long.parseLong(id) + days * 100 + (days > 0 ? 9000 : 0)));
    }

    private static List<String[]> scaled(Table table, List<String[]> rows, char kind, String factor) {
        return changed(
                table,
                rows,
                kind,
                number ->
                        new BigDecimal(number).multiply(new BigDecimal(factor)).toPlainString());
    }

    private static List<String[]> changed(Table table, List<String[]> rows, char kind, UnaryOperator<String> change) {
        List<String[]> all = new ArrayList<>();
        for (String[] row : rows) {
            String[] copy = row.clone();
            for (int i = 0; i < copy.length; i++) {
                copy[i] = table.columns.charAt(i) == kind ? change.apply(copy[i]) : copy[i];
            }
            all.add(copy);
        }
        return all;
    }

    private Path write(String name, Table table, List<String[]> rows) throws IOException {
        return Files.write(
                folder.resolve(name),
                Stream.concat(Stream.of(table.header), rows.stream().map(row -> String.join(",", row)))
                        .toList());
    }

    /** Imports all files of the table's vendor, with these rows in that table. */
    private Result run(RecordedPerpetual market, Table table, String name, List<String[]> rows) throws IOException {
        boolean isTardis = table == Table.TARDIS_TRADES || table == Table.ANONYMOUS_TRADES || table == Table.TICKER;
        Path[] files = new Path[Table.values().length];
        for (Table each : Table.values()) {
            files[each.ordinal()] = each == table ? null : write(each.name, each, market.tables.get(each));
        }
        files[table.ordinal()] = write(name, table, rows);
        try {
            Imported imported = Imported.of(
                    folder,
                    String.join("\n", isTardis ? market.levels : market.updates),
                    levels -> isTardis ? tardis(levels, files, table) : binance(levels, files));
            List<String> remarks = imported.summary().counts().remarks;
            return new Result(
                    imported.rows(),
                    remarks.stream().filter(line -> line.startsWith("warning")).toList(),
                    remarks);
        } catch (FlowFormatException e) {
            return new Result(List.of(), List.of(e.getMessage()), List.of(e.getMessage()));
        }
    }

    private static Importer tardis(Path levels, Path[] files, Table table) {
        return new CryptoImporter(CryptoFormat.TARDIS, levels, null, Set.of(), null)
                .withTrades(files[(table == Table.TICKER ? Table.TARDIS_TRADES : table).ordinal()])
                .with(Kind.FUNDING, files[Table.TICKER.ordinal()]);
    }

    private static Importer binance(Path updates, Path... files) {
        return new CryptoImporter(CryptoFormat.BINANCE, updates, files[Table.SNAPSHOTS.ordinal()], Set.of(), null)
                .withTrades(files[Table.AGGREGATES.ordinal()])
                .with(Kind.MARK, files[Table.MARKS.ordinal()])
                .with(Kind.INDEX, files[Table.INDEX.ordinal()])
                .with(Kind.FUNDING, files[Table.RATES.ordinal()]);
    }

    @Test
    void shouldSortMoreTradesThanOneRunHolds() throws IOException {
        RecordedPerpetual market = new RecordedPerpetual(random, 60);
        List<String[]> trades = market.tables.get(Table.AGGREGATES);
        Result clean = run(market, Table.AGGREGATES, "trades", trades);
        List<String[]> copies = new ArrayList<>();
        Collections.nCopies(20, trades).forEach(copies::addAll);
        Collections.shuffle(copies, random);
        Result result = run(market, Table.AGGREGATES, "trades", copies);
        assertTrue(copies.size() > 2 << 15);
        assertEquals(clean.rows, result.rows);
        assertTrue(
                result.remarks.toString().contains("repeated rows, left out: " + 19 * trades.size()),
                result.remarks::toString);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.toString().contains("tally-sort")).toList());
        }
    }

    @Test
    void shouldWarnOfTradesThatCoverOnlyAPartOfTheLevels() throws IOException {
        RecordedPerpetual market = new RecordedPerpetual(random, 7);
        List<String[]> trades = market.tables.get(Table.AGGREGATES);
        for (List<String[]> part : List.of(trades.subList(0, 200), trades.subList(200, trades.size()))) {
            List<String> warnings = run(market, Table.AGGREGATES, "trades", part).warnings;
            assertTrue(warnings.toString().contains("ABCUSDT has price levels but no trades from"), warnings::toString);
        }
    }
}
