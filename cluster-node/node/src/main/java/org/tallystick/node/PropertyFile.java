package org.tallystick.node;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.tallystick.base.Spelling;

/**
 * A properties file that people edit, in UTF-8. A backslash that escapes nothing stays in its value.
 *
 * @param values   the last value of each key, without blanks around it, in the order of the file
 * @param repeated the keys that have two different values
 */
public record PropertyFile(Map<String, String> values, List<String> repeated) {
    private static final Pattern ESCAPE_OR_BACKSLASH =
            Pattern.compile("(\\\\(?:[\\\\:=#! \r\n]|u\\p{XDigit}{4}))|(\\\\)");
    private static final Pattern COMMENT = Pattern.compile("(^|\\h)(#|;|//)");
    private static final Pattern QUOTED = Pattern.compile("[\"'\\p{Pi}].*[\"'\\p{Pf}]");

    /** Reads a file; an {@link IllegalArgumentException} says that it is not text in UTF-8. */
    public static PropertyFile read(Path file) throws IOException {
        return parse(Files.readAllBytes(file));
    }

    static PropertyFile parse(byte[] bytes) throws IOException {
        String text = new String(bytes, StandardCharsets.UTF_8).replace("\uFEFF", "");
        if (text.indexOf(0) >= 0) {
            throw new IllegalArgumentException("expected plain text in UTF-8");
        }
        Map<String, String> values = new LinkedHashMap<>();
        List<String> repeated = new ArrayList<>();
        Properties lines = new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public Object put(Object key, Object value) {
                String stripped = value.toString().strip();
                String earlier = values.put(key.toString(), stripped);
                if (earlier != null && !earlier.equals(stripped)) {
                    repeated.add(key.toString());
                }
                return earlier;
            }
        };
        lines.load(new StringReader(ESCAPE_OR_BACKSLASH.matcher(text).replaceAll("$1$2$2")));
        return new PropertyFile(values, repeated);
    }

    /** Returns a warning for each key that is unknown or has two values, and none if the file cannot be read. */
    public static List<String> warnings(Path file, Predicate<String> isKnown, List<String> suggested) {
        List<String> warnings = new ArrayList<>();
        try {
            if (Files.isRegularFile(file)) {
                PropertyFile read = read(file);
                for (String key : read.values.keySet()) {
                    if (!isKnown.test(key)) {
                        warnings.add(file + ": unknown key, ignored: " + Spelling.withHint(key, suggested));
                    } else if (read.repeated.contains(key)) {
                        warnings.add(file + ": " + key + " appears twice, and its earlier value is ignored");
                    }
                }
            }
            return warnings;
        } catch (IOException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Throws an {@link IllegalArgumentException} if a comment or quotes have become part of a value. */
    public static void checkPlain(String source, String key, String value) {
        String stated = source + ": " + key + "=" + value;
        if (COMMENT.matcher(value).find()) {
            throw new IllegalArgumentException(stated + ": a comment needs a line of its own");
        }
        if (QUOTED.matcher(value).matches()) {
            throw new IllegalArgumentException(stated + ": write the value without quotes");
        }
    }

    /** Copies the values into properties. */
    public Properties toProperties() {
        Properties properties = new Properties();
        properties.putAll(values);
        return properties;
    }
}
