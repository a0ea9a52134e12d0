package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.RareCase;
import org.tallystick.engine.reference.ReferenceAuction;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;

/** Counts what came of random requests, so that a generator that never reaches something is seen. */
final class Outcomes {
    private static final List<RejectReason> ORDER_REJECTS = List.of(
            RejectReason.NOT_AUTHORIZED,
            RejectReason.UNKNOWN_ACCOUNT,
            RejectReason.NOT_OWNER,
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.UNSUPPORTED,
            RejectReason.NOT_ALLOWED_IN_PHASE,
            RejectReason.QUANTITY_NOT_POSITIVE,
            RejectReason.QUANTITY_OFF_LOT,
            RejectReason.QUANTITY_BELOW_MINIMUM,
            RejectReason.QUANTITY_ABOVE_MAXIMUM,
            RejectReason.PRICE_MISSING,
            RejectReason.PRICE_NOT_POSITIVE,
            RejectReason.PRICE_OFF_TICK,
            RejectReason.PRICE_NOT_ALLOWED,
            RejectReason.DUPLICATE_CL_ORD_ID,
            RejectReason.BOUND_REACHED,
            RejectReason.WORK_PENDING,
            RejectReason.NO_REFERENCE_PRICE,
            RejectReason.NO_LIQUIDITY,
            RejectReason.LINKED_ORDER_REJECTED,
            RejectReason.WOULD_TRADE,
            RejectReason.BLOCKED,
            RejectReason.PRICE_COLLAR,
            RejectReason.LIMIT_EXCEEDED,
            RejectReason.QUOTE_CROSSED);
    private static final List<RejectReason> CHANGE_REJECTS = List.of(
            RejectReason.NOT_AUTHORIZED,
            RejectReason.UNKNOWN_ACCOUNT,
            RejectReason.NOT_OWNER,
            RejectReason.MISSING_FIELD,
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.UNKNOWN_ORDER,
            RejectReason.INSTRUMENT_MISMATCH,
            RejectReason.NOT_ALLOWED_IN_PHASE,
            RejectReason.DUPLICATE_CL_ORD_ID,
            RejectReason.BOUND_REACHED,
            RejectReason.PRICE_NOT_POSITIVE,
            RejectReason.PRICE_OFF_TICK,
            RejectReason.QUANTITY_NOT_POSITIVE,
            RejectReason.QUANTITY_OFF_LOT,
            RejectReason.STALE_FILLED_QUANTITY,
            RejectReason.QUANTITY_OVERFLOW,
            RejectReason.WORK_PENDING,
            RejectReason.PRICE_NOT_ALLOWED,
            RejectReason.QUANTITY_BELOW_MINIMUM,
            RejectReason.QUANTITY_ABOVE_MAXIMUM,
            RejectReason.WOULD_TRADE,
            RejectReason.BLOCKED,
            RejectReason.PRICE_COLLAR,
            RejectReason.LIMIT_EXCEEDED);
    private static final List<RejectReason> MASS_CANCEL_REJECTS = List.of(
            RejectReason.NOT_AUTHORIZED,
            RejectReason.UNKNOWN_ACCOUNT,
            RejectReason.NOT_OWNER,
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.WORK_PENDING);
    private static final List<RejectReason> REFUSALS = List.of(
            RejectReason.UNKNOWN_INSTRUMENT,
            RejectReason.WORK_PENDING,
            RejectReason.BOOK_CROSSED,
            RejectReason.BAD_ENUM,
            RejectReason.PRICE_NOT_POSITIVE,
            RejectReason.PRICE_OFF_TICK);
    /** Rejections that name a field: request, field, reasons. */
    private static final String FIELD_REJECTS = """
            order CL_ORD_TEXT BAD_TEXT DUPLICATE_CL_ORD_ID
            order FLAGS CANNOT_REST FIELD_NOT_ALLOWED BAD_BRACKET
            order TIME_IN_FORCE CANNOT_REST FIELD_NOT_ALLOWED BAD_BRACKET
            order PRICE PRICE_NOT_ALLOWED BAD_BRACKET
            order STOP_PX BAD_BRACKET STOP_PRICE_MISSING FIELD_NOT_ALLOWED PRICE_NOT_POSITIVE PRICE_OFF_TICK
            order DISPLAY_QTY ICEBERG_CANNOT_REST QUANTITY_NOT_POSITIVE QUANTITY_OFF_LOT DISPLAY_ABOVE_QUANTITY
            order EXPIRE_TIME EXPIRY_MISSING FIELD_NOT_ALLOWED EXPIRY_IN_PAST
            order MIN_QTY FIELD_NOT_ALLOWED QUANTITY_NOT_POSITIVE QUANTITY_OFF_LOT MIN_QTY_ABOVE_QUANTITY
            order TRAIL_OFFSET BAD_TRAIL_OFFSET FIELD_NOT_ALLOWED
            order PEG_TYPE PEG_TYPE_MISSING FIELD_NOT_ALLOWED
            order PEG_OFFSET FIELD_NOT_ALLOWED BAD_VALUE
            order INSTRUMENT LINK_ACROSS_INSTRUMENTS
            order ORD_TYPE CANNOT_REST BAD_BRACKET
            order SIDE BAD_BRACKET
            order CONTINGENCY_TYPE FIELD_NOT_ALLOWED
            order ORDER_QTY BAD_BRACKET
            change CL_ORD_TEXT BAD_TEXT DUPLICATE_CL_ORD_ID BOUND_REACHED
            change STOP_PX BAD_VALUE FIELD_NOT_ALLOWED PRICE_NOT_POSITIVE PRICE_OFF_TICK""";

