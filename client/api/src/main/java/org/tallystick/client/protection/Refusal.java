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
 * The details of an order's rejection by a risk limit, a trading block, a price collar or the funds check.
 *
 * @param limitKind   the limit that was exceeded; otherwise null
 * @param scope       whether the limit or block is on the participant, the account or the session; otherwise null
 * @param limitValue  what the limit allows, times 10,000; otherwise {@link #ABSENT}
 * @param asked       the usage that the order would have reached, times 10,000, or {@link Long#MAX_VALUE} for a usage
 *                    above 10^14; otherwise {@link #ABSENT}
 * @param collarPrice the furthest price that the collar allows, without the decimal point; otherwise {@link #ABSENT}
 * @param shortfall   the money that the account lacks, in the asset's smallest unit and capped at 2^63 - 1; otherwise
 *                    {@link #ABSENT}
 * @param assetId     the asset of the shortfall; otherwise 0
 */
public record Refusal(
        LimitKind limitKind, Scope scope, long limitValue, long asked, long collarPrice, long shortfall, int assetId) {
    /** The value of an absent number, price or time. */
    public static final long ABSENT = Long.MIN_VALUE;

    /**
     * {@return a copy of the rejection details in a report or an event; null if the message has none}
     *
     * @param wire the message's {@code refusal()}, which is null in a message of an older schema version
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
     * {@return whether an order's rejection for this reason comes with a {@code Refusal}}
     *
     * @param reason the reason of the rejection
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
     * {@return a sentence that explains the rejection, without initial capital or full stop} For example: "the
     * account's limit ORDER_QUANTITY (quantity of one order) is 1000, and 1500 was asked". A shortfall is in smallest
     * units.
     *
     * @param priceDecimals the price decimals of the order's instrument, to print the collar price
     */
    public String text(int priceDecimals) {
        return text(priceDecimals, null);
    }

    /**
     * {@return a sentence that explains the rejection, without initial capital or full stop} A shortfall is a decimal
     * amount of the asset: "the account lacks 0.40 USD".
     *
     * @param priceDecimals the price decimals of the order's instrument, to print the collar price
     * @param asset         the asset that {@link #assetId} names; null prints a shortfall in smallest units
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
