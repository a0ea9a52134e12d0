package org.tallystick.engine.session;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.snapshot.ConnectionKeyRecordDecoder;
import org.tallystick.codecs.snapshot.ConnectionKeyRecordEncoder;
import org.tallystick.codecs.snapshot.KeyRecordDecoder;
import org.tallystick.codecs.snapshot.KeyRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.SnapshotSink;

/** Keys, and the connections that proved one, in a snapshot. An exchange without them has no such records. */
public record KeySnapshot(Participants participants, Connections connections, Sessions sessions) {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    public void write(SnapshotSink sink) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[HEADER + KeyRecordEncoder.BLOCK_LENGTH]);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        KeyRecordEncoder record = new KeyRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        for (RegisteredKey key : connections.keys().from(1)) {
            record.keyId(key.id())
                    .participantId(key.ownerId())
                    .client(key.client())
                    .publicKey(key.publicKey());
            KeyRole.encode(
                    key.roles(),
                    record.revoked((short) (key.isRevoked() ? 1 : 0)).roles());
            sink.onMessage(buffer, 0, HEADER + KeyRecordEncoder.BLOCK_LENGTH);
        }
        ConnectionKeyRecordEncoder proven = new ConnectionKeyRecordEncoder().wrapAndApplyHeader(buffer, 0, header);
        for (int i = 0; i < connections.count(); i++) {
            KeyPrincipal proof = connections.at(i).proof;
            if (proof != null) {
                proven.connectionId(connections.at(i).id()).token(proof.token()).publicKey(proof.publicKey());
                sink.onMessage(buffer, 0, HEADER + ConnectionKeyRecordEncoder.BLOCK_LENGTH);
            }
        }
    }

    /** Restores a record; false where it is none of these. Throws where it cannot be. */
    public boolean onRecord(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == KeyRecordDecoder.TEMPLATE_ID) {
            read(new KeyRecordDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
        } else if (templateId == ConnectionKeyRecordDecoder.TEMPLATE_ID) {
            read(new ConnectionKeyRecordDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
        } else {
            return false;
        }
        return true;
    }

    private void read(KeyRecordDecoder from) {
        KeyRing keys = connections.keys();
        RegisteredKey key = new RegisteredKey(
                from.keyId(),
                participants.get(from.participantId()),
                from.client(),
                from.publicKey(),
                from.roles().getRaw(),
                from.revoked() != 0);
        require(key.id() > keys.lastId() && keys.count() < MessageLimits.MAX_KEYS, "the next key");
        require(VerifyingKey.isKey(key.publicKey()) && keys.find(key.publicKey()) == null, "a new public key");
        require(key.owner() != null || key.isRevoked(), "the participant of a live key");
        require((key.roles() & ~KeyRole.KNOWN) == 0, "known roles");
        keys.put(key);
    }

    private void read(ConnectionKeyRecordDecoder from) {
        Connection connection = connections.get(from.connectionId());
        require(connection != null, "the key of an open connection");
        RegisteredKey key = connections.keys().find(from.publicKey());
        KeyPrincipal proof = new KeyPrincipal(connection.principal(), from.publicKey(), key == null, from.token());
        require(RegisteredKey.admit(proof, key) == RejectReason.NONE, "a key that admits its connection");
        connection.prove(proof, key);
        for (int i = 0; i < connection.sessionCount(); i++) {
            Session session = sessions.get(connection.sessionId(i));
            if (session.connectionId() == connection.id()) {
                session.roles = connection.roles;
            }
        }
    }

    private static void require(boolean condition, String expected) {
        if (!condition) {
            throw new IllegalStateException("expected " + expected);
        }
    }
}
