package org.tallystick.terminal.money;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.terminal.desk.Wording;

/**
 * Reads prices from a stream as they arrive: lines with a symbol and a price, or with a price alone. A header may name
 * other columns. A thread of its own waits for the stream, so that the caller can keep its session alive.
 */
final class PriceLines implements AutoCloseable {
    /** Characters of the longest line. */
    static final int MOST_LENGTH = 1024;

    private static final int MOST_WAITING = 64;
    private static final int ROWS_AHEAD = 200;
    private static final int BYTE_ORDER_MARK = 0xFEFF;
    private static final String PRICE = "price";
    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,2})?");
    private static final Pattern AROUND_FIELD = Pattern.compile("^[\\s\\h\\uFEFF]+|[\\s\\h]+$");

    private final BlockingQueue<Line> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Thread thread;
    private final boolean isPipe;
    private final PriceNumbers numbers;
    private final Deque<Supplier<Line>> ahead = new ArrayDeque<>();
    private volatile boolean hasEnded;
    private volatile IOException failure;
    private List<String> header = List.of();

    /**
     * A line with its number, and a price or a problem. It has both if the price is right only with a decimal point, and no
     * separator tells. The symbol is null where it names none.
     */
    record Line(long number, String symbol, BigDecimal price, String problem) {}

    /** Opens the stream, which for a named pipe waits for a writer. */
    @FunctionalInterface
    interface Source {
        InputStream open() throws IOException;
    }

    /** The writer of a pipe may die within a line, so there a line counts only with its line break. */
    PriceLines(Source source, boolean isPipe, boolean hasDecimalPoint) {
        numbers = new PriceNumbers(hasDecimalPoint);
        this.isPipe = isPipe;
        thread = new Thread(() -> readAll(source), "tally-feed");
        thread.setDaemon(true);
        thread.start();
    }

    /** The next line, or null while there is none. */
    Line poll() {
        return waiting.poll();
    }

    /** Whether every line was taken. Throws if the stream ended with a failure. */
    boolean isOver() throws IOException {
        boolean isOver = hasEnded && waiting.isEmpty();
        if (isOver && failure != null) {
            throw failure;
        }
        return isOver;
    }

    private void readAll(Source source) {
        try (Reader in = decoded(source.open())) {
            StringBuilder text = new StringBuilder();
            long number = 1;
            int before = 0;
            for (int next = in.read(); next >= 0; before = next, next = in.read()) {
                if (next == '\r' || next == '\n' && before != '\r') {
                    pass(parse(number++, text.toString()));
                    text.setLength(0);
                } else if (next != '\n' && text.length() <= MOST_LENGTH) {
                    text.append((char) next);
                }
            }
            boolean isCut = isPipe && !isSkipped(fields(text.toString()));
            pass(
                    isCut
                            ? bad(number, "It has no line break, so its price may be cut short.")
                            : parse(number, text.toString()));
            release(0);
        } catch (IOException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hasEnded = true;
        }
    }

    /** UTF-8, or the UTF-16 that PowerShell and spreadsheets write with a byte order mark. */
    private static Reader decoded(InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        in.mark(1);
        int first = in.read();
        in.reset();
        boolean isWide = first == (BYTE_ORDER_MARK & 0xFF) || first == BYTE_ORDER_MARK >> Byte.SIZE;
        return new InputStreamReader(in, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    /** In a file, later prices too tell how a number is written. A pipe cannot wait for them. */
    private void pass(Supplier<Line> line) throws InterruptedException {
        if (line != null) {
            ahead.add(line);
            release(isPipe ? 0 : ROWS_AHEAD);
        }
    }

    private void release(int kept) throws InterruptedException {
        while (ahead.size() > kept) {
            waiting.put(ahead.remove().get());
        }
    }

    private static boolean isSkipped(List<String> fields) {
        return fields.stream().allMatch(String::isEmpty) || fields.get(0).matches("#.*|sep=.?");
    }

    /** Null for an empty line, a comment or a header. */
    private Supplier<Line> parse(long number, String text) {
        if (text.length() > MOST_LENGTH) {
            return bad(number, "It is longer than " + MOST_LENGTH + " characters.");
        }
        List<String> fields = fields(text);
        // Two fields stay two: in "700," the symbol must not become the price.
        while (fields.size() > (header.isEmpty() ? 2 : header.size())
                && fields.get(fields.size() - 1).isEmpty()) {
            fields.remove(fields.size() - 1);
        }
        if (isSkipped(fields)) {
            return null;
        }
        if (fields.stream().anyMatch(PRICE::equalsIgnoreCase) && fields.stream().noneMatch(NUMBER.asMatchPredicate())) {
            header = fields.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
            return null;
        }
        List<String> columns =
                header.isEmpty() ? fields.size() == 1 ? List.of(PRICE) : List.of("symbol", PRICE) : header;
        if (fields.size() != columns.size()) {
            return bad(
                    number,
                    "It has " + Wording.count(fields.size(), "field") + ": expected " + String.join(",", columns)
                            + ".");
        }
        if (columns.indexOf(PRICE) != columns.lastIndexOf(PRICE)) {
            return bad(number, "The header has the column price twice.");
        }
        // A file that names its instruments under another heading must not feed them all into one.
        if (columns.size() > 1 && !columns.contains("symbol")) {
            return bad(number, "The header has several columns, and none is called symbol.");
        }
        String symbol = columns.size() == 1 ? null : fields.get(columns.indexOf("symbol"));
        String price = fields.get(columns.indexOf(PRICE));
        numbers.learn(price);
        return () -> priced(number, symbol, price, separator(text));
    }

    /** Where the decimal mark is a comma, tables have another separator. */
    private Line priced(long number, String symbol, String written, String separator) {
        BigDecimal price = numbers.read(written);
        if (price == null && ",".equals(separator)) {
            price = numbers.readWithPoint(written);
        }
        return price != null
                ? new Line(number, symbol, price, null)
                : new Line(
                        number,
                        symbol,
                        separator == null ? numbers.readWithPoint(written) : null,
                        numbers.problem(written));
    }

    /** The first of tab, semicolon, bar and comma that the line has outside quotes, or null. */
    private static String separator(String line) {
        String bare = line.replaceAll("\"[^\"]*\"", "");
        return Stream.of("\t", ";", "|", ",").filter(bare::contains).findFirst().orElse(null);
    }

    /** A line without a separator is split at spaces. */
    private static List<String> fields(String line) {
        String separator = separator(line);
        String[] parts = (separator == null ? stripped(line) : line)
                .split(
                        (separator == null ? " +" : Pattern.quote(separator)) + "(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)",
                        -1);
        return Stream.of(parts)
                .map(PriceLines::stripped)
                .map(field -> field.matches("\".*\"") ? stripped(field.substring(1, field.length() - 1)) : field)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String stripped(String text) {
        return AROUND_FIELD.matcher(text).replaceAll("");
    }

    private static Supplier<Line> bad(long number, String problem) {
        return () -> new Line(number, null, null, problem);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
