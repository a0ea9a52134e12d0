package org.tallystick.gateway.fix.session;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRejects;
import org.tallystick.gateway.fix.message.FixRoute;
import org.tallystick.gateway.fix.message.NoteParts;
import org.tallystick.gateway.fix.message.Outgoing;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.SharedReading;
import org.tallystick.gateway.fix.session.RequestStep.Answers;
import org.tallystick.gateway.fix.session.RequestStep.Command;
import org.tallystick.gateway.fix.session.RequestStep.Later;
import org.tallystick.gateway.fix.session.RequestStep.Listed;
import org.tallystick.gateway.fix.session.RequestStep.Question;
import org.tallystick.gateway.fix.session.RequestStep.Reply;
import quickfix.Message;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;

/**
 * Sends what a client's messages lead to, in their order. Each command or note carries the number of its message, so the
 * exchange always knows up to which number all are applied.
 */
final class RequestLine {
    /** The text of the note that numbers a long reply, and the kind of the {@link NoteParts} that come before it. */
    static final String LONG_REPLY = "reply";

    /** While so many wait, the session's input does. */
    private static final int MOST = 256;

    private static final long NO_NUMBER = -1;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(90);
    private static final byte[] NO_TEXT = {};
    private static final Set<String> SUBSCRIPTIONS =
            Set.of(MsgType.MARKET_DATA_REQUEST, MsgType.SECURITY_STATUS_REQUEST);

    private final ExchangeSession session;
    private final FixRequests requests;
    private final ExchangeLists lists;
    private final ReportRoutes routes;
    private final LongSupplier restart;
    private final SharedReading reference;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final Deque<Note> notes = new ArrayDeque<>();

    /** All messages up to this one are sent, wait here, or need nothing. */
    private long processed = NO_NUMBER;

    private long movedNs;
    private long workedNs = System.nanoTime();

    /** Cancels and mass cancels among the entries. */
    private int cancels;

    private static final class Entry {
        /** Null for what the session layer has decided. */
        private Message request;

        private FixRoute route;
        private RequestStep step;
        private boolean isCancel;
        private long number;
        private long mark = ExchangeSession.ABSENT;
        private long addedNs;

        /** The reading of reference data that shows all that the client could know. */
        private long reading;

        /** The unsent notes of a long reply; null before the first try. */
        private Deque<byte[]> parts;
    }

    /** A note on its way, and the messages that wait for its numbers. */
    private record Note(long clientSeq, Supplier<? extends List<? extends Outgoing>> messages) {}

    /** {@code restart} sends what resets the outgoing numbers and takes the first. */
    RequestLine(
            ExchangeSession session,
            FixRequests requests,
            ExchangeLists lists,
            ReportRoutes routes,
            LongSupplier restart) {
        this.routes = routes;
        this.restart = restart;
        this.session = session;
        this.requests = requests;
        this.lists = lists;
        reference = lists.referenceReading;
    }

    void add(Message request) {
        Entry entry = add(null, FixFields.number(request.getHeader(), MsgSeqNum.FIELD));
        entry.request = request;
        entry.addedNs = workedNs;
        entry.route = FixRoute.ofRequest(request.getHeader());
        entry.reading = reference.next();
        String type = FixFields.typeOf(request);
        entry.isCancel = MsgType.ORDER_CANCEL_REQUEST.equals(type) || MsgType.ORDER_MASS_CANCEL_REQUEST.equals(type);
        cancels += entry.isCancel ? 1 : 0;
    }

    /** Adds a step of the session layer. */
    void add(RequestStep step) {
        add(step, processed);
    }

    private Entry add(RequestStep step, long number) {
        Entry entry = new Entry();
        entry.step = step;
        entry.number = number;
        entries.add(entry);
        return entry;
    }

    /** Adds a note that takes no numbers, and sets the session's mark. */
    void addMark(long mark) {
        add(Answers.of(List.of()), processed).mark = mark;
    }

    /** The session layer has handled all messages up to this one. */
    void onProcessed(long number) {
        processed = number;
        Entry last = entries.peekLast();
        if (last != null && last.request == null) {
            last.number = number;
        }
    }

    /** Forgets what is not sent. The next logon asks the client for it again. */
    void dropUnsent() {
        if (!entries.isEmpty()) {
            entries.clear();
            cancels = 0;
            processed = NO_NUMBER;
        }
    }

    int work(long nowNs) {
        int sent = 0;
        workedNs = nowNs;
        while (!entries.isEmpty() && advance(entries.peek(), nowNs)) {
            cancels -= entries.remove().isCancel ? 1 : 0;
            sent++;
        }
        movedNs = sent > 0 || entries.isEmpty() ? nowNs : movedNs;
        return sent;
    }

    private boolean advance(Entry entry, long nowNs) {
        try {
            if (entry.step == null) {
                entry.step = lists.isCurrent()
                        ? requests.stepOf(entry.request)
                        : new Later(lists.whenCurrent(), () -> requests.stepOf(entry.request));
            }
            while (entry.step instanceof Later later && later.isReady().getAsBoolean()) {
                entry.step = later.next().get();
            }
            if (entry.step instanceof RequestStep.Provisional provisional) {
                entry.step = reference.has(entry.reading) ? provisional.step() : afterReading(entry);
            }
            if (entry.step instanceof Later && nowNs - movedNs >= PATIENCE_NS) {
                throw new RefusedRequestException(RejectReason.WORK_PENDING, "no answer was found in time; ask again");
            }
            if (entry.step instanceof Command) {
                FixRequests.checkAge(entry.request, TimeUnit.NANOSECONDS.toMillis(nowNs - entry.addedNs));
            }
            return send(entry);
        } catch (RefusedRequestException refusal) {
            boolean mayBeNew = refusal.reason() == RejectReason.UNKNOWN_INSTRUMENT
                    || refusal.reason() == RejectReason.UNKNOWN_ACCOUNT
                    || refusal.reason() == RejectReason.UNSUPPORTED_RULES;
            entry.step = mayBeNew && !reference.has(entry.reading)
                    ? afterReading(entry)
                    : requests.refuse(entry.request, refusal);
            return advance(entry, nowNs);
        }
    }

