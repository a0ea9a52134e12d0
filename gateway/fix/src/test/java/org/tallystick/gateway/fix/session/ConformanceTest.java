package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.testing.Golden;

/** Runs the cases of the session layer, and holds their table in the manual against them. */
@Tag("slow")
class ConformanceTest {
    private static final Path PAGE = Path.of("../../docs/reference/fix-conformance.md");
    private static final String HEADING = "| script | behaviour | result |\n|---|---|---|\n";
    private static final int SCRIPTS = 65;

    /** Side by side, because some wait for heartbeats. */
    private static final ExecutorService CLIENTS = Executors.newFixedThreadPool(4);

    private static List<ConformanceCase> cases;
    private static FixFixture venue;

    @BeforeAll
    static void start() throws IOException {
        cases = ConformanceCase.parse(Files.readAllLines(Path.of("src/test/resources/conformance.txt")));
        venue = new FixFixture().startFeed();
    }

    @AfterAll
    static void stop() {
        CLIENTS.shutdownNow();
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    @TestFactory
    List<DynamicTest> theGatewayFollowsEachCase() {
        FixGateway gateway = venue.start();
        List<DynamicTest> tests = new ArrayList<>();
        for (ConformanceCase each : cases) {
            String name = "c" + tests.size();
            Future<?> run = CLIENTS.submit(() -> {
                each.run(venue, gateway, name);
                return null;
            });
            tests.add(DynamicTest.dynamicTest(each.script(), run::get));
        }
        return tests;
    }

    @Test
    void theManualHasARowForEachCase() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder table = new StringBuilder(HEADING);
        for (ConformanceCase each : cases) {
            String result = each.difference().isEmpty() ? "met" : "met, with a difference. " + each.difference();
            table.append("| `%s` | %s | %s |\n".formatted(each.script(), each.behaviour(), result));
        }

        Golden.check(PAGE, page.substring(0, page.indexOf(HEADING)) + table);
        assertEquals(
                SCRIPTS, cases.stream().map(ConformanceCase::script).distinct().count());
    }
}
