package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.Sparse;

/** Why something happened to an order, in the sentences of {@code tally log explain}. It states the owner's facts only. */
record Why(OrderInfo order, EventRow step, MarketState market, boolean isBusted) {
    ObjectNode json() {
        Reasons.Reason reason = reason();
        ObjectNode json = Sparse.at(step)
                .put("event", OrderInfo.eventName(step))
                .put(
                        "text",
                        what() + reason.text(this::fact) + (isBusted ? " An operator has busted this trade." : ""));
        reason.rules().stream().map(String::valueOf).forEach(json.putArray("rules")::add);
        return json;
    }

    private Reasons.Reason reason() {
        String flags = order.entry().get(Text.FLAGS);
        return switch (OrderInfo.eventName(step)) {
            case "ACCEPTED" -> Reasons.ofOrder("OrderAccepted", step.get(Text.ORD_TYPE), flags);
            case "TRADE" -> Reasons.of("Trade", step.get(Text.AGGRESSOR));
            case "REPLACED" -> Reasons.of("OrderReplaced", null);
            case "REDUCED" -> Reasons.of("OrderReduced", null);
            case "CANCELLED" -> Reasons.of("OrderCancelled", step.get(Text.REASON));
            case "EXPIRED" -> Reasons.of("OrderExpired", order.entry().get(Text.TIME_IN_FORCE));
            default -> Reasons.ofOrder("OrderRestated", step.get(Text.RESTATE_REASON), flags);
        };
    }

    /** The figures, where the sentence only states a rule. */
    private String what() {
        String price = fact("event.price");
        return switch (OrderInfo.eventName(step)) {
            case "TRADE" -> (order.isBuy() ? "Bought " : "Sold ") + fact("event.qty") + " at " + price + ". ";
            case "REPLACED" ->
                "Now " + fact("event.leavesQty") + " open" + (price == null ? "" : " at " + price)
                        + (step.get(Numeric.PRIORITY_KEPT) == 0 ? ", at the back. " : ", in the same place. ");
            default -> "";
        };
    }

    /** A cleared market order gets as its limit the worst price that its account can pay. The trader never chose that. */
    private boolean hasLimitOfFunds() {
        return order.asset().clearing() != null
                && "MARKET_REMAINDER".equals(step.find(Text.REASON))
                && order.asset().price(step.get(Numeric.PRICE)) != null;
    }

    private String fact(String name) {
        Asset asset = order.asset();
        return switch (name) {
            case "event.price" -> hasLimitOfFunds() ? "funds or price" : asset.price(step.get(Numeric.PRICE));
            case "event.stopPx" -> asset.price(step.find(Numeric.STOP_PRICE));
            case "event.qty" -> asset.quantity(step.find(Numeric.QTY));
            case "event.leavesQty" -> asset.quantity(step.find(Numeric.LEAVES_QTY));
            case "event.previousLeavesQty" ->
                asset.quantity(step.get(Numeric.LEAVES_QTY) - step.get(Numeric.OPEN_CHANGE));
            case "event.cumQty" -> asset.quantity(step.find(Numeric.CUM_QTY));
            case "event.displayedQty" -> asset.quantity(step.find(Numeric.DISPLAYED_QTY));
            case "event.cancelledQty", "event.reducedQty", "event.expiredQty" ->
                asset.quantity(-step.find(Numeric.OPEN_CHANGE));
            case "event.standing" -> "ACTIVE".equals(step.find(Text.STANDING)) ? null : step.find(Text.STANDING);
            default ->
                name.startsWith("genesis.")
                        ? market.capacityLimit(name.substring("genesis.".length()))
                        : order.json()
                                .path(name.substring(name.indexOf('.') + 1))
                                .asText(null);
        };
    }
}
