package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.testing.ShanghaiDay;

/** The recorded day of 600519, 2023-02-07, as far as reading goes. */
final class ShanghaiDayTest {
    @Test
    @Tag("slow")
    void shouldReadEveryRowOfTheDay() throws IOException {
        final Instruments instruments = InstrumentsFile.read(ShanghaiDay.file("instruments.csv"));
        final Map<FlowAction, Integer> actions = new EnumMap<>(FlowAction.class);
        final FlowRow row = new FlowRow();
        long notNumbers = 0;
        try (FlowReader reader = FlowReader.open(ShanghaiDay.file("flow.csv.gz"), instruments)) {
            while (reader.read(row)) {
                actions.merge(row.action, 1, Integer::sum);
                notNumbers +=
                        row.action == FlowAction.NEW && (!FlowRow.isNumber(row.price) || !FlowRow.isNumber(row.qty))
                                ? 1
                                : 0;
            }
            assertEquals(44_278 + 14_152 + 4 + 2, reader.rowsRead());
        }
        assertEquals(
                Map.of(
                        FlowAction.NEW, 44_278,
                        FlowAction.CANCEL, 14_152,
                        FlowAction.PHASE, 4,
                        FlowAction.UNCROSS, 2),
                actions);
        assertEquals(0, notNumbers);
        assertEquals(1_675_753_200_500_000_000L, row.timeNs);
    }
}
