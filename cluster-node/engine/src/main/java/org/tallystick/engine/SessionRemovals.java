package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.ListedSessionStateEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.SessionRemovalRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/** Decides which sessions can be removed, and by whom. */
record SessionRemovals(TradingVenue venue) {
    /** Removes a session for an operator, or for its own participant. Returns the reject reason, or {@code NONE}. */
    RejectReason remove(Session sender, int participantId, int sessionId) {
        boolean isOperator = venue.participants().hasRole(sender.participantId(), Participant.OPERATOR);
        if (!isOperator && participantId != sender.participantId()) {
            return RejectReason.NOT_AUTHORIZED;
        }
        if (venue.participants().get(participantId) == null) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        Session session = venue.sessions().get(sessionId);
        if (session == null || session.participantId() != participantId) {
            return RejectReason.UNKNOWN_SESSION;
        }
        // A block and limits end with their session, and only an operator may end them.
        if (!isOperator && venue.exchange().isSessionRestricted(sessionId)) {
            return RejectReason.NOT_AUTHORIZED;
        }
        if (isInUse(session)) {
            return RejectReason.SESSION_IN_USE;
        }
        venue.exchange().forgetSession(sessionId);
        venue.sessions().remove(session);
        return RejectReason.NONE;
    }

    /**
     * Whether a message is a removal that a gateway's key may send with the role trade alone: one within the sender's participant.
     * Such a key could take the session over anyway.
     */
    boolean isByGateway(String principal, Session sender, int templateId, DirectBuffer buffer, int offset) {
        if (templateId != SessionRemovalRequestDecoder.TEMPLATE_ID || (sender.roles() & KeyRole.TRADE.bit()) == 0) {
            return false;
        }
        Participant holder = venue.participants().byName(principal);
        int owner = new SessionRemovalRequestDecoder()
                .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                .participantId();
        return holder != null && (holder.roles() & Participant.GATEWAY) != 0 && owner == sender.participantId();
    }

    /** Whether a client has it, or the exchange still has to do or to report something for it. */
    boolean isInUse(Session session) {
        return session.hasConnection()
                || session.hasCancelWindow()
                || venue.exchange().isSessionInUse(session.id())
                || venue.alerts().reportsTo(session.participantId(), session.id());
    }

    /** Writes the entry of a session in the list of sessions. */
    ListedSessionStateEncoder describe(Session session, ListedSessionStateEncoder entry) {
        boolean hasOrders = venue.exchange().orderIds().sessions().first(session.id()) != Orders.NONE;
        return entry.targetSessionId(session.id())
                .participantId(session.participantId())
                .name(session.name())
                .attached(flag(session.hasConnection()))
                .hasOrders(flag(hasOrders))
                .inUse(flag(isInUse(session)));
    }

    private static short flag(boolean isSet) {
        return (short) (isSet ? 1 : 0);
    }
}
