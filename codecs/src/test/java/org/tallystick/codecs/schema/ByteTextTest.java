package org.tallystick.codecs.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.Seeded;

final class ByteTextTest {
    private static final DateTimeFormatter NINE_DECIMALS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final ByteText text = new ByteText(4);

    @Test
    void shouldWriteNumbersAsJavaDoes() {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        long[] edges = {0, 9, 10, 99, 100, 101, 999_999_999_999_999_999L, Long.MAX_VALUE, Long.MIN_VALUE, -1, -10};
        for (int i = 0; i < 10_000; i++) {
            long value = i < edges.length ? edges[i] : random.nextLong() >> random.nextInt(64);
            text.clear();
            assertEquals(Long.toString(value), text.number(value).toString(), () -> "seed " + seed);
            int decimals = random.nextInt(19);
            text.clear();
            assertEquals(
                    BigDecimal.valueOf(value, decimals).toPlainString(),
                    text.decimal(value, decimals).toString(),
                    () -> "seed " + seed);
            text.clear();
            assertEquals(String.format("%016x", value), text.hex(value).toString());
        }
    }

    @Test
    void shouldWriteTimesOfAllYearsThereAre() {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        long[] edges = {0, -1, 999_999_999, Long.MAX_VALUE, Long.MIN_VALUE, 951_782_400_000_000_000L};
        for (int i = 0; i < 10_000; i++) {
            long ns = i < edges.length ? edges[i] : random.nextLong();
            Instant instant = Instant.ofEpochSecond(0, ns);
            text.clear();
            assertEquals(NINE_DECIMALS.format(instant), text.time(ns).toString(), () -> "seed " + seed);
        }
    }

    @Test
    void shouldKeepTextInsideItsQuotes() {
        UnsafeBuffer bytes = new UnsafeBuffer("a\"b\\c,\n\u0001\u007f\u00ff".getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                "\"a\\\"b\\\\c,\\u000a\\u0001\\u007f\\u00ff\"",
                text.json(bytes, 0, bytes.capacity()).toString());
        text.clear();
        assertEquals("\"a\"\"b\\c,????\"", text.csv(bytes, 0, bytes.capacity()).toString());
        text.clear();
        assertEquals("\"h\\u00e9 \\u4e2d\"", text.json("h\u00e9 \u4e2d").toString());
        text.clear();
        assertEquals("plain", text.csv("plain").toString());
        text.clear();
        assertEquals("h\u00e9\u4e2d", text.put("h\u00e9\u4e2d").toString());
    }
}
