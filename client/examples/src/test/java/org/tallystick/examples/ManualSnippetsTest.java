package org.tallystick.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.testing.TestJvm;

/** Each Java snippet of the clients' manual is a part of the example market maker, or compiles with the manual's imports. */
class ManualSnippetsTest {
    private static final Path PAGES = Path.of("../../docs/clients");
    private static final Path MAKER = Path.of("src/main/java/org/tallystick/examples/GatewayMarketMaker.java");
    private static final Pattern SNIPPET = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    /** What the snippets take for granted. */
    private static final String CONTEXT = """
            import java.io.*; import java.math.*; import java.nio.file.*; import java.time.*; import java.util.*;
            import org.agrona.concurrent.IdleStrategy;
            import static org.junit.jupiter.api.Assertions.assertEquals;
            class Snippets<L extends TraderListener & MarketListener & DropCopyListener> {
            ExchangeEndpoint exchange, first, second; TraderConfig config; Trader trader; L listener; Dialog dialog;
            ExchangeConnection connection; ExchangeSession session; BlockingClient<Exception> client; MarketFeed feed;
            ConnectionListener connectionListener; SessionListener sessionListener; ExecutionReportDecoder report;
            IdleStrategy idle; String aeronFolder; Path file; boolean isRunning; int ABC; MarketSetup market;
            long lastStoredReportSeq, paymentNumber;
            """;

    @Test
    void shouldCompile(@TempDir Path folder) throws IOException {
        String maker = withoutBlanks(Files.readString(MAKER));
        StringBuilder imports = new StringBuilder();
        StringBuilder methods = new StringBuilder();
        for (String page :
                List.of("client", "making-markets", "restarting", "java-sessions", "java-market-data", "java-money")) {
            List<String> snippets = SNIPPET.matcher(Files.readString(PAGES.resolve(page + ".md")))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertTrue(snippets.size() > 1, page);
            for (String snippet : snippets) {
                if (snippet.startsWith("import ")) {
                    imports.append(snippet);
                } else if (!maker.contains(withoutBlanks(snippet))) {
                    methods.append("void %s%d() throws Exception {%n%s}%n"
                            .formatted(page.replace('-', '_'), methods.length(), snippet));
                }
            }
        }
        Path source = Files.writeString(folder.resolve("Snippets.java"), imports + CONTEXT + methods + "}");

        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", TestJvm.CLASS_PATH, source.toString());

        assertEquals(0, result, () -> errors.toString(StandardCharsets.UTF_8));
    }

    private static String withoutBlanks(String text) {
        return text.replaceAll("\\s", "");
    }
}
