package org.tallystick.gateway.fix.session;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.Outgoing;
import quickfix.field.MsgType;
import quickfix.field.TestReqID;

/**
 * The current period of a session's schedule, and the last message that its client has confirmed. Both are in the session's first
 * memo, so all gateways agree on them. A reset carries the later messages into the new numbers.
 *
 * <p>FIX has no receipts, but a client answers a TestRequest only after it has processed all messages before it. Times are by the
 * client's clock, because that decides when it resets. Without a schedule, this class asks and stores nothing.
 */
final class SessionPeriod {
    /** The gateway logs out so long before the end, while the client still reads. */
    private static final long LEAD_MS = 5_000;

    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** Even heartbeats are confirmed after so many, before the ring drops the proof that they were no fills. */
    private static final int MOST_UNCONFIRMED = 32;

    /** Failed logons and queued orders may take a client that has reset past yesterday's numbers, if those were fewer. */
    private static final int FEW_MESSAGES = 100;

    private static final int MOST_QUESTIONS = 8;
    private static final Pattern MEMO =
            Pattern.compile("end=(\\d{1,15}) got=(\\d{1,10})@(\\d{1,18}) from=(\\d{1,18}) (.+)");

    private final FixLogon logon;
    private final ExchangeSession session;
    private final MemoCache memos;
    private final KeptMessages kept;
    private final FixServices services;
    private final long clockErrorMs;
    private final Deque<Question> questions = new ArrayDeque<>();

    // What the memo has.
    private SessionSchedule schedule;
    private long endMs;
    private long confirmedNumber;
    private long confirmedPosition;

    private boolean restarts;
    private boolean isUnsaved;
    private long askedNs = System.nanoTime() - ASK_AGAIN_NS;

    /** A TestRequest, with its place once it has one. */
    private static final class Question {
        private FixBody message;
        private String answer;
        private long number;
        private long position;
    }

    SessionPeriod(FixServices services, FixLogon logon, ExchangeSession session, MemoCache memos, KeptMessages kept) {
        this.services = services;
        this.logon = logon;
        this.session = session;
        this.memos = memos;
        this.kept = kept;
        clockErrorMs = logon.sentMs() - services.clock().time();
    }

    /** Decides in which period the Logon falls; false until the memo has come. */
    boolean open(int nextIn) {
        MemoCache.Memo memo = memos.isAvailable() ? memos.read(0) : null;
        if (memo == null) {
            return !memos.isAvailable();
        }
        read(memo.text());
        SessionSchedule stored = schedule;
        SessionSchedule wanted = services.schedules().of(logon, stored);
        isUnsaved = !Objects.equals(wanted, stored);
        restarts = stored != null && logon.sentMs() >= endMs && wanted != null
                || isUnsaved && logon.number() == 1 && nextIn > 1;
        if (wanted == null || stored == null || restarts || logon.resets()) {
            schedule = wanted;
            endMs = wanted == null ? 0 : wanted.from(logon.sentMs()).endMs();
        }
        if (isUnsaved && stored != null) {
            services.warnings()
                    .accept(logon.compId() + " has the schedule '" + stored + "', and this gateway "
                            + (wanted == null ? "removes it" : "gives it '" + wanted + "' from its next reset"));
        }
        return true;
    }

    private void read(String text) {
        Matcher stored = MEMO.matcher(text);
        if (stored.matches()) {
            endMs = Long.parseLong(stored.group(1));
            confirmedNumber = Long.parseLong(stored.group(2));
            confirmedPosition = Long.parseLong(stored.group(3));
            kept.carryFrom(Long.parseLong(stored.group(4)));
            schedule = SessionSchedule.parse(stored.group(5));
        } else {
            confirmedNumber = kept.oldestNumber() - 1;
            confirmedPosition = kept.oldestPosition();
        }
    }

    private String memo(long number, long firstPosition) {
        return schedule == null
                ? "none"
                : "end=" + endMs + " got=" + number + "@" + confirmedPosition + " from=" + firstPosition + " "
                        + schedule;
    }

    /** Whether the sequence numbers are reset with the Logon, even without ResetSeqNumFlag(141). */
    boolean restarts() {
        return restarts;
    }

