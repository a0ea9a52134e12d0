package org.tallystick.terminal.money;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.NumberForm;
import org.tallystick.testing.Polling;

/** The lines of a price feed, as people and programs write them. */
final class PriceLinesTest {
    private static List<String> read(String text, Charset charset, boolean isPipe) {
        List<String> read = new ArrayList<>();
        try (PriceLines lines = new PriceLines(
                () -> new ByteArrayInputStream(text.getBytes(charset)),
                isPipe,
                NumberForm.UNKNOWN,
                new TimeColumns(null, new PriceTimes(InstantSource.system(), List.of(ZoneOffset.UTC))))) {
            Polling.await(() -> {
                for (PriceLine line = lines.poll(); line != null; line = lines.poll()) {
                    if (line.kind() != PriceLine.Kind.ROW) {
                        continue;
                    }
                    read.add(
                            line.problem() == null
                                    ? line.symbol() + " " + line.price().toPlainString()
                                    : line.number() + ": " + line.problem());
                }
                return isOver(lines);
            });
        }
        return read;
    }

    private static boolean isOver(PriceLines lines) {
        try {
            return lines.isOver();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> read(String text) {
        return read(text, StandardCharsets.UTF_8, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A,1.5\nB,20",
                "\uFEFFSymbol;Price\r\nA;1.5\r\n\r\n;\r\nB;20;;\r\n",
                "A;1,5\nB;20",
                "Price list;;\nA 2026\n20260105\n\nsymbol;price;note\nA;1,5;\nB;20;x\n",
                "symbol price\nA 1,5\nB 20",
                "# prices\rA\t1.5\r  B   2e1  \r",
                "time,price,symbol\n1,\"1.5\",\"A\"\n2, 20 , B\n"
            })
    void shouldReadTheSamePricesInEveryForm(String text) {
        assertEquals(List.of("A 1.5", "B 20"), read(text));
        assertEquals(List.of("A 1.5", "B 20"), read(text, StandardCharsets.UTF_16, false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A,1,234.5",
                "A;64.000",
                "symbol;price\nA;64.100",
                "time;symbol;price\n1.5;A;64.100",
                "A\t64.000",
                "A|64,000",
                "A,6.41E+04",
                "A,\"1,234\"",
                "700,",
                "price\n64,100",
                "symbol,price,symbol\nA,1,B",
                "A,NaN",
                "A,1e999999999",
                "name,price\nA,1",
                "price,price\n1,2"
            })
    void shouldGuessNoPrice(String text) {
        List<String> read = read(text);
        assertTrue(read.size() == 1 && read.get(0).matches("\\d: .*"), read::toString);
        assertEquals(read, read(text + "\n", StandardCharsets.UTF_8, true));
    }

    @Test
    void shouldLetOtherPricesSettleWhatAPointMeans() {
        String text = "A;64.000\nA;64.000,5\nA;64.100\n";
        assertEquals(List.of("A 64000", "A 64000.5", "A 64100"), read(text));
        List<String> piped = read(text, StandardCharsets.UTF_8, true);
        assertTrue(piped.get(0).startsWith("1: '64.000' is ambiguous"), piped::toString);
        assertEquals(List.of("A 64000.5", "A 64100"), piped.subList(1, 3));
        assertEquals(List.of("A 1.085", "A 1.09"), read("A;1.085\nA;1.09"));
        assertEquals(List.of("A 1.085"), read("A,1.085"));
        assertTrue(read("A;1.5\nB;2,5\nB;64.000").get(2).contains("ambiguous"));
    }

    @Test
    void shouldPassOverALongLineAndKeepCounting() {
        assertEquals(
                List.of(
                        "1: It is longer than 1024 characters.",
                        "null 7",
                        "3: It has 3 fields: expected symbol,price. Between commas, a number with a comma must be in quotes."),
                read("1".repeat(1_000_000) + "\r\n7\r\nA,1,2"));
    }

    @Test
    void shouldRejectOnlyTheLineOfAPipeThatIsNotUtf8() {
        String text = "A;1\u00a0234,5\nB;20\n";
        assertEquals(List.of("A 1234.5", "B 20"), read(text, StandardCharsets.ISO_8859_1, false));
        assertEquals(List.of("A 1234.5", "B 20"), read(text, StandardCharsets.UTF_16, true));
        assertEquals(
                List.of("1: It is not UTF-8. Convert the input to UTF-8, or name it as a file.", "B 20"),
                read(text, StandardCharsets.ISO_8859_1, true));
    }

    @Test
    void shouldDistrustTheUnfinishedLineOfAPipe() {
        assertEquals(
                List.of("A 6400", "2: It has no line break, so its price may be cut short."),
                read("A,6400\nA,64", StandardCharsets.UTF_8, true));
    }

    @Test
    void shouldTakeNeitherAPriceNorTheDecimalMarkFromATitle() {
        for (boolean isPipe : List.of(false, true)) {
            assertEquals(List.of("null 64100.5"), read("2026\nprice\n64.100,5\n", StandardCharsets.UTF_8, isPipe));
            List<String> read = read("Version;1.5\nsymbol;price\nA;64.100\n", StandardCharsets.UTF_8, isPipe);
            assertTrue(read.get(0).contains("ambiguous"), read::toString);
        }
    }

    @Test
    void shouldNameTheNearestColumn() {
        assertTrue(read("symbl,price\nA,1").get(0).contains("symbl (did you mean symbol?)"));
        assertTrue(read("time,symbol,mark_price\n1,A,1").get(0).contains("mark_price (did you mean price?)"));
    }
}
