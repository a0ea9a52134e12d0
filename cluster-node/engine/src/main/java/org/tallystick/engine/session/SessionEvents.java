package org.tallystick.engine.session;

import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/**
 * What happens to participants, accounts, sessions and connections, one method an event, called in the order in which it
 * happens. Objects stand as they are after the event. Absent numbers are the null values of the wire:
 * {@code Integer.MIN_VALUE} and {@code Long.MIN_VALUE}.
 */
public interface SessionEvents {
    int NO_ENTITY = Integer.MIN_VALUE;

    default void participantDefined(Participant participant) {}

    default void accountDefined(Account account) {}

    default void participantChanged(Participant participant) {}

    default void participantClosed(Participant participant) {}

    default void accountClosed(int accountId, int participantId) {}

    default void sessionCreated(Session session) {}

    default void sessionRemoved(Session session) {}

    default void sessionAttached(Session session) {}

    default void sessionDetached(Session session, long connectionId, TerminationReason reason) {}

    /** A session lost its connection, or left it, and its cancel-on-disconnect window began. */
    default void cancelWindowStarted(Session session) {}

    /** Nobody attached a session within its window, or it has none: its live orders are cancelled. */
    default void cancelWindowEnded(Session session) {}

    /** A new term of leadership began, and with it every window that was running, 1 or more. */
    default void cancelWindowsRestarted(int count) {}

    /** Client messages are missing, 1 or more from a number on; said once for each gap. */
    default void sequenceGap(Session session, long fromClientSeq, long count) {}

    /** A client gave up its numbers from one to the next to be applied, which is not among them. */
    default void sequenceFilled(Session session, long fromClientSeq, long nextClientSeq) {}

    default void messageRefused(
            long connectionId, int sessionId, long clientSeq, int templateId, RejectReason reason) {}

    default void attachRefused(long connectionId, long attachId, int sessionId, RejectReason reason) {}

    /** A key was registered, or revoked. */
    default void keyChanged(RegisteredKey key) {}

    /** One key of a list; a report, and no event. */
    default void keyListed(int sessionId, RegisteredKey key) {}

    /** An API token was registered, or revoked. */
    default void tokenChanged(Tokens.Token token) {}

    /** One token of a list; a report, and no event. */
    default void tokenListed(int sessionId, Tokens.Token token) {}

    /** A user of a gateway has logged out. It is no part of the state. */
    default void loggedOut(int participantId, long logInId, long expiresNs) {}

    /** An admin command was applied, to one entity or {@link #NO_ENTITY}; what it changed is an event before. */
    default void adminApplied(int sessionId, int templateId, int entityId) {}

    /** A sequenced message was refused that is no order request, or whose fields could not be understood. */
    default void commandRejected(int sessionId, int templateId, int entityId, RejectReason reason) {}
}
