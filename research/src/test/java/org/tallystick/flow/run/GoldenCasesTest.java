package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.testing.Golden;

/**
 * The rules of {@code docs/reference/matching-rules.md}, {@code docs/reference/protection.md} and {@code docs/reference/clearing.md} at work, one case a file: {@code name.flow.csv} must do what
 * {@code name.events.txt} says, which begins with the rule in words. The expected files are the specification: with
 * {@code -Dtallystick.golden.update=true} they are written anew, and then every changed line is to be checked by hand.
 * {@code name.rules-6.txt} and the like say what the flow does under those versions of the rules. Without
 * one, a case with money does the same as under the next version, back to the version that brought its folder.
 */
final class GoldenCasesTest {
    private static final Path ROOT = Path.of("src/test/resources/golden");
    private static final String FLOW = ".flow.csv";
    private static final String EVENTS = ".events.txt";
    private static final int OLDEST_RULES = 3;
    private static final Map<String, Integer> FIRST_RULES = Map.of(
            "clearing",
            3,
            "solvency",
            4,
            "changes",
            4,
            "fairness",
            5,
            "exits",
            5,
            "rigging",
            5,
            "guards",
            5,
            "promises",
            6);
    private static final String RULE = "## ";

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> shouldDoWhatTheRulesSay() throws IOException {
        List<Path> flows = files(FLOW);
        assertTrue(flows.size() >= 200, () -> "only " + flows.size() + " cases under " + ROOT.toAbsolutePath());
        return flows.stream()
                .map(flow -> DynamicTest.dynamicTest(
                        ROOT.relativize(flow).toString().replace(FLOW, ""), flow.toUri(), () -> run(flow)));
    }

    @Test
    void shouldHaveAFlowForEveryExpectation() throws IOException {
        for (String ending : List.of(EVENTS, ".rules-3.txt", ".rules-4.txt", ".rules-5.txt", ".rules-6.txt")) {
            for (Path events : files(ending)) {
                assertTrue(
                        Files.exists(Path.of(events.toString().replace(ending, FLOW))), () -> "no flow for " + events);
            }
        }
    }

    @Test
    void shouldHaveTheCasesThatTheRulesName() throws IOException {
        List<String> names = Pattern.compile("`([a-z-]+/[a-z-]+)`")
                .matcher(Files.readString(Path.of("../docs/reference/matching-rules.md"))
                        + Files.readString(Path.of("../docs/reference/protection.md"))
                        + Files.readString(Path.of("../docs/operating/calendars.md"))
                        + Files.readString(Path.of("../docs/operating/changes.md"))
                        + Files.readString(Path.of("../docs/reference/clearing.md")))
                .results()
                .map(found -> found.group(1))
                .filter(name -> !Files.isDirectory(Path.of("..", name)))
                .toList();
        assertTrue(names.size() > 50, names::toString);
        names.forEach(name -> assertTrue(Files.exists(ROOT.resolve(name + FLOW)), name));
    }

    private List<String> filesOfARun(Path flow, int rules, String... names) throws IOException {
        RunFixture fixture = new RunFixture(folder).rules(rules);
        RunSummary summary = fixture.runEngine(flow, flow.resolveSibling("instruments.csv"), 1);
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            if (Files.exists(fixture.engineFile(name))) {
                lines.add("# " + name);
                lines.addAll(Files.readAllLines(fixture.engineFile(name)));
            }
        }
        lines.add("# summary.json");
        lines.add("rows=" + summary.rows() + " accepted=" + summary.accepted() + " rejected="
                + summary.rejectedByReason());
        return lines;
    }

    private void run(Path flow) throws IOException {
        Path events = Path.of(flow.toString().replace(FLOW, EVENTS));
        Golden.check(events, outcome(flow, events, MessageLimits.MAX_RULES_VERSION));
        int first = FIRST_RULES.getOrDefault(flow.getParent().getFileName().toString(), Integer.MAX_VALUE);
        for (int rules = MessageLimits.MAX_RULES_VERSION - 1; rules >= OLDEST_RULES; rules--) {
            Path oldEvents = Path.of(flow.toString().replace(FLOW, ".rules-" + rules + ".txt"));
            if (Files.exists(oldEvents)) {
                events = oldEvents;
                Golden.check(events, outcome(flow, events, rules));
            } else if (rules >= first) {
                assertEquals(Files.readString(events), outcome(flow, events, rules), () -> "no " + oldEvents);
            }
        }
    }

    private String outcome(Path flow, Path events, int rules) throws IOException {
        List<String> expected =
                Files.exists(events) ? Files.readAllLines(events, StandardCharsets.US_ASCII) : List.of();
        List<String> found = new ArrayList<>(
                expected.stream().filter(line -> line.startsWith(RULE)).toList());
        assertTrue(!found.isEmpty(), () -> events + " must begin with the rule, behind \"" + RULE + "\"");
        found.addAll(GoldenStory.of(flow, flow.resolveSibling("instruments.csv"), rules));
        if (flow.getParent().endsWith("run-files")) {
            found.addAll(filesOfARun(flow, rules, "trades.csv", "busts.csv", "book.csv", "depth.csv"));
        } else if (flow.endsWith("mmp/bad-input" + FLOW)
                || flow.endsWith("quotes/one-bad-entry" + FLOW)
                || flow.endsWith("quotes/counted-once" + FLOW)) {
            found.addAll(filesOfARun(flow, rules, "refusals.csv"));
        } else if (flow.endsWith("clearing/bad-input" + FLOW)
                || flow.getParent().endsWith("changes")
                || flow.endsWith("solvency/bad-input" + FLOW)
                || flow.endsWith("clearing/close-out" + FLOW)) {
            found.addAll(filesOfARun(flow, rules, "trades.csv", "refusals.csv", "balances.csv", "positions.csv"));
        } else if (Stream.of("fairness", "exits", "guards").anyMatch(flow.getParent()::endsWith)) {
            found.addAll(filesOfARun(flow, rules, "refusals.csv", "balances.csv", "positions.csv"));
        } else if (flow.getParent().endsWith("clearing") || flow.getParent().endsWith("solvency")) {
            found.addAll(filesOfARun(flow, rules, "balances.csv", "positions.csv"));
        }
        return String.join("\n", found) + "\n";
    }

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }
}
