package org.tallystick.gateway.binary.foreign;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The manual's page that a client in another language is written from. */
final class ProtocolPage {
    static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    static final Path FILE = ROOT.resolve("docs/reference/protocol.md");

    private ProtocolPage() {}

    static String text() throws IOException {
        return Files.readString(FILE);
    }

    /** The code block that begins with these words. */
    static String block(String start) throws IOException {
        Matcher block = Pattern.compile("(?s)```\\w+\n(" + Pattern.quote(start) + ".*?)```")
                .matcher(text());
        assertTrue(block.find(), start);
        return block.group(1);
    }
}
