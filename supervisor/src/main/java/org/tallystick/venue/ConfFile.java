package org.tallystick.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lines of {@code key = value}. Every complaint is an {@link IllegalArgumentException} that names the line. */
public final class ConfFile {
    private static final String EXPECTED_LINE = "expected KEY = VALUE, or a comment that begins with #";
    private static final int MAX_LENGTH = 1 << 16;
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");
    private static final Pattern WORD = Pattern.compile("(?:" + QUOTED + "|[^\\s\"']++)++");

    private final Path path;
    private final String text;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, Integer> lines = new HashMap<>();

    public ConfFile(Path path, String text) {
        this.path = path;
        this.text = text;
        int number = 0;
        for (String raw :
                text.replaceFirst("^\uFEFF", "").replace('\u00A0', ' ').lines().toList()) {
            number++;
            String line = withoutComment(raw).strip();
            if (!line.isEmpty()) {
                add(line, number);
            }
        }
    }

    public static ConfFile read(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) > MAX_LENGTH) {
            throw new IllegalArgumentException(path + ": expected a text file of at most 64 KiB");
        }
        return new ConfFile(path, new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
    }

    private static String withoutComment(String line) {
        Matcher comment = COMMENT.matcher(QUOTED.matcher(line)
                .replaceAll(quoted -> "q".repeat(quoted.group().length())));
        return comment.find() ? line.substring(0, comment.start()) : line;
    }

    private void add(String line, int number) {
        String place = path + ", line " + number + ": ";
        if (line.chars().anyMatch(each -> each == '\uFFFD' || each < ' ' && each != '\t')) {
            throw new IllegalArgumentException(place + "expected plain text in UTF-8");
        }
        String[] sides = line.split("=", 2);
        String key = sides[0].strip();
        if (sides.length < 2 || key.isEmpty()) {
            throw new IllegalArgumentException(
                    place + EXPECTED_LINE + (line.startsWith("[") ? ". The file has no sections" : ""));
        }
        Integer earlier = lines.put(key, number);
        if (earlier != null) {
            // In a malformed line, a password may stand before the equals sign.
            String shown = key.matches("[\\w.-]+") && !sides[1].matches("=*") ? " '" + key + "'" : "";
            throw new IllegalArgumentException(
                    place + "duplicate key" + shown + ", which line " + earlier + " has already");
        }
        String value = sides[1].strip();
        values.put(key, QUOTED.matcher(value).matches() ? value.substring(1, value.length() - 1) : value);
    }

    public String text() {
        return text;
    }

    /** Rejects a line such as {@code key: a=b} without repeating it, since it may hold a password. */
    void requirePlainKey(String key) {
        if (!key.matches("[\\w.-]+")) {
            throw new IllegalArgumentException(path + ", line " + line(key) + ": " + EXPECTED_LINE);
        }
    }

    /** Rejects a {@code --set} of which a line would keep only a part. */
    public static void checkSetting(String key, String value) {
        String line = key + " = " + value;
        if (line.lines().count() > 1
                || line.substring(withoutComment(line).length()).matches("#.*|\\s#\\S.*")) {
            throw new IllegalArgumentException(
                    "--set " + key + ": expected one line, with quotes around a value that has a space and #");
        }
    }

    /** The same file with another value for a key. */
    public ConfFile with(String key, String value) {
        checkSetting(key, value);
        List<String> all = new ArrayList<>(text.lines().toList());
        if (line(key) == 0) {
            all.add(key + " = " + value);
        } else {
            all.set(line(key) - 1, key + " = " + value);
        }
        return new ConfFile(path, String.join("\n", all) + "\n");
    }

    public Map<String, String> values() {
        return values;
    }

    public String get(String key, String otherwise) {
        return values.getOrDefault(key, otherwise);
    }

    /** A value that must match a regular expression. */
    public String get(String key, String otherwise, String form, String expected) {
        require(
                !values.containsKey(key) || values.get(key).matches(form),
                key,
                "expected " + expected + ", but found '" + values.get(key) + "'");
        return get(key, otherwise);
    }

    int number(String key, int otherwise, int least, int most) {
        String expected = least == most ? Integer.toString(least) : "a number from " + least + " to " + most;
        int number = Integer.parseInt(get(key, Integer.toString(otherwise), "\\d{1,9}", expected));
        require(number >= least && number <= most, key, "expected " + expected + ", but found " + number);
        return number;
    }

    /** A value split at spaces, except within quotes. */
    public List<String> words(String key) {
        String value = get(key, "");
        require(WORD.matcher(value).replaceAll("").isBlank(), key, "a quote is not closed");
        return WORD.matcher(value)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }

    /** 0 if the file lacks the key. */
    public int line(String key) {
        return lines.getOrDefault(key, 0);
    }

    public void require(boolean isRight, String key, String problem) {
        if (!isRight) {
            throw wrong(key, problem, null);
        }
    }

    public IllegalArgumentException wrong(String key, String problem, Exception cause) {
        return new IllegalArgumentException(
                path + (line(key) == 0 ? ": " + key + " (not set)" : ", line " + line(key) + ": " + key) + ": "
                        + problem,
                cause);
    }
}
