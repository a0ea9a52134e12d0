package org.tallystick.flow;

import java.util.List;
import java.util.Set;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Why a row of a flow with assets is rejected before it is sent: no message can carry one of its numbers.
 *
 * @param reason the exchange's reject reason for such a number
 * @param detail the column and the figures, for people
 */
public record RowRefusal(RejectReason reason, String detail) {
    private static final List<String> INSTRUMENTS = List.of("SPOT", "SPREAD", "FUTURE", "PERPETUAL");
    private static final Set<String> PAYMENTS = Set.of("WITHDRAW", "TRANSFER", "PAYOUT");

    /** What is wrong with the kind of a symbol in a row with this action; null if nothing is. */
    public static RowRefusal ofKind(String action, InstrumentSpec symbol) {
        List<String> kinds = switch (action) {
            case "DEPOSIT", "WITHDRAW", "TRANSFER" -> List.of("ASSET");
            case "INSURE", "PAYOUT" -> List.of("ASSET", "FUTURE", "PERPETUAL");
            case "MARK", "INDEX", "FINAL", "TERMS", "BUDGET", "PRICE_GUARD", "CONFIRM_PRICE", "LIQUIDATION_FEE" ->
                List.of("FUTURE", "PERPETUAL");
            case "FUNDING", "FUNDING_TERMS" -> List.of("PERPETUAL");
            case "BASIS" -> List.of("FUTURE");
            default -> INSTRUMENTS;
        };
        return kinds.contains(symbol.kindWord())
                ? null
                : new RowRefusal(
                        RejectReason.UNSUPPORTED,
                        symbol.symbol() + " is of the kind " + symbol.kindWord() + "; " + action + " needs "
                                + (INSTRUMENTS.equals(kinds) ? "an instrument" : String.join(" or ", kinds)));
    }

    static String field(String column, String text) {
        return column + " " + FlowFormatException.shown(text).replace("\"", "");
    }

    /** Of a field for which {@link DecimalText#parse} has reported that it is too large or has too many decimals. */
    static RowRefusal ofNumber(String action, FieldKind kind, String column, String text, int decimals, long answer) {
        String field = field(column, text);
        if (answer == DecimalText.TOO_MANY_DECIMALS) {
            RejectReason reason = switch (kind) {
                case PRICE -> RejectReason.PRICE_OFF_TICK;
                case QUANTITY -> RejectReason.QUANTITY_OFF_LOT;
                default -> RejectReason.BAD_VALUE;
            };
            return new RowRefusal(reason, field + " has more than " + decimals + " decimals");
        }
        String most = DecimalText.toString(Long.MAX_VALUE, decimals);
        if (text.strip().startsWith("-")) {
            return new RowRefusal(RejectReason.BAD_VALUE, field + " is negative and too large");
        }
        RejectReason reason = switch (kind) {
            case AMOUNT -> PAYMENTS.contains(action) ? RejectReason.INSUFFICIENT_FUNDS : RejectReason.BOUND_REACHED;
            case QUANTITY -> RejectReason.QUANTITY_ABOVE_MAXIMUM;
            default -> RejectReason.BAD_VALUE;
        };
        return new RowRefusal(reason, field + " is above the maximum number " + most);
    }
}
