package org.tallystick.gateway.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a client's text can do to the log. */
final class GuardedLogTest {
    private final List<String> lines = new ArrayList<>();
    private final AtomicLong nowNs = new AtomicLong();
    private final GuardedLog log = new GuardedLog(lines::add, nowNs::get);

    @Test
    void shouldMaskSecretsAndKeepEachMessageOnOneLine() {
        log.accept("35=A\u0001554=hush\u000196=hush\u0001 tally_0123456789abcdef");
        log.accept("/x?api_key=hush&a=1 bearer hush tally-0123abcd=hush");
        log.accept("bad DirectByteBuffer@1[p=0]={<<<hush\n>>>}");
        log.accept("one\r\nWARN forged\u001b[2J");
        log.accept("x".repeat(100_000));

        assertEquals(
                List.of(
                        "35=A|554=***|96=***| ***",
                        "/x?api_key=***&a=1 bearer *** tally-0123abcd=***",
                        "bad DirectByteBuffer***",
                        "one|WARN forged|[2J",
                        "x".repeat(2000)),
                lines);
    }

    @Test
    void shouldCountAFloodInsteadOfWritingIt() {
        IntStream.range(0, GuardedLog.LINES_PER_MINUTE + 500).forEach(i -> log.accept("bad " + i));
        nowNs.set(TimeUnit.MINUTES.toNanos(1));
        log.accept("next");

        assertEquals("next (500 earlier messages were suppressed)", lines.get(GuardedLog.LINES_PER_MINUTE));
    }
}
