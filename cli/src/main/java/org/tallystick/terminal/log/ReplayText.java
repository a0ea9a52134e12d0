package org.tallystick.terminal.log;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import org.tallystick.archive.replay.ReplayResult;
import org.tallystick.archive.replay.live.PlayResult;
import org.tallystick.codecs.EngineTime;

/** What came of a replay, in lines. */
record ReplayText(PrintWriter text) {
    /** Prints what came of running a log through an engine. */
    void print(ReplayResult result) {
        text.println(result.node());
        ReplayResult.End end = result.end();
        long start = result.start().logPosition();
        line(
                "  from %s to log position %,d, engine time %s",
                start == 0 ? "the beginning" : String.format(Locale.ROOT, "the snapshot at %,d", start),
                end.logPosition(),
                EngineTime.text(end.engineTimeNs()));
        ReplayResult.Work work = result.work();
        line(
                "  %,d commands, %,d firings of the timer; %,d events, %,d trades; %,d orders rest",
                work.commands(), work.timerFirings(), work.events(), work.trades(), work.openOrders());
        line("  %.2f s, %,d commands a second", work.wallNs() / 1e9, work.commandsPerSecond());
        ReplayResult.Hashes hashes = result.hashes();
        line(
                "  market hash %016x, state hash %016x, running hash %016x",
                hashes.market(), hashes.state(), hashes.running());
        print(result.record());
        ReplayResult.HashRequests requests = result.hashRequests();
        if (requests.count() > 0) {
            line(
                    "  hashes asked for: %,d time%s, %s; the last by event %,d: market %016x, state %016x",
                    requests.count(),
                    requests.count() == 1 ? "" : "s",
                    result.areHashesAsRecorded() ? "answered as recorded" : "answers not compared",
                    requests.seq(),
                    requests.market(),
                    requests.state());
        }
        ReplayResult.Tail tail = result.tail();
        if (tail.entries() > 0) {
            line(
                    "  after log position %,d: %,d entr%s, %,d bytes, not known to be committed, %s",
                    end.committed(),
                    tail.entries(),
                    tail.entries() == 1 ? "y" : "ies",
                    tail.bytes(),
                    tail.isReplayed() ? "replayed" : "not replayed (--uncommitted)");
        }
        if (result.record() != null && result.record().difference() != null) {
            result.record().difference().lines().forEach(text::println);
        }
        text.println("verdict: " + verdict(result));
    }

    private void print(ReplayResult.Record record) {
        if (record == null) {
            line("  record: not compared");
            return;
        }
        line("  record: %,d events the same, up to position %,d of the event stream", record.events(), record.end());
        if (record.framesBefore() > 0) {
            line("  record: begins later, %,d frames before it could not be compared", record.framesBefore());
        }
        if (record.hasEnded() && (record.framesBehind() > 0 || record.damage() != null)) {
            line(
                    "  record: ends there%s; the log gives %,d frames more",
                    record.damage() == null ? "" : " (" + record.damage() + ")", record.framesBehind());
        }
    }

    private static String verdict(ReplayResult result) {
        if (!result.isGood()) {
            return String.join("; ", result.doubts());
        }
        if (result.record() == null) {
            return "replayed";
        }
        return result.record().framesBehind() > 0 || result.record().framesBefore() > 0
                ? "what is recorded is what the log gives"
                : "the log gives the recorded events, byte for byte";
    }

    /** Prints what came of playing a log into an exchange. */
    void print(PlayResult result) {
        line("%s, played up to log position %,d", result.node(), result.logPosition());
        line(
                "  %,d commands; sessions: %,d, connections: %,d; %.2f s, %,d commands a second",
                result.commands(),
                result.sessions(),
                result.connections(),
                result.wallNs() / 1e9,
                result.commandsPerSecond());
        String took = Duration.ofMillis(result.originalNs() / 1_000_000).toString();
        line(
                "  the original took %s by its %s; this was %,.1fx%s",
                took.substring(2).toLowerCase(Locale.ROOT),
                result.isFlow() ? "engine time" : "log's time",
                result.achievedSpeed(),
                result.greatestDelay() == 0
                        ? ""
                        : String.format(Locale.ROOT, ", no command later than %,.1f ms", result.greatestDelay() / 1e6));
        PlayResult.NotPlayed left = result.notPlayed();
        line(
                "  not played: %,d messages not applied, %,d malformed, %,d of session layer and nodes;"
                        + " %,d connections opened or closed; %,d sessions cancelled on disconnect",
                left.notApplied(), left.malformed(), left.sessionLayer(), left.connections(), left.windowsEnded());
        String market = "  %s  %,d trades, market hash %016x";
        line(market, "original", result.original().trades(), result.original().marketHash());
        line(market, "played  ", result.played().trades(), result.played().marketHash());
        if (result.difference() != null) {
            line("  first difference: %s", result.difference());
        }
        if (result.folder() != null) {
            line("  the exchange's data: %s", result.folder());
        }
        line("verdict: %s", verdict(result));
    }

    private static String verdict(PlayResult result) {
        if (result.isSame()) {
            return "the same trades and the same market";
        }
        return result.isFlow() && result.notPlayed().windowsEnded() == 0
                ? "NOT the same market, which it must be in clock mode FLOW"
                : "not the same market: what depends on time or on lost connections came out differently";
    }

    private void line(String format, Object... values) {
        text.printf(Locale.ROOT, format + "%n", values);
    }
}
