package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.tallystick.archive.diff.PlaceDiff;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.DumpResult;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.replay.live.LivePlay;
import org.tallystick.archive.replay.live.PlayResult;
import org.tallystick.archive.replay.live.Speed;
import org.tallystick.archive.scenario.ChangingDay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.ClockMode;

/** No question about the past merges an instrument or a customer with its successor. */
final class ReusedNamesTest {
    private static final ChangingDay DAY = new ChangingDay(ClockMode.LOG);

    private static String dump(Function<RowOutput, DumpResult> writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RowOutput out = RowOutput.to(new PrintStream(bytes, true, StandardCharsets.UTF_8))) {
            writing.apply(out);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static List<String> tradedSymbols(DumpFilter filter) {
        return dump(out -> new EventDump(DAY.node, filter.type("Trade"), DumpFormat.TEXT).run(out, JobProgress.NONE))
                .lines()
                .map(line -> line.split(" ")[5])
                .toList();
    }

    private static String commands(DumpFilter filter) {
        return dump(out -> new CommandDump(DAY.node, filter, DumpFormat.TEXT).run(out, JobProgress.NONE));
    }

    private static void assertAmbiguous(String choices, Executable question) {
        String message = assertThrows(IllegalArgumentException.class, question).getMessage();
        assertTrue(message.contains(choices), message);
    }

    @Test
    void shouldListTheHoldersOfAReusedName() {
        assertAmbiguous(
                "instrument:42 (delisted), instrument:44.", () -> tradedSymbols(new DumpFilter().symbol("NOV")));
        assertAmbiguous(
                "instrument:41 (renamed to ZINC), instrument:43.", () -> commands(new DumpFilter().symbol("TIN")));
        assertAmbiguous(
                "participant:41 (closed), participant:43.", () -> tradedSymbols(new DumpFilter().participant("NED")));
        assertAmbiguous("41, 43", () -> new OrderSearch(DAY.node, JobProgress.NONE).byClOrdId(1, "NED/main"));
    }

    @Test
    void shouldChooseByIdOrByRange() {
        assertEquals(List.of("TIN", "ZINC"), tradedSymbols(new DumpFilter().symbol("instrument:41")));
        assertEquals(
                List.of("TIN", "ZINC"),
                tradedSymbols(new DumpFilter().symbol("TIN").toTime(EngineTime.text(DAY.delistedNs))));
        assertEquals(
                List.of("NOV"),
                tradedSymbols(new DumpFilter().symbol("NOV").fromTime(EngineTime.text(DAY.delistedNs))));
        assertEquals(List.of("TIN", "NOV"), tradedSymbols(new DumpFilter().participant("participant:43")));
        assertTrue(commands(new DumpFilter().type("RenameRequest")).contains("RENAME TIN ZINC"));
    }

    @Test
    void shouldShowTheBookThatHadTheSymbolThen() {
        assertEquals(List.of(ChangingDay.OLD_NOV), booksAt(Place.time(DAY.amendedNs), "NOV"));
        assertEquals(List.of(ChangingDay.NEW_NOV), booksAt(Place.END, "NOV"));
        assertEquals(List.of(ChangingDay.OLD_TIN), booksAt(Place.END, "instrument:41"));
    }

    private static List<Integer> booksAt(Place place, String symbol) {
        try (StateAt state = StateAt.reach(Past.withoutIndex(DAY.node), place, JobProgress.NONE)) {
            return BookAt.of(place, state, new BookAt.Wish(List.of(symbol), 0, true, null, null, null))
                    .instruments()
                    .stream()
                    .filter(BookAt.Book::isWanted)
                    .map(BookAt.Book::instrumentId)
                    .toList();
        }
    }

    @Test
    void shouldCompareTwoPlacesInstrumentByInstrument() {
        List<String> sinceFreeze = PlaceDiff.compare(
                        DAY.node, DAY.node.snapshots().get(1).logPosition(), Long.MAX_VALUE, 5, JobProgress.NONE)
                .lines();
        assertTrue(sinceFreeze.containsAll(List.of("NOV", "NOV (instrument:42, delisted)")), sinceFreeze::toString);
        String whole = PlaceDiff.compare(DAY.node, 0, Long.MAX_VALUE, 5, JobProgress.NONE)
                .lines()
                .toString();
        assertTrue(whole.contains("traded of NOV (instrument:42, delisted): 8,"), whole);
    }

    @Test
    @Tag("slow")
    void shouldPlayTheDayIntoALiveExchange() throws IOException {
        PlayResult result = new LivePlay(DAY.node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();
        assertTrue(result.isSame(), result::toString);
    }
}
