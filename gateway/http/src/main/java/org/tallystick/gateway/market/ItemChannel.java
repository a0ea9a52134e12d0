package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Function;

/** A channel that delivers every item, such as trades. */
class ItemChannel<T> implements Channel {
    static final int IN_SNAPSHOT = 50;
    private static final int IN_UPDATE = 1_000;

    final Recent<T> items;
    private final String field;
    private final Function<T, ObjectNode> json;

    ItemChannel(String field, Recent<T> items, Function<T, ObjectNode> json) {
        this.field = field;
        this.items = items;
        this.json = json;
    }

    @Override
    public long seq() {
        return items.lastSeq();
    }

    @Override
    public void snapshot(ObjectNode message) {
        put(message, items.newest());
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        List<T> next = items.after(afterSeq, IN_UPDATE);
        put(message, next);
        return items.seqAfter(afterSeq, next.size());
    }

    final void put(ObjectNode message, List<T> some) {
        ArrayNode array = message.putArray(field);
        some.forEach(item -> array.add(json.apply(item)));
    }

    @Override
    public boolean canContinue(long afterSeq) {
        return items.hasAllAfter(afterSeq);
    }

    @Override
    public void holdAfter(long afterSeq) {
        items.holdAfter(afterSeq);
    }

    @Override
    public boolean isLossless() {
        return true;
    }
}
