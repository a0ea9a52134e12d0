package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.entry.RequestKeyDecoder;
import org.tallystick.codecs.entry.RequestRepeatedEncoder;
import org.tallystick.codecs.internal.CommandHandler;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.request.KeyedRequest;
import org.tallystick.engine.session.Session;

/** Applies a message with a {@code RequestKey} and remembers what became of it, or tells that of the first with this key. */
final class KeyedCommands {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final long ABSENT = CommandValidator.ABSENT;

    private final TradingVenue venue;
    private final CommandDispatcher dispatcher;
    private final FrameEncoder events;
    private final RequestKeyDecoder key = new RequestKeyDecoder();
    private final RequestRepeatedEncoder repeated = new RequestRepeatedEncoder();
    private final KeyedRequest request = new KeyedRequest();

    KeyedCommands(TradingVenue venue, CommandDispatcher dispatcher, FrameEncoder events) {
        this.venue = venue;
        this.dispatcher = dispatcher;
        this.events = events;
    }

    /**
     * Whether a valid message has a key that counts. A question is answered each time; the empty list asks nothing. A gateway's
     * note is applied each time.
     */
    static boolean isKeyed(CommandValidator message, DirectBuffer buffer, int offset) {
        return message.requestKeyOffset() > 0
                && !isQuestion(message.templateId(), buffer, offset + HEADER_LENGTH)
                && CommandHandler.of(message.templateId()) != CommandHandler.NOTES;
    }

    private static boolean isQuestion(int templateId, DirectBuffer buffer, int body) {
        return switch (templateId) {
            case ListRequestDecoder.TEMPLATE_ID ->
                buffer.getByte(body + ListRequestDecoder.listEncodingOffset()) != ListKind.NOTHING.value();
            case OrderStatusRequestDecoder.TEMPLATE_ID,
                    AuctionIndicativeRequestDecoder.TEMPLATE_ID,
                    HashRequestDecoder.TEMPLATE_ID -> true;
            case OrderChangeRequestDecoder.TEMPLATE_ID ->
                buffer.getByte(body + OrderChangeRequestDecoder.kindEncodingOffset()) == ChangeKind.STATUS.value();
            default -> false;
        };
    }

    void dispatch(Session session, CommandValidator message, DirectBuffer buffer, int offset, Transaction transaction) {

        venue.requests().expire(transaction.engineTimeNs, venue.genesis().maxWorkPerStep());
        if (isKnown(session, message, buffer)) {
            refuse(session, message.templateId());
            return;
        }
        long eventSeq = events.eventSeq();
        long orderId = venue.exchange().nextOrderId();
        long alertId = venue.alerts().lastId();
        request.reason = RejectReason.NONE;
        dispatcher.dispatch(session, message, buffer, offset);
        // Who may not send the message may not use up its key, or the participant's window, either.
        // A payment may have used the same key for its reference.
        if (request.reason != RejectReason.NOT_AUTHORIZED
                && !(request.keyHigh == ClearingCommands.REFERENCE_KEY
                        && venue.requests().find(request))) {
            request.bodyHash = key.bodyHash();
            request.timeNs = transaction.engineTimeNs;
            request.templateId = message.templateId();
            request.eventSeq = events.eventSeq() > eventSeq ? eventSeq + 1 : ABSENT;
            request.createdId = venue.exchange().nextOrderId() > orderId
                    ? orderId
                    : venue.alerts().lastId() > alertId ? alertId + 1 : ABSENT;
            venue.requests().add(request);
        }
    }

    /** Uses up no key, so the request can be sent again. A retry of one that was restored still learns its outcome. */
    void rejectAtClosedSite(Session session, CommandValidator message, DirectBuffer buffer, int offset) {
        RejectReason reason = venue.exchange().blocks().siteRejection();
        if (reason == RejectReason.SITE_CLOSED
                && isKeyed(message, buffer, offset)
                && isKnown(session, message, buffer)) {
            refuse(session, message.templateId());
        } else {
            events.commandRejected(session.id(), message.templateId(), EventSink.NO_ENTITY, reason);
        }
    }

    private boolean isKnown(Session session, CommandValidator message, DirectBuffer buffer) {
        key.wrap(buffer, message.requestKeyOffset() + HEADER_LENGTH, RequestKeyDecoder.BLOCK_LENGTH, 0);
        request.participantId = session.participantId();
        request.keyHigh = key.keyHigh();
        request.keyLow = key.keyLow();
        return venue.requests().find(request);
    }

    /** Hears the reason of everything that is refused. */
    void onReject(RejectReason reason) {
        if (reason != RejectReason.LINKED_ORDER_REJECTED) {
            request.reason = reason;
        }
    }

    private void refuse(Session session, int templateId) {
        RejectReason reason =
                request.bodyHash == key.bodyHash() ? RejectReason.DUPLICATE_REQUEST : RejectReason.REQUEST_KEY_REUSED;
        boolean isAlert = request.templateId == NewAlertDecoder.TEMPLATE_ID;
        events.reports()
                .wrap(repeated)
                .refTemplateId(request.templateId)
                .eventSeq(request.eventSeq)
                .orderId(isAlert ? ABSENT : request.createdId)
                .alertId(isAlert ? request.createdId : ABSENT)
                .firstTime(request.timeNs)
                .firstReason(request.reason)
                .reason(reason);
        events.recordRejection(session.id(), templateId, EventSink.NO_ENTITY, reason);
        events.reports().append(session.id(), repeated);
    }
}
