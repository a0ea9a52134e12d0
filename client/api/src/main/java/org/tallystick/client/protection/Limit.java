package org.tallystick.client.protection;

import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;

/**
 * A risk limit with its current usage, as in the exchange's list {@code LIMITS}. The value and the usage have four
 * implied decimals, whatever the instrument: 25000 means 2.5. An absent one is {@link Refusal#ABSENT}.
 *
 * @param owner        the participant, account or session that is limited
 * @param instrumentId the instrument, or {@link Owner#NO_ID} for all instruments together
 * @param kind         what is limited
 * @param value        the largest count, quantity or value allowed, times 10,000; for {@code SHORT_SALES}, the quantity
 *                     that the owner holds
 * @param permission   the permission of a {@code MARKET} or {@code SHORT_SALES} limit; otherwise null
 * @param dayStartHour the hour in UTC at which the day of a daily limit begins; otherwise {@link Owner#NO_ID}
 * @param used         the current usage, times 10,000; for {@code OPEN_QUANTITY} and {@code OPEN_VALUE}, by buys
 * @param usedBySells  for {@code OPEN_QUANTITY} and {@code OPEN_VALUE}, the usage by sells, times 10,000
 */
public record Limit(
        Owner owner,
        int instrumentId,
        LimitKind kind,
        long value,
        Permission permission,
        int dayStartHour,
        long used,
        long usedBySells) {
    /** The number of implied decimals in limit values, usages and percentages. */
    public static final int DECIMALS = 4;

    /**
     * {@return a copy of an entry of the exchange's list {@code LIMITS}}
     *
     * @param listed the list entry
     */
    public static Limit of(ListedLimitDecoder listed) {
        return new Limit(
                new Owner(listed.participantId(), listed.accountId(), listed.targetSessionId()),
                listed.instrumentId(),
                listed.limitKind(),
                listed.limitValue(),
                listed.permission() == Permission.NULL_VAL ? null : listed.permission(),
                listed.dayStartHour(),
                listed.used(),
                listed.usedBySells());
    }

    /**
     * {@return a number as text without trailing zeros, such as "2.5" for 25000; null for {@link Refusal#ABSENT}}
     *
     * @param decimal a number with four implied decimals
     */
    public static String decimalText(long decimal) {
        return decimal == Refusal.ABSENT ? null : DecimalText.toShortString(decimal, DECIMALS);
    }

    /**
     * {@return a short description of a kind of limit, such as "quantity of one order"}
     *
     * @param kind the kind to describe
     */
    public static String meaning(LimitKind kind) {
        return switch (kind) {
            case MARKET -> "orders in this market";
            case SHORT_SALES -> "what may be sold";
            case MESSAGE_RATE -> "messages a second";
            case ORDER_QUANTITY -> "quantity of one order";
            case ORDER_VALUE -> "value of one order";
            case OPEN_ORDERS -> "number of live orders";
            case OPEN_QUANTITY -> "open quantity of one side";
            case POSITION -> "position with the orders of one side";
            case OPEN_VALUE -> "open value of one side";
            case DAY_QUANTITY -> "quantity traded today or open";
            case DAY_VALUE -> "value traded today or open";
            case NULL_VAL -> "unknown to this release";
        };
    }
}
