package org.tallystick.node;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds a path in a node's settings that would create another file than its writer meant. */
final class StatedPath {
    private static final List<Mistake> MISTAKES = List.of(
            new Mistake("[#;]|\\h(!|//)", "a comment needs a line of its own"),
            new Mistake("[\"'`\\p{Pi}\\p{Pf}]", "write the path without quotes"),
            new Mistake("(^|/)~", "~ is not expanded, so write the full path"),
            new Mistake("\\$|%\\w+%", "variables are not expanded, so write the full path"),
            new Mistake("\\\\|^\\p{Alpha}:", "write the path with forward slashes, and without a drive letter"),
            new Mistake("=", "the path contains another setting; does its line end with a backslash?"),
            new Mistake("\uFFFD", "save the file as UTF-8"),
            new Mistake("[\\p{C}\\h&&[^ ]]|,$", "the path has a stray or invisible character"));

    private StatedPath() {}

    /** Returns the mistake with its remedy. What exists of the path has none, whatever its name. */
    static Optional<String> mistakeIn(String path) {
        int existing = path.length();
        while (existing > 0 && !new File(path.substring(0, existing)).exists()) {
            existing = path.lastIndexOf('/', existing - 1);
        }
        String missing = path.substring(Math.max(existing, 0));
        return MISTAKES.stream()
                .filter(mistake -> mistake.sign.matcher(missing).find())
                .findFirst()
                .map(mistake -> mistake.remedy + ". If you do mean this name, create it first");
    }

    /**
     * Returns the path that releases up to 0.5.0 read under a key, if it exists. They took the file for ISO-8859-1, and
     * a backslash for an escape, so their data may lie under another name than the file shows.
     */
    static Optional<String> createdEarlier(byte[] settings, String key) {
        try {
            return Optional.ofNullable(SettingsNote.parse(settings).get(key))
                    .map(String::strip)
                    .filter(path -> new File(path).exists());
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private record Mistake(Pattern sign, String remedy) {
        Mistake(String sign, String remedy) {
            this(Pattern.compile(sign), remedy);
        }
    }
}
