package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What can be checked without a browser. */
class PageSourcesTest {
    private static final Path WEB = Path.of("src/main/resources/web");

    @Test
    void shouldServeTheChartLibraryAsPublished() throws Exception {
        byte[] library;
        try (InputStream in = getClass().getResourceAsStream("/web/vendor/lightweight-charts.js")) {
            library = in.readAllBytes();
        }
        List<String> notice = Files.readAllLines(WEB.resolve("vendor/NOTICE.txt"));
        String sum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(library));
        assertTrue(notice.contains("sha256: " + sum), sum);
        Matcher version = Pattern.compile("Charts™ v(\\S+)").matcher(new String(library, StandardCharsets.UTF_8));
        assertTrue(version.find() && notice.contains("version: " + version.group(1)));
        String page = Files.readString(WEB.resolve("index.html"));
        assertTrue(page.contains(notice.get(0)) && page.contains("href=\"https://www.tradingview.com/\""));
    }

    @Test
    void shouldServeTheMarkdownLibraryAsPublished() throws Exception {
        byte[] library = Files.readAllBytes(WEB.resolve("vendor/marked.js"));
        String sum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(library));
        assertTrue(Files.readAllLines(WEB.resolve("vendor/NOTICE.txt")).contains("sha256: " + sum), sum);
    }

    @Test
    void shouldNeitherParseMarkupNorNameAHost() throws IOException {
        Pattern banned = Pattern.compile("HTML|DOMParser|document\\.write|ContextualFragment|\\w://");
        try (Stream<Path> files = Files.walk(WEB)) {
            for (Path file : files.filter(
                            path -> path.toString().endsWith(".js") && !path.startsWith(WEB.resolve("vendor")))
                    .toList()) {
                assertEquals(
                        List.of(),
                        Files.readAllLines(file).stream()
                                .filter(banned.asPredicate())
                                .toList(),
                        file.toString());
            }
        }
    }

    /** Level AA of WCAG 2. */
    @Test
    void shouldHaveClearContrastInBothThemes() throws IOException {
        String[] themes = Files.readString(WEB.resolve("style/theme.css")).split("data-theme");
        assertEquals(2, themes.length);
        for (String theme : themes) {
            for (String text : List.of(
                    "text",
                    "muted",
                    "accent",
                    "buy",
                    "sell",
                    "warn",
                    "average-0",
                    "average-1",
                    "average-2",
                    "average-3")) {
                for (String surface : List.of("ground", "panel", "raised", "buy-soft", "sell-soft", "warn-soft")) {
                    double ratio = (luminance(theme, text) + 0.05) / (luminance(theme, surface) + 0.05);
                    assertTrue(Math.max(ratio, 1 / ratio) >= 4.5, text + " on " + surface + ": " + ratio);
                }
            }
        }
    }

    private static double luminance(String theme, String name) {
        Matcher colour = Pattern.compile("--" + name + ": #(..)(..)(..);").matcher(theme);
        assertTrue(colour.find(), name);
        return 0.2126 * linear(colour.group(1)) + 0.7152 * linear(colour.group(2)) + 0.0722 * linear(colour.group(3));
    }

    private static double linear(String hex) {
        double value = Integer.parseInt(hex, 16) / 255.0;
        return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
    }
}