    /** 0 without a schedule. */
    long startMs() {
        return schedule == null ? 0 : schedule.from(endMs - 1).startMs();
    }

    /** Why the session cannot be logged on now, or null. */
    String whyClosed() {
        if (schedule != null && logon.sentMs() < startMs()) {
            return closedUntil(startMs());
        }
        return isOver() ? closedUntil(schedule.from(endMs).startMs()) : null;
    }

    boolean isOver() {
        return schedule != null && services.clock().time() + clockErrorMs >= endMs - LEAD_MS;
    }

    private String closedUntil(long timeMs) {
        return "SESSION_CLOSED: the schedule is '" + schedule + "', so log on with MsgSeqNum(34) 1 at "
                + Instant.ofEpochMilli(timeMs);
    }

    /** Why a Logon that continues the old numbers is rejected, or null. Such a client would skip the carried messages. */
    String whyNotReset(int nextIn) {
        boolean continues = logon.nextExpected() > 1 || nextIn > FEW_MESSAGES && logon.number() >= nextIn;
        return continues ? "SESSION_RESET: the schedule is '" + schedule + "', so log on with MsgSeqNum(34) 1" : null;
    }

    /** Sends what restarts the outgoing numbers, and returns what the session does. */
    long restart() {
        if (schedule == null && !isUnsaved) {
            return session.note(1, true, ExchangeSession.ABSENT, new byte[0]);
        }
        long clientSeq = memos.write(0, memo(1, confirmedPosition), kept.firstMessageAfter(confirmedNumber));
        if (clientSeq > 0) {
            confirmedNumber = 1;
            kept.carryFrom(confirmedPosition);
            isUnsaved = false;
            questions.clear();
        }
        return clientSeq;
    }

    /** Stores what has changed, and returns whether nothing is left to store. */
    boolean save() {
        isUnsaved =
                isUnsaved && memos.write(0, memo(confirmedNumber, kept.firstPosition()), ExchangeSession.ABSENT) <= 0;
        return !isUnsaved;
    }

    /** Asks the client to confirm what it was sent, if that is due and the sender takes the question. */
    boolean askIfDue(long nowNs, Predicate<List<FixBody>> sender) {
        boolean isDue = schedule != null
                && nowNs - askedNs >= (questions.isEmpty() ? ASK_NS : ASK_AGAIN_NS)
                && (kept.lastMessage() > confirmedNumber || kept.next() - confirmedNumber > MOST_UNCONFIRMED);
        if (isDue && !sender.test(askBefore(List.of()))) {
            questions.removeLast();
            return false;
        }
        return isDue;
    }

    /** Puts a TestRequest before these messages, if there is a schedule. */
    List<FixBody> askBefore(List<FixBody> messages) {
        if (schedule == null) {
            return messages;
        }
        askedNs = System.nanoTime();
        String id = "confirm-" + Long.toUnsignedString(askedNs, Character.MAX_RADIX);
        Question question = new Question();
        question.message = new FixBody(MsgType.TEST_REQUEST).add(TestReqID.FIELD, id);
        question.answer = FixBody.SOH + Integer.toString(TestReqID.FIELD) + "=" + id + FixBody.SOH;
        questions.add(question);
        if (questions.size() > MOST_QUESTIONS) {
            questions.remove();
        }
        return Stream.concat(Stream.of(question.message), messages.stream()).toList();
    }

    /** A note of this connection has given these messages their numbers. */
    void onNumbered(ExchangeReport note, List<? extends Outgoing> messages) {
        for (Question question : questions) {
            if (messages.contains(question.message)) {
                question.number = note.number();
                question.position = kept.position();
            }
        }
    }

    /** Takes any message of the client, and returns whether it responds to a TestRequest. */
    boolean onMessage(String text) {
        for (Question question : questions) {
            if (question.number > 0 && text.contains(question.answer)) {
                confirmedNumber = question.number;
                confirmedPosition = question.position;
                isUnsaved = true;
                return questions.removeIf(earlier -> earlier.number > 0 && earlier.number <= confirmedNumber);
            }
        }
        return false;
    }

    /** The client lacks messages, so an answer to an earlier question would prove nothing. */
    void forgetQuestions() {
        questions.clear();
    }

    boolean awaitsAnswer() {
        return !questions.isEmpty();
    }
}
