package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.archive.table.EventRow;

/**
 * A channel of trades or fills. A busted one leaves the snapshot, and readers who have it are notified in
 * {@code busts}.
 */
final class TradeChannel<T> extends ItemChannel<T> {
    private record Bust<T>(EventRow event, T item) {}

    private final Recent<Bust<T>> busts;
    private final Function<T, ObjectNode> json;
    private final Predicate<T> isBusted;

    TradeChannel(
            String field,
            Recent.Room room,
            Function<T, EventRow> trade,
            Function<T, ObjectNode> json,
            RecentTrades recent) {
        super(field, new Recent<>(room, IN_SNAPSHOT, item -> trade.apply(item).seq()), json);
        this.json = json;
        busts = new Recent<>(room, IN_SNAPSHOT, bust -> bust.event.seq());
        isBusted = item -> recent.mayBeBusted(trade.apply(item));
    }

    void onBust(EventRow event, T item) {
        busts.add(new Bust<>(event, item));
    }

    @Override
    public long seq() {
        return Math.max(super.seq(), busts.lastSeq());
    }

    @Override
    public void snapshot(ObjectNode message) {
        put(message, items.newest().stream().filter(isBusted.negate()).toList());
        putBusts(message, busts.newest());
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        long itemsSeq = super.update(message, afterSeq);
        long completeSeq = itemsSeq < items.lastSeq() ? itemsSeq : Math.max(afterSeq, seq());
        putBusts(
                message,
                busts.after(afterSeq, Integer.MAX_VALUE).stream()
                        .takeWhile(bust -> bust.event.seq() <= completeSeq)
                        .toList());
        return completeSeq;
    }

    private void putBusts(ObjectNode message, List<Bust<T>> some) {
        some.forEach(bust -> message.withArrayProperty("busts")
                .add(json.apply(bust.item).<ObjectNode>setAll(Sparse.at(bust.event))));
    }

    @Override
    public boolean canContinue(long afterSeq) {
        return super.canContinue(afterSeq) && busts.hasAllAfter(afterSeq);
    }

    @Override
    public void holdAfter(long afterSeq) {
        super.holdAfter(afterSeq);
        busts.holdAfter(afterSeq);
    }

    void save(Capture out, Format<T> format) {
        items.save(out, format);
        busts.save(out, bust(format));
    }

    void load(StateInput in, Format<T> format) {
        items.load(in, format);
        busts.load(in, bust(format));
    }

    private Format<Bust<T>> bust(Format<T> item) {
        return new Format<>(
                (out, bust) -> out.one(bust.event, Format.ROW).one(bust.item, item),
                in -> new Bust<>(in.one(Format.ROW), in.one(item)));
    }

    void retire() {
        items.retire();
        busts.retire();
    }
}
