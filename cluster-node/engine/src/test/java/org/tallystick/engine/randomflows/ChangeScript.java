package org.tallystick.engine.randomflows;

import java.util.EnumSet;
import java.util.List;
import java.util.function.Function;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/**
 * What the makers of changes share. Each request is sent before the next is made.
 *
 * @param flow adds a request to the flow, and returns its events
 */
record ChangeScript(Dice dice, ReferenceExchange shadow, Function<Request, List<Event>> flow) {
    private static final List<CapacityKind> LIMITS =
            List.copyOf(EnumSet.complementOf(EnumSet.of(CapacityKind.NULL_VAL)));

    /** Returns false for a rejected command. */
    boolean ask(Request request) {
        return flow.apply(request).stream().noneMatch(Event.Refused.class::isInstance);
    }

    boolean operate(Fields command) {
        return ask(new Request.Command(VenueAccess.OPERATOR, command));
    }

    /** Sometimes from another sender, and sometimes next to a restart. */
    boolean change(Fields command) {
        restore(5);
        boolean isApplied = ask(new Request.Command(
                dice.percent(6) ? dice.between(2, VenueAccess.SESSIONS) : VenueAccess.OPERATOR, command));
        restore(isApplied ? 20 : 0);
        return isApplied;
    }

    private void restore(int percent) {
        if (dice.percent(percent)) {
            ask(new Request.Restore(dice.next()));
        }
    }

    void list(ListKind kind) {
        operate(Fields.of("ListRequest").with("list", kind));
    }

    void changeCapacity() {
        CapacityKind kind = dice.oneOf(LIMITS);
        long before = shadow.capacity(kind);
        boolean isRing = kind == CapacityKind.RING_BYTES_PER_SESSION || kind == CapacityKind.RING_BYTES_TOTAL;
        long value = isRing
                ? before + dice.between(0, 3_000)
                : Math.max(1, shadow.usage(kind) + dice.oneOf(List.of(-1, 0, 0, 1, 3, 30)));
        if (dice.percent(70)) {
            stateMemory(value - dice.weighted(70, 30));
        }
        change(capacity(kind, dice.percent(8) ? Long.MAX_VALUE : value));
        if (kind == CapacityKind.SESSIONS || kind == CapacityKind.CONNECTIONS) {
            // The reference lets every client in.
            setCapacity(kind, dice.between(50, 200));
        }
    }

    void setCapacity(CapacityKind kind, long value) {
        stateMemory(value);
        operate(capacity(kind, value));
    }

    /** Raises a limit that is reached. */
    void makeRoom(CapacityKind kind) {
        if (shadow.usage(kind) >= shadow.capacity(kind)) {
            setCapacity(kind, shadow.usage(kind) + dice.between(1, 2));
        }
    }

    private static Fields capacity(CapacityKind kind, long value) {
        return Fields.of("CapacityRequest").with("capacityKind", kind).with("capacity", value);
    }

    private void stateMemory(long fitting) {
        ask(new Request.StateMemory(LIMITS.stream()
                .map(kind -> Fields.of("capacities")
                        .with("capacity", shadow.capacity(kind))
                        .with("fitting", Math.max(1, fitting)))
                .toList()));
    }
}
