package org.tallystick.node.counters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.util.EnumMap;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Polling;

/** A reason has a counter once it has occurred. */
class RejectCountersTest {
    private static final int MEMBER = 3;

    private MediaDriver driver;
    private Aeron aeron;

    @BeforeEach
    void launch() {
        driver = MediaDriver.launchEmbedded(
                new MediaDriver.Context().threadingMode(ThreadingMode.INVOKER).dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void shouldCountTheReasonsThatOccurred() {
        Map<RejectReason, Long> rejects = new EnumMap<>(RejectReason.class);
        RejectCounters counters = new RejectCounters(aeron, MEMBER);

        counters.publish(reason -> rejects.getOrDefault(reason, 0L));
        assertEquals(Map.of(), read());

        rejects.put(RejectReason.BAD_TOKEN, 2L);
        rejects.put(RejectReason.PRICE_OFF_TICK, 5L);
        Map<Integer, Long> expected =
                Map.of((int) RejectReason.BAD_TOKEN.value(), 2L, (int) RejectReason.PRICE_OFF_TICK.value(), 5L);
        Polling.await(() -> "saw " + read(), () -> expected.equals(read()), () -> {
            counters.publish(reason -> rejects.getOrDefault(reason, 0L));
            driver.sharedAgentInvoker().invoke();
            aeron.conductorAgentInvoker().invoke();
        });

        rejects.put(RejectReason.BAD_TOKEN, 3L);
        counters.publish(reason -> rejects.getOrDefault(reason, 0L));
        assertEquals(3L, read().get((int) RejectReason.BAD_TOKEN.value()));
    }

    private Map<Integer, Long> read() {
        return CounterValues.read(aeron.countersReader(), MEMBER).rejects();
    }
}
