package org.tallystick.gateway.entry;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.calendar.ExpiryDate;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldDefinition.Role;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;

/** One order of a request, read from its fields. The exchange judges whether its terms go together. */
final class OrderForm {
    static final String REDUCE_ONLY = "reduceOnly";
    static final String ON_MARK = "onMark";
    static final String KEEP_ON_DISCONNECT = "keepOnDisconnect";

    private static final long ABSENT = Fields.ABSENT;
    private static final String MMP = "mmp";
    private static final String TAKE_PROFIT = "takeProfit";
    private static final String STOP_LOSS = "stopLoss";
    private static final String EXPIRE_TIME = "expireTime";
    private static final String LINK = "contingencyType";

    /** The optional numbers and enumerations of an order. */
    private static final List<FieldDefinition> TERMS = DataDictionary.fields().stream()
            .filter(field -> field.http() != null && field.kind() != FieldKind.TEXT)
            .filter(field -> field.role() == Role.OPTIONAL || field.role() == Role.INHERITED)
            .toList();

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
    private final String text;
    private int flags;
    private boolean restsAtWorstPrice;

    /** The values of the {@link #TERMS}, by their names in the schemas. */
    private final Map<String, Long> terms = new HashMap<>();

    /** {@return the order of a request, and those that are linked with it} */
    static List<OrderForm> read(Fields fields, Asset asset, Rules rules) {
        fields.require("side");
        fields.require("qty");
        OrderForm first = new OrderForm(fields, asset, null, false);
        if (fields.has(TAKE_PROFIT) || fields.has(STOP_LOSS)) {
            fields.forbid("oco", "cannot be combined with a bracket");
            List<OrderForm> orders = first.bracket(asset);
            if (asset.isDerivative() && rules.has(Rules.Feature.SOLVENCY)) {
                orders.stream().skip(1).forEach(leg -> leg.reduceUnlessStated(first));
            }
            return orders;
        }
        return fields.has("oco") ? List.of(first, first.leg("oco", asset, false)) : List.of(first);
    }

