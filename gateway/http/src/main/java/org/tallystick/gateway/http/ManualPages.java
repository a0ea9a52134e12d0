package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.RejectReason;

/**
 * The manual as web pages, so that "Why" can link to a rule. The build copies its text from {@code docs/}. A page's address has
 * only its name, and so stays valid when the page moves to another folder.
 */
final class ManualPages {
    static final String FOLDER = "/manual/";

    private static final Pattern PAGE = Pattern.compile(FOLDER + "([a-z-]+)\\.html");
    private static final List<String> SUBFOLDERS =
            List.of("trading/", "clients/", "operating/", "reference/", "internals/", "");

    private ManualPages() {}

    /** {@return a page with the Markdown as its text, which the browser lays out; null where there is none} */
    static InputStream open(String path) throws IOException {
        Matcher name = PAGE.matcher(path);
        String markdown = name.matches() ? markdown(name.group(1)) : null;
        if (markdown == null) {
            return null;
        }
        String page = read("page.html")
                .replace("{text}", markdown.replace("&", "&amp;").replace("<", "&lt;"));
        return new ByteArrayInputStream(page.getBytes(StandardCharsets.UTF_8));
    }

    /** {@return the rules for what has no steps to cite them: each reason to reject an order, and an alert} */
    static ObjectNode rulesWithoutSteps() {
        ObjectNode rules = ApiJson.MAPPER.createObjectNode();
        for (RejectReason reason : RejectReason.values()) {
            put(rules, reason.name(), Reasons.of("OrderRejected", reason.name()));
        }
        put(rules, "ALERT", Reasons.of("AlertSet", null));
        return rules;
    }

    private static void put(ObjectNode rules, String key, Reasons.Reason reason) {
        reason.rules().stream().map(String::valueOf).forEach(rules.putArray(key)::add);
    }

    private static String markdown(String name) throws IOException {
        for (String subfolder : SUBFOLDERS) {
            String text = read(subfolder + name + ".md");
            if (text != null) {
                return text;
            }
        }
        return null;
    }

    private static String read(String file) throws IOException {
        try (InputStream in = ManualPages.class.getResourceAsStream(FOLDER + file)) {
            return in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
