package org.tallystick.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The alert rules and the dashboard. Metrics are named without {@code tallystick_}. */
public final class MonitoringFiles {
    private static final Path FOLDER =
            Path.of(System.getProperty("tallystick.root"), "scripts/kubernetes/tallystick/files");

    private MonitoringFiles() {}

    /** {@return the text of the rules} */
    public static String alerts() throws IOException {
        return Files.readString(FOLDER.resolve("alerts.yaml"));
    }

    /** {@return the metrics that rules or panels name, that match a pattern, and that a page of metrics lacks} */
    public static Set<String> missingFrom(String page, String pattern) throws IOException {
        Set<String> named = find("tallystick_(\\w+)", alerts() + Files.readString(FOLDER.resolve("dashboard.json")));
        named.removeIf(name -> !name.matches(pattern));
        if (named.isEmpty()) {
            throw new AssertionError("no rule or panel names a metric like " + pattern);
        }
        named.removeAll(find("(?m)^tallystick_(\\w+)", page));
        return named;
    }

    /** {@return the first group of each match} */
    public static Set<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
