package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.paper.PaperExchange;
import org.tallystick.flow.paper.PaperFlow;
import org.tallystick.node.Durability;

/** Flows that change their venue, in a check, in an exchange and as a paper market. The golden cases {@code changes} have the rules. */
final class ChangingFlowTest {
    private static final Path CASES = Path.of("src/test/resources/golden/changes");
    private static final FlowRun.Listener QUIET = (stage, done, total) -> {};
    private static final String HEADER =
            "time_ns,action,symbol,account,cl_ord_id,side,type,price,qty,tick,new_symbol,participant\n";

    @TempDir
    private Path folder;

    @Test
    void shouldKeepADelistedInstrumentInSummaryAndDepth() throws IOException {
        RunFixture fixture = new RunFixture(folder);
        RunSummary summary = fixture.runEngine(CASES.resolve("rename.flow.csv"), CASES.resolve("instruments.csv"), 1);

        assertEquals(1, summary.symbols().get("ABD").trades());
        assertEquals(2, summary.symbols().get("ABD #3").trades());
        assertTrue(fixture.engine("depth.csv").contains("11,11000,ABD,,,,,,"));
    }

    @Test
    void shouldCheckRowsByTheTermsOfTheirTime() throws IOException {
        RunFixture fixture = new RunFixture(folder).files(HEADER + """
                        1,AMEND,XYZ,,,,,,,0.1
                        2,RENAME,XYZ,,,,,,,,NEW
                        3,FREEZE,,,,,,,,,,=GW
                        4,NEW,NEW,,1,B,,10.1,1
                        5,DELIST,NEW
                        6,NEW,NEW,,2,B,,10.1,1
                        7,NEW,OTHER,,3,B,,10.1,1
                        """, RunFixture.INSTRUMENTS);

        FileCheck.Finding finding = FileCheck.of(fixture.flow(), null, FlowProtection.NONE, FlowRun.ANY_RULES, QUIET);

        assertEquals(2, finding.warningCount(), finding::toString);
        assertEquals(1, finding.problemCount(), finding::toString);
        assertTrue(finding.problems().get(0).contains("OTHER"), finding::toString);
        assertTrue(finding.firstRows().get(3).contains("'=GW"), finding::toString);
    }

    @Test
    void shouldLetOtherRowsUseTheColumnsOfChanges() throws IOException {
        String flow = "time_ns,action,symbol,cl_ord_id,side,type,price,qty,name,tick\n1,HALT,ABC,,,,,,Acme,17\n";
        assertEquals(
                1,
                new RunFixture(folder)
                        .files(flow, RunFixture.INSTRUMENTS)
                        .runEngine(0)
                        .rows());
    }

    @Test
    @Tag("slow")
    void shouldContinueInAVenueThatAnEarlierFlowHasChanged() throws IOException {
        RunFixture fixture = new RunFixture(folder).files(HEADER + """
                        1,AMEND,ABC,,,,,,,0.05
                        1,RENAME,ABC,,,,,,,,ABD
                        1,DELIST,XYZ
                        1,PHASE,ABD,,,,CONTINUOUS
                        1,CLOSE_ACCOUNT,,ann
                        1,NEW,ABD,ann,1,S,,10.05,5
                        1,CLOSE_ACCOUNT,,ann
                        1,REDUCE,ABD,ann,1,,,,1
                        1,FREEZE,,,,,,,,,,GW
                        1,FREEZE,,,,,,,,,,BOB
                        1,CLOSE_PARTICIPANT,,,,,,,,,,BOB
                        """, RunFixture.INSTRUMENTS);
        RunSummary first = runInExchange(fixture);
        assertEquals(Map.of(RejectReason.OPEN_ORDERS, 1L), first.rejectedByReason());
        assertEquals(fixture.runEngine(0).marketHash(), first.marketHash());
        try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(fixture.flow()))) {
            int closed = paper.account("BOB");
            paper.playUntil(1);
            assertEquals(
                    Long.parseUnsignedLong(first.marketHash(), 16),
                    paper.feed().market().marketHash());
            assertTrue(paper.account("BOB") > closed);
        }

        RunSummary second = runInExchange(fixture.files(HEADER + """
                        1,NEW,ABD,ann,1,B,,10.05,5
                        1,PHASE,XYZ,,,,CONTINUOUS
                        1,CLOSE_PARTICIPANT,,,,,,,,,,GW
                        1,FREEZE,,,,,,,,,,BOB
                        """, RunFixture.INSTRUMENTS + "ABD,2,0.05,0,1\n"));

        assertEquals(Map.of(), second.rejectedByReason());
        assertEquals(Set.of("ABC", "ABD", "XYZ"), second.symbols().keySet());
        assertEquals(1, second.symbols().get("ABD").trades());
    }

    private RunSummary runInExchange(RunFixture fixture) throws IOException {
        EmbeddedConfig exchange =
                EmbeddedConfig.defaults().durability(Durability.MEMORY).folder(folder.resolve("exchange"));
        return new SessionRunner(
                        new FlowRun(fixture.flow(), fixture.instruments(), folder.resolve("out"), 0),
                        () -> new EmbeddedAccess(exchange),
                        0,
                        QUIET)
                .run();
    }
}
