package org.tallystick.flow;

import java.util.List;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.TradingPhase;

/** What a row states that the fields of an order cannot hold. Numbers may be {@link FlowRow#ABSENT}. */
public sealed interface RowDetail {
    /** Of {@link FlowAction#QUOTE}. The row has the symbol, the account, the flags, and the id of the first bid. */
    record Quote(long bidPrice, long bidQty, long askPrice, long askQty) implements RowDetail {
        public boolean hasTooFinePrice() {
            return bidPrice == FlowRow.TOO_MANY_DECIMALS || askPrice == FlowRow.TOO_MANY_DECIMALS;
        }

        public boolean hasTooFineQty() {
            return bidQty == FlowRow.TOO_MANY_DECIMALS || askQty == FlowRow.TOO_MANY_DECIMALS;
        }
    }

    /**
     * Of {@link FlowAction#CANCEL_ALL}. The row has the side, and the account and the instrument if they are conditions.
     *
     * @param clOrdIds empty where the row lists none
     */
    record Conditions(
            boolean hasAccount,
            boolean hasInstrument,
            boolean hasSession,
            boolean ofAllParticipants,
            List<Long> clOrdIds)
            implements RowDetail {
        public Conditions {
            clOrdIds = List.copyOf(clOrdIds);
        }
    }

    /** Of {@link FlowAction#TERMS}. The row has the symbol. */
    record Terms(MarginTerms terms) implements RowDetail {}

    /**
     * Of {@link FlowAction#CALENDAR}.
     *
     * @param fromNs in the first row of a request: the instant from which it replaces the calendar's steps
     * @param phase null in a row that only removes steps
     */
    record Step(String calendar, long fromNs, long timeNs, TradingPhase phase, long randomEndSeconds)
            implements RowDetail {}
}
