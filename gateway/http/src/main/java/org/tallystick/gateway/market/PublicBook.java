package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.LongFunction;
import java.util.zip.CRC32;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.types.Side;

/** What a book displays, by level and by order. */
final class PublicBook {
    private static final int CHECKED_LEVELS = 10;
    private static final int MAX_IN_SNAPSHOT = 200_000;
    private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);
    private static final EntryLayout LAYOUT = new EntryLayout();

    /** What an order displays after the transaction that ended with {@code seq}. */
    record Entry(long seq, long id, Side side, long price, long quantity) {
        static final Format<Entry> FORMAT = new Format<>(
                (out, entry) -> out.numbers(entry.seq, entry.id, entry.side.value(), entry.price, entry.quantity),
                in -> new Entry(in.number(), in.number(), Side.get((byte) in.number()), in.number(), in.number()));
    }

    private static final class EntryLayout implements ItemRing.Layout<Entry> {
        @Override
        public int width() {
            return 4;
        }

        @Override
        public void pack(Entry entry, ItemRing.Sink sink) {
            sink.add(entry.side, entry.seq, entry.id, entry.price, entry.quantity);
        }

        @Override
        public Entry unpack(Object side, long[] numbers, int at) {
            return new Entry(numbers[at], numbers[at + 1], (Side) side, numbers[at + 2], numbers[at + 3]);
        }
    }

    final Channel byLevel = new ByLevel();
    final Channel byOrder = new ByOrder();
    private final Asset asset;
    private final ReplicaBook book;
    private final Recent<Entry> changes;
    private final LongFunction<OrderInfo> orders;
    private long entries;
    private long changedNs = ABSENT;

    PublicBook(Asset asset, ReplicaBook book, Recent.Room room, LongFunction<OrderInfo> orders) {
        this.asset = asset;
        this.book = book;
        this.changes = new Recent<>(room, 0, LAYOUT);
        this.orders = orders;
    }

    /** An order displayed one entry before a transaction and another after it; null is none. */
    void change(Entry before, Entry after, long seq, long timeNs) {
        boolean isSame = before != null && after != null && before.id == after.id;
        if (before != null && !isSame) {
            LAYOUT.pack(new Entry(seq, before.id, before.side, before.price, 0), changes);
            changedNs = timeNs;
            entries--;
        }
        if (after != null && !(isSame && before.quantity == after.quantity)) {
            LAYOUT.pack(after, changes);
            changedNs = timeNs;
            entries += isSame ? 0 : 1;
        }
    }

    /** Says that it lacks the changes up to an event. */
    void beginAfter(long seq) {
        changes.beginAfter(seq);
    }

    void save(Capture out) {
        changes.save(out.numbers(entries, changedNs), Entry.FORMAT);
    }

    void load(StateInput in) {
        entries = in.number();
        changedNs = in.number();
        changes.load(in, Entry.FORMAT);
    }

    long changedNs() {
        return changedNs;
    }

    /** The best level of a side; null where it is empty. */
    ReplicaLevel best(Side side) {
        return side == Side.BUY ? book.bestBid() : book.bestAsk();
    }

    long bestPrice(Side side) {
        ReplicaLevel best = best(side);
        return best == null ? ABSENT : best.price();
    }

    String volume(ReplicaLevel level) {
        return level.fitsLong() ? asset.quantity(level.quantity()) : asset.quantity(level.wideQuantity());
    }

    ObjectNode putLevels(ObjectNode json, int depth) {
        for (Side side : SIDES) {
            ArrayNode array = json.putArray(name(side));
            for (ReplicaLevel level : best(side, depth)) {
                array.addObject()
                        .put("price", asset.price(level.price()))
                        .put("orders", level.count())
                        .put("volume", volume(level));
            }
        }
        return json;
    }

    long checksum() {
        StringJoiner text = new StringJoiner("|");
        for (Side side : SIDES) {
            StringJoiner levels = new StringJoiner(",");
            best(side, CHECKED_LEVELS).forEach(level -> levels.add(asset.price(level.price()) + ':' + volume(level)));
            text.add(levels.toString());
        }
        CRC32 crc = new CRC32();
        crc.update(text.toString().getBytes(StandardCharsets.US_ASCII));
        return crc.getValue();
    }

    private List<ReplicaLevel> best(Side side, int depth) {
        List<ReplicaLevel> levels = new ArrayList<>();
        for (Iterator<ReplicaLevel> all = fromBest(side).iterator(); all.hasNext() && levels.size() < depth; ) {
            levels.add(all.next());
        }
        return levels;
    }

    Iterable<ReplicaLevel> fromBest(Side side) {
        return side == Side.BUY ? book.bidsFromBest() : book.asksFromBest();
    }

    private static String name(Side side) {
        return side == Side.BUY ? "bids" : "asks";
    }

    private abstract class View implements Channel {
        abstract void add(ArrayNode side, ReplicaLevel level);

        abstract void add(ArrayNode side, Entry changed);

        /** Changes with one key are merged, and keys give the order. */
        abstract long key(Entry changed);

        @Override
        public long seq() {
            return changes.lastSeq();
        }

        @Override
        public boolean canContinue(long afterSeq) {
            return changes.hasAllAfter(afterSeq);
        }

        @Override
        public void snapshot(ObjectNode message) {
            for (Side side : SIDES) {
                ArrayNode array = message.putArray(name(side));
                fromBest(side).forEach(level -> add(array, level));
            }
            message.put("checksum", checksum());
        }

        @Override
        public long update(ObjectNode message, long afterSeq) {
            for (Side side : SIDES) {
                Long2ObjectHashMap<Entry> newest = new Long2ObjectHashMap<>();
                for (Entry entry : changes.after(afterSeq, Integer.MAX_VALUE)) {
                    if (entry.side == side) {
                        newest.put(key(entry), entry);
                    }
                }
                ArrayNode array = message.putArray(name(side));
                newest.values().stream()
                        .sorted(Comparator.comparingLong(this::key))
                        .forEach(entry -> add(array, entry));
            }
            message.put("checksum", checksum());
            return seq();
        }
    }

    private final class ByLevel extends View {
        @Override
        void add(ArrayNode side, ReplicaLevel level) {
            side.addArray().add(asset.price(level.price())).add(volume(level)).add(level.count());
        }

        @Override
        void add(ArrayNode side, Entry changed) {
            ReplicaLevel level = book.level(changed.side, changed.price);
            if (level == null) {
                side.addArray()
                        .add(asset.price(changed.price))
                        .add(asset.quantity(0))
                        .add(0);
            } else {
                add(side, level);
            }
        }

        @Override
        long key(Entry changed) {
            return changed.side == Side.BUY ? -changed.price : changed.price;
        }

        @Override
        public boolean isTooLarge() {
            return entries > MAX_IN_SNAPSHOT
                    && SIDES.stream()
                                    .mapToInt(side ->
                                            best(side, MAX_IN_SNAPSHOT + 1).size())
                                    .sum()
                            > MAX_IN_SNAPSHOT;
        }
    }

    private final class ByOrder extends View {
        @Override
        void add(ArrayNode side, ReplicaLevel level) {
            String price = asset.price(level.price());
            for (ReplicaOrder order = level.first(); order != null; order = order.next()) {
                side.addArray()
                        .add(price)
                        .add(asset.quantity(order.displayedQty()))
                        .add(orders.apply(order.orderId()).placedSeq());
            }
        }

        @Override
        void add(ArrayNode side, Entry changed) {
            side.addArray()
                    .add(asset.price(changed.price))
                    .add(asset.quantity(changed.quantity))
                    .add(changed.id);
        }

        @Override
        long key(Entry changed) {
            return changed.id;
        }

        @Override
        public boolean isTooLarge() {
            return entries > MAX_IN_SNAPSHOT;
        }
    }

    void retire() {
        changes.retire();
    }
}
