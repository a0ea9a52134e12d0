package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Everything that happened to one order. Its end is LIVE, FILLED or what its last event says, such as EXPIRED. */
record OrderLife(
        long orderId,
        String symbol,
        Side side,
        OrdType ordType,
        TimeInForce timeInForce,
        int accountId,
        String account,
        int sessionId,
        String session,
        String entered,
        String filled,
        String open,
        int trades,
        String averagePrice,
        String end,
        String cancelReason,
        List<Step> events) {
    /** One event of the order, with its state behind it; the price is null for a market order. */
    record Step(@JsonUnwrapped EventPlace at, String what, String cause, String price, String open, String filled) {}

    private static final int AVERAGE_DIGITS = 4;

    static OrderLife of(long orderId, List<FoundEvent> events, Names names, MessageLines lines) {
        OrderStateDecoder first = order(events.get(0));
        Name instrument = names.instrument(first.instrumentId());
        State state = new State(first.side());
        List<Step> steps = new ArrayList<>();
        for (FoundEvent event : events) {
            String counterpart = state.apply(event);
            steps.add(new Step(
                    event.at(),
                    event.line(lines) + counterpart,
                    event.at().cause(),
                    state.price == OrderStateDecoder.priceNullValue() ? null : instrument.price(state.price),
                    instrument.quantity(state.open),
                    instrument.quantity(state.filled)));
        }
        FoundEvent last = state.last;
        boolean hasReason = last != null && last.message().field("reason") != null;
        return new OrderLife(
                orderId,
                names.symbol(first.instrumentId()),
                first.side(),
                first.ordType(),
                first.timeInForce(),
                first.accountId(),
                names.ownedAccount(first.accountId()),
                first.sessionId(),
                first.accountId() == Contract.HOUSE ? "none" : names.sessionName(first.sessionId()),
                instrument.quantity(first.leavesQty()),
                instrument.quantity(state.filled),
                instrument.quantity(state.open),
                state.trades,
                state.trades == 0 ? null : state.averagePrice(Math.max(0, instrument.priceDecimals())),
                state.end(),
                hasReason ? lines.value(last.message(), last.bytes(), 0, "reason") : null,
                steps);
    }

    /** The order as an event about one has it; null where the event is about none, or about two. */
    private static OrderStateDecoder order(FoundEvent event) {
        return new OrderView().of(event.message().templateId(), event.bytes(), 0);
    }

    private static final class State {
        private final Side side;
        private long price;
        private long open;
        private long filled;
        private int trades;
        private BigInteger paid = BigInteger.ZERO;
        private FoundEvent last;

        State(Side side) {
            this.side = side;
        }

        /** Says with which order this one traded, if it did. */
        String apply(FoundEvent event) {
            String counterpart = "";
            OrderStateDecoder order = order(event);
            if (order != null) {
                price = order.price();
                open = order.leavesQty();
                filled = order.cumQty();
            } else if (event.message().templateId() == TradeDecoder.TEMPLATE_ID) {
                TradeDecoder trade =
                        new TradeDecoder().wrapAndApplyHeader(event.bytes(), 0, new MessageHeaderDecoder());
                trades++;
                paid = paid.add(BigInteger.valueOf(trade.price()).multiply(BigInteger.valueOf(trade.quantity())));
                TradeSideDecoder other = side == Side.BUY ? trade.sell() : trade.buy();
                counterpart = " with order " + OrderNumber.text(other.orderId());
                TradeSideDecoder own = side == Side.BUY ? trade.buy() : trade.sell();
                open = own.leavesQty();
                filled = own.cumQty();
            }
            if (open == 0 && last == null) {
                last = event;
            }
            return counterpart;
        }

        String end() {
            if (last == null) {
                return "LIVE";
            }
            String event = last.at().event();
            return event.equals("Trade") ? "FILLED" : event.replace("Order", "").toUpperCase(Locale.ROOT);
        }

        /** Rounded to four digits more than prices have. */
        String averagePrice(int decimals) {
            BigDecimal average = new BigDecimal(paid, decimals)
                    .divide(BigDecimal.valueOf(filled), decimals + AVERAGE_DIGITS, RoundingMode.HALF_EVEN)
                    .stripTrailingZeros();
            return average.setScale(Math.max(decimals, average.scale()), RoundingMode.UNNECESSARY)
                    .toPlainString();
        }
    }
}
