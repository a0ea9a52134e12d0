package org.tallystick.client.protection;

import java.util.Locale;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;

/**
 * The details of an order's rejection by a limit, a trading block, a collar or the funds check.
 *
 * @param limitKind   the limit; else null
 * @param scope       whose limit or block it is; else null
 * @param limitValue  what the limit allows, with four decimals; else {@link #ABSENT}
 * @param asked       what the order would have made of it, with four decimals; else {@link #ABSENT}
 * @param collarPrice the furthest price that the collar allows; else {@link #ABSENT}
 * @param shortfall   the money that is missing, in the smallest unit of its asset and at most 2^63 - 1; else
 *                    {@link #ABSENT}
 * @param assetId     the asset that is missing; else 0
 */
public record Refusal(
        LimitKind limitKind, Scope scope, long limitValue, long asked, long collarPrice, long shortfall, int assetId) {
    /** Value of a number that is not there. */
    public static final long ABSENT = Long.MIN_VALUE;

    /**
     * A rejection that is not about funds.
     *
     * @param limitKind   the limit, or null
     * @param scope       whose limit or block it is, or null
     * @param limitValue  what the limit allows
     * @param asked       what the order would have made of it
     * @param collarPrice the furthest price that the collar allows
     */
    public Refusal(LimitKind limitKind, Scope scope, long limitValue, long asked, long collarPrice) {
        this(limitKind, scope, limitValue, asked, collarPrice, ABSENT, 0);
    }

    /**
     * {@return the refusal that a report or an event states, or null where it states none}
     *
     * @param wire the message's {@code refusal()}, which is null in a message of an older version
     */
    public static Refusal of(RefusalDecoder wire) {
        if (wire == null
                || wire.limitScope() == Scope.NULL_VAL && wire.collarPrice() == ABSENT && wire.shortfall() == ABSENT) {
            return null;
        }
        return new Refusal(
                wire.limitKindRaw() == LimitKind.NULL_VAL.value() ? null : wire.limitKind(),
                wire.limitScope() == Scope.NULL_VAL ? null : wire.limitScope(),
                wire.limitValue(),
                wire.limitAsked(),
                wire.collarPrice(),
                wire.shortfall(),
                Math.max(0, wire.assetId()));
    }

    /**
     * {@return whether a message with this reason states a refusal}
     *
     * @param reason of a reject
     */
    public static boolean comesWith(RejectReason reason) {
        return reason == RejectReason.LIMIT_EXCEEDED
                || reason == RejectReason.BLOCKED
                || reason == RejectReason.PRICE_COLLAR
                || reason == RejectReason.INSUFFICIENT_FUNDS;
    }

    /** {@return {@code LIMIT_EXCEEDED}, {@code BLOCKED}, {@code PRICE_COLLAR} or {@code INSUFFICIENT_FUNDS}} */
    public RejectReason reason() {
        if (shortfall != ABSENT) {
            return RejectReason.INSUFFICIENT_FUNDS;
        }
        if (limitKind != null) {
            return RejectReason.LIMIT_EXCEEDED;
        }
        return scope == null ? RejectReason.PRICE_COLLAR : RejectReason.BLOCKED;
    }

    /**
     * {@return a sentence without capital and full stop} For example: "the account's limit ORDER_QUANTITY (quantity of one
     * order) is 1000, and 1500 was asked".
     *
     * @param priceDecimals of the order's instrument, for the edge of the collar
     */
    public String text(int priceDecimals) {
        return text(priceDecimals, null);
    }

    /**
     * {@return the same sentence, with a shortfall in its asset} For example: "the account lacks 0.40 USD".
     *
     * @param priceDecimals of the order's instrument, for the edge of the collar
     * @param asset         that {@link #assetId} names; null where it is not known
     */
    public String text(int priceDecimals, Asset asset) {
        if (shortfall != ABSENT) {
            return "the account lacks " + (shortfall == Long.MAX_VALUE ? "at least " : "")
                    + (asset == null
                            ? shortfall + " of the smallest unit of asset " + assetId
                            : asset.text(asset.amount(shortfall)));
        }

        if (scope == null) {
            return "the price is beyond the collar, which ends at " + DecimalText.toString(collarPrice, priceDecimals);
        }
        String owner = "the " + scope.name().toLowerCase(Locale.ROOT);
        if (limitKind == null) {
            return owner + " is blocked until an operator releases it";
        }
        return owner + "'s limit " + limitKind + " (" + Limit.meaning(limitKind) + ") is "
                + Limit.decimalText(limitValue)
                + ", and " + (asked > MessageLimits.MAX_DECIMAL ? "more than " : "")
                + Limit.decimalText(Math.min(asked, MessageLimits.MAX_DECIMAL)) + " was asked";
    }
}
