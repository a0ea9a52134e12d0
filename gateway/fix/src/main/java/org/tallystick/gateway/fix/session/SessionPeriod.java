package org.tallystick.gateway.fix.session;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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
 * client's clock, because that decides when it resets.
 */
final class SessionPeriod {
    /** The gateway logs out so long before the end, while the client still reads. */
    private static final long LEAD_MS = 5_000;

    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The pause after an unanswered question, and between the questions to a session that keeps its numbers. */
    private static final long ASK_AGAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** Even heartbeats are confirmed after so many, before the ring drops the proof that they were no fills. */
    private static final int MOST_UNCONFIRMED = 32;

    /** Failed logons and queued orders may take a client that has reset past yesterday's numbers, if those were fewer. */
    private static final int FEW_MESSAGES = 100;

    private static final int MOST_QUESTIONS = 8;
    private static final Pattern MEMO =
            Pattern.compile("(?:end=(\\d{1,15}) )?got=(\\d{1,10})@(\\d{1,18}) from=(\\d{1,18})(?: (.+))?");

    private final FixLogon logon;
    private final ExchangeSession session;
    private final MemoCache memos;
    private final KeptMessages kept;
    private final FixServices services;
    private final BiConsumer<String, String> onLoss;
    private final long clockErrorMs;
    private final Deque<Question> questions = new ArrayDeque<>();

    // What the memo has.
    private SessionSchedule schedule;
    private long endMs;
    private long confirmedNumber;
    private long confirmedPosition;

    private boolean restarts;
    private boolean isUnsaved;
    private boolean hasReset;
    private long askedNs = System.nanoTime() - ASK_NS;

    /** A TestRequest, with its place once it has one. */
    private static final class Question {
        private FixBody message;
        private String answer;
        private long number;
        private long position;
    }

    /** {@code onLoss} receives the headline and the text of a News(35=B) message when reports may be missing. */
    SessionPeriod(
            FixServices services,
            FixLogon logon,
            ExchangeSession session,
            MemoCache memos,
            KeptMessages kept,
            BiConsumer<String, String> onLoss) {
        this.onLoss = onLoss;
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
        // Without a confirmation, the client may lack every report since the numbers began.
        confirmedPosition = kept.firstPosition();
        Matcher stored = MEMO.matcher(text);
        if (!stored.matches()) {
            return;
        }
        if (stored.group(5) != null) {
            endMs = Long.parseLong(stored.group(1));
            schedule = SessionSchedule.parse(stored.group(5));
        }
        // A gateway of 0.5.0 resets a session without a schedule, and leaves its memo as it is.
        if (Long.parseLong(stored.group(2)) < kept.next()) {
            confirmedNumber = Long.parseLong(stored.group(2));
            confirmedPosition = Long.parseLong(stored.group(3));
            kept.carryFrom(Long.parseLong(stored.group(4)));
        }
    }

    private String memo(long number, long firstPosition) {
        String confirmed = "got=" + number + "@" + confirmedPosition + " from=" + firstPosition;
        return schedule == null ? confirmed : "end=" + endMs + " " + confirmed + " " + schedule;
    }

    /** Whether the session has a schedule, or has reset its numbers on this connection. */
    boolean expectsResets() {
        return schedule != null || hasReset;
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
        if (!memos.isAvailable()) {
            return restartWithoutCarrying();
        }
        long clientSeq = memos.write(0, memo(1, confirmedPosition), kept.firstMessageAfter(confirmedNumber));
        if (clientSeq > 0) {
            hasReset = true;
            confirmedNumber = 1;
            kept.carryFrom(confirmedPosition);
            isUnsaved = false;
            questions.clear();
        }
        return clientSeq;
    }

    private long restartWithoutCarrying() {
        long clientSeq = session.note(1, true, ExchangeSession.ABSENT, new byte[0]);
        if (clientSeq > 0 && kept.firstMessageAfter(0) < kept.next()) {
            onLoss.accept(
                    "Reports may be missing",
                    "Reports from before the reset may be missing: carrying them over needs version 4 of the rules.");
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
        boolean isDue = nowNs - askedNs >= (questions.isEmpty() && expectsResets() ? ASK_NS : ASK_AGAIN_NS)
                && memos.isAvailable()
                && (kept.lastMessage() > confirmedNumber || kept.next() - confirmedNumber > MOST_UNCONFIRMED);
        if (isDue && !sender.test(List.of(ask()))) {
            questions.removeLast();
            return false;
        }
        return isDue;
    }

    /**
     * Puts a TestRequest before a Logout, if the client may have something to confirm. A client without heartbeats is
     * asked only if its numbers are reset. {@code isIdle} states that no request waits for its response.
     */
    List<FixBody> askBefore(List<FixBody> logout, boolean isIdle) {
        boolean isAsked = schedule != null
                || memos.isAvailable()
                        && (hasReset || logon.hasHeartbeats())
                        && (!isIdle || kept.lastMessage() > confirmedNumber);
        return isAsked ? Stream.concat(Stream.of(ask()), logout.stream()).toList() : logout;
    }

    private FixBody ask() {
        askedNs = System.nanoTime();
        String id = "confirm-" + Long.toUnsignedString(askedNs, Character.MAX_RADIX);
        Question question = new Question();
        question.message = new FixBody(MsgType.TEST_REQUEST).add(TestReqID.FIELD, id);
        question.answer = FixBody.SOH + Integer.toString(TestReqID.FIELD) + "=" + id + FixBody.SOH;
        questions.add(question);
        if (questions.size() > MOST_QUESTIONS) {
            questions.remove();
        }
        return question.message;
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
