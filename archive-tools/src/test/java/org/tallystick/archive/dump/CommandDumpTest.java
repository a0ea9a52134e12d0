package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.dump.DumpedDay.words;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.testing.Seeded;

final class CommandDumpTest {
    private static final int ENTRY_SCHEMA = 710;

    private final DumpedDay day = new DumpedDay(ClockMode.LOG);
    private final long before = day.scenario.lastEvent();
    private final long beforePosition = day.scenario.logPosition();

    private List<String> said(DumpFilter filter) {
        return words(day.commands(DumpFormat.TEXT, filter));
    }

    @Test
    void shouldSayWhatEachCommandLedTo() {
        day.trade();
        day.trader.cancel(DumpedDay.FUND, 99, Long.MIN_VALUE, DumpedDay.ABC);
        day.scenario.timer(1).newTerm(2).disconnect(day.trader.connection());

        assertEquals(
                List.of(
                        "main#8 NEW ABC B 100 @ 10.00 LIMIT DAY cl=11(house) events=" + (before + 1),
                        "desk#1 NEW ABC S 50 @ 10.03 LIMIT DAY cl=21(fund) events=" + (before + 2)
                                + " rejected=PRICE_OFF_TICK",
                        "desk#2 NEW ABC S 40 @ 10.00 LIMIT DAY cl=22(fund) events=" + (before + 3) + ".."
                                + (before + 4),
                        "desk#3 NEW XYZ S 1.500 @ 7 LIMIT DAY cl=23(fund) events=" + (before + 5),
                        "desk#4 CANCEL ABC cl=99(fund) events=" + (before + 6) + " rejected=UNKNOWN_ORDER",
                        "TIMER",
                        "TERM #1 leader=2",
                        "connection:3 CLOSED events=" + (before + 7)),
                said(new DumpFilter().fromPosition(beforePosition + 1)));
    }

    @Test
    void shouldKnowNamesAndOutcomesWhereverItBegins() {
        day.trade();
        List<String> whole = day.commands(DumpFormat.JSONL, new DumpFilter());

        for (int i = 0; i < whole.size(); i++) {
            long position = Long.parseLong(whole.get(i).replaceAll("\\{\"logPosition\":(\\d+),.*", "$1"));
            assertEquals(
                    whole.subList(i, whole.size()),
                    day.commands(DumpFormat.JSONL, new DumpFilter().fromPosition(position)));
            assertEquals(
                    whole.subList(0, i + 1), day.commands(DumpFormat.JSONL, new DumpFilter().toPosition(position)));
        }
        assertEquals(
                whole.subList(whole.size() - 2, whole.size()),
                day.commands(DumpFormat.JSONL, new DumpFilter().fromSeq(before + 4)));
        assertEquals(
                whole.subList(0, whole.size() - 1), day.commands(DumpFormat.JSONL, new DumpFilter().toSeq(before + 3)));
    }

    @Test
    void shouldFindCommandsByWhoAndWhat() {
        day.trade();
        day.trader.nextClientSeq(1).limit(DumpedDay.FUND, 50, DumpedDay.ABC, Side.BUY, 900, 1);
        day.operator.limit(DumpedDay.HOUSE, 12, DumpedDay.ABC, Side.BUY, 800, 1);

        assertEquals(2, said(new DumpFilter().order("1")).size(), "the order's own command, and the one that hit it");
        assertEquals(1, said(new DumpFilter().clOrdId(22)).size());
        assertEquals(1, said(new DumpFilter().symbol("XYZ").topic("orders")).size());
        assertEquals(1, said(new DumpFilter().rejectReason("PRICE_OFF_TICK")).size());
        assertEquals(
                4, said(new DumpFilter().participant("BETA").topic("orders")).size());
        assertEquals(
                4, said(new DumpFilter().session("desk").type("NewOrderSingle")).size());
        assertEquals(List.of("connection:1 OPENED principal=OPS"), said(new DumpFilter().limit(1)));
        assertEquals(3, said(new DumpFilter().type("connection_opened")).size());
        assertEquals(
                List.of("desk#1 NEW ABC B 1 @ 9.00 LIMIT DAY cl=50(fund)"),
                said(new DumpFilter().clOrdId(50)),
                "a duplicate led to nothing");
    }

