package org.tallystick.archive.query;

import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.source.Text;

/** Prints the state of a market for people. */
public record BookText(BookAt at, PrintWriter out) {
    private static final String NONE = "-";
    private static final String INDENT = "  ";

    public static void print(BookAt at, PrintWriter out) {
        BookText text = new BookText(at, out);
        text.place();
        text.instruments();
        at.instruments().stream().filter(BookAt.Book::isWanted).forEach(text::book);
        text.sessions();
        if (at.openOrders() != null) {
            text.openOrders();
        }
        if (!at.money().isEmpty()) {
            Text.print(out, "%nbalances and positions%n");
            at.money().forEach(line -> out.println(INDENT + line));
        }
        out.flush();
    }

    private void place() {
        Text.print(out, "state at %s%n", at.asked());
        if (at.engineTime() == null) {
            out.println("  before the genesis: there is no market yet");
        }
        Text.print(
                out,
                "  engine time %s, log position %,d, event %,d%n",
                Objects.requireNonNullElse(at.engineTime(), "none"),
                at.logPosition(),
                at.eventSeq());
        Text.print(out, "  reached from %s: %,d entries replayed%n", at.start(), at.replayed());
    }

    private void instruments() {
        TextTable rows = new TextTable("instrument", "phase", "last", "bid", "ask", "orders");
        for (BookAt.Book book : at.instruments()) {
            rows.row(
                    book.symbol(),
                    book.phase().name(),
                    Objects.requireNonNullElse(book.lastPrice(), NONE),
                    best(book.bids()),
                    best(book.asks()),
                    Text.count(book.orders()));
        }
        out.println();
        rows.print(out, "", "instrument", "phase");
    }

    private static String best(List<BookAt.Level> side) {
        return side.isEmpty()
                ? NONE
                : side.get(0).quantity() + " @ " + side.get(0).price();
    }

    private void book(BookAt.Book book) {
        int levels = Math.max(book.bids().size(), book.asks().size());
        out.println();
        Text.print(out, "%s: best %d levels of each side%n", book.symbol(), levels);
        TextTable rows = new TextTable("orders", "quantity", "bid", "|", "ask", "quantity", "orders");
        for (int i = 0; i < levels; i++) {
            BookAt.Level bid = i < book.bids().size() ? book.bids().get(i) : null;
            BookAt.Level ask = i < book.asks().size() ? book.asks().get(i) : null;
            rows.row(
                    bid == null ? "" : Text.count(bid.orders()),
                    bid == null ? "" : bid.quantity(),
                    bid == null ? "" : bid.price(),
                    "|",
                    ask == null ? "" : ask.price(),
                    ask == null ? "" : ask.quantity(),
                    ask == null ? "" : Text.count(ask.orders()));
        }
        rows.print(out, INDENT, "|", "ask");
        if (book.ordersOutside() > 0) {
            Text.print(out, "%sorders outside the book: %,d%n", INDENT, book.ordersOutside());
        }
        if (at.wish().withOrders()) {
            Stream.of(book.bids(), book.asks())
                    .flatMap(List::stream)
                    .forEach(level -> level.queue().forEach(order -> print(order)));
            book.outside().forEach(this::print);
        }
    }

    private void print(RestingOrder order) {
        out.println(INDENT + order.symbol() + " " + order + ", session " + order.session());
    }

    private void sessions() {
        TextTable rows =
                new TextTable("session", "attached", "next client", "next report", "cancel on disconnect", "window");
        for (BookAt.Attachment session : at.sessions()) {
            long windowMs = TimeUnit.NANOSECONDS.toMillis(session.cancelWindowNs());
            rows.row(
                    session.session(),
                    session.connectionId() == null ? "no" : "connection " + session.connectionId(),
                    Text.count(session.nextClientSeq()),
                    Text.count(session.nextReportSeq()),
                    session.cancelOnDisconnect().name(),
                    (windowMs == 0 ? NONE : Text.count(windowMs) + " ms")
                            + (session.isCancelWindowRunning() ? ", running" : ""));
        }
        out.println();
        rows.print(out, "", "session", "attached", "cancel on disconnect", "window");
    }

    private void openOrders() {
        out.println();
        out.println("open orders");
        long[] count = {0};
        at.openOrders().forEach(order -> {
            count[0]++;
            print(order);
        });
        Text.print(out, "  %,d in all%n", count[0]);
    }
}
