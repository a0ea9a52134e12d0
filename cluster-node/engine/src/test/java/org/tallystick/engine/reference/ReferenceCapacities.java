package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;

/** The capacity limits, by {@code docs/operating/changes.md}. It does not know the usage of the report rings, so flows only raise those limits. */
final class ReferenceCapacities {
    private static final String VALUE = "capacity";

    private final ReferenceMarket market;
    private final Map<CapacityKind, Long> changed = new EnumMap<>(CapacityKind.class);

    /** What the only node has stated, by limit; empty if it has not. */
    private List<Fields> memory = List.of();

    ReferenceCapacities(ReferenceMarket market) {
        this.market = market;
    }

    long of(CapacityKind kind) {
        return changed.getOrDefault(kind, market.terms.capacity(kind));
    }

    long usage(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS ->
                market.live.values().stream()
                        .mapToLong(ReferenceOrder::countedNames)
                        .sum();
            case AUCTION_ORDERS ->
                most(each -> Math.max(
                        those(each.live, ReferenceOrder::isForOneAuction).size(),
                        each.isDerivative() ? each.live.size() : each.isCall() ? each.restingOrders() : 0));
            case WORK_PER_STEP ->
                most(each -> Math.max(
                        each.ofType(OrdType.PEGGED).size(),
                        those(each.ofType(OrdType.TRAILING_STOP), stop -> !stop.isForOneAuction())
                                .size()));
            case INSTRUMENTS -> market.listings.usage();
            case PARTICIPANTS -> market.customers.participants.size();
            case ACCOUNTS -> market.customers.accounts.size();
            case SESSIONS -> market.customers.sessions.size();
            // The node has one more, on which it states the rules that it knows.
            case CONNECTIONS -> market.customers.sessions.size() + 1;
            default -> 0;
        };
    }

    /** Whether sessions and connections are so far from their limits that no quota can apply. */
    boolean hasSpareSessions() {
        return 2 * usage(CapacityKind.SESSIONS) < of(CapacityKind.SESSIONS)
                && 2 * usage(CapacityKind.CONNECTIONS) < of(CapacityKind.CONNECTIONS);
    }

    private long most(ToLongFunction<ReferenceInstrument> usage) {
        return market.instruments.values().stream().mapToLong(usage).max().orElse(0);
    }

    void state(List<Fields> entries) {
        if (IntStream.range(0, entries.size())
                .allMatch(i -> entries.get(i).number(VALUE) == of(CapacityKind.values()[i]))) {
            memory = entries;
        }
    }

    private static long ceiling(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS, AUCTION_ORDERS -> 1L << 27;
            case FILLS_PER_COMMAND -> Integer.MAX_VALUE;
            case RING_BYTES_PER_SESSION -> 16L << 20;
            case RING_BYTES_TOTAL -> 4L << 30;
            case INSTRUMENTS -> 1_048_575;
            case PARTICIPANTS -> 65_535;
            case CONNECTIONS -> 10_000;
            default -> 1_000_000;
        };
    }

    void set(Fields command) {
        CapacityKind kind = command.choice("capacityKind", CapacityKind.class);
        long value = command.number(VALUE);
        long previous = of(kind);
        blameIf(value < 1 || value > ceiling(kind), RejectReason.BAD_VALUE, VALUE, ceiling(kind));
        blameIf(value <= previous && value < usage(kind), RejectReason.BELOW_USAGE, VALUE, usage(kind));
        if (value > previous && !market.terms.flowClock()) {
            blameIf(memory.isEmpty(), RejectReason.MEMBERS_NOT_READY, "memberId", 0L);
            long fitting = memory.get(kind.ordinal()).number("fitting");
            blameIf(value > fitting, RejectReason.INSUFFICIENT_MEMORY, VALUE, fitting);
            memory = List.of();
        }
        changed.put(kind, value);
        market.terms = market.terms.withCapacity(kind, value);
        market.listings.followCapacity();
        market.tell(command.renamed("CapacitySet").with("previousCapacity", previous));
    }
}
