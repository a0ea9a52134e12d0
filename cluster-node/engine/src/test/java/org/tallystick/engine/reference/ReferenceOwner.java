package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;

import java.util.List;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;

/** A participant, or one of its accounts or sessions: what limits and blocks belong to. */
record ReferenceOwner(int participantId, Integer accountId, Integer sessionId) {
    /** The owners of an order, in the order in which they are checked. */
    static List<ReferenceOwner> of(Request.New order) {
        int participant = VenueAccess.sessionOf(order.accountId());
        return List.of(
                new ReferenceOwner(participant, null, null),
                new ReferenceOwner(participant, order.accountId(), null),
                ofSession(order.sessionId()));
    }

    static ReferenceOwner ofAccount(int accountId) {
        return new ReferenceOwner(VenueAccess.sessionOf(accountId), accountId, null);
    }

    static ReferenceOwner ofSession(int sessionId) {
        return new ReferenceOwner(VenueAccess.participantOf(sessionId), null, sessionId);
    }

    /** The owner that a command names. */
    static ReferenceOwner named(ReferenceMarket market, Fields command) {
        ReferenceOwner owner =
                new ReferenceOwner(command.id("participantId"), command.id("accountId"), command.id("targetSessionId"));
        blameIf(owner.accountId != null && owner.sessionId != null, RejectReason.FIELD_NOT_ALLOWED, "targetSessionId");
        owner.check(market);
        return owner;
    }

    void check(ReferenceMarket market) {
        blameIf(
                !market.customers.participants.containsKey(participantId),
                RejectReason.UNKNOWN_PARTICIPANT,
                "participantId");

        if (accountId != null) {
            blameIf(!market.customers.accounts.containsKey(accountId), RejectReason.UNKNOWN_ACCOUNT, "accountId");
            blameIf(VenueAccess.sessionOf(accountId) != participantId, RejectReason.NOT_OWNER, "accountId");
        }
        if (sessionId != null) {
            blameIf(!market.customers.sessions.contains(sessionId), RejectReason.UNKNOWN_SESSION, "targetSessionId");
            blameIf(VenueAccess.participantOf(sessionId) != participantId, RejectReason.NOT_OWNER, "targetSessionId");
        }
    }

    ReferenceOwner participant() {
        return new ReferenceOwner(participantId, null, null);
    }

    Scope scope() {
        return accountId != null ? Scope.ACCOUNT : sessionId != null ? Scope.SESSION : Scope.PARTICIPANT;
    }

    boolean owns(ReferenceOrder order) {
        return order.participantId() == participantId
                && (accountId == null || accountId == order.request.accountId())
                && (sessionId == null || sessionId == order.request.sessionId());
    }

    /** A message that begins with it. */
    Fields in(String message) {
        return Fields.of(message)
                .with("participantId", participantId)
                .with("accountId", accountId)
                .with("targetSessionId", sessionId);
    }
}
