package org.tallystick.engine.snapshot;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.snapshot.MessageHeaderDecoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.TokenRecordDecoder;
import org.tallystick.codecs.snapshot.TokenRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.session.Participants;
import org.tallystick.engine.session.Tokens;
import org.tallystick.engine.session.Tokens.Token;

/** The hashes of API tokens, in the order of their last changes. */
record TokenRecords(Participants participants, Tokens tokens) implements SnapshotPart {
    @Override
    public void write(SnapshotSink sink) {
        UnsafeBuffer buffer =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + TokenRecordEncoder.BLOCK_LENGTH]);
        TokenRecordEncoder record = new TokenRecordEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        tokens.byChange().forEach((change, token) -> {
            record.created(token.createdNs())
                    .change(change)
                    .participantId(token.owner().id())
                    .sha256(token.sha256())
                    .label(token.label());
            KeyRole.encode(
                    token.roles(),
                    record.revoked((short) (token.isRevoked() ? 1 : 0)).roles());
            SnapshotParts.emit(record, sink);
        });
    }

    @Override
    public boolean read(int templateId, DirectBuffer from, int offset, int length) {
        if (templateId != TokenRecordDecoder.TEMPLATE_ID) {
            return false;
        }
        TokenRecordDecoder record =
                new TokenRecordDecoder().wrapAndApplyHeader(from, offset, new MessageHeaderDecoder());
        Token token = new Token(
                record.sha256(),
                participants.get(record.participantId()),
                record.roles().getRaw(),
                record.label(),
                record.created(),
                record.revoked() != 0);
        if (record.change() <= tokens.lastChange()
                || record.change() == Integer.MAX_VALUE
                || tokens.count() == MessageLimits.MAX_TOKENS
                || token.owner() == null
                || (token.roles() & ~KeyRole.KNOWN) != 0
                || !Tokens.isHash(token.sha256())
                || tokens.findById(token.sha256()) != null) {
            throw new SnapshotException("bad token of change " + record.change());
        }
        tokens.put(record.change(), token);
        return true;
    }
}
