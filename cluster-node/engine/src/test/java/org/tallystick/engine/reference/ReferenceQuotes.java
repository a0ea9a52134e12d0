package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Mass quotes: section 22 of the matching rules. */
record ReferenceQuotes(ReferenceMarket market, ReferenceEntry entry) {
    private static final int MOST_QUOTES = 25;

    /** What has come of a message so far. */
    private static final class Answer {
        final List<ReferenceOrder> accepted = new ArrayList<>();
        final List<Fields> sides = new ArrayList<>();
        Fields refusal;
    }

    void enter(int sender, Fields message) {
        List<Fields> quotes = message.group("quotes");
        refuseIf(!market.isFair() && (message.id("flags") & Request.New.OF_VERSION_5) != 0, RejectReason.BAD_ENUM);
        List<Integer> ids =
                quotes.stream().map(quote -> quote.id("instrumentId")).toList();
        for (int id : ids) {
            refuseIf(
                    !market.isFair() && id < 1,
                    id == Integer.MIN_VALUE ? RejectReason.MISSING_FIELD : RejectReason.BAD_VALUE);
        }
        RejectReason denied = entry.access().check(sender, message.id("accountId"));
        refuseIf(denied != RejectReason.NONE, denied);
        blameIf(quotes.isEmpty() || quotes.size() > MOST_QUOTES, RejectReason.BAD_GROUP, "quotes");
        blameIf(!market.isFair() && Set.copyOf(ids).size() < ids.size(), RejectReason.DUPLICATE_ID, "instrumentId");
        long clOrdId = message.number("quoteId");
        blameIf(clOrdId > Long.MAX_VALUE - (2L * quotes.size() - 1), RejectReason.BAD_VALUE, "quoteId");
        for (Fields quote : quotes) {
            boolean isRepeated = ids.indexOf(quote.id("instrumentId")) < ids.lastIndexOf(quote.id("instrumentId"));
            List<Request.New> sides =
                    List.of(side(sender, message, quote, Side.BUY, 0), side(sender, message, quote, Side.SELL, 0));
            refuseIf(
                    market.noteIf(changesNeededSide(sides, isRepeated), RareCase.QUOTE_CHANGES_NEEDED_ORDER),
                    RejectReason.WORK_PENDING);
        }
        Answer answer = new Answer();
        for (Fields quote : quotes) {
            Integer id = quote.id("instrumentId");
            market.noteIf(id < 1, RareCase.QUOTE_WITHOUT_VALID_ID);
            int firstSide = answer.sides.size();
            quote(
                    List.of(
                            side(sender, message, quote, Side.BUY, clOrdId),
                            side(sender, message, quote, Side.SELL, clOrdId + 1)),
                    market.instruments.containsKey(id) && ids.indexOf(id) < ids.lastIndexOf(id),
                    answer);
            answer.sides.subList(firstSide, answer.sides.size()).replaceAll(side -> side.with("instrumentId", id));
            clOrdId += 2;
        }
        market.report(
                sender,
                message.as("MassQuoteReport", "accountId", "quoteId")
                        .with("refusal", answer.refusal)
                        .with("sides", answer.sides));
        entry.place(answer.accepted);
    }

    /** One side as an order; its quantity is 0 where the quote lacks it. */
    private static Request.New side(int sender, Fields message, Fields quote, Side side, long clOrdId) {
        boolean buy = side == Side.BUY;
        int flags = message.id("flags") & (buy ? ~Request.New.SHORT : -1) | Request.New.QUOTE;
        return new Request.New(
                sender,
                message.id("accountId"),
                quote.id("instrumentId") < 1 ? Integer.MAX_VALUE : quote.id("instrumentId"),
                clOrdId,
                side,
                OrdType.LIMIT,
                TimeInForce.DAY,
                quote.number(buy ? "bidPx" : "askPx"),
                quote.number(buy ? "bidQty" : "askQty", 0),
                flags,
                StatedTerms.NONE);
    }

    private static boolean isCrossed(List<Request.New> sides) {
        return sides.stream().allMatch(side -> side.quantity() != 0 && side.price() != null)
                && sides.get(0).price() >= sides.get(1).price();
    }

    private boolean changesNeededSide(List<Request.New> sides, boolean isRepeated) {
        return sides.stream().anyMatch(side -> {
            ReferenceOrder old = standing(side);
            return old != null
                    && market.waits.isNeeded(old)
                    && (isRepeated || isCrossed(sides) || !keeps(old, side) || side.quantity() < old.open);
        });
    }

    private void quote(List<Request.New> sides, boolean isRepeated, Answer answer) {
        boolean isCrossed = isCrossed(sides);
        for (Request.New side : sides) {
            ReferenceOrder old = standing(side);
            if (old != null && (isRepeated || isCrossed || !keeps(old, side))) {
                market.cancel(old, CancelReason.QUOTE_REPLACED);
            } else if (old != null) {
                market.note(RareCase.QUOTE_KEPT);
                if (side.quantity() < old.open) {
                    market.reduce(old, old.open - side.quantity());
                }
            }
        }
        for (Request.New side : sides) {
            if (side.quantity() != 0) {
                answer.sides.add(enter(side, isRepeated, isCrossed, answer));
            }
        }
    }

    private ReferenceOrder standing(Request.New side) {
        List<ReferenceOrder> found = those(
                market.live.values(),
                order -> order.request.has(Request.New.QUOTE)
                        && order.request.accountId() == side.accountId()
                        && order.request.instrumentId() == side.instrumentId()
                        && order.request.side() == side.side());
        return found.isEmpty() ? null : found.get(0);
    }

    private boolean keeps(ReferenceOrder old, Request.New side) {
        return old.price.equals(side.price())
                && old.request.flags() == side.flags()
                && old.request.sessionId() == side.sessionId()
                && side.quantity() > 0
                && side.quantity() <= old.open
                && side.quantity() % market.instrumentOf(old).lot == 0;
    }

    /** Returns the side's entry in the report. */
    private Fields enter(Request.New side, boolean isRepeated, boolean isCrossed, Answer answer) {
        Fields told = Fields.of("sides").with("side", side.side());
        try {
            refuseIf(isRepeated, RejectReason.DUPLICATE_ID);
            refuseIf(isCrossed, RejectReason.QUOTE_CROSSED);
            ReferenceOrder order = standing(side);
            if (order == null) {
                order = entry.acceptQuote(side);
                answer.accepted.add(order);
            }
            return told.with("orderId", order.id).with("clOrdId", order.clOrdId).with("reason", RejectReason.NONE);
        } catch (ReferenceChecks.FailedCheck failed) {
            entry.reject(side, failed);
            answer.refusal = answer.refusal == null ? failed.detail : answer.refusal;
            return told.with("clOrdId", side.clOrdId()).with("reason", failed.reason);
        }
    }
}
