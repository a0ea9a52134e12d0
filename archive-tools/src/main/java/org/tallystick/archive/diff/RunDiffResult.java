package org.tallystick.archive.diff;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;

/**
 * What two runs did differently: how many commands have the same events, and how many have others, by kind. {@code
 * ordersFilled} counts the orders that those others filled to different quantities, not all where there were too many to be
 * kept. {@code givenUp} counts commands whose counterpart, if there is one, was too far away. Events without a command of a
 * session are counted by name, first and second, where they are not as many.
 */
public record RunDiffResult(
        Side first,
        Side second,
        long same,
        Map<Change, Long> changes,
        long ordersFilled,
        boolean areAllOrdersCounted,
        long givenUp,
        Map<String, long[]> otherEvents,
        List<Example> examples,
        List<Volume> volumes) {
    /** How two runs can differ in the events of the same command. */
    public enum Change {
        OTHER_TRADES("traded differently"),
        REJECTED("rejected in the second only"),
        NOT_REJECTED("rejected in the first only"),
        OTHER_REASON("rejected for another reason"),
        OTHER_EVENTS("other events"),
        FIRST_ONLY("events in the first only"),
        SECOND_ONLY("events in the second only");

        private final String text;

        Change(String text) {
            this.text = text;
        }
    }

    /** A run with the position at which its event stream ends; the damage is null where nothing more was written. */
    public record Side(String name, long events, long trades, long position, String damage) {
        private String line() {
            return Text.of("%s: %,d events, %,d trades, up to position %,d", name, events, trades, position)
                    + (damage == null ? "" : "; ended by damage: " + damage);
        }
    }

    /** What a participant bought and sold of an instrument. */
    public record Volume(String participant, String symbol, BigDecimal first, BigDecimal second) {}

    /** A command with different events, as lines of text; places are those of the first run that has it. */
    public record Example(
            Change change,
            long logPosition,
            long engineTimeNs,
            String command,
            List<String> first,
            List<String> second) {
        private void addTo(List<String> lines) {
            lines.add("");
            lines.add(command);
            lines.add(Text.of(
                    "  %s; log position %,d, engine time %s", change.text, logPosition, EngineTime.text(engineTimeNs)));
            first.forEach(event -> lines.add("  first   " + event));
            second.forEach(event -> lines.add("  second  " + event));
        }
    }

    /** Whether both did the same, and were read to their ends. */
    public boolean isSame() {
        return different() == 0 && otherEvents.isEmpty() && first.damage == null && second.damage == null;
    }

    public long different() {
        return changes.values().stream().mapToLong(Long::longValue).sum();
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("first   " + first.line());
        lines.add("second  " + second.line());
        lines.add(Text.of("%,d causes with the same events, %,d with different ones", same, different()));
        changes.forEach((change, count) -> lines.add(Text.of("  %,12d  %s", count, change.text)));
        otherEvents.forEach((name, counts) ->
                lines.add(Text.of("  without a command of a session: %s %,d, %,d", name, counts[0], counts[1])));
        if (givenUp > 0) {
            lines.add(Text.of("  %,d of them may have a counterpart further away than the search went", givenUp));
        }
        if (different() > 0) {
            lines.add(Text.of(
                    "orders filled to a different quantity: %,d%s",
                    ordersFilled, areAllOrdersCounted ? "" : " or more"));
        }
        for (Volume volume : volumes) {
            lines.add(Text.of(
                    "traded by %s of %s: first %s, second %s",
                    volume.participant, volume.symbol, volume.first.toPlainString(), volume.second.toPlainString()));
        }
        examples.forEach(example -> example.addTo(lines));
        if (!examples.isEmpty() && different() > examples.size()) {
            lines.add("");
            lines.add(Text.of("and %,d more", different() - examples.size()));
        }
        return lines;
    }
}
