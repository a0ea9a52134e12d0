package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.tallystick.archive.scenario.ChangingDay;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.EdgeDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.ProtectedDay;
import org.tallystick.archive.scenario.QuotingDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.scenario.TakeoverDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Golden;

/** Every kind of event and every reason, explained. */
@Tag("slow")
class ExplainGoldenTest {
    /** Reasons that no event has: said before there is a genesis, or in replies only. */
    private static final Set<RejectReason> IN_NO_EVENT = EnumSet.of(
            RejectReason.NONE,
            RejectReason.NO_GENESIS,
            RejectReason.UNSUPPORTED_RULES,
            RejectReason.HISTORY_LOST,
            RejectReason.UNKNOWN_KEY,
            RejectReason.BAD_SIGNATURE,
            RejectReason.TOO_MANY_ATTEMPTS,
            RejectReason.WRONG_SHARD,
            RejectReason.NULL_VAL);

    private static final List<Explanation> ALL = new ArrayList<>();
    private static final Map<String, String> TEXTS = new TreeMap<>();

    @BeforeAll
    static void tell() {
        ExplainStories.all().forEach(story -> TEXTS.put(story.name, text(story)));
        TEXTS.put(
                "protection", differing(new ProtectedDay(ClockMode.LOG).node, ".*PRICE_BAND.*|(UNCROSSED|EXPIRED).*"));
        TEXTS.put(
                "clearing",
                differing(
                        new ClearedDay(ClockMode.LOG).withReset(),
                        "(CLOSED_OUT|TRADE #\\d+ GOLD|REJECTED GOLD|WITHDRAW_REJECTED|MARK .* TIMED).*"));
        TEXTS.put(
                "solvency",
                differing(
                        new SolventDay(ClockMode.LOG).withoutJoining().withForgottenReferences().node,
                        "(PRICE_HELD|POSITION_REDUCED|TRIGGERED #\\d+ SWAP S).*"));
        TEXTS.put(
                "restored shard",
                differing(ClearedDay.reconciled(new SolventDay(new ClearedDay(ClockMode.LOG).node).node), "")
                        .replaceFirst("(?s)^.*?\\n(?=[^\\n]*RESTORED)", ""));
        TEXTS.put(
                "clock reset",
                differing(new SolventDay(ClockMode.LOG).withClockReset().node, "")
                        .replaceFirst("(?s)^.*?\\n(?=CLOCK_RESET)", ""));
        TEXTS.put(
                "takeover",
                differing(TakeoverDay.play(new Scenario(ClockMode.LOG), 1), "SITE .*")
                        .replaceFirst("(?s)^.*?\\n(?=RESTORED)", ""));
        TEXTS.put("fair clearing", differing(new FairDay(ClockMode.LOG).node, "DEBT cat REPAID.*"));
        TEXTS.put(
                "band edges",
                differing(new EdgeDay().withCalendar(), "UNCROSSED.*").replaceFirst("(?s)^.*?\\n(?=UPGRADED)", ""));
        TEXTS.put("quoting", differing(new QuotingDay(ClockMode.LOG).node, "TRIGGERED .* stop=11.*"));
        TEXTS.put("venue changes", differing(new ChangingDay(ClockMode.LOG).node, "DELISTED.*|.*HAS_FUNDS.*"));
        Scenario day = new OrderTypesDay(ClockMode.LOG).node;
        List<Explanation> types = LongStream.rangeClosed(1, day.lastEvent())
                .mapToObj(seq -> Explanation.of(Past.withoutIndex(day), seq, JobProgress.NONE))
                .toList();
        ALL.addAll(types);
        Scenario counted = OrderTypesDay.countReports(new OrderTypesDay(ClockMode.LOG).node);
        ALL.add(Explanation.of(Past.withoutIndex(counted), counted.lastEvent(), JobProgress.NONE));
        Set<List<String>> said = new HashSet<>();
        TEXTS.put(
                "order types",
                types.stream()
                        .dropWhile(each -> !each.line().startsWith("REJECTED"))
                        .filter(each -> !each.line().startsWith("HASH") && said.add(each.why()))
                        .map(each -> each.line() + "\n  " + String.join("\n  ", each.why()) + "\n")
                        .collect(Collectors.joining()));
    }

