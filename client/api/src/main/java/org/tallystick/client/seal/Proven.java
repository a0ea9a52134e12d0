package org.tallystick.client.seal;

/** What a verified {@link InclusionProof} shows. Prices, quantities and fees are in their smallest units. */
public sealed interface Proven {
    /** {@return the number of the event} */
    long seq();

    /** {@return its engine time, in ns since 1970} */
    long engineTimeNs();

    /**
     * A whole event.
     *
     * @param seq          its number
     * @param engineTimeNs its engine time, in ns since 1970
     * @param logPosition  of its cause
     * @param message      in the schema of events, with its SBE header
     */
    record Event(long seq, long engineTimeNs, long logPosition, byte[] message) implements Proven {}

    /**
     * One side of a trade.
     *
     * @param seq          number of the trade's event
     * @param engineTimeNs its engine time, in ns since 1970
     * @param tradeId      of the trade
     * @param instrumentId what was traded
     * @param price        of the trade
     * @param quantity     of the trade
     * @param isBuy        whether this side bought
     * @param accountId    of this side
     * @param orderId      of this side
     * @param clOrdId      of that order
     * @param clOrdText    text id of that order; empty if it has none
     * @param leavesQty    what that order had left
     * @param fee          what this side paid; negative for a rebate
     */
    record Fill(
            long seq,
            long engineTimeNs,
            long tradeId,
            int instrumentId,
            long price,
            long quantity,
            boolean isBuy,
            int accountId,
            long orderId,
            long clOrdId,
            String clOrdText,
            long leavesQty,
            long fee)
            implements Proven {}
}
