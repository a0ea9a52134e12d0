package org.tallystick.node.consensus;

import io.aeron.cluster.codecs.MessageHeaderEncoder;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.node.storage.LogTime;

/**
 * Exchanges clock readings with the other members. The messages travel with those of elections, under template ids that
 * Aeron, and so an older release, ignores. A reply counts only if it has the nonce that this process sent to that
 * member.
 */
final class ClockMessages {
    static final int QUESTION = 7100;
    static final int ANSWER = 7101;

    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + Word.values().length * Long.BYTES;
    private static final long NEEDS_CONSENT = 1;
    private static final long MAY_LEAD = 2;
    private static final long IS_GUARDED = 4;

    /** The body: 64 bits each, little endian. A question has only the first three filled in. */
    private enum Word {
        SENDER,
        NONCE,
        ASKED,
        CLOCK,
        FLAGS,
        LOG_TERM,
        LOG_POSITION,
        LOG_TIME;

        int offset() {
            return MessageHeaderEncoder.ENCODED_LENGTH + ordinal() * Long.BYTES;
        }
    }

    /** The way to the other members. */
    @FunctionalInterface
    interface Sender {
        boolean offer(int memberId, DirectBuffer message);
    }

    private final int memberId;
    private final MemberClocks clocks;
    private final Sender sender;
    private final long[] nonces;
    private final UnsafeBuffer in = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer out = new UnsafeBuffer(new byte[LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder().wrap(out, 0);

    ClockMessages(int memberId, int members, MemberClocks clocks, Sender sender) {
        this.memberId = memberId;
        this.clocks = clocks;
        this.sender = sender;
        this.nonces = new SecureRandom().longs(members).toArray();
    }

    /** Returns whether the question was sent. */
    boolean ask(int peerId) {
        begin(QUESTION, nonces[peerId], clocks.clock.ticksNs());
        return sender.offer(peerId, out);
    }

    void onMessage(int templateId, DirectBuffer buffer, int offset, int length) {
        in.wrap(buffer, offset, length);
        if (length < LENGTH
                || get(Word.SENDER) < 0
                || get(Word.SENDER) >= nonces.length
                || get(Word.SENDER) == memberId) {
            return;
        }
        int peerId = (int) get(Word.SENDER);
        if (templateId == QUESTION) {
            answer(peerId);
        } else if (get(Word.NONCE) == nonces[peerId]) {
            clocks.onAnswer(
                    peerId,
                    get(Word.ASKED),
                    new ClockRule.Reading(get(Word.CLOCK), has(NEEDS_CONSENT)),
                    has(MAY_LEAD),
                    new LogTime(get(Word.LOG_TERM), get(Word.LOG_POSITION), get(Word.LOG_TIME), has(IS_GUARDED)));
        }
    }

    private void answer(int peerId) {
        MemberClocks.View view = clocks.view();
        LogTime log = clocks.logTime();
        begin(ANSWER, get(Word.NONCE), get(Word.ASKED));
        put(Word.CLOCK, view.own().timeNs());
        put(
                Word.FLAGS,
                (view.own().needsConsent() ? NEEDS_CONSENT : 0)
                        | (view.verdict().mayLead() ? MAY_LEAD : 0)
                        | (log.isGuarded() ? IS_GUARDED : 0));
        put(Word.LOG_TERM, log.termId());
        put(Word.LOG_POSITION, log.position());
        put(Word.LOG_TIME, log.timeNs());
        sender.offer(peerId, out);
    }

    private void begin(int templateId, long nonce, long askedNs) {
        out.setMemory(0, LENGTH, (byte) 0);
        header.blockLength(LENGTH - MessageHeaderEncoder.ENCODED_LENGTH)
                .templateId(templateId)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(MessageHeaderEncoder.SCHEMA_VERSION);
        put(Word.SENDER, memberId);
        put(Word.NONCE, nonce);
        put(Word.ASKED, askedNs);
    }

    private boolean has(long flag) {
        return (get(Word.FLAGS) & flag) != 0;
    }

    private long get(Word word) {
        return in.getLong(word.offset(), ByteOrder.LITTLE_ENDIAN);
    }

    private void put(Word word, long value) {
        out.putLong(word.offset(), value, ByteOrder.LITTLE_ENDIAN);
    }
}
