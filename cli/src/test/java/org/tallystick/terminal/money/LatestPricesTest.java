package org.tallystick.terminal.money;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.NumberForm;

/** Which prices of a feed with times are sent, on a machine in Berlin. */
final class LatestPricesTest {
    private static final String HEADER = "time,symbol,price\n";

    private Instant now = Instant.parse("2030-02-01T13:30:00Z");
    private final List<String> said = new ArrayList<>();
    private final PriceTimes times = new PriceTimes(() -> now, List.of(ZoneOffset.UTC, ZoneId.of("Europe/Berlin")));
    private final LatestPrices latest = new LatestPrices(() -> now, null, said::add);
    private Duration maxPriceAge;
    private Instant acceptedAt;

    private void write(String text) {
        PriceTable table = new PriceTable(false, NumberForm.UNKNOWN, new TimeColumns(null, times), line -> {
            if (line.kind() == PriceLine.Kind.ROW) {
                Optional.ofNullable(line.price() == null ? line.problem() : latest.offer(line.symbol(), line))
                        .ifPresent(said::add);
            }
        });
        try {
            table.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String row(int ageS, int price) {
        return now.minusSeconds(ageS) + ",A," + price + "\n";
    }

    private String sent(boolean isOver) {
        List<String> prices = new ArrayList<>();
        for (LatestPrices.Waiting next = latest.next(isOver); next != null; next = latest.next(isOver)) {
            if (latest.release(next, maxPriceAge, acceptedAt)) {
                prices.add(next.line().price().toPlainString());
                latest.sent(next.symbol(), now);
            }
        }
        latest.report();
        return String.join(" ", prices);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-02-01T13:30:00Z",
                "2030-02-01t13:30:00.000000000000z",
                "2030-02-01T08:30:00-05:00",
                "2030-02-01 22:30+0900",
                "2030-02-01 13:30:00,000+00",
                "2030-02-01T14:30:00+01:00[Europe/Berlin]",
                "2030-02-01 13:30:00 +0000 UTC",
                "2030-02-01 14:30:00 CET",
                "2030-02-01 13:30:00",
                "2030/2/1 14:30",
                "01.02.2030 14:30:00",
                "01/02/2030 13:30",
                "2/1/30, 1:30:00 PM",
                "20300201-13:30:00.000",
                "20300201T133000Z",
                "20300201133000",
                "01-Feb-2030 13:30",
                "February 1, 2030 1:30pm",
                "Fri, 01 Feb 2030 13:30:00 GMT",
                "Fri Feb  1 13:30:00 UTC 2030",
                "Fri Feb  1 13:30:00 2030",
                "Fri Feb 01 2030 14:30:00 GMT+0100 (Central European Time)",
                "13:30:00",
                "1896183000",
                "1896183000.0",
                "1896183000000",
                "1896183000000000",
                "1896183000000000000",
                "1.896183e9",
                "47515.5625"
            })
    void shouldReadTheUsualTimes(String text) {
        now = now.plusSeconds(7);
        assertEquals(now.minusSeconds(7), times.read(text).instant());
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "", "0", "NaT", "2030-02-30T13:30:00Z", "25:00", "13:30 soon", "1.89618E+12"})
    void shouldSendNoPriceWithAnUnreadableTime(String text) {
        write(HEADER + row(0, 100) + text + ",A,92");
        assertEquals("100", sent(true));
        assertTrue(said.get(0).startsWith("'" + text + "' is not a time"), said::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Time (UTC);Symbol;Price\n2030-02-01 13:30;A;100\n2030-02-01 13:29;A;92",
                "symbol,price,next_funding_time,updatedAt\nA,100,1996183000,1896183000\nA,92,1996183001,1896182999",
                "date,time,symbol,price\n2030-02-01,13:29:59,A,100\n2030-01-31,13:30:00,A,92",
                "date,timestamp,symbol,price\n2030-02-01,1896183000,A,100\n2030-02-01,1896182000,A,92",
                "date,symbol,price\n20300201,A,100\n20300131,A,92",
                ",symbol,price\n2030-02-01 13:30,A,100\n2030-02-01 13:29,A,92",
                "ts_ms,price\n1896183000000,100\n1896182999999,92",
                "A,100,1896183000\nA,92,1896182999",
                "2030-02-01T13:30Z 100\n2030-02-01T13:29Z 92",
                HEADER + "13:30:00,A,92\n23:00:00,A,93\n13:29:59,A,100",
                HEADER + "2030-02-01 13:30:00,A,92\n2030-02-01 14:29:59,A,100",
                HEADER + "1,A,92\n2,A,100"
            })
    void shouldFindTheNewestRowInEveryLayout(String text) {
        write(text);
        assertEquals("100", sent(true), said::toString);
        assertEquals(1, said.size(), said::toString);
    }

    @Test
    void shouldKeepEachInstrumentsNewestAndSayWhatItSkipped() {
        write(HEADER + row(86_400, 91) + row(9, 92) + row(20, 7).replace('A', 'B') + row(0, 100) + row(1, 93));
        assertEquals("100 7", sent(true));
        assertEquals(List.of("lines 2 to 6: Skipped 3 prices of A: the input has a newer one."), said);
        write(row(1, 94));
        assertEquals("", sent(true));
    }

    @Test
    void shouldWaitWhileABacklogCatchesUpAndThenFollowADelayedSource() {
        for (int age = 300; age >= 30; age -= 10) {
            write(row(age, age));
            now = now.plusSeconds(1);
            assertEquals("", sent(false));
        }
        now = now.plusSeconds(1);
        assertEquals("30", sent(false));
        write(row(30, 101));
        assertEquals("101", sent(false));
    }

    @Test
    void shouldSkipAPriceThatIsOldOrHasAgedWhileItWaited() {
        maxPriceAge = Duration.ofMinutes(10);
        write(row(601, 92));
        assertEquals("", sent(true));
        maxPriceAge = Duration.ofSeconds(30);
        write(row(0, 93));
        now = now.plusSeconds(31);
        assertEquals("", sent(false));
        maxPriceAge = Duration.ofHours(1);
        acceptedAt = now.minusSeconds(5);
        write(row(300, 94));
        assertEquals("", sent(true));
        assertEquals(List.of("A"), latest.unserved());
        assertTrue(said.toString().matches(".*of 10m.*of 30s.*accepted a newer one.*"), said::toString);
    }

    @Test
    void shouldLetNoFutureTimeBlockThePresent() {
        write(row(-3_600, 92) + row(-30, 93) + row(0, 100));
        assertEquals("100", sent(false));
        assertTrue(said.get(0).contains("in the future"), said::toString);
        for (int age : List.of(-30, 1)) {
            write(row(age, 101));
            assertEquals("101", sent(true));
        }
        write("2030-02-01 13:30,A,92\n2030-02-01 22:30,A,100");
        assertNull(latest.next(true), "in Tokyo, the first row is nine hours old");
    }
}
