package org.tallystick.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.EngineTime;

class ApiTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8.8e-06     | 0.0000088
            8.8E-7      | 0.00000088
            -1.5E+2     | -150
            1e 3        | 1000
            1.50e1      | 15.0
            1e101       | 1e101
            1e-99999999 | 1e-99999999
            e5          | e5
            """)
    void shouldWriteOutAnExponentWithinItsBound(String text, String plain) {
        assertEquals(plain, ApiText.number(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2024-01-31T12:00:00Z                       | 12:00:00.000000000
            2024-01-31                                 | 00:00:00.000000000
            20240131                                   | 00:00:00.000000000
            2024-01-31 12:00                           | 12:00:00.000000000
            2024-01-31 12:00:00.123456789              | 12:00:00.123456789
            2024-01-31 12:00:00.500000+00:00           | 12:00:00.500000000
            2024-01-31 13:00:00 01:00                  | 12:00:00.000000000
            2024-01-31 07:00:00 -0500                  | 12:00:00.000000000
            2024-01-31 20:00:00+08                     | 12:00:00.000000000
            2024-01-31 12:00:00 UTC                    | 12:00:00.000000000
            2024-01-31T13:00:00+01:00[Europe/Berlin]   | 12:00:00.000000000
            1706702400                                 | 12:00:00.000000000
            1706702400.25                              | 12:00:00.250000000
            1.7067024e9                                | 12:00:00.000000000
            1706702400123                              | 12:00:00.123000000
            1706702400123456                           | 12:00:00.123456000
            1706702400123456789                        | 12:00:00.123456789
            """)
    void shouldReadEachFormOfATimeAndWriteOne(String text, String clock) {
        long timeNs = ApiText.timeNs("from", text);

        assertEquals(EngineTime.parse("2024-01-31T" + clock + "Z"), timeNs);
        assertEquals("2024-01-31T" + clock.replaceFirst("000$", "") + "Z", ApiText.time(timeNs));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "today",
                "2024",
                "2024-02-30",
                "20241301",
                "01/02/2024",
                "2024-01-31 25:00",
                "2024-01-31 12:00+19:00",
                "9999-01-01",
                "99999999999",
                "9999999999999999999",
                "1e999",
                "-5"
            })
    void shouldRefuseWhatIsNoTimeOrHasTwoReadings(String text) {
        assertEquals(
                "from",
                assertThrows(ApiException.class, () -> ApiText.timeNs("from", text))
                        .body()
                        .get("field")
                        .asText());
    }
}
