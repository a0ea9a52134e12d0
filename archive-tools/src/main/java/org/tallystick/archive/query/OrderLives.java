package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/** What a search for orders found, refused ones included, and what kept it from reading all events, or null. */
public record OrderLives(List<OrderLife> orders, List<Rejected> rejected, String damage) {
    /** A refused new order; its price is null for a market order. */
    record Rejected(
            @JsonUnwrapped EventPlace at,
            String what,
            String cause,
            long clOrdId,
            String symbol,
            Side side,
            OrdType ordType,
            String price,
            String quantity,
            RejectReason reason) {
        static Rejected of(FoundEvent event, Names names, MessageLines lines) {
            OrderRejectedDecoder order =
                    new OrderRejectedDecoder().wrapAndApplyHeader(event.bytes(), 0, new MessageHeaderDecoder());
            return new Rejected(
                    event.at(),
                    event.line(lines),
                    event.at().cause(),
                    order.clOrdId(),
                    names.symbol(order.instrumentId()),
                    order.side(),
                    order.ordType(),
                    lines.value(event.message(), event.bytes(), 0, "price"),
                    lines.value(event.message(), event.bytes(), 0, "orderQty"),
                    order.reason());
        }
    }

    public void print(PrintWriter out) {
        for (OrderLife order : orders) {
            out.print(order == orders.get(0) ? "" : System.lineSeparator());
            Text.print(
                    out,
                    "order %s: %s %s, account %s, session %s%n",
                    OrderNumber.text(order.orderId()),
                    order.side(),
                    order.symbol(),
                    order.account(),
                    order.session());
            print(order, out);
        }
        if (!rejected.isEmpty()) {
            out.print(orders.isEmpty() ? "" : System.lineSeparator());
            out.println("rejected new orders of this client order id");
            TextTable rows = new TextTable("engine time", "event", "log position", "what", "cause");
            rejected.forEach(each ->
                    rows.row(each.at.engineTime(), each.at.seq(), each.at.logPosition(), each.what, each.cause));
            rows.print(out, "  ", "engine time", "what", "cause");
        }
        out.flush();
    }

    private static void print(OrderLife order, PrintWriter out) {
        TextTable rows =
                new TextTable("engine time", "event", "log position", "price", "open", "filled", "what", "cause");
        String noPrice = order.ordType() == OrdType.PEGGED ? "-" : "market";
        for (OrderLife.Step step : order.events()) {
            rows.row(
                    step.at().engineTime(),
                    step.at().seq(),
                    step.at().logPosition(),
                    step.price() == null ? noPrice : step.price(),
                    step.open(),
                    step.filled(),
                    step.what(),
                    step.cause());
        }
        rows.print(out, "  ", "engine time", "what", "cause");
        String average = order.averagePrice() == null ? "" : " at " + order.averagePrice() + " on average";
        String reason = order.cancelReason() == null ? "" : " (" + order.cancelReason() + ")";
        Text.print(
                out,
                "  %s entered, %s filled%s, %s open: %s%s%n",
                order.entered(),
                order.filled(),
                average,
                order.open(),
                order.end().toLowerCase(Locale.ROOT),
                reason);
    }
}
