package org.tallystick.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * What fuzz targets share: a short seeded search for every build, scratch files, and what an error must say.
 * {@code ShardFileFuzzTest} is an example.
 */
public final class Fuzzing {
    private static final Duration HANG = Duration.ofMinutes(2);
    private static final Pattern WORD = Pattern.compile("[\\w.+-]+");
    private static final Pattern LINE = Pattern.compile("[^\\n\\x01]+[\\n\\x01]?");
    private static final List<String> EDGES = List.of(("|0|-1|-|.|,|;|:|=|\"|\n|\r|\t| |\0|\1|\u00ff|{|[|NaN|1,5|1.000"
                    + "|1e999999999|1e-999999999|2147483647|2147483648|9223372036854775807|-9223372036854775808"
                    + "|99999999999999999999|0.0000000000000000001")
            .split("\\|"));
    private static final Pattern QUOTED = Pattern.compile("\".*\"|'.*'", Pattern.DOTALL);
    private static final Pattern WITHOUT_CAUSE = Pattern.compile("(^|: )(null)?\\s*$|For input string"
            + "|out of bounds for|[Ii]ndex out of range|begin -?\\d+, end -?\\d+|Cannot invoke|No enum constant"
            + "|No value present|(long|integer) overflow|Rounding necessary|/ by zero|is neither a decimal digit"
            + "|could not be parsed|Input length = |java\\.[a-z.]+[A-Z]\\w*(Exception|Error)");

    private Fuzzing() {}

    /** Gives a target mutations of valid samples, the same in every run. A failure names the seed and the input. */
    public static void mutate(int rounds, Stream<byte[]> samples, ThrowingConsumer<byte[]> target) {
        List<String> texts = samples.map(bytes -> new String(bytes, ISO_8859_1)).toList();
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        AtomicReference<String> input = new AtomicReference<>("");
        try {
            assertTimeoutPreemptively(HANG, () -> {
                for (int round = 0; round < Integer.getInteger("tallystick.fuzz.rounds", rounds); round++) {
                    input.set(any(texts, random));
                    for (int changes = random.nextInt(3); changes >= 0; changes--) {
                        input.set(changed(input.get(), any(texts, random), random));
                    }
                    target.accept(input.get().getBytes(ISO_8859_1));
                }
            });
        } catch (Exception | AssertionError | VirtualMachineError failure) {
            throw new AssertionError(
                    "-Dtallystick.seed=" + seed + ": " + failure + ", for the input\n" + shown(input.get()), failure);
        }
    }

    private static String changed(String text, String other, Random random) {
        int at = random.nextInt(text.length() + 1);
        String head = text.substring(0, at);
        return switch (random.nextInt(9)) {
            case 0 -> head;
            case 1 -> head + (char) random.nextInt(256) + text.substring(Math.min(text.length(), at + 1));
            case 2 -> head + text.substring(Math.min(text.length(), at + 1 + random.nextInt(8)));
            case 3 -> head + any(EDGES, random) + text.substring(at);
            case 4 -> replaced(text, WORD, part(other, WORD, random), random);
            case 5 -> replaced(text, LINE, part(other, LINE, random).repeat(random.nextInt(3)), random);
            default -> replaced(text, WORD, any(EDGES, random), random);
        };
    }

    private static String part(String text, Pattern kind, Random random) {
        List<MatchResult> parts = kind.matcher(text).results().toList();
        return parts.isEmpty() ? "" : any(parts, random).group();
    }

    private static String replaced(String text, Pattern kind, String replacement, Random random) {
        List<MatchResult> parts = kind.matcher(text).results().toList();
        if (parts.isEmpty()) {
            return text + replacement;
        }
        MatchResult part = any(parts, random);
        return text.substring(0, part.start()) + replacement + text.substring(part.end());
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String shown(String input) {
        return Pattern.compile("[^ -~\\n]")
                .matcher(input)
                .replaceAll(
                        odd -> "\\\\x" + HexFormat.of().formatHex(odd.group().getBytes(ISO_8859_1)));
    }

    /** Fails unless an error is one line that names a cause in our own words, and the place, such as the file. */
    public static void assertNamesCause(Throwable error, Object place) {
        if (!namesCause(error.getMessage()) || !error.getMessage().contains(place.toString())) {
            throw new AssertionError("expected one line with a cause and '" + place + "': " + error, error);
        }
    }

    /** Fails unless a message is one line that names a cause in our own words. */
    public static void assertNamesCause(String message) {
        if (!namesCause(message)) {
            throw new AssertionError("expected one line with a cause: " + message);
        }
    }

    /** What stands in quotes is the input, which may say anything. */
    private static boolean namesCause(String message) {
        return message != null
                && message.indexOf('\n') < 0
                && !WITHOUT_CAUSE
                        .matcher(QUOTED.matcher(message).replaceAll("''"))
                        .find();
    }

    /** A scratch file with these bytes. */
    public static Path file(String name, byte[] bytes) throws IOException {
        return Files.write(path(name), bytes);
    }

    /** The path of a scratch file, which goes with the process; in memory where there is such a place. */
    public static Path path(String name) {
        return Scratch.FOLDER.resolve(name);
    }

    private static final class Scratch {
        static final Path FOLDER = folder(Path.of("/dev/shm"));

        private static Path folder(Path memory) {
            try {
                Path folder = Files.isWritable(memory)
                        ? Files.createTempDirectory(memory, "tally-fuzz")
                        : Files.createTempDirectory("tally-fuzz");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(folder.toFile(), true)));
                return folder;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
