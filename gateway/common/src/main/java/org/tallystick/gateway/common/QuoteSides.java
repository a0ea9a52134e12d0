package org.tallystick.gateway.common;

import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;

/** A session gets one report for a mass quote, where a drop copy has one for each side. */
public final class QuoteSides {
    private QuoteSides() {}

    /** Whether a {@code MassQuoteReport} stood for this report of a drop copy. */
    public static boolean isInQuoteReport(ExecutionReportDecoder order) {
        return order.flags().quote()
                && order.header().clientSeq() != ReportHeaderDecoder.clientSeqNullValue()
                && switch (order.execType()) {
                    case NEW, REJECTED -> true;
                    case RESTATED -> order.restateReason() == RestateReason.NULL_VAL;
                    default -> order.cancelReason() == CancelReason.QUOTE_REPLACED;
                };
    }
}
