package org.tallystick.gateway.fix.message;

import java.util.List;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.FieldMap;

/** How FIX 4.4 states the exchange's order types. Requests are read by the first row that fits, and so are reports written. */
enum FixOrderType {
    TRAILING_STOP("P", "a", OrdType.TRAILING_STOP, OrdType.TRAILING_STOP, null, null),
    TRAILING_STOP_AS_STOP("3", "a", OrdType.TRAILING_STOP, OrdType.TRAILING_STOP, null, null),
    PRIMARY_PEG("P", "R", OrdType.PEGGED, OrdType.PEGGED, PegType.BID, PegType.ASK),
    MARKET_PEG("P", "P", OrdType.PEGGED, OrdType.PEGGED, PegType.ASK, PegType.BID),
    MID_PRICE_PEG("P", "M", OrdType.PEGGED, OrdType.PEGGED, PegType.MID, PegType.MID),
    MARKET("1", OrdType.MARKET),
    LIMIT("2", OrdType.LIMIT),
    STOP("3", OrdType.STOP),
    STOP_LIMIT("4", OrdType.STOP_LIMIT),
    MARKET_TO_LIMIT("K", OrdType.MARKET_TO_LIMIT),
    IF_TOUCHED("J", null, OrdType.DARK_BELOW, OrdType.DARK_ABOVE, null, null),
    MARKET_ON_CLOSE("5", OrdType.MARKET),
    LIMIT_ON_CLOSE("B", OrdType.LIMIT);

    private static final List<FixOrderType> ALL = List.of(values());

    /** The value of OrdType(40). */
    final String code;

    /** The value that ExecInst(18) must have; null for none. */
    final String instruction;

    private final OrdType ofBuy;
    private final OrdType ofSell;
    private final PegType pegOfBuy;
    private final PegType pegOfSell;

    FixOrderType(String code, OrdType type) {
        this(code, null, type, type, null, null);
    }

    FixOrderType(String code, String instruction, OrdType ofBuy, OrdType ofSell, PegType pegOfBuy, PegType pegOfSell) {
        this.code = code;
        this.instruction = instruction;
        this.ofBuy = ofBuy;
        this.ofSell = ofSell;
        this.pegOfBuy = pegOfBuy;
        this.pegOfSell = pegOfSell;
    }

    static FixOrderType of(String code, List<String> instructions) {
        for (FixOrderType type : ALL) {
            if (type.code.equals(code) && (type.instruction == null || instructions.contains(type.instruction))) {
                return type;
            }
        }
        throw new RefusedRequestException(
                RejectReason.UNSUPPORTED,
                PRIMARY_PEG.code.equals(code)
                        ? "OrdType(40) P needs ExecInst(18) R, P, M or a"
                        : "OrdType(40) must be 1, 2, 3, 4, 5, B, J, K or P");
    }

    /**
     * Other interfaces have limit-if-touched ({@code DARK}) orders in both directions, for which FIX has only the one
     * type.
     */
    static FixOrderType of(OrdType ordType, Side side, PegType peg) {
        for (FixOrderType type : ALL) {
            if (type.ordType(side) == ordType && (ordType != OrdType.PEGGED || type.peg(side) == peg)) {
                return type;
            }
        }
        return ordType == OrdType.PEGGED ? PRIMARY_PEG : IF_TOUCHED;
    }

    OrdType ordType(Side side) {
        return side == Side.BUY ? ofBuy : ofSell;
    }

    /** Null unless it is pegged. */
    PegType peg(Side side) {
        return side == Side.BUY ? pegOfBuy : pegOfSell;
    }

    /** Whether a replace with this OrdType(40) means an order of this type. A market-to-limit order rests as a limit order. */
    boolean isRestatedBy(String stated, List<String> instructions) {
        if (STOP.code.equals(stated)) {
            return of(stated, instructions).ofBuy == ofBuy;
        }
        return ALL.stream().anyMatch(type -> type.code.equals(stated) && type.ofBuy == ofBuy)
                || this == MARKET_TO_LIMIT && LIMIT.code.equals(stated);
    }

    static boolean isOnClose(FieldMap order) {
        String stated = FixFields.get(order, FixFields.ORD_TYPE);
        return MARKET_ON_CLOSE.code.equals(stated) || LIMIT_ON_CLOSE.code.equals(stated);
    }
}