    @Test
    void shouldGiveTheTimeOfTheEngineNotOfTheLog() {
        DumpedDay flow = new DumpedDay(ClockMode.FLOW);
        flow.trader.time(flow.scenario.timeNs() + 3_600_000_000_000L);
        flow.trade();

        String last =
                flow.commands(DumpFormat.TEXT, new DumpFilter().clOrdId(23)).get(0);
        String first =
                flow.commands(DumpFormat.TEXT, new DumpFilter().clOrdId(11)).get(0);

        assertTrue(first.startsWith("2024-03-01T09:00:00."), first);
        assertTrue(last.startsWith("2024-03-01T10:00:00."), last);
        assertEquals(
                3,
                flow.commands(DumpFormat.TEXT, new DumpFilter().fromTime("2024-03-01T10:00:00Z"))
                        .size());
    }

    @Test
    void shouldShowRefusedBytesAndNoToken() {
        byte[] order = SampleRows.of(WireSchema.orderEntry().message(20), ENTRY_SCHEMA);
        byte[] cut = java.util.Arrays.copyOf(order, order.length - 1);
        day.scenario.raw(3, cut);
        day.scenario.raw(3, (byte) 1, (byte) 2, (byte) 3);
        day.scenario.raw(3);

        List<String> lines = said(new DumpFilter().fromPosition(beforePosition + 1));

        assertTrue(
                lines.get(0)
                        .startsWith("connection:3 REFUSED TOO_SHORT NewOrderSingle length=" + cut.length + " bytes="
                                + "58001400c6020000" + "*".repeat(32)),
                lines.get(0));
        assertTrue(lines.get(0).endsWith(" events=" + (before + 1) + " rejected=TOO_SHORT"), lines.get(0));
        assertTrue(lines.get(1).startsWith("connection:3 REFUSED TOO_SHORT length=3 bytes=010203 "), lines.get(1));
        assertTrue(lines.get(2).startsWith("connection:3 REFUSED TOO_SHORT length=0 bytes= "), lines.get(2));
        assertEquals(3, said(new DumpFilter().rejectReason("too_short")).size());
    }

    /** Whatever a client sends, there is one row for it, and no secret in it. */
    @ParameterizedTest
    @EnumSource(DumpFormat.class)
    void shouldBearHostileBytes(DumpFormat format) {
        long seed = Seeded.seed(1);
        Random random = new Random(seed);
        List<WireMessage> messages = WireSchema.orderEntry().messages();
        int rows = 20_000;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (RowOutput output = RowOutput.to(new PrintStream(bytes))) {
            CommandRowWriter writer = CommandRowWriter.of(
                    format,
                    new CommandRowWriter.Wanted(new DumpFilter(), new Names(), null, Long.MIN_VALUE, Long.MAX_VALUE));
            LogEntry entry = new LogEntry();
            writer.begin(output);
            for (int i = 0; i < rows; i++) {
                byte[] message = SampleRows.of(messages.get(random.nextInt(messages.size())), ENTRY_SCHEMA);
                for (int changes = random.nextInt(4); changes > 0; changes--) {
                    message[random.nextInt(message.length)] = (byte) random.nextInt(256);
                }
                int length = random.nextInt(8) == 0 ? random.nextInt(message.length + 1) : message.length;
                byte[] padded = new byte[length + random.nextInt(8) / 7 * random.nextInt(600)];
                System.arraycopy(message, 0, padded, 0, length);
                entry.set(LogEntry.Kind.MESSAGE, i, i, i);
                entry.bytes().wrap(padded);
                writer.take(entry);
            }
            assertEquals(rows, output.rows(), () -> "seed " + seed);
        }
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(rows + (format == DumpFormat.CSV ? 1 : 0), text.lines().count(), () -> "seed " + seed);
        assertFalse(text.contains("cdab8967452301"), () -> "seed " + seed);
        assertFalse(text.contains(Long.toString(SampleRows.TOKEN)), () -> "seed " + seed);
    }
}
