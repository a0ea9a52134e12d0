package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.stream.LongStream;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;

/** Reports what an order would cost, and whether it would pass the funds check. It sends nothing. */
record PreviewRoute(OrderRequests requests) {
    void addTo(Routes routes) {
        routes.post("/assets/{assetID}/orders/preview", RouteRole.VIEW, Scope.ONE, call -> {
            Asset asset = requests.asset(call);
            Fields fields = Fields.of(call);
            if (fields.has(OrderSize.SIZE)) {
                fields.forbid("qty", "cannot be combined with size");
                // The smallest order stands in until the size is known.
                fields = fields.with(ApiJson.object().put("qty", asset.quantity(asset.lotSize())));
            }
            OrderSize size = OrderSize.read(fields, asset);
            OrderForm order = OrderForm.read(fields, asset, requests.rules()).get(0);
            int account = requests.account(call, fields);
            fields.end();
            order.requireKnownTo(requests.rules());
            return requests.market().read(new Preview(requests.market(), asset, account, order, size, fields)::json);
        });
    }

    private record Preview(
            MarketState market, Asset asset, int account, OrderForm order, OrderSize size, Fields fields) {
        ObjectNode json() {
            ObjectNode json = asset.named().put("accountID", account).put("seq", market.seq());
            ApiException error = asset.clearing() == null ? null : judge(json);
            json.put("passes", error == null);
            return error == null ? json : json.set("error", error.body());
        }

        /** Adds the figures, and returns the rejection that the order would get. */
        private ApiException judge(ObjectNode json) {
            boolean isBuy = order.side() == Side.BUY;
            requireOnStep(order.quantity(), asset.lotSize(), OrderField.ORDER_QTY);
            requireOnStep(order.limit(), asset.tickSize(), OrderField.PRICE);
            requireOnStep(order.stopPrice(), asset.tickSize(), OrderField.STOP_PX);
            long price = LongStream.of(
                            order.limit(), order.stopPrice(), market.bestPrice(asset, isBuy ? Side.SELL : Side.BUY))
                    .filter(each -> each != Fields.ABSENT)
                    .findFirst()
                    .orElse(Fields.ABSENT);
            // The hold of a spot sell is the same at any price.
            long checkedPrice = price == Fields.ABSENT ? asset.tickSize() : price;
            boolean needsPrice = isBuy || asset.isDerivative() || size != null && size.unit() == OrderSize.Unit.VALUE;
            OrderForecast forecast = new OrderForecast(market, asset, account, order, checkedPrice);
            long quantity = order.quantity();
            if (size != null) {
                boolean isKnown =
                        (price != Fields.ABSENT || !needsPrice) && (!asset.isDerivative() || forecast.hasMark());
                quantity = isKnown ? size.lots(forecast, asset, order.isReduceOnly()) * asset.lotSize() : 0;
                if (quantity < leastQty()) {
                    ApiException ofOneLot = refusal(forecast.cost(1), needsPrice, price != Fields.ABSENT);
                    return ofOneLot != null
                            ? ofOneLot
                            : fields.refusal(
                                    "BAD_VALUE",
                                    OrderSize.SIZE,
                                    isKnown
                                            ? "is too small for the minimum quantity of " + asset.quantity(leastQty())
                                            : "needs a price, and the book has none");
                }
            }
            BigDecimal checkedQuantity = BigDecimal.valueOf(quantity, asset.qtyDecimals());
            OrderCost cost = market.readLedger(ledger -> OrderCost.of(
                    ledger,
                    account,
                    asset.id(),
                    order.side(),
                    checkedQuantity,
                    BigDecimal.valueOf(checkedPrice, asset.priceDecimals()),
                    order.isReduceOnly()));
            long lots = cost.quantity().unscaledValue().longValueExact() / asset.lotSize();
            json.put("qty", cost.quantity().toPlainString())
                    .put("currency", cost.quote().symbol())
                    .put("fundsCurrency", cost.asset().symbol())
                    .put("available", cost.available().add(cost.needed()).toPlainString())
                    .put("deferred", order.sleeps() ? Boolean.TRUE : null);
            if (price != Fields.ABSENT) {
                BigDecimal value = forecast.tradedValue(lots);
                json.put("price", asset.price(price))
                        .put("value", value.toPlainString())
                        .put("fee", forecast.takerFee(value).toPlainString());
            }
            if (price != Fields.ABSENT || !needsPrice) {
                OrderCost whole = forecast.cost(lots);
                json.put(
                                asset.isDerivative() ? "margin" : "hold",
                                whole.needed().toPlainString())
                        .put("availableAfter", whole.available().toPlainString());
            }
            if (price != Fields.ABSENT && forecast.hasMark() && cost.reason() != RejectReason.NOT_REDUCING) {
                json.set("after", forecast.json(lots));
            }
            return refusal(cost, needsPrice, price != Fields.ABSENT);
        }

        /** Whether it is a reduce-only order under rules that exempt those from some checks. */
        private boolean isExempt() {
            return order.isReduceOnly() && new Rules(market.rulesVersion()).has(Rules.Feature.LASTING_STOPS);
        }

        private long leastQty() {
            return isExempt() ? asset.lotSize() : Math.max(asset.minQty(), asset.lotSize());
        }

        /** In the order of the exchange's steps. */
        private ApiException refusal(OrderCost cost, boolean needsPrice, boolean hasPrice) {
            RejectReason reason = cost.reason();
            Rules rules = new Rules(market.rulesVersion());
            String flag = order.unsupportedFlag(asset, rules);
            if (flag != null) {
                return Rejections.of(RejectReason.UNSUPPORTED, flag, fields, asset);
            }
            if (reason == RejectReason.EXPIRED || reason == RejectReason.NO_REFERENCE_PRICE) {
                return error(reason, null);
            }
            if (order.sleeps()) {
                return reason == RejectReason.NOT_REDUCING && rules.has(Rules.Feature.SOLVENCY) && !isExempt()
                        ? error(reason, null)
                        : null;
            }
            boolean waits = order.isPegged() || order.isForOneAuction() || market.isInCall(asset);
            if (order.limit() == Fields.ABSENT && waits && needsPrice) {
                if (isExempt() && !order.isPegged()) {
                    // Its funds are checked in the uncross.
                    return reason == RejectReason.NOT_REDUCING ? error(reason, null) : null;
                }
                return error(RejectReason.PRICE_MISSING, OrderField.PRICE);
            }
            if (reason == RejectReason.NOT_REDUCING || reason == RejectReason.STALE_PRICE) {
                return error(reason, null);
            }
            if (!hasPrice && !waits) {
                return Rejections.emptyBook(asset, order.side() == Side.BUY, "would be");
            }
            long shortfall =
                    new ExactNumber().set(cost.shortfall().unscaledValue()).saturated();
            return cost.passes()
                    ? null
                    : Rejections.of(
                            new Refusal(
                                    null,
                                    null,
                                    Refusal.ABSENT,
                                    Refusal.ABSENT,
                                    Refusal.ABSENT,
                                    shortfall,
                                    cost.asset().id()),
                            asset,
                            order::field);
        }

        private ApiException error(RejectReason reason, OrderField field) {
            return Rejections.of(reason, field == null ? null : order.field(field), fields, asset);
        }

        private void requireOnStep(long units, long step, OrderField field) {
            boolean isQuantity = field == OrderField.ORDER_QTY;
            if (units != Fields.ABSENT && units <= 0) {
                throw error(isQuantity ? RejectReason.QUANTITY_NOT_POSITIVE : RejectReason.PRICE_NOT_POSITIVE, field);
            }
            if (units != Fields.ABSENT && units % step != 0) {
                throw error(isQuantity ? RejectReason.QUANTITY_OFF_LOT : RejectReason.PRICE_OFF_TICK, field);
            }
        }
    }
}
