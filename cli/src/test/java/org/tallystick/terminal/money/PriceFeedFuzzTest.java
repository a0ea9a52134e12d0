package org.tallystick.terminal.money;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.flow.NumberForm;
import org.tallystick.testing.Fuzzing;

/** Any bytes as a price feed. {@code scripts/fuzz.sh} searches on. */
class PriceFeedFuzzTest {
    static Stream<byte[]> samples() {
        return Stream.of(
                        "Price list;;\nDate;2026\nsymbol;price;note\r\nA;64.100,5;x\r\nB;\"1,5\";\r\n",
                        "# ticks\nA,1.5\n700,2e1\nB 3,25\nC\t1,234.5\n",
                        "date,time,price\n1/2/30,1:30:00.5 PM +01:00,7\n20300201,133000,8\n,1.9e12,9\n",
                        "sep=;\nprice\n64100,5\n64.200")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    /** The length chooses between file and pipe, and the stated decimal mark. */
    @MethodSource("samples")
    @FuzzTest
    void shouldReadOrRefuseAnyLine(byte[] bytes) throws IOException, InterruptedException {
        AtomicLong last = new AtomicLong();
        TimeColumns times = new TimeColumns(null, new PriceTimes(InstantSource.system(), List.of(ZoneOffset.UTC)));
        PriceTable table = new PriceTable(bytes.length % 2 == 0, NumberForm.values()[bytes.length % 3], times, line -> {
            assertTrue(line.number() > last.getAndSet(line.number()));
            if (line.price() == null && line.kind() != PriceLine.Kind.HEADER) {
                Fuzzing.assertNamesCause(line.problem());
            }
        });
        try {
            table.read(new ByteArrayInputStream(bytes));
        } catch (CharConversionException e) {
            Fuzzing.assertNamesCause(e.getMessage());
        }
    }

    @Test
    void shouldReadOrRefuseMutatedSamples() {
        Fuzzing.mutate(500, samples(), this::shouldReadOrRefuseAnyLine);
    }
}
