package org.tallystick.perf.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.BenchRun;
import org.tallystick.perf.rig.RoundResult;

/** When a round on a venue counts, and which figures it gives. */
final class VenueRoundTest {
    private static final int RATE = 1_000;
    private static final Duration TOLERANCE = Duration.ofSeconds(6);
    private static final VenueTerms.Load LOAD = new VenueTerms.Load(List.of((long) RATE), Duration.ofSeconds(1));
    private static final VenueTerms TERMS =
            new VenueTerms(3, Map.of(), 2, 5, true, LOAD, LOAD, LOAD, LOAD, TOLERANCE, TOLERANCE);
    private static final PartReading DEAD =
            new PartReading("seal", "seal", false, 0, 0, List.of(), Double.NaN, "down", "out of memory");

    private static PartReading part(String kind, String state, double catchUpSeconds, Double... lagSeconds) {
        return new PartReading(kind, kind, true, 2_000_000, 1, List.of(lagSeconds), catchUpSeconds, state, "");
    }

    private static VenueRound round(long roundTripNs, PartReading... parts) {
        Histogram times = new Histogram(3);
        times.recordValueWithCount(roundTripNs, RATE);
        return new VenueRound(RoundResult.ofTimes(RATE, 1_000_000_000, times), RATE, 0, 0, List.of(parts), null);
    }

    private static String verdict(PartReading... parts) {
        return round(1, parts).judged(TOLERANCE).verdict();
    }

    @Test
    void shouldAllowPartsThatCommitRarely() {
        assertEquals("ok", verdict(part("export", "up", 1, 0.5, 2.0, 3.0, 4.0, 5.5)));
        assertEquals("ok", verdict(part("export", "up", 1, 0.5, 5.0, 9.0, 3.0, 8.0)));
        assertEquals("ok", verdict(part("backup", "up", 1, 1.0, 4.0, 7.0, 10.0, 13.0)));
        assertEquals("ok", verdict(part("binary", "up", 0)));
    }

    @Test
    void shouldNameEveryPartThatFallsBehind() {
        assertEquals(
                "FAIL: export lags: its backlog grew to 8.0 s, http was lagging, seal did not catch up",
                verdict(
                        part("export", "up", 9, 0.5, 2.0, 4.0, 6.0, 8.0),
                        part("http", "lagging", 9),
                        part("feed", "up", 0, 0.1),
                        part("seal", "up", Double.NaN)));
    }

    @Test
    void shouldNameAGatewayWhoseHistoryFallsBehind() {
        assertEquals("FAIL: http lags: it took 13.0 s to catch up", verdict(part("http", "up", 13, 0.1, 0.1, 0.1)));
    }

    @Test
    void shouldNameOnlyTheDeadPartIfOthersWereNotWaitedFor() {
        assertEquals("FAIL: seal died (out of memory)", verdict(part("backup", "up", Double.NaN), DEAD));
    }

    @Test
    void shouldLetPartsLagInABurstIfTheyCatchUp() {
        assertEquals(
                List.of(),
                round(1, part("http", "not-ready", 90, 0.0, 15.0, 30.0)).breakdowns());
        assertEquals(
                List.of("http did not catch up"),
                round(1, part("http", "up", Double.NaN)).breakdowns());
    }

    @Test
    void shouldGiveNoFigureForAFailedRound() throws IOException {
        BenchNotes notes = BenchNotes.begin("venue", null);
        VenueFigures figures = new VenueFigures(notes, TERMS);
        PartReading node = part("node", "up", 0);
        figures.steady(BenchRun.EXCHANGE, 1, round(300, node, part("feed", "up", 0), part("seal", "up", 0)));
        figures.steady(BenchRun.EXCHANGE, 2, round(900, node, DEAD));
        figures.steady(VenueFigures.BARE, 1, round(100, node));
        figures.steady(VenueFigures.BARE, 2, round(100, node));
        figures.burst(BenchRun.EXCHANGE, round(900, node, DEAD), null);
        figures.finish();

        Map<String, Double> values =
                notes.values().stream().collect(Collectors.toMap(BenchRun.Value::name, BenchRun.Value::value));
        assertEquals(3, values.get("p99, tallystick to nodes and feeds at 1,000/s"));
        assertEquals(4_000, values.get("tallystick at 1,000/s: CPU time of all parts but the nodes"));
        assertFalse(values.keySet().stream().anyMatch(name -> name.contains("burst")));
        assertEquals(2, notes.series().stream().filter(each -> !each.isGood()).count());
    }

    @Test
    void shouldFollowTheSlowestReaderOfAPart() {
        Part.Position position = Part.Position.of("""
                # HELP tallystick_seal_event_sequence Number of the last event read.
                tallystick_seal_event_sequence{shard="0"} 70
                tallystick_seal_event_sequence{shard="1"} 90
                tallystick_seal_checkpoint_event_sequence 10
                tallystick_seal_lag_seconds 2.5
                """, 0);

        assertEquals(new Part.Position(70, 2.5), position);
        String gateway = "tallystick_gateway_event_sequence 90000\ntallystick_gateway_history_lag_events ";
        assertEquals(90_000, Part.Position.of(gateway + "19000", 0).eventSeq());
        assertEquals(40_000, Part.Position.of(gateway + "50000", 0).eventSeq());
        assertTrue(Double.isNaN(Part.Position.of("", 0).lagSeconds()));
    }

    @Test
    void shouldDivideTheRoundsAmongTheStarts() {
        assertEquals(List.of(1, 3, 6), List.of(TERMS.firstRound(1), TERMS.firstRound(2), TERMS.firstRound(3)));
    }
}
