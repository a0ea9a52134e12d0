package org.tallystick.engine.session;

import java.util.List;
import org.tallystick.codecs.types.RejectReason;

/** Changes or removes a participant, and lets its keys, tokens, connections and sessions follow. The caller has checked the command. */
public final class AccessChanges {
    private final KeyCommands keys;
    private final Participants participants;
    private final Connections connections;
    private final SessionEvents events;

    public AccessChanges(KeyCommands keys) {
        this.keys = keys;
        participants = keys.participants();
        connections = keys.connections();
        events = keys.events();
    }

    /** Whether a session would lose its connection's rights with a participant. */
    public boolean dependsOn(Session session, Participant participant) {
        Connection connection = connections.get(session.connectionId());
        RegisteredKey key = keyOf(connection);
        return session.participantId() == participant.id()
                || connection.principal().equals(participant.name())
                || key != null && key.ownerId() == participant.id();
    }

    private RegisteredKey keyOf(Connection connection) {
        return connection.proof == null ? null : connections.keys().find(connection.proof.publicKey());
    }

    /** Keys and tokens get its new rights at once. {@link #review} must follow, after the command's report. */
    public void replace(Participant changed) {
        participants.replace(changed);
        keysOf(changed).forEach(key -> put(key.ownedBy(changed)));
        connections.tokens().onChanged(changed);
        events.participantChanged(changed);
    }

    private List<RegisteredKey> keysOf(Participant owner) {
        return connections.keys().select(key -> key.ownerId() == owner.id());
    }

    private void put(RegisteredKey key) {
        connections.keys().put(key);
        keys.egress().onKey(key);
    }

    /** Cuts the connections, and detaches the sessions, that have lost their rights. */
    public void review() {
        for (int i = connections.count() - 1; i >= 0; i--) {
            Connection connection = connections.at(i);
            RejectReason verdict = connections.keys().admit(connection.principal(), connection.proof);
            if (verdict != RejectReason.NONE) {
                cut(connection, verdict);
            } else if (connection.proof != null) {
                connection.prove(connection.proof, keyOf(connection));
            }
        }
        keys.sessions().review();
    }

    private void cut(Connection connection, RejectReason reason) {
        keys.replies().connectionCut(connection.id(), reason);
        keys.sessions().onClose(connection.id());
    }

    /** Removes a participant that has nothing left in the market. */
    public void close(Participant closed, long logTimeNs) {
        keys.sessions().of(closed.id()).forEach(keys.sessions()::end);
        for (int i = connections.count() - 1; i >= 0; i--) {
            Connection connection = connections.at(i);
            RegisteredKey key = keyOf(connection);
            if (connection.principal().equals(closed.name()) || key != null && key.ownerId() == closed.id()) {
                cut(connection, RejectReason.UNKNOWN_PARTICIPANT);
            }
        }
        keysOf(closed).forEach(this::end);
        for (Tokens.Token token : connections.tokens().of(closed)) {
            if (!token.isRevoked()) {
                events.tokenChanged(token.revoked());
            }
        }
        connections.tokens().onClosed(closed, logTimeNs);
        for (int id = participants.next(0); id != 0; id = participants.next(id)) {
            if (participants.get(id).lists(closed.id())) {
                replace(participants.get(id).listing(closed.id(), false));
            }
        }
        participants.remove(closed);
        keys.egress().onClosed(closed);
        events.participantClosed(closed);
    }

    private void end(RegisteredKey key) {
        if (!key.isRevoked()) {
            events.keyChanged(key.revoked());
        }
        if (keys.mayBeBootstrap(key)) {
            put(key.revoked().ownedBy(null));
        } else {
            keys.forget(key);
        }
    }
}
