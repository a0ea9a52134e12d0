package org.tallystick.codecs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times that a user writes. */
class EngineTimeTest {
    @ParameterizedTest
    @CsvSource({
        "2023-02-07T02:30:00Z, 1675737000000000000",
        "2023-02-07T02:30Z, 1675737000000000000",
        "2023-02-07T10:30:00+08:00, 1675737000000000000",
        "2023-02-07T10:30:00+08:00[Asia/Shanghai], 1675737000000000000",
        "2023-02-07T02:30:00.000000001Z, 1675737000000000001",
        "1969-12-31T23:59:59.999999999Z, -1",
    })
    void shouldReadATimeWithAZone(String text, long expectedNs) {
        assertEquals(expectedNs, EngineTime.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10:30",
                "yesterday",
                "",
                "2023-02-07",
                "2023-02-07T10:30:00",
                "2023-02-30T10:30:00Z",
                "2023-02-07 10:30:00Z"
            })
    void shouldRefuseWhatIsNoTimeWithAZone(String text) {
        assertEquals(
                "'" + text + "' has no zone, or is not a time: expected ISO-8601, like 2023-02-07T02:30:00Z or"
                        + " 2023-02-07T10:30:00+08:00",
                refusal(text));
    }

    @Test
    void shouldRefuseATimeThatNoExchangeHas() {
        assertTrue(refusal("2500-01-01T00:00:00Z").contains("is outside the years 1678 to 2261"));
    }

    @ParameterizedTest
    @CsvSource({
        "1675737000000000000, 2023-02-07T02:30:00Z",
        "1675736999910000000, 2023-02-07T02:29:59.910Z",
        "-1, 1969-12-31T23:59:59.999999999Z",
    })
    void shouldSayATimeInUtc(long timeNs, String expected) {
        assertEquals(expected, EngineTime.text(timeNs));
        assertEquals(timeNs, EngineTime.parse(expected));
    }

    private static String refusal(String text) {
        return assertThrows(IllegalArgumentException.class, () -> EngineTime.parse(text))
                .getMessage();
    }
}