    private RequestStep afterReading(Entry entry) {
        return new Later(() -> reference.has(entry.reading), () -> requests.stepOf(entry.request));
    }

    private boolean send(Entry entry) {
        // The library halves its window once a session has orders with optional attributes.
        int window = session.config().maxUnacknowledged() / 2;
        // A cancel cannot overtake, so it takes the entries before it past a full window.
        if (session.unacknowledged() >= (cancels > 0 ? 2 * window : window)) {
            return false;
        }
        if (entry.step instanceof Command command) {
            return command(entry, command.sender());
        }
        if (entry.step instanceof Question question) {
            entry.step = command(entry, question.sender()) ? question.next() : question;
            return false;
        }
        if (entry.step instanceof Reply reply) {
            FixBody message = FixRoute.apply(entry.route, reply.message());
            return reply(entry, message, 1, () -> List.of(message));
        }
        // One at a time, because a short request can have a long response.
        if (entry.step instanceof Listed listed) {
            return notes.isEmpty()
                    && reply(
                            entry,
                            FixRoute.apply(entry.route, FixRejects.notResent(entry.request)),
                            listed.answers().count(),
                            () -> routed(entry, listed.answers()));
        }
        return entry.step instanceof Answers answers
                && notes.isEmpty()
                && note(
                        entry.number,
                        answers.isReset() ? restart : () -> session.note(answers.count(), false, entry.mark, NO_TEXT),
                        () -> routed(entry, answers));
    }

    private boolean command(Entry entry, LongSupplier sender) {
        return offer(() -> routes.prepare(entry.request, entry.route) ? sender.getAsLong() : 0) > 0;
    }

    /** Takes numbers for messages. The log keeps {@code resent}, which has the last of these numbers in a resend. */
    private boolean reply(Entry entry, FixBody resent, int count, Supplier<List<FixBody>> messages) {
        byte[] text = resent.toNote();
        boolean isLong = text.length > MessageLimits.MAX_NOTE_LENGTH;
        if (isLong && entry.parts == null) {
            entry.parts = NoteParts.split(LONG_REPLY, 0, new String(text, StandardCharsets.ISO_8859_1));
        }
        byte[] kept = isLong ? LONG_REPLY.getBytes(StandardCharsets.ISO_8859_1) : text;
        return (!isLong || offer(() -> NoteParts.send(session, entry.parts)) > 0)
                && note(entry.number, () -> session.note(count, false, entry.mark, kept), messages);
    }

    /**
     * The response to a subscription comes with the updates of others, so each of those messages brings its own route.
     */
    private static List<FixBody> routed(Entry entry, Answers answers) {
        FixRoute route = entry.route;
        List<FixBody> messages = answers.messages().get();
        return route == null || SUBSCRIPTIONS.contains(FixFields.typeOf(entry.request))
                ? messages
                : messages.stream()
                        .map(message -> FixRoute.apply(route, message))
                        .toList();
    }

    private long offer(LongSupplier sender) {
        return cancels > 0 ? session.aheadOfCancel(sender) : sender.getAsLong();
    }

    /** Whether {@link #push} may pass what waits. Market data must not pass its snapshot. */
    boolean takesPush() {
        return notes.isEmpty()
                && (entries.isEmpty()
                        || !(entries.peek().step instanceof Answers || entries.peek().step instanceof Listed));
    }

    /** Asks for numbers for messages that answer no request; false where it must be tried again. */
    boolean push(List<? extends Outgoing> messages) {
        return push(messages, ExchangeSession.ABSENT);
    }

    /** The same with a new mark for the session. */
    boolean push(List<? extends Outgoing> messages, long mark) {
        return takesPush()
                && note(
                        entries.isEmpty() ? processed : NO_NUMBER,
                        () -> session.note(messages.size(), false, mark, NO_TEXT),
                        () -> messages);
    }

    private boolean note(long number, LongSupplier sender, Supplier<? extends List<? extends Outgoing>> messages) {
        long clientSeq = offer(number == NO_NUMBER ? sender : () -> session.numbered(number, 0, "", sender));
        return clientSeq > 0 && notes.add(new Note(clientSeq, messages));
    }

    /** The messages that wait for the report of this note; null for a note of an earlier connection. */
    List<? extends Outgoing> takeNote(long clientSeq) {
        return !notes.isEmpty() && notes.peek().clientSeq == clientSeq
                ? notes.remove().messages.get()
                : null;
    }

    /** Whether a note is applied, and the ring has dropped its report. */
    boolean hasLostNote() {
        return !notes.isEmpty() && notes.peek().clientSeq < session.nextClientSeq() - session.unacknowledged();
    }

    boolean hasRoom() {
        return entries.size() < MOST;
    }

    /** Whether the first message waits for something other than the exchange. */
    boolean isWaiting() {
        return !entries.isEmpty() && entries.peek().step instanceof Later later && !later.needsOnlyExchange();
    }

    boolean isIdle() {
        return entries.isEmpty() && session.unacknowledged() == 0;
    }
}
