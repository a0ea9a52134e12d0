package org.tallystick.client.protection;

import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.Permission;

/**
 * An entry of the list {@code LIMITS}. Its numbers have four decimals; one that is not there is {@link Refusal#ABSENT}.
 *
 * @param owner        whose limit it is
 * @param instrumentId the instrument, or {@link Owner#NO_ID} for all together
 * @param kind         what it limits
 * @param value        the greatest number, quantity or value; of {@code SHORT_SALES}, the holding
 * @param permission   of {@code MARKET} and {@code SHORT_SALES}; else null
 * @param dayStartHour of a daily limit, the hour in UTC at which its day begins; else {@link Owner#NO_ID}
 * @param used         how much of it is used; of {@code OPEN_QUANTITY} and {@code OPEN_VALUE}, by buys
 * @param usedBySells  of {@code OPEN_QUANTITY} and {@code OPEN_VALUE}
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
    /** Decimals of the numbers of all limits, and of percentages. */
    public static final int DECIMALS = 4;

    /**
     * {@return a copy of an entry}
     *
     * @param listed the report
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
     * {@return a number without zeros at the end of its fraction, such as "2.5"; null for an absent one}
     *
     * @param decimal with four decimals
     */
    public static String decimalText(long decimal) {
        return decimal == Refusal.ABSENT ? null : DecimalText.toShortString(decimal, DECIMALS);
    }

    /**
     * {@return a few words on what a limit bounds}
     *
     * @param kind of the limit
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
