package org.tallystick.engine.request;

/** A trade that an operator can bust; an entry of {@code TradeChunk} in the schema has the same fields. */
public final class RecentTrade {
    public long tradeId;
    public long price;

    /** The price at which it counts for the current price: its own, or the edge of the band that it lies beyond. */
    public long countedPrice;

    public long quantity;
    public boolean isBusted;
    public int instrumentId;

    /** Whether one of its accounts has since left a loss unpaid in the instrument. */
    public boolean isDefaulted;

    // The buy first, then the sell.
    public final long[] orderIds = new long[2];
    public final long[] clOrdIds = new long[2];
    public final int[] accountIds = new int[2];
    public final int[] sessionIds = new int[2];
    public final long[] fees = new long[2];
}
