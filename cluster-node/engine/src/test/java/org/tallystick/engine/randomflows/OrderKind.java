package org.tallystick.engine.randomflows;

import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;

/** The orders that a trader tells apart. One order may be of several kinds. */
enum OrderKind {
    LIMIT,
    MARKET,
    PROTECTED_MARKET,
    MARKET_TO_LIMIT,
    STOP,
    STOP_LIMIT,
    TRAILING_STOP,
    PEGGED,
    DARK,
    ICEBERG,
    POST_ONLY,
    IOC,
    FOK,
    MIN_QTY,
    GTD,
    AT_THE_OPENING,
    AT_THE_CLOSE,
    PAIR,
    BRACKET,
    TEXT_ID,
    SELF_TRADE_TERMS;

    boolean includes(OrdType type, TimeInForce timeInForce, Long price, int flags, StatedTerms terms) {
        return switch (this) {
            case MARKET -> type == OrdType.MARKET && price == null;
            case PROTECTED_MARKET -> type == OrdType.MARKET && price != null;
            case DARK -> type.name().startsWith("DARK");
            case ICEBERG -> terms.has(StatedTerm.DISPLAY_QTY);
            case POST_ONLY -> (flags & Request.New.POST_ONLY) != 0;
            case MIN_QTY -> terms.has(StatedTerm.MIN_QTY);
            case PAIR -> terms.has(StatedTerm.OCO_ORDER_ID) && !terms.has(StatedTerm.BRACKET_ORDER_ID);
            case BRACKET -> terms.has(StatedTerm.BRACKET_ORDER_ID);
            case TEXT_ID -> !terms.text().isEmpty();
            case SELF_TRADE_TERMS ->
                terms.has(StatedTerm.SELF_TRADE_GROUP) || terms.has(StatedTerm.SELF_TRADE_PREVENTION);
            default -> name().equals(type.name()) || name().equals(timeInForce.name());
        };
    }
}
