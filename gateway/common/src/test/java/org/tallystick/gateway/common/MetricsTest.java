package org.tallystick.gateway.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.tallystick.metrics.Metrics;

/** The text that scripts and Prometheus read. */
final class MetricsTest {
    @Test
    void shouldWritePlainNumbersAndDeclareEmptyMetrics() {
        String page = new Metrics("x")
                .add("a_total", "A.", 123_456_789_000L, "session", "q\" 1")
                .add("b", "B.", 0)
                .addEach("c_total", "C.", List.<String>of(), String::length, List::of)
                .text();

        assertEquals(
                List.of(
                        "# TYPE tallystick_x_a_total counter",
                        "tallystick_x_a_total{session=\"q\\\" 1\"} 123456789000",
                        "# TYPE tallystick_x_b gauge",
                        "tallystick_x_b 0",
                        "# TYPE tallystick_x_c_total counter"),
                page.lines().filter(line -> !line.startsWith("# HELP")).toList());
    }

    @Test
    void shouldGiveTheAgeOfTheLastEventAsTheLag() {
        StreamLag lag = new StreamLag(Clock.fixed(Instant.ofEpochSecond(100), ZoneOffset.UTC));
        Metrics metrics = new Metrics("x");
        lag.advance(7, TimeUnit.MILLISECONDS.toNanos(57_500));
        lag.addTo(metrics);

        assertEquals(
                List.of("tallystick_x_event_sequence 7", "tallystick_x_lag_seconds 42.5"),
                metrics.text().lines().filter(line -> !line.startsWith("#")).toList());
    }
}