    private static final String[] TRADES = {"1", "2 to 3", "4 to 9", "10 or more"};

    private final Map<String, Long> counts = new TreeMap<>();
    private final DrawnRequests drawn = new DrawnRequests();
    private long requests;

    /** Outcomes that every fair number of flows must have. */
    static List<String> expected() {
        List<String> expected = new ArrayList<>(List.of(
                "accepted",
                "expired",
                "indicative asked",
                "indicative published",
                "indicative published: nothing would trade",
                "mass cancelled at once",
                "mass cancelled later",
                "reduced",
                "replaced, nothing changed",
                "replaced, priority kept",
                "replaced, priority lost",
                "replaced, with another name",
                "status",
                "trade of one owner",
                "elected order run by the timer",
                "trade at a price of zero",
                "trade below zero",
                "order rejected: too many in a call phase",
                "uncross leaves the book crossed",
                "uncross while day orders expire"));
        ORDER_REJECTS.forEach(reason -> expected.add("order rejected: " + reason));
        CHANGE_REJECTS.forEach(reason -> expected.add("change rejected: " + reason));
        MASS_CANCEL_REJECTS.forEach(reason -> expected.add("mass cancel rejected: " + reason));
        REFUSALS.forEach(reason -> expected.add("command refused: " + reason));
        for (String line : FIELD_REJECTS.split("\n")) {
            String[] words = line.split(" ");
            for (int i = 2; i < words.length; i++) {
                expected.add(words[0] + " rejected: " + words[i] + " in " + words[1]);
            }
        }
        EnumSet.complementOf(EnumSet.of(RestateReason.NULL_VAL)).forEach(reason -> expected.add("restated: " + reason));
        for (CancelReason reason : CancelReason.values()) {
            // The reference is one site. The simulator of the venue has the random takeovers.
            if (reason != CancelReason.NULL_VAL && reason != CancelReason.TAKEOVER) {
                expected.add("cancelled: " + reason);
            }
        }
        for (ReferenceAuction.Rule rule : ReferenceAuction.Rule.values()) {
            expected.add("uncross by " + rule);
        }
        for (TradingPhase phase : TradingPhase.values()) {
            if (phase != TradingPhase.NULL_VAL) {
                expected.add("phase " + phase);
            }
        }
        for (String trades : TRADES) {
            expected.add("trades of a command: " + trades);
        }
        expected.addAll(ControlOutcomes.expected());
        expected.addAll(MoneyOutcomes.expected());
        expected.addAll(ChangeOutcomes.expected());
        return expected;
    }

    /** Asks the reference, and notes what came of it. */
    List<Event> ask(ReferenceExchange reference, Request request) {
        drawn.note(request, reference);
        List<Event> events = reference.ask(request);
        note(request, events, reference);
        return events;
    }

