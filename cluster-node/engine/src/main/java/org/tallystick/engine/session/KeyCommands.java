package org.tallystick.engine.session;

import java.util.Iterator;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KeyRegistrationDecoder;
import org.tallystick.codecs.entry.KeyRevocationDecoder;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.EgressSink;

/**
 * Registers, revokes and lists keys, and keeps out the connections that they rule out. It verifies no signature: the log
 * says which key the leader verified, and the state at that place says what the key is worth.
 */
public record KeyCommands(
        Participants participants,
        Connections connections,
        Sessions sessions,
        SessionEvents events,
        SessionReplies replies,
        EgressSink egress) {
    /** Keys in one answer: they fit the smallest ring. */
    private static final int PAGE = 16;

    /** Takes a new connection in, unless a command has ruled it out since the leader admitted it. */
    public void open(long connectionId, Rules rules, DirectBuffer principal, int offset, int length) {
        KeyPrincipal proof = KeyPrincipal.decode(principal, offset, length);
        if (proof != null && !rules.has(Rules.Feature.KEYS)) {
            connections.open(connectionId, "");
            replies.connectionCut(connectionId, RejectReason.UNSUPPORTED_RULES);
            return;
        }
        String name = proof == null ? NameRules.read(principal, offset, length) : proof.name();
        RejectReason reason = keys().admit(name, proof);
        if (reason != RejectReason.NONE) {
            replies.connectionCut(connectionId, reason);
        } else if (connections.open(connectionId, name) && proof != null) {
            connections.get(connectionId).prove(proof, keys().find(proof.publicKey()));
        }
    }

    /** A genesis chose rules 1. An older release reads the principal of a key as no name, and so must this one. */
    public void forgetProofs() {
        for (int i = 0; i < connections.count(); i++) {
            Connection connection = connections.at(i);
            if (connection.proof != null) {
                connections.remove(connection.id());
                connections.add(connection.id(), "");
                replies.connectionCut(connection.id(), RejectReason.UNSUPPORTED_RULES);
            }
        }
    }

    public void register(Session session, KeyRegistrationDecoder message) {
        Participant owner = participants.byName(message.participant());
        RegisteredKey known = keys().find(message.publicKey());
        int id = known == null ? keys().nextId() : known.id();
        RegisteredKey key = new RegisteredKey(
                id,
                owner,
                message.client(),
                message.publicKey(),
                message.roles().getRaw(),
                false);
        Connection sender = connections.get(session.connectionId());
        RejectReason reason = checkSender(sender, key);
        conclude(
                session,
                message.sbeTemplateId(),
                key,
                reason == RejectReason.NONE ? checkNew(sender, key, known) : reason);
    }

    private RejectReason checkNew(Connection sender, RegisteredKey key, RegisteredKey known) {
        if (key.owner() == null) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (key.roles() == 0) {
            return RejectReason.BAD_VALUE;
        }
        if (!sender.isOperatorAdmin && (key.roles() & ~grantableBy(sender)) != 0) {
            return RejectReason.MISSING_ROLE;
        }
        if (known != null && known.isRevoked()) {
            return RejectReason.KEY_REVOKED;
        }
        if (known != null) {
            return known.equals(key) ? RejectReason.NONE : RejectReason.DUPLICATE_ID;
        }
        if (!hasRoom(sender, key) && findForgettable(sender, key) == null) {
            return RejectReason.BOUND_REACHED;
        }
        int live = keys().select(other -> !other.isRevoked()
                        && other.owner() == key.owner()
                        && other.client().equals(key.client()))
                .size();
        return live < MessageLimits.MAX_LIVE_KEYS_PER_CLIENT ? RejectReason.NONE : RejectReason.TOO_MANY_KEYS;
    }

    /** Its own roles, and read if they allow all that read does. */
    private static int grantableBy(Connection sender) {
        return sender.has(KeyRole.TRADE) || sender.has(KeyRole.VIEW) ? sender.roles | KeyRole.READ.bit() : sender.roles;
    }

    private boolean hasRoom(Connection sender, RegisteredKey key) {
        int own = keys().countOf(key.ownerName());
        return sender.isOperatorAdmin
                ? keys().count() < MessageLimits.MAX_KEYS
                : own < MessageLimits.MAX_OWN_KEYS
                        && connections.quotas().allows(MessageLimits.MAX_KEYS, keys().count(), own, 1);
    }

    /** The revoked key that makes room for a new one, or null. A participant's last key stays, because it keeps its bare name out. */
    private RegisteredKey findForgettable(Connection sender, RegisteredKey added) {
        if (!participants.ids().isSparse()) {
            return null;
        }
        boolean mustBeOwn = !sender.isOperatorAdmin && keys().countOf(added.ownerName()) >= MessageLimits.MAX_OWN_KEYS;
        RegisteredKey lastResort = null;
        for (RegisteredKey key : keys().from(1)) {
            if (key.isRevoked()
                    && (!mustBeOwn || key.ownerId() == added.ownerId())
                    && keys().countOf(key.ownerName()) != 1) {
                if (!mayBeBootstrap(key)) {
                    return key;
                }
                lastResort = key;
            }
        }
        return sender.isOperatorAdmin ? lastResort : null;
    }

    /** A node that still trusts a bootstrap key would accept it again once the state forgets it. */
    boolean mayBeBootstrap(RegisteredKey key) {
        return key.owner() == null
                || key.owner().has(Participant.OPERATOR)
                || participants.formerOperators().get(key.ownerId());
    }

    /** A key that the state does not have, such as a bootstrap key, enters it as revoked. */
    public void revoke(Session session, KeyRevocationDecoder message) {
        RegisteredKey known = keys().find(message.publicKey());
        RegisteredKey key = known == null
                ? new RegisteredKey(keys().nextId(), null, "", message.publicKey(), 0, true)
                : known.revoked();
        conclude(session, message.sbeTemplateId(), key, checkSender(connections.get(session.connectionId()), key));
    }

    /** Whether the connection's key, not the session's participant, may make a key what it is to become. */
    private RejectReason checkSender(Connection sender, RegisteredKey key) {
        if (sender.proof == null) {
            return RejectReason.KEY_REQUIRED;
        }
        if (!VerifyingKey.isKey(key.publicKey())) {
            return RejectReason.BAD_TEXT;
        }
        if (keys().get(key.id()) == null
                && keys().count() == MessageLimits.MAX_KEYS
                && findForgettable(sender, key) == null) {
            return RejectReason.BOUND_REACHED;
        }
        if (!sender.isOperatorAdmin) {
            return key.ownerName().equals(sender.principal()) ? RejectReason.NONE : RejectReason.NOT_AUTHORIZED;
        }
        boolean resigns =
                key.publicKey().equals(sender.proof.publicKey()) && (key.owner() == null || !key.isOperatorAdmin());
        return resigns && !hasAdminBesides(key.publicKey()) ? RejectReason.LAST_ADMIN_KEY : RejectReason.NONE;
    }

    private boolean hasAdminBesides(String publicKey) {
        return !keys().select(key -> key.isOperatorAdmin() && !key.publicKey().equals(publicKey))
                .isEmpty();
    }

    private void conclude(Session session, int templateId, RegisteredKey key, RejectReason reason) {
        if (reason != RejectReason.NONE) {
            events.commandRejected(session.id(), templateId, SessionEvents.NO_ENTITY, reason);
            return;
        }
        Connection sender = connections.get(session.connectionId());
        if (keys().get(key.id()) == null && !hasRoom(sender, key)) {
            forget(findForgettable(sender, key));
        }
        if (!key.equals(keys().find(key.publicKey()))) {
            keys().put(key);
            egress.onKey(key);
            events.keyChanged(key);
        }
        events.adminApplied(session.id(), templateId, key.id());
        for (int i = connections.count() - 1; i >= 0; i--) {
            Connection connection = connections.at(i);
            RejectReason verdict = judge(connection, key);
            if (verdict != RejectReason.NONE) {
                replies.connectionCut(connection.id(), verdict);
                sessions.onClose(connection.id());
            }
        }
    }

    void forget(RegisteredKey key) {
        keys().remove(key);
        egress.onKeyForgotten(key);
    }

    private RejectReason judge(Connection connection, RegisteredKey changed) {
        for (int i = 0; connection.proof == null && i < connection.sessionCount(); i++) {
            if (sessions.get(connection.sessionId(i)).participantId() == changed.ownerId()) {
                return RejectReason.KEY_REQUIRED;
            }
        }
        return keys().admit(connection.principal(), connection.proof);
    }

    /** Operators and auditors see all keys; others their own, and those of the participants that they represent. */
    public void list(Session session, KeyListRequestDecoder message) {
        Participant asker = participants.get(session.participantId());
        boolean seesAll = (asker.roles() & (Participant.OPERATOR | Participant.AUDITOR)) != 0;
        Iterator<RegisteredKey> rest = keys().from(message.fromKeyId()).iterator();
        int listed = 0;
        while (rest.hasNext() && listed < PAGE) {
            RegisteredKey key = rest.next();
            if (seesAll || key.owner() == asker || asker.represents(key.owner())) {
                events.keyListed(session.id(), key);
                listed++;
            }
        }
        events.adminApplied(
                session.id(),
                message.sbeTemplateId(),
                rest.hasNext() ? rest.next().id() : SessionEvents.NO_ENTITY);
    }

    /** After a snapshot: tells the node every key. */
    public void publish() {
        keys().from(1).forEach(egress::onKey);
    }

    private KeyRing keys() {
        return connections.keys();
    }
}
