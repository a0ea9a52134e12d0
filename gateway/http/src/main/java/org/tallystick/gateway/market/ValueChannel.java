package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** A channel that delivers the newest value of each key, such as positions. The lowest keys go when it is full. */
class ValueChannel<T> implements Channel {
    private record Changed<T>(long seq, T value) {}

    /** An update cannot tell that a value has gone or has another name, so a reader before this event gets a snapshot. */
    long redefinedSeq;

    private final TreeMap<Long, Changed<T>> values = new TreeMap<>();
    private final String field;
    private final int capacity;
    private final Function<T, ObjectNode> json;
    private long seq;
    private long droppedSeq;

    ValueChannel(String field, int capacity, Function<T, ObjectNode> json) {
        this.field = field;
        this.capacity = capacity;
        this.json = json;
    }

    void put(long key, long eventSeq, T value) {
        seq = eventSeq;
        values.put(key, new Changed<>(eventSeq, value));
        if (values.size() > capacity) {
            droppedSeq = values.pollFirstEntry().getValue().seq;
        }
    }

    /** Replaces a value if it is still kept; null removes it. */
    void correct(long key, long eventSeq, T value) {
        seq = eventSeq;
        values.computeIfPresent(key, (same, old) -> value == null ? null : new Changed<>(eventSeq, value));
    }

    /** Removes the values from a key on, and returns them in order. */
    List<T> removeFrom(long key) {
        List<T> removed =
                values.tailMap(key).values().stream().map(Changed::value).toList();
        values.tailMap(key).clear();
        return removed;
    }

    T get(long key) {
        Changed<T> found = values.get(key);
        return found == null ? null : found.value;
    }

    /** The value of the greatest key below one; null where there is none. */
    T before(long key) {
        Long lower = values.lowerKey(key);
        return lower == null ? null : get(lower);
    }

    @Override
    public long seq() {
        return seq;
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        ArrayNode array = message.putArray(field);
        for (Changed<T> each : values.values()) {
            if (each.seq > afterSeq) {
                array.add(json.apply(each.value));
            }
        }
        return seq;
    }

    @Override
    public boolean canContinue(long afterSeq) {
        return afterSeq >= droppedSeq && afterSeq >= redefinedSeq;
    }

    @Override
    public String gap(long afterSeq) {
        return afterSeq < redefinedSeq ? REDEFINED : Channel.super.gap(afterSeq);
    }

    final void save(Capture out, Format<T> format) {
        out.numbers(seq, droppedSeq).all(values.keySet(), Format.NUMBER).all(values.values(), changed(format));
    }

    final void load(StateInput in, Format<T> format) {
        seq = in.number();
        droppedSeq = in.number();
        Iterator<Long> keys = in.all(Format.NUMBER).iterator();
        in.all(changed(format)).forEach(each -> values.put(keys.next(), each));
    }

    private Format<Changed<T>> changed(Format<T> format) {
        return new Format<>(
                (out, each) -> out.numbers(each.seq).one(each.value, format),
                in -> new Changed<>(in.number(), in.one(format)));
    }

    /** By rising key. */
    final List<T> kept() {
        return values.values().stream().map(Changed::value).toList();
    }
}
