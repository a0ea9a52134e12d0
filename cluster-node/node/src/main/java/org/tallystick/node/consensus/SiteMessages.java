package org.tallystick.node.consensus;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Exchanges the statements that a {@link Handover} needs. They travel with the messages of elections, under a template
 * id that Aeron, and so an older release, ignores. A statement counts only if it echoes the nonce that this process sends to that
 * member's address.
 */
final class SiteMessages {
    static final int STATEMENT = 7110;

    private static final int NAME_OFFSET = MessageHeaderEncoder.ENCODED_LENGTH + Word.values().length * Long.BYTES;
    private static final int LENGTH = NAME_OFFSET + Placement.MAX_NAME_LENGTH + 1;

    /** The body: 64 bits each, little endian. The name of the preferred site follows, padded with zeros. */
    private enum Word {
        SENDER,
        NONCE,
        ECHO,
        FLAGS,
        TERM,
        APPLIED_POSITION,
        HEARD,
        ATTEMPTS,
        FORGIVEN,
        SUCCESSOR,
        LOG_END;

        int offset() {
            return MessageHeaderEncoder.ENCODED_LENGTH + ordinal() * Long.BYTES;
        }
    }

    /** Receives a leader's notice that it steps down. */
    @FunctionalInterface
    interface Listener {
        void onNotice(long term, int successorId, long logEnd);
    }

    private final SiteMember self;
    private final SiteMember[] members;
    private final HandoverBackoff backoff;
    private final ClockMessages.Sender sender;
    private final Listener listener;
    private final long[] nonces;
    private final long[] echoes;
    private final UnsafeBuffer in = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[LENGTH]);

    SiteMessages(
            String preferredSite,
            SiteMember self,
            SiteMember[] members,
            HandoverBackoff backoff,
            ClockMessages.Sender sender,
            Listener listener) {
        this.self = self;
        this.members = members.clone();
        this.backoff = backoff;
        this.sender = sender;
        this.listener = listener;
        nonces = new SecureRandom().longs(members.length).toArray();
        echoes = new long[members.length];
        new MessageHeaderEncoder()
                .wrap(out, 0)
                .blockLength(LENGTH - MessageHeaderEncoder.ENCODED_LENGTH)
                .templateId(STATEMENT)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(MessageHeaderEncoder.SCHEMA_VERSION);
        out.putStringWithoutLengthAscii(NAME_OFFSET, preferredSite);
    }

    /** Returns whether the statement was sent. */
    boolean state(int peerId) {
        return send(peerId, echoes[peerId], SiteMember.NOBODY, 0);
    }

    /** A statement that also ends this member's term. */
    boolean giveNotice(int peerId, int successorId, long logEnd) {
        return send(peerId, echoes[peerId], successorId, logEnd);
    }

    void onMessage(DirectBuffer buffer, int offset, int length, long nowNs) {
        in.wrap(buffer, offset, length);
        if (length < LENGTH || !isMember(get(Word.SENDER)) || get(Word.SENDER) == self.id) {
            return;
        }
        SiteMember peer = members[(int) get(Word.SENDER)];
        if (get(Word.ECHO) != nonces[peer.id]) {
            // One of the two has just started. The reply goes to the member's address, whoever has asked.
            send(peer.id, get(Word.NONCE), SiteMember.NOBODY, 0);
            return;
        }
        peer.statedNs = nowNs;
        peer.agrees = namesSameSite();
        peer.flags = get(Word.FLAGS);
        peer.term = get(Word.TERM);
        peer.appliedPosition = get(Word.APPLIED_POSITION);
        peer.heard = get(Word.HEARD);
        if (peer.agrees) {
            backoff.merge(get(Word.ATTEMPTS), get(Word.FORGIVEN));
        }
        if ((peer.agrees || peer.is(SiteMember.STOPPING)) && isMember(get(Word.SUCCESSOR))) {
            listener.onNotice(peer.term, (int) get(Word.SUCCESSOR), get(Word.LOG_END));
        }
        if (echoes[peer.id] != get(Word.NONCE)) {
            echoes[peer.id] = get(Word.NONCE);
            state(peer.id);
        }
    }

    private boolean isMember(long id) {
        return id >= 0 && id < members.length;
    }

    private boolean namesSameSite() {
        for (int at = NAME_OFFSET; at < LENGTH; at++) {
            if (in.getByte(at) != out.getByte(at)) {
                return false;
            }
        }
        return true;
    }

    private boolean send(int peerId, long echo, int successorId, long logEnd) {
        put(Word.SENDER, self.id);
        put(Word.NONCE, nonces[peerId]);
        put(Word.ECHO, echo);
        put(Word.FLAGS, self.flags);
        put(Word.TERM, self.term);
        put(Word.APPLIED_POSITION, self.appliedPosition);
        put(Word.HEARD, self.heard);
        put(Word.ATTEMPTS, backoff.attempts);
        put(Word.FORGIVEN, backoff.forgiven);
        put(Word.SUCCESSOR, successorId);
        put(Word.LOG_END, logEnd);
        return sender.offer(peerId, out);
    }

    private long get(Word word) {
        return in.getLong(word.offset(), ByteOrder.LITTLE_ENDIAN);
    }

    private void put(Word word, long value) {
        out.putLong(word.offset(), value, ByteOrder.LITTLE_ENDIAN);
    }
}