    /** Each event whose explanation differs from all before; whole where its line matches a pattern. */
    private static String differing(Scenario day, String whole) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        Set<List<String>> said = new HashSet<>();
        for (long seq = 1; seq <= day.lastEvent(); seq++) {
            Explanation each = Explanation.of(Past.withoutIndex(day), seq, JobProgress.NONE);
            ALL.add(each);
            // The wide numbers of that day are the business of other tests.
            if (each.line().contains(" WIDE ") || !said.add(each.why())) {
                continue;
            }
            if (each.line().matches(whole)) {
                each.print(out);
            } else {
                out.print(each.line() + "\n  " + String.join("\n  ", each.why()) + "\n");
            }
        }
        // The hashes change with the form of snapshots, which is not what is explained.
        return text.toString().replaceAll("market=\\w+ state=\\w+ ", "");
    }

    @TestFactory
    Stream<DynamicTest> shouldExplain() {
        return TEXTS.keySet().stream()
                .map(name -> DynamicTest.dynamicTest(
                        name, () -> Golden.check("explain/" + name.replace(' ', '-') + ".txt", TEXTS.get(name))));
    }

    private static String text(ExplainStories story) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        Past past = Past.withoutIndex(story.node);
        for (ExplainStories.Chapter chapter : story.chapters) {
            out.println("## " + chapter.title());
            for (long seq = chapter.firstSeq(); seq <= chapter.lastSeq(); seq++) {
                Explanation explanation = Explanation.of(past, seq, JobProgress.NONE);
                explanation.print(out);
                ALL.add(explanation);
            }
            out.println();
        }
        out.flush();
        return text.toString();
    }

    @Test
    void shouldExplainEveryKindOfEvent() {
        Set<String> explained = new TreeSet<>();
        ALL.forEach(each -> explained.add(each.at().event()));

        assertEquals(events(), explained);
    }

    @Test
    void shouldHaveASentenceAndARuleForEveryEventAndReasonOfTheSchema() {
        events().forEach(event -> assertKnown(event, null));
        WireSchema.events().valuesOf("RestateReason").forEach(reason -> assertKnown("OrderRestated", reason));
        WireSchema.events().valuesOf("CancelReason").forEach(reason -> assertKnown("OrderCancelled", reason));
        WireSchema.events().valuesOf("TerminationReason").forEach(reason -> assertKnown("SessionDetached", reason));
        WireSchema.events().valuesOf("RejectReason").stream()
                .filter(reason -> !reason.equals("NONE"))
                .forEach(reason -> assertKnown("MessageRefused", reason));
    }

    private static void assertKnown(String event, String reason) {
        Reasons.Reason known = Reasons.of(event, reason);
        assertFalse(known.sentence().isEmpty() || known.rules().isEmpty(), event + " " + reason);
        if (reason != null) {
            assertNotSame(Reasons.of(event, null), known, reason);
        }
    }

    @Test
    void shouldExplainEveryReason() {
        Set<String> said = new TreeSet<>();
        ALL.forEach(each -> said.addAll(List.of(each.line().split(" "))));
        assertTrue(said.containsAll(WireSchema.events().valuesOf("RestateReason")));
        for (RejectReason reason : RejectReason.values()) {
            assertEquals(!IN_NO_EVENT.contains(reason), said.contains(reason.name()), reason::name);
        }
        for (CancelReason reason : CancelReason.values()) {
            assertEquals(reason != CancelReason.NULL_VAL, said.contains(reason.name()), reason::name);
        }
    }

    @Test
    void shouldGiveAReasonAndARuleForEverything() {
        for (Explanation each : ALL) {
            assertTrue(!each.why().isEmpty() && !each.rules().isEmpty(), each::line);
            assertTrue(
                    each.why().stream().noneMatch(sentence -> sentence.startsWith("The reason is ")),
                    () -> each.line() + ": " + each.why());
        }
    }

    @Test
    void shouldNeverTellAToken() {
        TEXTS.forEach((name, text) -> assertFalse(text.contains("4711"), name));
    }

    @Test
    void shouldNameRulesThatAreWrittenDown() throws IOException {
        Path root = Path.of(System.getProperty("tallystick.root", ".."));
        for (Reasons.Rule rule : Reasons.rules()) {
            String page = Files.readString(root.resolve(rule.page()));
            assertTrue(
                    page.lines().anyMatch(line -> line.matches("#+ " + Pattern.quote(rule.section()))), rule::toString);
        }
    }

    /** Names of all events in the schema; what makes frames is none. */
    private static Set<String> events() {
        return WireSchema.events().messages().stream()
                .filter(message -> message.templateId() >= 10)
                .map(WireMessage::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
