package org.tallystick.gateway.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.Reasons;

class ManualPagesTest {
    private final PageFiles files = new PageFiles();

    private String text(String path) {
        return new String(files.find(path).bytes(), StandardCharsets.UTF_8);
    }

    @Test
    void shouldServeEveryRuleThatAnExplanationCites() {
        for (Reasons.Rule rule : Reasons.rules()) {
            assertTrue(text(address(rule.page())).contains("# " + rule.section() + "\n"), rule.toString());
        }
    }

    @Test
    void shouldServeEveryPageByItsName() throws IOException {
        List<Path> pages;
        try (Stream<Path> all = Files.walk(Path.of(System.getProperty("tallystick.root"), "docs"))) {
            pages = all.filter(file -> file.toString().endsWith(".md") && !file.endsWith("README.md"))
                    .toList();
        }
        assertFalse(pages.isEmpty());
        for (Path page : pages) {
            String title = Files.readAllLines(page).get(0);
            assertTrue(text(address(page.toString())).contains(">" + title + "\n"), page.toString());
        }
    }

    private static String address(String page) {
        return "/manual/" + Path.of(page).getFileName().toString().replace(".md", ".html");
    }

    @Test
    void shouldKeepMarkupInTheManualAsText() {
        String page = text("/manual/install.html");
        assertTrue(page.contains("&lt;project>"));
        assertFalse(page.contains("<project>"));
    }

    @Test
    void shouldServeNothingElseFromItsFolder() {
        for (String path :
                List.of("/manual/page.html", "/manual/keys.md", "/manual/none.html", "/manual/../index.html")) {
            assertNull(files.find(path), path);
        }
    }
}
