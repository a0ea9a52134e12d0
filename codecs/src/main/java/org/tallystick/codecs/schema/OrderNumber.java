package org.tallystick.codecs.schema;

/** Ids of orders and trades as people write them: a shard, which is left out if it is 0, and a counter; 17 or 3-17. */
public final class OrderNumber {
    private static final int SHARD_SHIFT = 51;
    private static final long COUNTER_MASK = (1L << SHARD_SHIFT) - 1;
    private static final long GREATEST_SHARD = 4095;

    private OrderNumber() {}

    static void append(ByteText out, long id) {
        if (id >>> SHARD_SHIFT != 0) {
            out.number(id >>> SHARD_SHIFT).put('-');
        }
        out.number(id & COUNTER_MASK);
    }

    /** An id as it is shown: {@code #17}, {@code #3-17}. */
    public static String text(long id) {
        ByteText text = new ByteText(Long.SIZE).put('#');
        append(text, id);
        return text.toString();
    }

    /** The shard that gave an id. */
    public static int shardOf(long id) {
        return (int) (id >>> SHARD_SHIFT);
    }

    /** Reads {@code 17}, {@code #17} or {@code 3-17}; an {@link IllegalArgumentException} for others. */
    public static long parse(String text) {
        String number = text.startsWith("#") ? text.substring(1) : text;
        int dash = number.indexOf('-');
        try {
            long shard = dash < 0 ? 0 : Long.parseLong(number.substring(0, dash));
            long counter = Long.parseLong(number.substring(dash + 1));
            if (counter > 0 && (dash < 0 || shard >= 0 && shard <= GREATEST_SHARD && counter <= COUNTER_MASK)) {
                return shard << SHARD_SHIFT | counter;
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not an order id: expected a number from 1 on, or SHARD-NUMBER, like 17 or 3-17");
    }
}
