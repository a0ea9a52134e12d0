package org.tallystick.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.MemoryStatementDecoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.ListedInstruments;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.NodeMemory;

/**
 * The usage of the capacity limits, and whether one can change. The nodes state in the log what their heaps hold, so that no
 * result depends on a node's settings or on {@link MemoryNeed}.
 */
public record Capacities(TradingVenue venue, Connections connections, Blocks blocks) {
    private static final String VALUE = "capacity";

    /** The member whose heap holds the lowest value of a limit. The value is absent if that member has not stated it. */
    public record Tightest(int memberId, long fitting) {}

    public long usage(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS -> venue.exchange().orderUsage();
            case AUCTION_ORDERS -> most(Instrument::auctionOrders);
            case WORK_PER_STEP -> most(each -> Math.max(each.peggedOrders(), each.trailingStops()));
            case RING_BYTES_PER_SESSION -> venue.sessions().largestRing();
            case RING_BYTES_TOTAL ->
                venue.sessions().budget().committed(venue.genesis().maxSessions());
            case INSTRUMENTS -> venue.exchange().instruments().usage();
            case PARTICIPANTS -> venue.participants().count();
            case ACCOUNTS -> venue.accounts().count();
            case SESSIONS -> venue.sessions().count();
            case CONNECTIONS -> connections.clientCount();
            default -> 0;
        };
    }

    private long most(ToLongFunction<Instrument> usage) {
        ListedInstruments instruments = venue.exchange().instruments();
        long most = 0;
        for (int id = instruments.next(0); id != 0; id = instruments.next(id)) {
            most = Math.max(most, usage.applyAsLong(instruments.get(id)));
        }
        return most;
    }

    public Tightest tightest(CapacityKind kind) {
        // A flow gives the same events on any machine. An embedded exchange has no member that reports.
        if (venue.genesis().clockMode() == ClockMode.FLOW
                || blocks.judgedBlock() == 0 && connections.clientCount() == connections.count()) {
            return new Tightest(0, Genesis.ceiling(kind));
        }
        List<NodeMemory> stated = connections.memories();
        int members = stated.isEmpty() ? 1 : stated.get(stated.size() - 1).memberCount();
        Tightest tightest = new Tightest(0, Long.MAX_VALUE);
        for (int memberId = 0; memberId < members; memberId++) {
            NodeMemory memory = connections.memoryOf(memberId);
            long fitting = memory == null ? NewOrder.ABSENT : memory.fitting().get(kind.ordinal());
            tightest = fitting < tightest.fitting ? new Tightest(memberId, fitting) : tightest;
        }
        return tightest;
    }

    /** Why a limit cannot have this value, or null. */
    Problem check(CapacityKind kind, long value) {
        Genesis genesis = venue.genesis();
        if (value < 1 || value > Genesis.ceiling(kind)) {
            return new Problem(RejectReason.BAD_VALUE, VALUE, Genesis.ceiling(kind));
        }
        if (value <= genesis.capacity(kind)) {
            long least = kind == CapacityKind.SESSIONS ? venue.sessions().leastBound() : usage(kind);
            return value < least ? new Problem(RejectReason.BELOW_USAGE, VALUE, least) : null;
        }
        if (kind == CapacityKind.SESSIONS && venue.sessions().budget().committed(value) > genesis.ringBytesTotal()) {
            return new Problem(
                    RejectReason.BELOW_USAGE,
                    "ringBytesTotal",
                    venue.sessions().budget().committed(value));
        }
        return checkMemory(tightest(kind), value);
    }

    private static Problem checkMemory(Tightest tightest, long value) {
        if (tightest.fitting == NewOrder.ABSENT) {
            return new Problem(RejectReason.MEMBERS_NOT_READY, "memberId", tightest.memberId);
        }
        return value > tightest.fitting ? new Problem(RejectReason.INSUFFICIENT_MEMORY, VALUE, tightest.fitting) : null;
    }

    /** A statement about earlier limits is dropped: its node sends another. */
    RejectReason state(long connectionId, MemoryStatementDecoder message) {
        if (connections.memberId(connectionId) == NodePrincipal.NOT_A_NODE) {
            return RejectReason.NOT_AUTHORIZED;
        }
        MemoryStatementDecoder.CapacitiesDecoder entries = message.capacities();
        if (entries.count() != Genesis.CAPACITIES.size()) {
            return RejectReason.BAD_GROUP;
        }
        List<Long> fitting = new ArrayList<>();
        for (CapacityKind kind : Genesis.CAPACITIES) {
            if (entries.next().capacity() != venue.genesis().capacity(kind)) {
                return RejectReason.NONE;
            }
            fitting.add(entries.fitting());
        }
        connections.state(new NodeMemory(connectionId, message.memberCount(), fitting));
        return RejectReason.NONE;
    }
}
