package org.tallystick.gateway.entry;

import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.Asset;

/** Tells a refusal of the exchange as an error of the API. The code is the reason's name in the schema. */
final class Rejections {
    private Rejections() {}

    static ApiException ofSession(String participant, RejectReason reason) {
        return new ApiException(
                status(reason) == 403 ? 403 : 503,
                reason.name(),
                "the exchange gives this gateway no session for " + participant
                        + (status(reason) == 403
                                ? "; the participant of the gateway's key must represent it"
                                : "; nothing was done"));
    }

    /** {@return the error for a reason; the field, with the fields and the asset of its request, may be null} */
    static ApiException of(RejectReason reason, String field, Fields fields, Asset asset) {
        String value = field == null ? null : fields.asSent(field);
        String sentence = switch (reason) {
            case UNKNOWN_ORDER -> "The order has ended.";
            case UNKNOWN_ALERT -> "You have no waiting alert with this id.";
            case DUPLICATE_CL_ORD_ID -> "A live order of the account has this id.";
            case NOT_AUTHORIZED -> "Your participant lacks the role for this: trader for orders, operator for phases.";
            case MISSING_ROLE -> "The gateway's own key lacks the role for this.";
            case WORK_PENDING -> "An earlier mass cancel or expiry has not ended; try again.";
            case DISPLAY_ABOVE_QUANTITY, MIN_QTY_ABOVE_QUANTITY -> field + " " + value + " is above qty.";
            case ICEBERG_CANNOT_REST -> "Only an order that can rest has a display quantity.";
            case UNSUPPORTED_RULES ->
                "The request needs a newer version of the rules than the exchange follows. An operator runs tally cluster upgrade.";
            case UNSUPPORTED -> "The exchange does not support these terms.";
            default ->
                Reasons.of("", reason.name())
                        .text(fact -> field == null ? null : fact(fact, field, value, fields, asset));
        };
        return new ApiException(status(reason), reason.name(), sentence.isEmpty() ? reason.name() : sentence, field);
    }

    private static String fact(String fact, String field, String value, Fields fields, Asset asset) {
        return switch (fact) {
            case "instrument.tickSize" -> asset.price(asset.tickSize());
            case "instrument.lotSize" -> asset.quantity(asset.lotSize());
            case "instrument.minQty" -> asset.quantity(asset.minQty());
            case "instrument.maxQty" -> asset.quantity(asset.maxQty());
            case "field", "event.rejectField" -> field;
            default -> "true".equals(value) ? fields.asSent(fields.name("limit")) : value;
        };
    }

    /** 400: wrong at any time. 409: wrong for the market as it is now. */
    private static int status(RejectReason reason) {
        return switch (reason) {
            case NOT_AUTHORIZED, NOT_OWNER, MISSING_ROLE -> 403;
            case UNKNOWN_ORDER, UNKNOWN_ALERT, UNKNOWN_INSTRUMENT, UNKNOWN_ACCOUNT -> 404;
            case DUPLICATE_CL_ORD_ID,
                    BOUND_REACHED,
                    WORK_PENDING,
                    STALE_FILLED_QUANTITY,
                    NOT_ALLOWED_IN_PHASE,
                    BOOK_CROSSED,
                    WOULD_TRADE,
                    NO_REFERENCE_PRICE,
                    NO_LIQUIDITY -> 409;
            default -> 400;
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
