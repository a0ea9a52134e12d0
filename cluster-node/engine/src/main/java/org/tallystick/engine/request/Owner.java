package org.tallystick.engine.request;

import org.tallystick.codecs.types.Scope;

/** Whose limit or block it is: a participant, or one of its accounts or sessions. What it does not name is {@link #NO_ID}. */
public record Owner(int participantId, int accountId, int sessionId) {
    /** The null value of an id on the wire. */
    public static final int NO_ID = Integer.MIN_VALUE;

    public Scope scope() {
        if (accountId != NO_ID) {
            return Scope.ACCOUNT;
        }
        return sessionId == NO_ID ? Scope.PARTICIPANT : Scope.SESSION;
    }

    /** The id of the participant, account or session. */
    public int id() {
        return switch (scope()) {
            case ACCOUNT -> accountId;
            case SESSION -> sessionId;
            default -> participantId;
        };
    }

    /** Orders the owners of one participant by scope and id, in 33 bits. */
    public static long key(Scope scope, int id) {
        return (long) scope.value() << Integer.SIZE - 1 | id & Integer.MAX_VALUE;
    }
}
