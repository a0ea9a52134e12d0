package org.tallystick.gateway.fix.reader;

import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.gateway.fix.message.ExchangeReport;

/** Finds a liquidation in a participant's history, with the refund that the exchange booked after it had sent the report. */
public final class RefundSearch implements EventHandler {
    private final long eventSeq;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private ExchangeReport report;
    private long refund;

    /** Null before the liquidation, and from the next one of the same position on. */
    private ExchangeReport.Subject charged;

    public RefundSearch(long eventSeq) {
        this.eventSeq = eventSeq;
    }

    /** Waits for the network. {@code includedSeq} is an event that the history is known to reach. */
    public RefundSearch read(ParticipantViews views, int participantId, long includedSeq) {
        MarketFeed history = views.history(participantId, eventSeq).tap(this);
        try (MarketFeed feed = ReportCollector.connect(history, views.config(), participantId, this::onReport)) {
            views.await(
                    feed,
                    () -> hasPassed(feed) || feed.isCaughtUp() && feed.seq() >= includedSeq,
                    ParticipantViews.deadlineNs());
        }
        return this;
    }

    /** A refund is in the transaction of its liquidation, and so has the same time. */
    private boolean hasPassed(MarketFeed feed) {
        return report == null
                ? feed.seq() > eventSeq
                : feed.timeNs() > report.header().transactTime();
    }

    private void onReport(ExchangeReport past) {
        if (past.eventSeq() == eventSeq && past.liquidation() != null) {
            report = past;
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == ClosedOutDecoder.TEMPLATE_ID) {
            ClosedOutDecoder event = new ClosedOutDecoder().wrapAndApplyHeader(buffer, offset, header);
            ExchangeReport.Subject position = new ExchangeReport.Subject(event.instrumentId(), event.accountId());
            if (seq == eventSeq) {
                charged = position;
            } else if (position.equals(charged)) {
                charged = null;
            }
        } else if (templateId == TransferBookedDecoder.TEMPLATE_ID && charged != null) {
            TransferBookedDecoder event = new TransferBookedDecoder().wrapAndApplyHeader(buffer, offset, header);
            if (event.transferKind() == TransferKind.REFUND
                    && charged.equals(new ExchangeReport.Subject(event.instrumentId(), event.toAccountId()))) {
                refund += event.amount();
            }
        }
    }

    /** Null unless the event liquidated, deleveraged or ended a position of the participant. */
    public ExchangeReport report() {
        return report;
    }

    /** In the smallest unit of the quote asset. */
    public long refund() {
        return refund;
    }
}
