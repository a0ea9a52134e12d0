package org.tallystick.archive.diff;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.diff.PlaceState.Item;
import org.tallystick.archive.diff.PlaceState.Kind;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;

/** What changed in a node's exchange between two places of its log: books, orders, phases, money, sessions, and the events. */
public record PlaceDiff(int maxOrders, List<String> lines) {
    private static final int STEP = 4096;
    private static final int MAX_LEVELS = 10;

    /** What changed, as lines of text; {@code isSame} tells whether the market and the money are the same at both places. */
    public record Result(boolean isSame, List<String> lines) {}

    /**
     * Compares two positions of the log, in any order; {@link Long#MAX_VALUE} is the end of what is committed. The state at
     * both is kept in memory, in proportion to the orders that rest there; so many of them are shown of each instrument.
     */
    public static Result compare(NodeSource node, long place, long other, int maxOrders, JobProgress progress) {
        long committed = node.committed();
        long from = Math.min(Math.min(place, other), committed);
        long to = Math.min(Math.max(place, other), committed);
        EventCounts between = new EventCounts();
        try (LogReplay replay = open(node, from, to).tellingEvents(between::onEvent)) {
            PlaceState before = state(replay, from, to, progress);
            between.counts.clear();
            between.traded.clear();
            between.names.add(before.names);
            PlaceState after = state(replay, to, to, progress);
            before.alignWith(after);
            PlaceDiff diff = new PlaceDiff(maxOrders, new ArrayList<>());
            diff.place("from", before);
            diff.place("to  ", after);
            diff.add("between: %,d events", after.eventSeq - before.eventSeq);
            between.counts.forEach((name, count) -> diff.add("  %,12d  %s", count, name));
            between.traded.forEach((instrumentId, quantity) -> diff.add(
                    "  traded of %s: %s",
                    after.heading(instrumentId, between.names),
                    new BigDecimal(
                            quantity, between.names.instrument(instrumentId).qtyDecimals())));
            after.items.forEach(
                    (heading, items) -> diff.changes(heading, before.items.getOrDefault(heading, Map.of()), items));
            return new Result(
                    before.marketHash == after.marketHash && money(before).equals(money(after)), diff.lines);
        }
    }

    private static Set<String> money(PlaceState state) {
        Set<String> money = new HashSet<>();
        state.items.forEach((heading, items) -> items.forEach((item, text) -> {
            if (item.kind().isMoney()) {
                money.add(heading + " " + item.name() + " " + text);
            }
        }));
        return money;
    }

    private static LogReplay open(NodeSource node, long from, long to) {
        for (LogEntries.Snapshot snapshot : node.snapshots()) {
            if (snapshot.logPosition() <= from) {
                return LogReplay.fromSnapshot(node, snapshot, to, FrameHandler.NONE);
            }
        }
        return LogReplay.fromOldest(node, to, FrameHandler.NONE);
    }

    private static PlaceState state(LogReplay replay, long place, long end, JobProgress progress) {
        replay.limit(place);
        long entries = 0;
        while (replay.next()) {
            if (++entries % STEP == 0) {
                progress.onProgress("replaying", "bytes", replay.logPosition(), end);
            }
        }
        if (replay.damage() != null) {
            throw new StorageException("the log cannot be read further: " + replay.damage());
        }
        return new PlaceState(replay.engine(), replay.logPosition());
    }

    private void add(String format, Object... values) {
        lines.add(Text.of(format, values));
    }

    private void place(String name, PlaceState state) {
        add(
                "%s  log position %,d, event %,d, engine time %s; market hash %016x, %,d orders rest",
                name,
                state.logPosition,
                state.eventSeq,
                EngineTime.text(state.engineTimeNs),
                state.marketHash,
                state.orders);
    }

    /** Items that changed; of levels and orders the first ones. */
    private void changes(String heading, Map<Item, String> before, Map<Item, String> after) {
        TreeSet<Item> changed = Stream.of(before, after)
                .flatMap(items -> items.keySet().stream())
                .filter(item -> !Objects.equals(before.get(item), after.get(item)))
                .collect(Collectors.toCollection(TreeSet::new));
        if (changed.isEmpty()) {
            return;
        }
        lines.add(heading);
        Map<Kind, Integer> counts = new HashMap<>();
        for (Item item : changed) {
            int max = item.kind() == Kind.ORDER ? maxOrders : MAX_LEVELS;
            if (counts.merge(item.kind(), 1, Integer::sum) <= max) {
                String then = before.getOrDefault(item, "none");
                add("  %s %s -> %s", item.name(), then, after.getOrDefault(item, "none"));
            }
        }
        counts.forEach((kind, count) -> {
            int max = kind == Kind.ORDER ? maxOrders : MAX_LEVELS;
            if (count > max) {
                add("  %s: %,d more changes", kind.text, count - max);
            }
        });
    }

    /** Counts events by name and reason, and adds up what was traded of each instrument, in its smallest unit. */
    private static final class EventCounts {
        private final Map<String, Long> counts = new TreeMap<>();
        private final Map<Integer, BigInteger> traded = new TreeMap<>();
        private final Names names = new Names();
        private final TradeDecoder trade = new TradeDecoder();

        void onEvent(EventFrame frame) {
            DirectBuffer buffer = frame.buffer();
            WireMessage message = WireSchema.events().message(frame.templateId());
            WireField reason = message == null ? null : message.field("reason");
            String name = WireSchema.events().nameOf(frame.templateId())
                    + (reason == null ? "" : " " + reason.raw(buffer, frame.block()));
            counts.merge(name, 1L, Long::sum);
            names.learn(frame.templateId(), buffer, frame.offset());
            if (frame.templateId() == TradeDecoder.TEMPLATE_ID) {
                trade.wrap(buffer, frame.block(), TradeDecoder.BLOCK_LENGTH, TradeDecoder.SCHEMA_VERSION);
                traded.merge(trade.instrumentId(), BigInteger.valueOf(trade.quantity()), BigInteger::add);
            }
        }
    }
}
