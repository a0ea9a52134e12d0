package org.tallystick.archive.replay;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;

/** The result of a replay; the record is null if it was not compared, the damage if the log was whole. */
public record ReplayResult(
        String node,
        Start start,
        End end,
        Work work,
        Hashes hashes,
        HashRequests hashRequests,
        Record record,
        Tail tail,
        String logDamage) {
    /** Where the replay began, with the number of the last event before. */
    public record Start(long logPosition, long eventPosition, long eventSeq) {}

    /** Where the replay ended, up to where the log is known to be committed, and where it was to end at the latest. */
    public record End(
            long logPosition, long committed, long wanted, long eventPosition, long eventSeq, long engineTimeNs) {}

    /** Counts; {@code entries} of the log include commands and firings of the timer. */
    public record Work(
            long entries, long commands, long timerFirings, long events, long trades, long openOrders, long wallNs) {
        public long commandsPerSecond() {
            return (long) (commands * 1e9 / Math.max(1, wallNs));
        }
    }

    /** Hashes at the end: of the market, of the whole state, and of all events. */
    public record Hashes(long market, long state, long running) {}

    /** Number of hash requests in the log, and the last answer with its event number and its end in the event stream. */
    public record HashRequests(long count, long seq, long end, long market, long state) {}

    /** Comparison with recorded events, the same up to {@code end}; damage and difference are null for none. */
    public record Record(
            long frames,
            long events,
            long end,
            long framesBefore,
            long framesBehind,
            boolean hasEnded,
            String damage,
            long missingBytes,
            ReplayDifference difference) {}

    /** The log behind its committed part, in entries and bytes. */
    public record Tail(long entries, long bytes, boolean isReplayed) {}

    /** Whether the answers to all hash requests are the recorded ones. */
    public boolean areHashesAsRecorded() {
        return record != null && record.framesBefore == 0 && hashRequests.end <= record.end;
    }

    public boolean isGood() {
        return doubts().isEmpty();
    }

    public List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (record != null && record.difference != null) {
            doubts.add("the record and the log differ");
        }
        if (record != null && record.missingBytes > 0) {
            doubts.add(Text.of(
                    "the record ends at %,d, %,d bytes before the node's high-water mark%s",
                    record.end, record.missingBytes, record.damage == null ? "" : ": " + record.damage));
        }
        if (doubts.isEmpty() && record != null && record.events == 0 && record.framesBefore + record.framesBehind > 0) {
            doubts.add("nothing could be compared: the record has none of the events that the log gives");
        }
        if (logDamage != null) {
            doubts.add("the log cannot be read further: " + logDamage);
        } else if (end.logPosition < end.committed
                && end.committed <= end.wanted
                && (record == null || record.difference == null)) {
            doubts.add(Text.of(
                    "the log ends at %,d, and was known to be committed up to %,d", end.logPosition, end.committed));
        }
        return doubts;
    }

    String json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("mode", "replay")
                .put("node", node)
                .put("from_log_position", start.logPosition)
                .put("to_log_position", end.logPosition)
                .put("committed", end.committed)
                .put("event_position", end.eventPosition)
                .put("event_seq", end.eventSeq)
                .put("engine_time", EngineTime.text(end.engineTimeNs))
                .put("entries", work.entries)
                .put("commands", work.commands)
                .put("timer_firings", work.timerFirings)
                .put("events", work.events)
                .put("trades", work.trades)
                .put("open_orders", work.openOrders)
                .put("market_hash", HexFormat.of().toHexDigits(hashes.market))
                .put("state_hash", HexFormat.of().toHexDigits(hashes.state))
                .put("running_hash", HexFormat.of().toHexDigits(hashes.running))
                .put("wall_ns", work.wallNs)
                .put("commands_per_second", work.commandsPerSecond())
                .put("hash_requests", hashRequests.count)
                .put("tail_entries", tail.entries)
                .put("tail_bytes", tail.bytes);
        if (record != null) {
            json.put("compared_frames", record.frames)
                    .put("compared_events", record.events)
                    .put("compared_to_event_position", record.end);
        }
        return json.put("verdict", isGood() ? "good" : String.join("; ", doubts()))
                .toPrettyString();
    }
}
