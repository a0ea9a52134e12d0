package org.tallystick.codecs.schema;

import org.tallystick.codecs.MessageLimits;

/**
 * The valid values of a whole number.
 *
 * @param min the least one
 * @param max the greatest one
 */
public record ValueRange(long min, long max) {
    /** Every number of 64 bits. */
    public static final ValueRange ANY = new ValueRange(Long.MIN_VALUE, Long.MAX_VALUE);

    /** The range that the type of a field has. */
    public static ValueRange of(WireField field) {
        return switch (field.typeName().replace("Optional", "")) {
            case "Id" -> new ValueRange(1, Integer.MAX_VALUE);
            case "OrderId" -> new ValueRange(1, Long.MAX_VALUE);
            case "ClOrdId" -> new ValueRange(1, MessageLimits.MAX_CL_ORD_ID);
            case "Sequence" -> new ValueRange(1, MessageLimits.MAX_SEQUENCE);
            case "Count" -> new ValueRange(0, Long.MAX_VALUE);
            case "Member" -> new ValueRange(0, MessageLimits.MAX_MEMBER_ID);
            case "ShardNumber" -> new ValueRange(0, MessageLimits.MAX_SHARD);
            case "Decimal" -> new ValueRange(0, MessageLimits.MAX_DECIMAL);
            case "Percent" -> new ValueRange(1, MessageLimits.HUNDRED_PERCENT);
            case "Seconds" -> new ValueRange(1, MessageLimits.MAX_SECONDS);
            case "Millis" -> new ValueRange(0, Integer.MAX_VALUE);
            case "Hour" -> new ValueRange(0, 23);
            default -> ANY;
        };
    }

    /** Whether it leaves out negative numbers. */
    public boolean isBounded() {
        return min >= 0;
    }

    /** Whether all its values fit into 32 bits. */
    public boolean fitsInt() {
        return min >= Integer.MIN_VALUE && max <= Integer.MAX_VALUE;
    }
}
