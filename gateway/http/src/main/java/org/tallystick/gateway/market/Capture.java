package org.tallystick.gateway.market;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * A market at one moment, to be written later. The market waits only while references are copied, so all values must be
 * immutable. {@link StateInput} reads them in the same order.
 */
final class Capture {
    private final List<Consumer<StateOutput>> parts = new ArrayList<>();

    Capture numbers(long... numbers) {
        parts.add(out -> out.numbers(numbers));
        return this;
    }

    <T> Capture one(T value, Format<T> format) {
        parts.add(out -> out.one(value, format));
        return this;
    }

    <T> Capture all(Collection<T> values, Format<T> format) {
        return copied(new ArrayList<>(values), format);
    }

    /** The same for a list that nothing changes. */
    <T> Capture copied(List<T> copy, Format<T> format) {
        parts.add(out -> out.all(copy, format));
        return this;
    }

    /** Lets {@link Format#known} refer to an object that is not written. */
    Capture name(Object known) {
        parts.add(out -> out.name(known));
        return this;
    }

    void write(StateOutput out) {
        parts.forEach(part -> part.accept(out));
    }
}
