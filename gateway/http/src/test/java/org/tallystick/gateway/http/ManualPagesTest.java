package org.tallystick.gateway.http;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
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
            String path = rule.page().replace("docs/", "/manual/").replace(".md", ".html");
            assertTrue(text(path).contains("# " + rule.section() + "\n"), rule.toString());
        }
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
