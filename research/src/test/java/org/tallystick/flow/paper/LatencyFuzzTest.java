package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.testing.Fuzzing;

/** Any bytes as a latency file. {@code scripts/fuzz.sh} searches on. */
class LatencyFuzzTest {
    static Stream<byte[]> samples() {
        return Stream.of(
                        "time,feed_ms,entry_us,response_ns\n2026-01-05 09:00,0.25,300,41000\n2026-01-05 09:30,1.5,0,7\n",
                        "time_ns;entry_ms;note\r\n1767603600000000000;0,5;x\r\n")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("samples")
    @FuzzTest
    void shouldReadOrRejectAnyLatencyFile(byte[] bytes) throws IOException {
        Path file = Fuzzing.file("latency.csv", bytes);
        try {
            assertTrue(Latency.read(file, warning -> {}).delayNs(Latency.Leg.ENTRY, Long.MAX_VALUE) >= 0);
        } catch (FlowFormatException e) {
            Fuzzing.assertNamesCause(e, file);
        }
    }

    @Test
    void shouldReadOrRejectMutatedSamples() {
        Fuzzing.mutate(300, samples(), this::shouldReadOrRejectAnyLatencyFile);
    }
}
