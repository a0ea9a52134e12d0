package org.tallystick.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RequestKeyEncoder;
import org.tallystick.codecs.entry.RequestNumberEncoder;
import org.tallystick.codecs.entry.SessionMemoEncoder;
import org.tallystick.codecs.entry.SessionNoteEncoder;
import org.tallystick.codecs.internal.Urgency;

/**
 * A session of a participant, attached to an {@link ExchangeConnection}. Every method that sends a message returns its
 * {@code clientSeq}, 1 or more, or one of the negative results of this class; then nothing was sent, and the caller may
 * try again after {@link ExchangeConnection#poll}. What the exchange has not received is sent again by itself, so each
 * message is applied once, in order, under the number that was returned for it. The session outlives its connection: on the
 * next one it goes on where it was. Prices and quantities are in the smallest unit of the instrument's decimals.
 *
 * <p>One library at a time: where another process attaches the same session, this one ends and does not come back.
 *
 * <p>One thread at a time.
 */
public final class ExchangeSession extends ExchangeCommands {
    /** Result: the connection cannot take more now. */
    public static final long BACK_PRESSURED = -1;

    /**
     * Result: too many messages without an answer, or messages are being sent again. Cancels, reduces, mass cancels, blocks
     * and kills have a reserve beyond the window, and get this result only when that is used up too.
     */
    public static final long WINDOW_FULL = -2;

    /** Result: the session is not established, or between two connections. */
    public static final long NOT_ESTABLISHED = -3;

    /** Result: there is no leader, or no connection, at present. */
    public static final long NOT_CONNECTED = -4;

    /** Result: the connection has ended. */
    public static final long CLOSED = -5;