    private void note(Request request, List<Event> events, ReferenceExchange reference) {
        requests++;
        reference.rareCases().forEach(reached -> count(ControlOutcomes.name(reached)));
        int trades = 0;
        for (Event event : events) {
            if (event instanceof Event.Trade trade) {
                trades++;
                if (trade.selfTrade()) {
                    count("trade of one owner");
                }
                if (trade.price() <= 0) {
                    count(trade.price() == 0 ? "trade at a price of zero" : "trade below zero");
                }
            } else if (event instanceof Event.Told told) {
                count(ControlOutcomes.name(told.fields()));
            } else if (event instanceof Event.Reported reported) {
                count(ControlOutcomes.name(reported.fields()));
            } else {
                count(name(request, event));
            }

            if (event instanceof Event.Rejected rejected
                    && rejected.reason() == RejectReason.BOUND_REACHED
                    && request instanceof Request.New order
                    && order.ordType() == OrdType.LIMIT
                    && !order.isAtOpeningOrClose()
                    && !reference.isFull()) {
                count("order rejected: too many in a call phase");
            }
            if (event instanceof Event.Replaced replaced
                    && replaced.previousClOrdId() != replaced.order().clOrdId()) {
                count("replaced, with another name");
            }
        }
        if (trades > 0) {
            count("trades of a command: " + TRADES[trades == 1 ? 0 : trades < 4 ? 1 : trades < 10 ? 2 : 3]);
        }
        if (request instanceof Request.Uncross uncross && reference.auctionRule() != null) {
            count("uncross by " + reference.auctionRule());
            if (reference.isCrossed(uncross.instrumentId())) {
                count("uncross leaves the book crossed");
            }
            if (reference.isExpiring(uncross.instrumentId()) && trades > 0) {
                count("uncross while day orders expire");
            }
        }
    }

    private static String name(Request request, Event event) {
        if (event instanceof Event.Accepted) {
            return "accepted";
        } else if (event instanceof Event.Rejected rejected) {
            return "order rejected: " + rejected.reason() + name(rejected.field());
        } else if (event instanceof Event.ChangeRejected rejected) {
            return "change rejected: " + rejected.reason() + name(rejected.field());
        } else if (event instanceof Event.Restated restated) {
            boolean late = request instanceof Request.Timer && restated.reason() == RestateReason.ACTIVATED;
            return late ? "elected order run by the timer" : "restated: " + restated.reason();
        } else if (event instanceof Event.MassCancelRejected rejected) {
            return "mass cancel rejected: " + rejected.reason();
        } else if (event instanceof Event.Refused refused) {
            return (request instanceof Request.Command command
                            ? command.fields().message()
                            : "command") + " refused: " + refused.reason();
        } else if (event instanceof Event.Cancelled cancelled) {
            return "cancelled: " + cancelled.reason();
        } else if (event instanceof Event.PhaseChanged changed) {
            return "phase " + changed.phase();
        } else if (event instanceof Event.Replaced replaced) {
            return name(replaced);
        } else if (event instanceof Event.MassCancelled) {
            return request instanceof Request.MassCancel ? "mass cancelled at once" : "mass cancelled later";
        } else if (event instanceof Event.IndicativeChanged changed) {
            return changed.price() == null ? "indicative published: nothing would trade" : "indicative published";
        } else if (event instanceof Event.Indicative) {
            return "indicative asked";
        } else if (event instanceof Event.Uncrossed) {
            return "uncrossed";
        }
        return event instanceof Event.Expired ? "expired" : event instanceof Event.Reduced ? "reduced" : "status";
    }

    private static String name(Event.Replaced replaced) {
        if (!replaced.priorityKept()) {
            return "replaced, priority lost";
        }
        return replaced.order().leavesQty() < replaced.previousLeavesQty()
                ? "replaced, priority kept"
                : "replaced, nothing changed";
    }

    private static String name(OrderField field) {
        return field == null ? "" : " in " + field;
    }

    private void count(String outcome) {
        counts.merge(outcome, 1L, Long::sum);
    }

    /** Adds what another has counted. */
    synchronized void add(Outcomes other) {
        other.counts.forEach((outcome, count) -> counts.merge(outcome, count, Long::sum));
        requests += other.requests;
        drawn.add(other.drawn);
    }

    /** How many requests reached a case. */
    long countOf(RareCase reached) {
        return counts.getOrDefault(ControlOutcomes.name(reached), 0L);
    }

    /** Which of some outcomes never occurred. */
    List<String> missing(List<String> wanted) {
        List<String> missing = new ArrayList<>(wanted);
        missing.removeAll(counts.keySet());
        return missing;
    }

    /** What should have happened and never did. */
    List<String> missing() {
        List<String> missing = missing(expected());
        missing.addAll(drawn.missing());
        return missing;
    }

    /** How often everything happened, and in how many of a thousand requests. */
    String table() {
        StringBuilder table = new StringBuilder("outcomes of " + requests + " requests");
        counts.forEach((outcome, count) ->
                table.append(String.format("%n%,14d  %8.3f in 1,000  %s", count, 1000.0 * count / requests, outcome)));
        return table + "\n\n" + drawn.table();
    }
}
