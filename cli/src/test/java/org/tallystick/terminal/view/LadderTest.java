package org.tallystick.terminal.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.utils.AttributedString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.Inbox;

final class LadderTest {
    private static final Tradable ABC =
            new Tradable(1, "ABC", "", InstrumentKind.SPOT, 2, 0, 1, 1, 1, Long.MAX_VALUE, TradingPhase.CONTINUOUS, 0);
    private static final AttributedString STATUS = new AttributedString("live");

    private static BookPicture book(int levels, long price, long quantity, long indicated) {
        BigInteger size = BigInteger.valueOf(quantity);
        LongFunction<List<BookPicture.Rung>> side = step -> IntStream.rangeClosed(1, levels)
                .mapToObj(i -> new BookPicture.Rung(price + step * i, size, 1, size, i == 1 ? List.of(7L) : List.of()))
                .toList();
        return new BookPicture(
                ABC,
                TradingPhase.CONTINUOUS,
                price,
                size,
                new Inbox.Indication(price, indicated, -indicated),
                side.apply(-1),
                side.apply(1),
                Collections.nCopies(30, new BookPicture.Print(1, 0, price, quantity, AggressorSide.BUY, true, false)),
                List.of(9L),
                null,
                null,
                null,
                null,
                null);
    }

    private static String secondLine(long nowNs, long seconds, long latestSeconds) {
        BookPicture empty = book(0, 10_00, 1, 0);
        NextPhase next = new NextPhase(
                TradingPhase.CONTINUOUS, seconds * 1_000_000_000, latestSeconds * 1_000_000_000, PhaseReason.SCHEDULE);
        BookPicture book = new BookPicture(
                ABC,
                TradingPhase.VOLATILITY_AUCTION,
                10_00,
                BigInteger.ONE,
                empty.indicative(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new BookPicture.Range(9_50, 10_50),
                null,
                next,
                null,
                null);
        return new Ladder(book, nowNs, 80, false).screen(24, 100, STATUS).get(1).toString();
    }

    private static List<String> screen(BookPicture book, int width, int height) {
        return new Ladder(book, 0, width, false)
                .screen(height, 100, STATUS).stream().map(Object::toString).toList();
    }

    @Test
    void shouldFitEveryTerminal() {
        for (BookPicture book :
                List.of(book(0, 100, 1, 0), book(30, 10_05, 100, 123_456_789), book(3, 1L << 62, Long.MAX_VALUE, 5))) {
            for (int width : new int[] {1, 20, 60, 77, 80, 200}) {
                for (int height : new int[] {1, 5, 24, 25}) {
                    List<String> lines = screen(book, width, height);
                    assertTrue(
                            lines.size() <= height && lines.stream().allMatch(line -> line.length() <= width),
                            lines::toString);
                }
            }
        }
    }

    @Test
    void shouldCountDownToTheNextPhase() {
        assertEquals("continuous in 0:42  bands 9.50 to 10.50", secondLine(1, 42, 42));
        assertEquals("continuous in 59:59 to 2d 0:00:01  bands 9.50 to 10.50", secondLine(0, 3_599, 172_801));
        assertEquals("continuous within 0:29  bands 9.50 to 10.50", secondLine(2_000_000_000, 1, 31));
    }

    @Test
    void shouldKeepTheSpreadInItsRow() {
        assertTrue(screen(book(1, 10_05, 100, 0), 80, 24).get(11).startsWith("--- spread 0.02 -"));
        assertTrue(screen(book(30, 10_05, 100, 0), 80, 24).get(11).startsWith("--- spread 0.02 -"));
        assertTrue(screen(book(2, 10_05, 100, 40), 80, 24)
                .get(11)
                .startsWith("--- indicative 40 at 10.05, 40 more to sell"));
    }

    @Test
    void shouldPutTheTradesBelowWideNumbers() {
        assertTrue(screen(book(3, 60_000_00, 123_456_789_012L, 0), 80, 24)
                .contains("00:00:00  123456789012  60000.00 B*"));
    }

    @Test
    @Tag("process")
    void shouldRedrawChangedRowsAndRestoreTheTerminal() throws IOException {
        StringWriter out = new StringWriter();
        try (Terminal terminal = new DumbTerminal(new ByteArrayInputStream(new byte[0]), new ByteArrayOutputStream());
                LiveScreen screen = new LiveScreen(terminal, new PrintWriter(out), () -> out.write("Ctrl-C"))) {
            screen.begin();
            screen.draw(List.of("same", "old"));
            screen.begin();
            screen.draw(List.of("same", "new"));
            terminal.raise(Terminal.Signal.WINCH);
            screen.begin();
            screen.draw(List.of("same"));
            terminal.raise(Terminal.Signal.INT);
        }
        assertEquals(
                " ?1049h ?25l 2J 1;1H Ksame 2;1H Kold 2;1H Knew 2J 1;1H KsameCtrl-C ?25h ?1049l",
                out.toString().replace("\u001b[", " "));
    }
}
