package org.tallystick.terminal.view;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.terminal.desk.Wording;

/** Draws a book: asks above the spread and bids below it, with the trades beside them or, without room there, below. */
final class Ladder {
    private static final AttributedStyle BID = AttributedStyle.DEFAULT.foreground(AttributedStyle.GREEN);
    private static final AttributedStyle ASK = AttributedStyle.DEFAULT.foreground(AttributedStyle.RED);
    private static final int LEAST_BAR = 6;
    private static final int MOST_BAR = 40;
    private static final int GAP = 2;
    private static final int TRADES_BELOW = 3;
    private static final int MOST_IDS = 8;

    /** Padded, so that the columns of ordinary books stay where they are. */
    private static final String OWN = "yours       ";

    private static final String TIME = "trades  ";

    private final BookPicture book;
    private final Tradable instrument;
    private final int width;
    private final String block;
    private final String protection;
    private final List<String> table;
    private final List<AttributedString> trades = new ArrayList<>();
    private final int tableWidth;
    private final int barWidth;
    private final boolean areTradesBeside;
    private final double greatest;

    /** The time is the exchange's, from which the next phase is counted. */
    Ladder(BookPicture book, long nowNs, int width, boolean isUnicode) {
        this.book = book;
        this.instrument = book.instrument();
        this.width = width;
        protection = protection(nowNs);
        block = isUnicode ? "\u2587" : "#";
        TextTable levels = new TextTable("", "  price", "quantity", "orders", OWN);
        book.asks().forEach(level -> row(levels, "ask", level));
        book.bids().forEach(level -> row(levels, "bid", level));
        table = levels.lines(OWN);
        tableWidth = table.stream()
                .mapToInt(String::length)
                .reduce(table.get(0).indexOf(OWN.strip()) + OWN.length(), Math::max);
        drawTrades();
        int room = width - tableWidth - 1;
        int tradesWidth =
                GAP + trades.stream().mapToInt(AttributedString::length).max().orElse(0);
        areTradesBeside = room - tradesWidth >= LEAST_BAR;
        barWidth = Math.max(0, Math.min(MOST_BAR, areTradesBeside ? room - tradesWidth : room));
        greatest = Stream.concat(book.asks().stream(), book.bids().stream())
                .mapToDouble(level -> level.quantity().doubleValue())
                .max()
                .orElse(1);
    }

    private void row(TextTable levels, String side, BookPicture.Rung level) {
        List<Long> ids = level.ownOrders();
        String own = ids.isEmpty()
                ? ""
                : "*" + book.quantityText(level.own()) + " "
                        + (ids.size() == 1 ? OrderNumber.text(ids.get(0)) : "in " + ids.size());
        levels.row(
                side,
                instrument.priceText(level.price()),
                book.quantityText(level.quantity()),
                Integer.toString(level.orders()),
                own);
    }

    private void drawTrades() {
        TextTable rows = new TextTable(TIME, " qty", "price");
        book.trades()
                .forEach(trade -> rows.row(
                        Wording.clock(trade.timeNs()),
                        instrument.quantityText(trade.quantity()),
                        instrument.priceText(trade.price())));
        List<String> lines = rows.lines(TIME);
        trades.add(new AttributedString(lines.get(0) + "   "));
        for (BookPicture.Print trade : book.trades()) {
            boolean isBuy = trade.aggressor() == AggressorSide.BUY;
            boolean isAuction = trade.aggressor() == AggressorSide.NONE;
            String kind = isAuction ? " A" : isBuy ? " B" : " S";
            AttributedStyle style = isAuction ? AttributedStyle.DEFAULT : isBuy ? BID : ASK;
            trades.add(new AttributedString(
                    lines.get(trades.size()) + (trade.isBusted() ? " X" : kind) + (trade.isOwn() ? "*" : ""),
                    trade.isBusted() ? AttributedStyle.DEFAULT.crossedOut() : style));
        }
    }

    /** As many lines as it takes. */
    List<AttributedString> page() {
        List<AttributedString> lines = new ArrayList<>();
        Wording.wrapped(title()).forEach(line -> lines.add(new AttributedString(line, AttributedStyle.BOLD)));
        if (!protection.isEmpty()) {
            Wording.wrapped(protection).forEach(line -> lines.add(new AttributedString(line)));
        }
        lines.addAll(body(book.asks().size(), book.bids().size(), trades.size()));
        if (!book.ownOutside().isEmpty()) {
            Wording.wrapped(outside()).forEach(line -> lines.add(new AttributedString(line)));
        }
        return lines;
    }

    /** At most so many lines, none wider than the terminal. The spread keeps its row while levels come and go. */
    List<AttributedString> screen(int height, int depth, AttributedString status) {
        // Title, headings, spread, own orders outside the book, and status.
        int fixed = 5 + (protection.isEmpty() ? 0 : 1) + (areTradesBeside ? 0 : TRADES_BELOW + 2);
        int side = Math.max(1, Math.min(depth, (height - fixed) / 2));
        List<AttributedString> lines = new ArrayList<>();
        lines.add(new AttributedString(title(), AttributedStyle.BOLD));
        if (!protection.isEmpty()) {
            lines.add(new AttributedString(protection));
        }
        lines.addAll(body(side, side, areTradesBeside ? 2 * side + 2 : TRADES_BELOW + 1));
        lines.add(new AttributedString(book.ownOutside().isEmpty() ? "" : outside()));
        return Stream.concat(lines.stream().limit(height - 1L), Stream.of(status))
                .map(this::cut)
                .toList();
    }

