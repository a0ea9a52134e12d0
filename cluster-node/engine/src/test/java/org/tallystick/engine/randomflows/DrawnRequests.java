package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;

/** Counts each kind of order × phase × request from version 2 of the rules on, accepted or not. */
final class DrawnRequests {
    private enum Asked {
        NEW,
        CANCEL,
        REPLACE,
        REDUCE,
        STATUS,
        MASS_CANCEL
    }

    private static final Set<TradingPhase> PHASES =
            EnumSet.complementOf(EnumSet.of(TradingPhase.NULL_VAL, TradingPhase.REOPENING_AUCTION));
    private static final OrderKind[] KINDS = OrderKind.values();
    private static final Asked[] ASKED = Asked.values();

    private final long[] counts = new long[TradingPhase.values().length * KINDS.length * ASKED.length];

    /** Orders fare alike in both auctions that end by themselves, so these count as one phase. */
    private static int cell(OrderKind kind, TradingPhase phase, Asked asked) {
        TradingPhase counted = phase == TradingPhase.REOPENING_AUCTION ? TradingPhase.VOLATILITY_AUCTION : phase;
        return (counted.ordinal() * KINDS.length + kind.ordinal()) * ASKED.length + asked.ordinal();
    }

    /** Notes a request before it is asked. */
    void note(Request request, ReferenceExchange reference) {
        if (request instanceof Request.New order) {
            for (OrderKind kind : KINDS) {
                if (kind.includes(order.ordType(), order.timeInForce(), order.price(), order.flags(), order.terms())) {
                    count(kind, order.instrumentId(), Asked.NEW, reference);
                }
            }
        } else if (request instanceof Request.Linked linked) {
            OrderKind kind = linked.orders().size() == 2 ? OrderKind.PAIR : OrderKind.BRACKET;
            count(kind, linked.orders().get(0).instrumentId(), Asked.NEW, reference);
        } else if (request instanceof Request.Change change && reference.find(change) != null) {
            count(reference.find(change), Asked.valueOf(change.kind().name()), reference);
        } else if (request instanceof Request.MassCancel cancel) {
            for (int i = 0; i < reference.liveCount(); i++) {
                Event.OrderState order = reference.live(i);
                if (order.accountId() == cancel.accountId()
                        && (cancel.instrumentId() == null || cancel.instrumentId() == order.instrumentId())
                        && (cancel.side() == null || cancel.side() == order.side())) {
                    count(order, Asked.MASS_CANCEL, reference);
                }
            }
        }
    }

    private void count(Event.OrderState order, Asked asked, ReferenceExchange reference) {
        for (OrderKind kind : KINDS) {
            if (kind.includes(order.ordType(), order.timeInForce(), order.price(), order.flags(), order.terms())) {
                count(kind, order.instrumentId(), asked, reference);
            }
        }
    }

    private void count(OrderKind kind, int instrumentId, Asked asked, ReferenceExchange reference) {
        if (reference.rulesVersion() > 1 && reference.phase(instrumentId) != null) {
            counts[cell(kind, reference.phase(instrumentId), asked)]++;
        }
    }

    void add(DrawnRequests other) {
        Arrays.setAll(counts, cell -> counts[cell] + other.counts[cell]);
    }

    /** A market order with protection alone never outlives its command; {@code IOC} and {@code FOK} do so as stops. */
    private static boolean isPossible(OrderKind kind, Asked asked) {
        return kind != OrderKind.PROTECTED_MARKET || asked == Asked.NEW;
    }

    /** The possible cells that were never drawn. */
    List<String> missing() {
        List<String> missing = new ArrayList<>();
        for (OrderKind kind : KINDS) {
            for (TradingPhase phase : PHASES) {
                for (Asked asked : ASKED) {
                    if (isPossible(kind, asked) && counts[cell(kind, phase, asked)] == 0) {
                        missing.add(asked + " of " + kind + " in " + phase);
                    }
                }
            }
        }
        return missing;
    }

    String table() {
        StringBuilder table = new StringBuilder(String.format("%-18s%-16s", "order", "phase"));
        for (Asked asked : ASKED) {
            table.append(String.format("%12s", asked));
        }
        for (OrderKind kind : KINDS) {
            for (TradingPhase phase : PHASES) {
                table.append(String.format("%n%-18s%-16s", kind, phase));
                for (Asked asked : ASKED) {
                    table.append(
                            String.format("%12s", isPossible(kind, asked) ? counts[cell(kind, phase, asked)] : "-"));
                }
            }
        }
        return table.toString();
    }
}
