package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Function;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.Asset;

/** Tells a refusal of the exchange as an error of the API. The code is the reason's name in the schema. */
final class Rejections {
    private Rejections() {}

    static ApiException ofSession(String participant, RejectReason reason) {
        return new ApiException(
                ApiException.statusOf(reason) == 403 ? 403 : 503,
                reason.name(),
                "the exchange gives this gateway no session for " + participant
                        + (ApiException.statusOf(reason) == 403
                                ? "; the participant of the gateway's key must represent it"
                                : "; nothing was done"));
    }

    /** {@return the error for a repeated request whose result no longer exists} A successor must not be taken for it. */
    static ApiException outlived() {
        return new ApiException(
                409,
                RejectReason.ID_RETIRED.name(),
                "this request was applied, but what it created has been closed, revoked, renamed or delisted since");
    }

    /** {@return the error for a reason; the field, with the fields and the asset of its request, may be null} */
    static ApiException of(RejectReason reason, String field, Fields fields, Asset asset) {
        if (reason == RejectReason.BAD_ENUM) {
            // The gateway sends only values of its own schema, so one that the exchange does not know is of newer
            // rules.
            return of(RejectReason.UNSUPPORTED_RULES, field, fields, asset);
        }
        String value = field == null ? null : fields.asSent(field);
        String sentence = switch (reason) {
            case UNKNOWN_ORDER -> "The order has ended.";
            case UNKNOWN_ALERT -> "You have no waiting alert with this id.";
            case DUPLICATE_CL_ORD_ID -> "A live order of the account has this id.";
            case NOT_AUTHORIZED ->
                "Your participant lacks the role for this: trader for orders, operator for the market, for limits and for other participants.";
            case MISSING_ROLE -> "The gateway's own key lacks the role for this.";
            case WORK_PENDING -> "An earlier mass cancel, kill or expiry has not ended; try again.";
            case DISPLAY_ABOVE_QUANTITY, MIN_QTY_ABOVE_QUANTITY -> field + " " + value + " is above qty.";
            case MONEY_HELD -> "The money is held after a restore, until an operator has reconciled the shards.";
            case FROZEN -> "An operator has frozen the money of the account or its participant.";
            case PRICE_COLLAR -> "The price is beyond the collar.";
            case LIMIT_EXCEEDED -> "A limit does not allow it.";
            case BLOCKED -> "The participant, account or session is blocked until an operator releases it.";
            case BAD_BRACKET ->
                "The field " + field
                        + " does not fit. A leg has the entry's quantity and the opposite side. A take-profit is a limit order on the side of profit, and a stop lies on the side of loss.";
            case NOT_REDUCING ->
                "The account has no position that the order would reduce, or less than a replace asks for.";
            case ICEBERG_CANNOT_REST -> "Only an order that can rest has a display quantity.";
            case UNSUPPORTED_RULES ->
                "The request needs a newer version of the rules than the exchange follows. An operator runs tally cluster upgrade.";
            case UNSUPPORTED -> unsupported(String.valueOf(field), asset);
            default ->
                Reasons.of("", reason.name())
                        .text(fact -> field == null ? null : fact(fact, field, value, fields, asset));
        };
        return new ApiException(
                ApiException.statusOf(reason), reason.name(), sentence.isEmpty() ? reason.name() : sentence, field);
    }

    private static String unsupported(String field, Asset asset) {
        if (field.endsWith(OrderForm.REDUCE_ONLY)) {
            return asset.isDerivative()
                    ? "Before version 4 of the rules, only an order that cannot rest may be reduce-only, such as a market, stop or ioc order. An operator runs tally cluster upgrade."
                    : "Only an order in a derivative may be reduce-only.";
        }
        return field.endsWith(OrderForm.ON_MARK)
                ? "The mark triggers only a stop or stop-limit order in a derivative."
                : "The exchange does not support these order attributes.";
    }