    /** Cuts at a blank: half a number would be another number. */
    private AttributedString cut(AttributedString line) {
        return line.length() <= width
                ? line
                : line.subSequence(0, Math.max(0, line.toString().lastIndexOf(' ', width)));
    }

    private String title() {
        return instrument.symbol() + "  " + Phrases.word(book.phase()) + "  last "
                + instrument.priceText(book.lastPrice()) + "  volume " + book.quantityText(book.volume());
    }

    /** Mark, index, the next phase, the bands and the collar; empty without any of them. */
    private String protection(long nowNs) {
        return Stream.of(
                        price("mark", book.mark()),
                        price("index", book.index()),
                        nextPhase(book.next(), nowNs),
                        range("bands", book.bands()),
                        range("collar", book.collar()))
                .filter(Objects::nonNull)
                .collect(Collectors.joining("  "));
    }

    private static String price(String name, BigDecimal price) {
        return price == null ? null : name + " " + price.toPlainString();
    }

    private String range(String name, BookPicture.Range range) {
        return range == null
                ? null
                : name + " " + instrument.priceText(range.lower()) + " to " + instrument.priceText(range.upper());
    }

    private static String nextPhase(NextPhase next, long nowNs) {
        if (next == null) {
            return null;
        }
        String latest = timeUntil(next.latestTimeNs(), nowNs);
        String phase = Phrases.word(next.phase());
        if (next.latestTimeNs() == next.timeNs()) {
            return phase + " in " + latest;
        }
        return phase
                + (next.timeNs() > nowNs ? " in " + timeUntil(next.timeNs(), nowNs) + " to " : " within ")
                + latest;
    }

    /** Rounded up to seconds: {@code 0:42}, {@code 3:05:00}, {@code 2d 15:00:00}. */
    private static String timeUntil(long timeNs, long nowNs) {
        Duration left =
                Duration.ofNanos(Math.max(timeNs, nowNs) - nowNs).plusSeconds(1).minusNanos(1);
        if (left.toHours() == 0) {
            return String.format(Locale.ROOT, "%d:%02d", left.toMinutes(), left.toSecondsPart());
        }
        return (left.toDays() == 0 ? "" : left.toDays() + "d ")
                + String.format(
                        Locale.ROOT, "%d:%02d:%02d", left.toHoursPart(), left.toMinutesPart(), left.toSecondsPart());
    }

    private String outside() {
        return "yours outside the book: "
                + book.ownOutside().stream()
                        .limit(MOST_IDS)
                        .map(OrderNumber::text)
                        .collect(Collectors.joining(" "))
                + (book.ownOutside().size() > MOST_IDS
                        ? " and " + (book.ownOutside().size() - MOST_IDS) + " more"
                        : "");
    }

    private List<AttributedString> body(int askRows, int bidRows, int tradeRows) {
        List<AttributedString> lines = new ArrayList<>();
        lines.add(new AttributedString(table.get(0)));
        for (int i = askRows - 1; i >= 0; i--) {
            lines.add(level(book.asks(), i, 1, ASK));
        }
        lines.add(new AttributedString(middle()));
        for (int i = 0; i < bidRows; i++) {
            lines.add(level(book.bids(), i, 1 + book.asks().size(), BID));
        }
        List<AttributedString> shown =
                book.trades().isEmpty() ? List.of() : trades.subList(0, Math.min(tradeRows, trades.size()));
        int column = areTradesBeside ? tableWidth + 1 + barWidth + GAP : 0;
        int row = areTradesBeside ? 0 : lines.size() + 1;
        for (AttributedString trade : shown) {
            if (row < lines.size() && lines.get(row).length() >= column) {
                // A long indicative price keeps its row.
                row++;
            }
            while (lines.size() <= row) {
                lines.add(AttributedString.EMPTY);
            }
            AttributedString left = lines.get(row);
            lines.set(
                    row++,
                    new AttributedStringBuilder()
                            .append(left)
                            .append(" ".repeat(column - left.length()))
                            .append(trade)
                            .toAttributedString());
        }
        return lines;
    }

    private AttributedString level(List<BookPicture.Rung> side, int index, int firstRow, AttributedStyle style) {
        if (index >= side.size()) {
            return AttributedString.EMPTY;
        }
        BookPicture.Rung level = side.get(index);
        String text = table.get(firstRow + index);
        int bar = (int) Math.ceil(level.quantity().doubleValue() / greatest * barWidth);
        return new AttributedString(
                (text + " ".repeat(tableWidth + 1 - text.length()) + block.repeat(bar)).stripTrailing(),
                level.ownOrders().isEmpty() ? style : style.bold());
    }

    private String middle() {
        BigDecimal spread = book.spread();
        String text;
        if (book.indicative().volume() > 0) {
            text = "indicative " + book.indicative().text(instrument);
        } else if (spread == null) {
            text = book.asks().isEmpty() ? book.bids().isEmpty() ? "no orders" : "no asks" : "no bids";
        } else {
            text = spread.signum() > 0
                    ? "spread " + spread.toPlainString()
                    : spread.signum() == 0 ? "locked" : "crossed";
        }
        String line = "--- " + text + " ";
        return (line + "-".repeat(Math.max(0, Math.min(width, tableWidth + 1 + barWidth) - line.length()))).strip();
    }
}
