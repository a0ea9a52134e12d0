package org.tallystick.engine.session;

import java.util.Arrays;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;

/** A connection of a client, its authenticated principal, and the sessions that are attached or negotiated on it. */
final class Connection {
    private static final int[] NONE = {};

    private final long id;
    private final String principal;
    private final int memberId;
    private int[] sessionIds = NONE;
    private int sessionCount;

    /** What the leader verified; null for a name alone. */
    KeyPrincipal proof;

    /** Role bits of its key. A name has all: only its participant's roles limit it. */
    int roles = KeyRole.ALL;

    /** Whether its key may act for any participant. */
    boolean isOperatorAdmin;

    /** What its node has stated for the capacity limits in force, or null. */
    NodeMemory memory;

    Connection(long id, String principal) {
        this.id = id;
        this.principal = principal;
        this.memberId = NodePrincipal.memberIdOf(principal);
    }

    /** Gives it the rights of a key; {@code key} is null for a bootstrap key. */
    void prove(KeyPrincipal verified, RegisteredKey key) {
        proof = verified;
        roles = key == null ? KeyRole.ALL : key.roles();
        isOperatorAdmin = key == null || key.isOperatorAdmin();
    }

    boolean has(KeyRole role) {
        return (roles & role.bit()) != 0;
    }

    long id() {
        return id;
    }

    /** Name of the participant that was authenticated; empty where what was authenticated is no name. */
    String principal() {
        return principal;
    }

    /** The node that speaks on it, {@link NodePrincipal#NOT_A_NODE} where somebody else does. */
    int memberId() {
        return memberId;
    }

    boolean isOfANode() {
        return memberId != NodePrincipal.NOT_A_NODE;
    }

    int sessionCount() {
        return sessionCount;
    }

    /** Id of a session on this connection; ids rise with the index. */
    int sessionId(int index) {
        return sessionIds[index];
    }

    boolean isFull() {
        return sessionCount >= MessageLimits.MAX_SESSIONS_PER_CONNECTION;
    }

    void link(int sessionId) {
        int found = Arrays.binarySearch(sessionIds, 0, sessionCount, sessionId);
        if (found >= 0) {
            return;
        }
        int index = -found - 1;
        if (sessionCount == sessionIds.length) {
            sessionIds = Arrays.copyOf(sessionIds, Math.max(1, sessionCount * 2));
        }
        System.arraycopy(sessionIds, index, sessionIds, index + 1, sessionCount - index);
        sessionIds[index] = sessionId;
        sessionCount++;
    }

    void unlink(int sessionId) {
        int index = Arrays.binarySearch(sessionIds, 0, sessionCount, sessionId);
        if (index >= 0) {
            System.arraycopy(sessionIds, index + 1, sessionIds, index, sessionCount - index - 1);
            sessionCount--;
        }
    }
}