    /** {@return the error for an order that a limit, a block or the collar refused; {@code names} gives the request's fields} */
    static ApiException of(Refusal refusal, Asset asset, Function<OrderField, String> names) {
        ObjectNode figures = asset.refusal(refusal);
        String text = figures.has("shortfall")
                ? "the account lacks " + (refusal.shortfall() == Long.MAX_VALUE ? "at least " : "")
                        + figures.get("shortfall").asText() + " "
                        + figures.get("currency").asText()
                : refusal.text(asset.priceDecimals());
        OrderField field = fieldOf(refusal);
        ApiException error = new ApiException(
                refusal.limitKind() == LimitKind.MESSAGE_RATE ? 429 : ApiException.statusOf(refusal.reason()),
                refusal.reason().name(),
                Character.toUpperCase(text.charAt(0)) + text.substring(1) + '.',
                field == null ? null : names.apply(field));
        error.body().set("refusal", figures);
        return error;
    }

    /** {@return the error for a market order that "was" or "would be" cancelled without a fill} */
    static ApiException emptyBook(Asset asset, boolean isBuy, String verb) {
        return new ApiException(
                409,
                "EMPTY_BOOK",
                "nobody " + (isBuy ? "sells " : "buys ") + asset.ticker() + " now, so the market order " + verb
                        + " cancelled");
    }

    private static OrderField fieldOf(Refusal refusal) {
        if (refusal.reason() == RejectReason.INSUFFICIENT_FUNDS) {
            return OrderField.ORDER_QTY;
        }
        if (refusal.limitKind() == null) {
            return refusal.scope() == null ? OrderField.PRICE : null;
        }
        return switch (refusal.limitKind()) {
            case MARKET, MESSAGE_RATE, OPEN_ORDERS -> null;
            default -> OrderField.ORDER_QTY;
        };
    }

    /** {@return the error for an operator command or a mass action; the field may be null} */
    static ApiException ofCommand(RejectReason reason, String field, Fields fields, Asset asset) {
        String cause = field == null
                ? null
                : switch (reason) {
                    case MISSING_FIELD -> " is missing, and the other fields need it.";
                    case FIELD_NOT_ALLOWED -> " cannot be combined with the other fields.";
                    case BAD_VALUE -> " is out of range, or does not fit the other fields.";
                    case NOT_OWNER -> " belongs to another participant.";
                    case REQUEST_KEY_REUSED -> " was that of another command. A new command needs a new one.";
                    default -> null;
                };
        String value = cause == null ? null : fields.asSent(field);
        String sentence = cause == null
                ? switch (reason) {
                    case NOT_ALLOWED_IN_PHASE ->
                        "The instrument's current phase does not allow it. Only an auction can be ended,"
                                + " and only a halt resumed.";
                    case NOT_OWNER -> "The account or session belongs to another participant.";
                    case REQUEST_KEY_REUSED -> "Another command had this reference. A new command needs a new one.";
                    case INSUFFICIENT_FUNDS -> "The amount is more than is available.";
                    case DUPLICATE_ID -> "An instrument or a currency has this symbol or this id.";
                    default -> null;
                }
                : field + (value == null ? "" : " " + ApiException.quote(value)) + cause;
        return sentence == null
                ? of(reason, field, fields, asset)
                : new ApiException(ApiException.statusOf(reason), reason.name(), sentence, field);
    }

    private static String fact(String fact, String field, String value, Fields fields, Asset asset) {
        return switch (fact) {
            case "event.badFieldBound", "event.shortfall", "event.assetId" -> null;
            case "instrument.tickSize" -> asset.price(asset.tickSize());
            case "instrument.lotSize" -> asset.quantity(asset.lotSize());
            case "instrument.minQty" -> asset.quantity(asset.minQty());
            case "instrument.maxQty" -> asset.quantity(asset.maxQty());
            case "field", "event.rejectField" -> field;
            default -> "true".equals(value) ? fields.asSent(fields.name("limit")) : value;
        };
    }

    /** {@return the field that the exchange has named, or that the reason implies, or null} */
    static OrderField fieldOf(RejectReason reason, String named) {
        if (named != null) {
            return OrderField.valueOf(named);
        }
        if (reason == RejectReason.DUPLICATE_CL_ORD_ID) {
            return OrderField.CL_ORD_TEXT;
        }
        if (reason == RejectReason.WOULD_TRADE || reason.name().startsWith("PRICE_")) {
            return OrderField.PRICE;
        }
        return reason.name().startsWith("QUANTITY_") ? OrderField.ORDER_QTY : null;
    }

    static String nameOf(OrderField field) {
        FieldDefinition named = DataDictionary.field(field == OrderField.FLAGS ? OrderField.PRICE : field);
        return named == null || named.http() == null ? "type" : named.http();
    }
}