    /** Moves an expiry that is only a date to that date's close, if the asset has a calendar. */
    void followCalendar(MarketState market, Asset asset, OrderForm first) {
        Fields source = fields.has(EXPIRE_TIME) ? fields : first.fields;
        if (terms.get(EXPIRE_TIME) == ABSENT || !ApiText.isDate(source.text(EXPIRE_TIME))) {
            return;
        }
        ExpiryDate.Schedule schedule = market.schedule(asset);
        if (ExpiryDate.Schedule.NONE.equals(schedule)) {
            return;
        }
        LocalDate date = LocalDate.ofEpochDay(TimeUnit.NANOSECONDS.toDays(terms.get(EXPIRE_TIME)));
        try {
            terms.put(EXPIRE_TIME, ExpiryDate.endNs(date, schedule));
        } catch (IllegalArgumentException e) {
            ApiException refusal = source.refusal("BAD_VALUE", EXPIRE_TIME, "needs a time of day: " + e.getMessage());
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    static long send(List<OrderForm> orders, OrderBuilder builder, Asset asset) {
        for (OrderForm order : orders) {
            order.write(order == orders.get(0) ? builder : builder.linkedOrder(asset.id()));
        }
        return builder.send();
    }

    /** One leg, and a stop that trails, exist only where one leg reduces the other. So they imply that link. */
    private List<OrderForm> bracket(Asset asset) {
        long link = terms.get(LINK);
        if (link == ContingencyType.ONE_CANCELS_OTHER.value() || fields.has(TAKE_PROFIT) && fields.has(STOP_LOSS)) {
            fields.require(TAKE_PROFIT);
            fields.require(STOP_LOSS);
            if (link == ABSENT && fields.object(STOP_LOSS).has("trailOffset")) {
                link(ContingencyType.ONE_REDUCES_OTHER);
            }
            return List.of(this, leg(TAKE_PROFIT, asset, true), leg(STOP_LOSS, asset, true));
        }
        link(ContingencyType.ONE_TRIGGERS_OTHER);
        boolean takesProfit = fields.has(TAKE_PROFIT);
        OrderForm only = leg(takesProfit ? TAKE_PROFIT : STOP_LOSS, asset, true);
        // The exchange knows a single leg by its type alone, and would take it for the other one.
        if (takesProfit != (only.type == OrdType.LIMIT)) {
            throw only.fields.refusal(
                    "BAD_BRACKET",
                    "type",
                    takesProfit ? "must be limit" : "must be a stop: give stopPrice or trailOffset");
        }
        return List.of(this, only);
    }

    private void reduceUnlessStated(OrderForm entry) {
        if (fields.has(REDUCE_ONLY)) {
            return;
        }
        if (entry.isReduceOnly()) {
            throw fields.refusal(
                    "BAD_BRACKET",
                    REDUCE_ONLY,
                    "must be false, because a leg of a reduce-only entry opens the position again; or leave the leg out");
        }
        flags |= ExchangeCommands.REDUCE_ONLY;
    }

    private void link(ContingencyType link) {
        long value = link.value();
        terms.put(LINK, value);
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
        if (side == Way.SELL_SHORT && fields.has("shortSale") && !fields.flag("shortSale")) {
            throw fields.refusal("BAD_VALUE", "shortSale", "is false, but the side is sell_short");
        }
        way = fields.flag("shortSale") && side == Way.SELL ? Way.SELL_SHORT : side;
        quantity = fields.has("qty") ? fields.quantity("qty", asset) : first.quantity;
        type = readType(first != null);
        TimeInForce unstated = first == null ? TimeInForce.DAY : closes ? TimeInForce.GTC : first.timeInForce;
        timeInForce = fields.word(
                "timeInForce",
                TimeInForce.class,
                fields.has(EXPIRE_TIME) ? TimeInForce.GTD : fields.has("minQty") ? TimeInForce.IOC : unstated);
        readTerms(Role.INHERITED, asset, first);
        forbidNamesOfOtherTypes();
        readTerms(Role.OPTIONAL, asset, first);
        flags = (fields.flag("postOnly") ? ExchangeCommands.POST_ONLY : 0)
                | (fields.flag(REDUCE_ONLY) ? ExchangeCommands.REDUCE_ONLY : 0)
                | (fields.flag(ON_MARK) ? ExchangeCommands.ON_MARK : 0)
                | (fields.flag(MMP) ? ExchangeCommands.MMP : 0)
                | (fields.flag(KEEP_ON_DISCONNECT) ? ExchangeCommands.KEEP_ON_DISCONNECT : 0)
                | (way == Way.SELL_SHORT || fields.flag("shortSale") ? ExchangeCommands.SHORT_SALE : 0);
        text = Objects.requireNonNullElse(fields.id("clientOrderID"), "");
    }

    private void readTerms(Role role, Asset asset, OrderForm first) {
        for (FieldDefinition field : TERMS) {
            if (field.role() == role) {
                terms.put(field.name(), fields.term(nameOf(field), field, asset, defaultOf(field, first)));
            }
        }
    }

    private long defaultOf(FieldDefinition field, OrderForm first) {
        if ("trailUnit".equals(field.name())) {
            return fields.has("trailOffset") ? TrailUnit.TICKS.value() : ABSENT;
        }
        boolean isInherited = EXPIRE_TIME.equals(field.name())
                ? first != null && timeInForce == TimeInForce.GTD
                : first != null && field.role() == Role.INHERITED;
        return isInherited ? first.terms.get(field.name()) : ABSENT;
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
            fields.forbid("direction", "applies only to the type dark (limit-if-touched)");
            return stated;
        }
        return switch (fields.word("direction", PriceCondition.class, PriceCondition.FROM_LAST_PRICE)) {
            case AT_OR_ABOVE -> OrdType.DARK_ABOVE;
            case AT_OR_BELOW -> OrdType.DARK_BELOW;
            default -> OrdType.DARK;
        };
    }

    private void forbidNamesOfOtherTypes() {
        if (type != OrdType.MARKET) {
            fields.forbid("worstPrice", "applies only to a market order; other orders have a limit");
        } else if (fields.has("limit") && fields.name("limit").endsWith("price")) {
            fields.forbid("limit", "does not protect a market order; worstPrice does");
        }
        fields.forbid(
                isDark() ? "stopPrice" : "triggerPrice",
                "cannot be combined with this type; a stop has stopPrice, a limit-if-touched order triggerPrice");
        fields.forbid(
                isDark() ? "pegOffset" : "priceOffset",
                "cannot be combined with this type; a peg has pegOffset, a limit-if-touched order priceOffset");
    }

    /** Sends a protected market order as a limit order, which can join an auction. Its fields keep their names. */
    void restAtWorstPrice() {
        restsAtWorstPrice = true;
    }

    private void write(OrderBuilder order) {
        (way == Way.BUY ? order.buy(quantity) : order.sell(quantity))
                .type(restsAtWorstPrice ? OrdType.LIMIT : type)
                .timeInForce(timeInForce)
                .flags(flags)
                .text(text);
        TERMS.forEach(field -> order.set(field, terms.get(field.name())));
    }

    private boolean isDark() {
        return type == OrdType.DARK || type == OrdType.DARK_ABOVE || type == OrdType.DARK_BELOW;
    }

    Side side() {
        return way == Way.BUY ? Side.BUY : Side.SELL;
    }

    long quantity() {
        return quantity;
    }

    /** {@return its limit, or the protection of a market order} */
    long limit() {
        return terms.get("price");
    }

    long stopPrice() {
        return terms.get("stopPx");
    }

    /** {@return the quantity below which nothing of it trades; negative for none} */
    long leastFill() {
        return timeInForce == TimeInForce.FOK ? Long.MAX_VALUE : terms.get("minQty");
    }

    boolean isReduceOnly() {
        return (flags & ExchangeCommands.REDUCE_ONLY) != 0;
    }

    boolean isPegged() {
        return type == OrdType.PEGGED;
    }

    boolean isForOneAuction() {
        return timeInForce == TimeInForce.AT_THE_OPENING || timeInForce == TimeInForce.AT_THE_CLOSE;
    }

    /** {@return whether it needs no money until its trigger} */
    boolean sleeps() {
        return isDark() || type == OrdType.STOP || type == OrdType.STOP_LIMIT || type == OrdType.TRAILING_STOP;
    }

    /** Throws if the exchange could not read the order. */
    void requireKnownTo(Rules rules) {
        if (fields.flag(ON_MARK) && !rules.has(Rules.Feature.SOLVENCY)) {
            throw Rejections.of(RejectReason.UNSUPPORTED_RULES, fields.name(ON_MARK), fields, null);
        }
        requireMakerRules(fields, rules);
    }

    /** Reads the two flags for market makers, and throws if one is set that the rules lack. */
    static void requireMakerRules(Fields fields, Rules rules) {
        for (String flag : List.of(MMP, KEEP_ON_DISCONNECT)) {
            if (fields.flag(flag) && !rules.has(Rules.Feature.MAKER_PROTECTION)) {
                throw Rejections.of(RejectReason.UNSUPPORTED_RULES, fields.name(flag), fields, null);
            }
        }
    }

    /** {@return the field of a flag that such an order cannot have, or null} The exchange's rejection does not name it. */
    String unsupportedFlag(Asset asset, Rules rules) {
        if (isReduceOnly() && (!asset.isDerivative() || canRest() && !rules.has(Rules.Feature.SOLVENCY))) {
            return fields.name(REDUCE_ONLY);
        }
        boolean mayWatchMark = asset.isDerivative() && (type == OrdType.STOP || type == OrdType.STOP_LIMIT);
        return fields.flag(ON_MARK) && !mayWatchMark ? fields.name(ON_MARK) : null;
    }

    boolean canRest() {
        boolean isMarket = type == OrdType.MARKET || type == OrdType.STOP || type == OrdType.TRAILING_STOP;
        return isForOneAuction() || !isMarket && timeInForce != TimeInForce.IOC && timeInForce != TimeInForce.FOK;
    }

    /** {@return whether only an empty book leaves it without a fill} */
    boolean takesAnyPrice() {
        return type == OrdType.MARKET && !fields.has("worstPrice");
    }

    /** {@return the field of the request that the exchange has refused} */
    String field(OrderField field) {
        if (field == OrderField.FLAGS) {
            return fields.name(Stream.of("postOnly", REDUCE_ONLY)
                    .filter(fields::flag)
                    .findFirst()
                    .orElse("shortSale"));
        }
        FieldDefinition term = DataDictionary.field(field);
        return fields.name(term == null || term.http() == null ? Rejections.nameOf(field) : nameOf(term));
    }

    /** Market orders and dark orders have other names for some fields. */
    private String nameOf(FieldDefinition field) {
        return switch (field.name()) {
            case "price" -> type == OrdType.MARKET ? "worstPrice" : field.http();
            case "stopPx" -> isDark() ? "triggerPrice" : field.http();
            case "pegOffset" -> isDark() ? "priceOffset" : field.http();
            default -> field.http();
        };
    }
}
