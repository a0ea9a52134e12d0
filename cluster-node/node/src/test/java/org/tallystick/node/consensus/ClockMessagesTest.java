package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.node.storage.LogTime;

final class ClockMessagesTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private long ticks = TimeUnit.DAYS.toNanos(100);
    private UnsafeBuffer sent;
    private final MemberClocks clocks = clocks(0);
    private final ClockMessages own = messages(0, clocks);

    @Test
    void shouldCountOnlyAnswersToItsOwnLatestQuestions() {
        receive(answerTo(messages(0, clocks(0)), HOUR_NS));
        assertNull(clocks.peer(1), "an answer to another process");

        UnsafeBuffer old = answerTo(own, HOUR_NS);
        receive(new UnsafeBuffer(old, 0, old.capacity() - 1));
        assertNull(clocks.peer(1), "an answer that is cut off");
        receive(old);
        assertEquals(HOUR_NS, clocks.peer(1).offsetNs());

        ticks += SECOND_NS;
        receive(answerTo(own, 0));
        receive(old);
        assertEquals(0, clocks.peer(1).offsetNs());
    }

    @Test
    void shouldNotTakeADelayForAnOffsetNorRepetitionForLife() {
        UnsafeBuffer late = answerTo(own, 0);
        ticks += 4 * SECOND_NS;
        receive(late);
        assertEquals(0, clocks.peer(1).offsetNs());

        ticks += 4 * SECOND_NS;
        receive(late);
        assertNull(clocks.peer(1));
    }

    private MemberClocks clocks(long errorNs) {
        return new MemberClocks(
                ClockRule.DEFAULT, new SteadyClock(() -> ticks + errorNs, () -> ticks), 3, LogTime.EMPTY);
    }

    private ClockMessages messages(int id, MemberClocks known) {
        return new ClockMessages(id, 3, known, (to, message) -> {
            sent = new UnsafeBuffer(message.byteArray().clone());
            return true;
        });
    }

    private UnsafeBuffer answerTo(ClockMessages asker, long errorNs) {
        asker.ask(1);
        messages(1, clocks(errorNs)).onMessage(ClockMessages.QUESTION, sent, 0, sent.capacity());
        return sent;
    }

    private void receive(UnsafeBuffer answer) {
        own.onMessage(ClockMessages.ANSWER, answer, 0, answer.capacity());
    }
}
