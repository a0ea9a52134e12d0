package org.tallystick.flow;

import java.math.BigDecimal;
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

    /**
     * What a venue has recorded of a {@linkplain Instruments#isRecordedPerpetual perpetual}. Only paper accounts feel it, so
     * the row is a {@link FlowAction#WAIT} with the instrument.
     *
     * @param kind the row's word in the column {@code action}
     * @param price need not be on the tick. That of a funding is the mark price on which it was paid, or null
     * @param rate of a funding, else null
     */
    record Recorded(Kind kind, BigDecimal price, BigDecimal rate) implements RowDetail {
        public static final String PRICE_EXPECTED = "a price above 0";
        public static final String RATE_EXPECTED = "a fraction between -1 and 1, like -0.0001";

        private static final int MAX_DIGITS = 40;

        /** What was recorded. */
        public enum Kind {
            MARK,
            INDEX,
            FUNDING
        }

        /** False for null. */
        public static boolean isPrice(BigDecimal number) {
            return fits(number) && number.signum() > 0;
        }

        /** False for null. */
        public static boolean isRate(BigDecimal number) {
            return fits(number) && number.abs().compareTo(BigDecimal.ONE) < 0;
        }

        private static boolean fits(BigDecimal number) {
            return number != null && number.precision() <= MAX_DIGITS && Math.abs(number.scale()) <= MAX_DIGITS;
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
