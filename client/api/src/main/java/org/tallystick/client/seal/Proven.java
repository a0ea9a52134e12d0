package org.tallystick.client.seal;

/** The facts that {@link InclusionProof#verify} has proved: a whole {@link Event}, or a {@link Fill}. */
public sealed interface Proven {
    /** {@return the event's sequence number, counted from 1} */
    long seq();

    /** {@return the event's engine time, in nanoseconds since the epoch} */
    long engineTimeNs();

    /**
     * A whole event that a proof has disclosed.
     *
     * @param seq          the event's sequence number
     * @param engineTimeNs the event's engine time, in nanoseconds since the epoch
     * @param logPosition  the position in the cluster's log of the command that caused the event
     * @param message      the event encoded in the SBE schema of events, SBE header included
     */
    record Event(long seq, long engineTimeNs, long logPosition, byte[] message) implements Proven {}

    /**
     * One side of a trade that a proof has disclosed. The proof does not show whether the trade was busted later.
     *
     * @param seq          the sequence number of the trade's event
     * @param engineTimeNs the trade's engine time, in nanoseconds since the epoch
     * @param tradeId      the exchange's id of the trade
     * @param instrumentId the traded instrument
     * @param price        the trade price, in the instrument's smallest price unit
     * @param quantity     the traded quantity, in the instrument's smallest quantity unit
     * @param isBuy        whether this side bought
     * @param accountId    this side's account
     * @param orderId      the exchange's id of this side's order
     * @param clOrdId      the order's numeric client order id
     * @param clOrdText    the order's text id; empty if there is none
     * @param leavesQty    the order's open quantity after the trade, in the unit of {@code quantity}
     * @param fee          this side's fee, in the quote asset's smallest unit; negative for a rebate, 0 for none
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