    private final SessionDialog dialog;
    private final UnsafeBuffer keyBytes =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RequestKeyEncoder.BLOCK_LENGTH]);
    private final RequestKeyEncoder key =
            new RequestKeyEncoder().wrapAndApplyHeader(keyBytes, 0, new MessageHeaderEncoder());
    private final UnsafeBuffer numberBytes =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RequestNumberEncoder.BLOCK_LENGTH]);
    private final RequestNumberEncoder number =
            new RequestNumberEncoder().wrapAndApplyHeader(numberBytes, 0, new MessageHeaderEncoder());

    /** What follows the next message; null for nothing. */
    private UnsafeBuffer trailer;

    private boolean isAheadOfCancel;

    ExchangeSession(Outbound connection, SessionConfig config, SessionListener listener) {
        this.dialog = new SessionDialog(connection, this, config, listener);
    }

    /**
     * Continues where an earlier run of the program has stopped. The listener gets each report after the point, or is told of its
     * loss, before {@link SessionListener#onEstablished}; until then, nothing can be sent. If the exchange contradicts the point,
     * the listener gets {@code onRefused(BAD_SEQUENCE)}, and {@link #restartRejection} says why. If the exchange has feed processes
     * and none answers for the missed reports within {@link ExchangeConnection#recoveryTimeout}, the listener gets
     * {@code onRefused(HISTORY_LOST)}. The point is then still valid: try again later.
     *
     * @param point from {@link #restartPoint} of the earlier run
     * @return this session
     * @throws RestartException      if the point names another participant or session; this session then ends
     * @throws IllegalStateException if the session has been negotiated, or its configuration has a {@code fromReportSeq}
     */
    public ExchangeSession restartFrom(RestartPoint point) {
        checkNotNegotiated("restartFrom");
        if (config().fromReportSeq() != 0) {
            throw new IllegalStateException("give either a restart point or fromReportSeq, not both");
        }
        dialog.delivery().restartFrom(point);
        if (restartRejection() != null) {
            throw restartRejection();
        }
        return this;
    }

    /**
     * Makes the session's orders end with the program: at once when the session is terminated or its connection closes, and after
     * 10 s without a poll. Orders that an earlier run has left are cancelled before the session is established. Orders marked {@code
     * keepOnDisconnect}, limit-if-touched orders and alerts stay.
     *
     * @return this session
     * @throws IllegalStateException if the session has been negotiated, or its configuration has another cancel-on-disconnect
     */
    public ExchangeSession cancelOnExit() {
        checkNotNegotiated("cancelOnExit");
        dialog.cancelOnExit();
        return this;
    }

    private void checkNotNegotiated(String method) {
        if (sessionId() != 0) {
            throw new IllegalStateException("call " + method + " right after openSession, before the next poll");
        }
    }

    /**
     * {@return the point after the last delivered report, which in a listener is the report at hand} Null until the session is
     * established, unless {@link #restartFrom} was called. Each call allocates.
     */
    public RestartPoint restartPoint() {
        return dialog.delivery().point(false);
    }

    /** {@return why the point of {@link #restartFrom} was rejected, or null} */
    public RestartException restartRejection() {
        return dialog.delivery().rejection();
    }

    /** {@return the point before the report at hand, for a listener that has not processed that report yet} */
    @InternalApi
    public RestartPoint restartPointAtReport() {
        return dialog.delivery().point(true);
    }

    /**
     * Holds all reports until {@link #releaseReports}, except for the lists of instruments, assets and accounts. Call it before
     * the first poll. The session is established before the listener gets any missed report.
     *
     * @param onListsLost runs if the answer to a list request may never come
     */
    @InternalApi
    public void deferReports(Runnable onListsLost) {
        dialog.delivery().defer(onListsLost);
    }

    /** {@return the number after the last deferred report} Those reports follow in the next polls. */
    @InternalApi
    public long releaseReports() {
        return dialog.delivery().release();
    }

    /** {@return whether reports are being read from a history} */
    @InternalApi
    public boolean isRecovering() {
        return dialog.delivery().isReadingBacklog();
    }

    /** {@return why no feed process has given the next missing report so far; null unless all were tried and have failed} */
    public String recoveryFailure() {
        return dialog.delivery().recoveryFailure();
    }

    /**
     * Sends a message that takes effect once, however many sessions of the participant send it. A repetition gets
     * {@link SessionListener#onRequestRepeated} in place of its reports. {@code docs/reference/protocol.md} says how long a key is known.
     *
     * @param keyHigh  first half of the request's key, any value
     * @param keyLow   second half
     * @param bodyHash of what the user asked for; it tells a repetition from another request with the same key
     * @param send     sends one message on this session, and does not poll
     * @return what {@code send} returns; after a negative result, repeat the whole call
     */
    public long once(long keyHigh, long keyLow, long bodyHash, LongSupplier send) {
        key.keyHigh(keyHigh).keyLow(keyLow).bodyHash(bodyHash);
        return sendWith(keyBytes, send);
    }

    /**
     * For gateways: sends a message with the sequence number that it has in the gateway's own protocol. The session keeps the
     * last such number, once it has had a {@link #note}. It needs version 3 of the rules.
     *
     * @param requestNumber any number
     * @param kind          0 to 255; the message's reports repeat it
     * @param text          up to 36 ASCII characters; they repeat it too
     * @param send          sends one message on this session, and does not poll
     * @return what {@code send} returns; after a negative result, repeat the whole call
     */
    public long numbered(long requestNumber, int kind, CharSequence text, LongSupplier send) {
        number.requestNumber(requestNumber).requestKind((short) kind).requestText(text);
        return sendWith(numberBytes, send);
    }

    /**
     * For a queue that must keep its order: sends a message behind which a cancel or kill waits. The window is twice as
     * large for it, unless an earlier cancel has exceeded the window and is still unanswered.
     *
     * @param send sends one message on this session, and does not poll
     * @return what {@code send} returns
     */
    public long aheadOfCancel(LongSupplier send) {
        isAheadOfCancel = true;
        try {
            return send.getAsLong();
        } finally {
            isAheadOfCancel = false;
        }
    }

    private long sendWith(UnsafeBuffer following, LongSupplier send) {
        trailer = following;
        try {
            return send.getAsLong();
        } finally {
            trailer = null;
        }
    }

    /**
     * For gateways: takes numbers in the order of the session's reports, for messages that the gateway makes itself. A
     * {@code NoteReport} answers. It needs version 3 of the rules.
     *
     * @param numbers   how many, 0 to {@link MessageLimits#MAX_NOTE_NUMBERS}
     * @param isRestart whether the numbers begin anew with this note
     * @param mark      a number from 1 for the session to keep, or {@link #ABSENT}
     * @param text      up to {@link MessageLimits#MAX_NOTE_LENGTH} bytes that the report repeats, padded with zero bytes
     * @return clientSeq or a negative result
     */
    public long note(int numbers, boolean isRestart, long mark, byte[] text) {
        byte[] padded = padded(text);
        return send(new SessionNoteEncoder(), note -> {
            int partLength = SessionNoteEncoder.PartsEncoder.partLength();

            note.mark(mark).numbers(numbers).restart((short) (isRestart ? 1 : 0));
            SessionNoteEncoder.PartsEncoder parts = note.partsCount(padded.length / partLength);
            for (int at = 0; at < padded.length; at += partLength) {
                parts.next().putPart(padded, at);
            }
        });
    }

    /**
     * For gateways: stores or reads a text that the session keeps. A {@code MemoReport} answers. It needs an earlier {@link #note},
     * and version 4 of the rules.
     *
     * @param slot      below {@link MessageLimits#MEMO_SLOTS}
     * @param text      up to {@link MessageLimits#MAX_NOTE_LENGTH} bytes, padded with zero bytes; none to read the stored text
     * @param carryFrom {@link #ABSENT}; or the numbers restart with 1, and those from this one on follow. A {@code NoteReport} answers then
     * @return clientSeq or a negative result
     */
    public long memo(int slot, byte[] text, long carryFrom) {
        byte[] padded = padded(text);
        return send(new SessionMemoEncoder(), memo -> {
            int partLength = SessionMemoEncoder.PartsEncoder.partLength();
            SessionMemoEncoder.PartsEncoder parts =
                    memo.carryFrom(carryFrom).memoSlot(slot).partsCount(padded.length / partLength);
            for (int at = 0; at < padded.length; at += partLength) {
                parts.next().putPart(padded, at);
            }
        });
    }

    private static byte[] padded(byte[] text) {
        if (text.length > MessageLimits.MAX_NOTE_LENGTH) {
            throw new IllegalArgumentException("a note has " + MessageLimits.MAX_NOTE_LENGTH + " bytes at most");
        }
        return Arrays.copyOf(text, BitUtil.align(text.length, SessionNoteEncoder.PartsEncoder.partLength()));
    }

    /**
     * Applies the rule of {@link SessionConfig#maxAge} to one message of any kind.
     *
     * @param clientSeq of the message
     * @param age       from which it is given up rather than sent again; 0 to never send it again
     */
    @InternalApi
    public void giveUpAfter(long clientSeq, Duration age) {
        dialog.unacknowledged().limitAge(clientSeq, age.toNanos());
    }

    /** Ends the attachment; the session, its orders and its numbers stay. */
    public void terminate() {
        dialog.terminate();
    }

    /** {@return whether messages may be sent} */
    public boolean isEstablished() {
        return dialog.takesCommands();
    }

    /** {@return whether the attachment was refused or has ended, so that nothing will come any more} */
    public boolean isEnded() {
        return dialog.isOver() || dialog.state() == SessionDialog.State.TERMINATING;
    }

    /** {@return the {@code RejectReason} that refused the session, the {@code TerminationReason} that ended it, or null} */
    public Enum<?> endReason() {
        return dialog.endReason();
    }

    /** {@return the number that the exchange gave the session, 0 before it is known} */
    public int sessionId() {
        return dialog.sessionId();
    }

    /** {@return the clientSeq that the next message will have} */
    @Override
    public long nextClientSeq() {
        return dialog.unacknowledged().nextSeq();
    }

    /** {@return the generation of the exchange's last restore from a backup; 0 if there was none, or before its first answer} */
    public long generation() {
        return generationAt(Long.MAX_VALUE);
    }

    /**
     * {@return the generation that an event belongs to; 0 before the first of the last 32 restores}
     *
     * @param eventSeq its number, which a lost event of another generation may have had too
     */
    public long generationAt(long eventSeq) {
        return dialog.generationAt(eventSeq);
    }

    /** {@return the reportSeq of the next report} */
    public long nextReportSeq() {
        return dialog.delivery().nextSeq();
    }

    /** {@return how many messages were sent and not yet answered, with those that are being sent again} */
    public long unacknowledged() {
        return dialog.unacknowledged().nextSeq() - dialog.unacknowledged().firstSeq();
    }

    /** {@return how the session was attached} */
    public SessionConfig config() {
        return dialog.config();
    }

    SessionDialog dialog() {
        return dialog;
    }

    @Override
    protected MutableDirectBuffer buffer() {
        return dialog.unacknowledged().buffer();
    }

    @Override
    protected int claim() {
        return isEstablished() ? dialog.unacknowledged().claimWithReserve(MessageLimits.MAX_CLIENT_MESSAGE_LENGTH) : -1;
    }

    @Override
    protected long refusal() {
        return isEstablished() ? WINDOW_FULL : NOT_ESTABLISHED;
    }

    @Override
    protected void begin(CommandHeaderEncoder command) {
        command.token(dialog.token())
                .clientSeq(dialog.unacknowledged().nextSeq())
                .sessionId(dialog.sessionId());
    }

    @Override
    protected long send(int offset, int length) {
        if (!dialog.unacknowledged().admits(offset, length, isAheadOfCancel)
                || dialog.isResending() && Urgency.of(buffer(), offset, length) == Urgency.NONE) {
            return WINDOW_FULL;
        }
        int unknownId = dialog.legDefaults().apply(buffer(), offset);
        if (unknownId != 0) {
            return askForClearing(unknownId);
        }
        return trailer == null ? dialog.send(offset, length) : sendWithTrailer(offset, length);
    }

    /** The key or number of a request stays with its bracket. */
    private long askForClearing(int instrumentId) {
        UnsafeBuffer ofBracket = trailer;
        trailer = null;
        long result = dialog.legDefaults().ask(this, instrumentId);
        trailer = ofBracket;
        return result;
    }

    @Override
    protected boolean knowsDerivatives() {
        return true;
    }

    private long sendWithTrailer(int offset, int length) {
        buffer().putBytes(offset + length, trailer, 0, trailer.capacity());
        long result = dialog.send(offset, length + trailer.capacity());
        trailer = result < 0 ? trailer : null;
        return result;
    }
}
