package org.tallystick.gateway.entry;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.gateway.market.Asset;

/** One order of a request, read from its fields. The exchange judges whether its terms go together. */
final class OrderForm {
    private static final long ABSENT = Fields.ABSENT;

    private enum Way {
        BUY,
        SELL,
        SELL_SHORT
    }

    private final Fields fields;
    private final Way way;
    private final long quantity;
    private final OrdType type;
    private final TimeInForce timeInForce;
    private final long expireTimeNs;
    private final SelfTradePrevention selfTrade;
    private final long selfTradeGroup;
    private final Consumer<OrderBuilder> terms;

    /** {@return the order of a request, and those that are linked with it} */
    static List<OrderForm> read(Fields fields, Asset asset) {
        fields.require("side");
        fields.require("qty");
        OrderForm first = new OrderForm(fields, asset, null, false);
        if (fields.has("takeProfit") || fields.has("stopLoss")) {
            fields.require("takeProfit");
            fields.require("stopLoss");
            fields.forbid("oco", "does not go with a bracket");
            return List.of(first, first.leg("takeProfit", asset, true), first.leg("stopLoss", asset, true));
        }
        return fields.has("oco") ? List.of(first, first.leg("oco", asset, false)) : List.of(first);
    }

    static long send(List<OrderForm> orders, OrderBuilder builder, Asset asset) {
        for (OrderForm order : orders) {
            order.write(order == orders.get(0) ? builder : builder.linkedOrder(asset.id()));
        }
        return builder.send();
    }

    private OrderForm leg(String name, Asset asset, boolean closes) {
        OrderForm leg = new OrderForm(fields.object(name), asset, this, closes);
        leg.fields.end();
        return leg;
    }

    /** A leg takes from the first order what a leg of the client library takes. */
    private OrderForm(Fields fields, Asset asset, OrderForm first, boolean closes) {
        this.fields = fields;
        Way side = fields.word(
                "side",
                Way.class,
                first == null ? null : !closes ? first.way : first.way == Way.BUY ? Way.SELL : Way.BUY);
        way = fields.flag("shortSale") && side == Way.SELL ? Way.SELL_SHORT : side;
        quantity = fields.has("qty") ? fields.quantity("qty", asset) : first.quantity;
        type = readType(first != null);
        boolean lastsAsLong = first != null
                && (!closes || first.timeInForce == TimeInForce.GTC || first.timeInForce == TimeInForce.GTD);
        timeInForce = fields.word(
                "timeInForce",
                TimeInForce.class,
                fields.has("expireTime")
                        ? TimeInForce.GTD
                        : fields.has("minQty") ? TimeInForce.IOC : lastsAsLong ? first.timeInForce : TimeInForce.DAY);
        expireTimeNs = lastsAsLong && timeInForce == TimeInForce.GTD && !fields.has("expireTime")
                ? first.expireTimeNs
                : fields.timeNs("expireTime");
        selfTrade = fields.word(
                "selfTradePrevention",
                SelfTradePrevention.class,
                first == null ? SelfTradePrevention.NULL_VAL : first.selfTrade);
        selfTradeGroup = first == null || fields.has("selfTradeGroup")
                ? fields.whole("selfTradeGroup", 1, Integer.MAX_VALUE)
                : first.selfTradeGroup;
        terms = readTerms(asset);
    }

    private OrdType readType(boolean isLeg) {
        OrdType implied = null;
        if (!isLeg) {
            fields.require("type");
        } else if (fields.has("trailOffset")) {
            implied = OrdType.TRAILING_STOP;
        } else {
            implied =
                    !fields.has("stopPrice") ? OrdType.LIMIT : fields.has("limit") ? OrdType.STOP_LIMIT : OrdType.STOP;
        }
        OrdType stated = fields.word("type", OrdType.class, implied);
        if (stated != OrdType.DARK) {
            fields.forbid("direction", "goes with the type dark only");
            return stated;
        }
        return switch (fields.word("direction", PriceCondition.class, PriceCondition.FROM_LAST_PRICE)) {
            case AT_OR_ABOVE -> OrdType.DARK_ABOVE;
            case AT_OR_BELOW -> OrdType.DARK_BELOW;
            default -> OrdType.DARK;
        };
    }

    private Consumer<OrderBuilder> readTerms(Asset asset) {
        if (type != OrdType.MARKET) {
            fields.forbid("worstPrice", "goes with a market order only; other orders have a limit");
        } else if (fields.has("limit") && fields.name("limit").endsWith("price")) {
            fields.forbid("limit", "does not protect a market order; worstPrice does");
        }
        fields.forbid(
                isDark() ? "stopPrice" : "triggerPrice",
                "does not go with this type; a stop has stopPrice, a dark order triggerPrice");
        fields.forbid(
                isDark() ? "pegOffset" : "priceOffset",
                "does not go with this type; a peg has pegOffset, a dark order priceOffset");
        long limit = fields.price(nameOf(OrderField.PRICE), asset);
        long stop = fields.price(nameOf(OrderField.STOP_PX), asset);
        long display = fields.quantity("displayQty", asset);
        long least = fields.quantity("minQty", asset);
        long trail = fields.decimal("trailOffset", 0, "BAD_VALUE", 1);
        TrailUnit unit =
                fields.word("trailUnit", TrailUnit.class, trail == ABSENT ? TrailUnit.NULL_VAL : TrailUnit.TICKS);
        PegType peg = fields.word("pegType", PegType.class, PegType.NULL_VAL);
        long offset = fields.decimal(nameOf(OrderField.PEG_OFFSET), 0, "BAD_VALUE", 1);
        int flags = (fields.flag("postOnly") ? ExchangeCommands.POST_ONLY : 0)
                | (way == Way.SELL_SHORT || fields.flag("shortSale") ? ExchangeCommands.SHORT_SALE : 0);
        String text = Objects.requireNonNullElse(fields.id("clientOrderID"), "");
        return order -> order.limit(limit)
                .stop(stop)
                .display(display)
                .atLeast(least)
                .trailingStop(trail, unit)
                .pegged(peg, offset)
                .flags(flags)
                .text(text);
    }

    private void write(OrderBuilder order) {
        terms.accept(way == Way.BUY ? order.buy(quantity) : order.sell(quantity));
        // Type and time in force come last, in place of what the other calls imply.
        order.selfTrade(selfTrade)
                .selfTradeGroup(selfTradeGroup == ABSENT ? ExchangeCommands.NO_ID : (int) selfTradeGroup)
                .goodTill(expireTimeNs)
                .timeInForce(timeInForce)
                .type(type);
    }

    private boolean isDark() {
        return type == OrdType.DARK || type == OrdType.DARK_ABOVE || type == OrdType.DARK_BELOW;
    }

    /** {@return whether only an empty book leaves it without a fill} */
    boolean takesAnyPrice() {
        return type == OrdType.MARKET && !fields.has("worstPrice");
    }

    /** {@return the field of the request that the exchange has refused} */
    String field(OrderField field) {
        return fields.name(nameOf(field));
    }

    private String nameOf(OrderField field) {
        return switch (field) {
            case PRICE -> type == OrdType.MARKET ? "worstPrice" : "limit";
            case STOP_PX -> isDark() ? "triggerPrice" : "stopPrice";
            case PEG_OFFSET -> isDark() ? "priceOffset" : "pegOffset";
            case FLAGS -> fields.flag("postOnly") ? "postOnly" : "shortSale";
            default -> Rejections.nameOf(field);
        };
    }
}
