package org.tallystick.terminal.view;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.tallystick.client.EventHandler;
import org.tallystick.client.market.LastTrade;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.Topic;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.BasisAdvice;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.PublicDesk;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally book}. */
@Command(
        name = "book",
        description = {
            "Shows a book live, with its trades. A star marks what is yours; q or Ctrl-C ends it.",
            "Into a pipe or file, or as JSON, it prints the book once. At a binary gateway it needs no key."
        },
        footer = {"  tally book ABC", "  tally book ABC --once --depth 5", "  tally book ABC --json --follow"})
public final class BookCommand extends AboutInstrument {
    private static final long FRAME_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A running exchange has an event every second. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final int PRINTED = 10;
    private static final int MOST_ON_SCREEN = 200;

    /** As many as {@link ReplicaBook#lastTrades} has. */
    private static final int KEPT_TRADES = 256;

    @Option(names = "--once", description = "Print the book and exit.")
    private boolean isOnce;

    @Option(
            names = {"-f", "--follow"},
            description = "Print it again after changes, at most ten times a second.")
    private boolean isFollowing;

    @Option(names = "--depth", paramLabel = "N", description = "Levels per side; default: 10, or what fits the screen.")
    private Integer depth;

    @Option(names = "--trades", paramLabel = "N", description = "Last trades; default: 10, or what fits the screen.")
    private Integer mostTrades;

    @Mixin
    private PurgedEventsOption backup;

    /** The newest first; null while the trades that the book keeps are enough. */
    private List<BookPicture.Print> trades;

    private MarketFeed feed;
    private Tradable instrument;
    private int participantId;

    /** Null with a key. */
    private PublicDesk publicDesk;

    @Override
    protected int run() throws IOException {
        check(!isOnce || !isFollowing, "--once and --follow cannot be combined");
        check(depth == null || depth > 0, "--depth " + depth + ": expected 1 or more");
        check(mostTrades == null || mostTrades >= 0, "--trades " + mostTrades + ": expected 0 or more");

        try (MarketFeed present = new MarketFeed()) {
            feed = present;
            read();
            if (isOnce || isFollowing || isJson()) {
                return printPages();
            }
            try (Terminal own = shellTerminal() == null ? LiveScreen.systemTerminal() : null) {
                Terminal terminal = own == null ? shellTerminal() : own;
                return terminal == null || terminal.getType().startsWith(Terminal.TYPE_DUMB)
                        ? printPages()
                        : showLive(terminal);
            }
        }
    }

    /** A book keeps its last trades. More of the past than those is in the event stream, and so takes the role view. */
    private void read() {
        trades = null;
        publicDesk = connection().isPublic() ? new PublicDesk(desks(), connection(), feed) : null;
        if (publicDesk != null) {
            instrument = publicDesk.instrument(symbol);
            if (mostTrades != null && mostTrades > KEPT_TRADES) {
                warn("the public feed keeps only the last " + KEPT_TRADES + " trades");
            }
            return;
        }
        instrument = instrument();
        participantId = directory().self().id();
        desk().read(feed, err());
        BasisAdvice advice = BasisAdvice.of(feed.ledger().instrument(instrument.id()), feed.book(symbol));
        if (advice != null && desk().hasFairClearing()) {
            warn(advice.text());
        }
        int kept = feed.book(symbol).lastTrades().size();
        if (mostTrades == null || mostTrades <= KEPT_TRADES) {
            return;
        }
        trades = new LinkedList<>(lastTrades(kept));
        if (kept == KEPT_TRADES && feed.hasWholeMarket()) {
            readEarlierTrades();
        } else if (kept == KEPT_TRADES) {
            warn("more than the last " + KEPT_TRADES + " trades need a key with the role view"
                    + (desk().isThroughGateway() ? ", and the cluster itself" : ""));
        }
        feed.tap(new TradeKeeper());
    }

    private void readEarlierTrades() {
        List<BookPicture.Print> ofBook = trades;

        PastEvents events =
                desk().pastEvents().with(backup.verified(connection().folder(), desk().exchange(), this::warn));
        long fromSeq = events.readBack(events.oldest(), first -> {
            trades = new LinkedList<>();
            events.read(first, feed.seq(), Topic.TRADES, new TradeKeeper());
            return trades.size() == mostTrades;
        });
        trades = trades.size() < ofBook.size() ? ofBook : trades;
        if (fromSeq > 1 && trades.size() < mostTrades) {
            throw new CommandFailure(
                    "HISTORY_NOT_KEPT",
                    ExitCodes.FAILED,
                    "Only the last " + trades.size() + " trades are known: the events before event " + fromSeq
                            + " were purged. Ask for fewer, or name a backup with --backup DIR.");
        }
    }

    private List<BookPicture.Print> lastTrades(int most) {
        if (trades != null) {
            return trades.stream().limit(most).toList();
        }
        List<LastTrade> kept = new ArrayList<>(feed.book(symbol).lastTrades());
        Collections.reverse(kept);
        return kept.stream()
                .limit(most)
                .map(trade -> new BookPicture.Print(
                        trade.tradeId(),
                        trade.timeNs(),
                        trade.price(),
                        trade.quantity(),
                        trade.aggressor(),
                        isOwn(trade.buyAccountId()) || isOwn(trade.sellAccountId()),
                        trade.isBusted()))
                .toList();
    }

    private final class TradeKeeper implements EventHandler {
        private final TradeDecoder trade = new TradeDecoder();
        private final TradeBustedDecoder bust = new TradeBustedDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private long timeNs;

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            timeNs = frame.engineTime();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (templateId == TradeDecoder.TEMPLATE_ID
                    && trade.wrapAndApplyHeader(buffer, offset, header).instrumentId() == instrument.id()) {
                boolean isOwn =
                        isOwn(trade.buy().accountId()) || isOwn(trade.sell().accountId());
                trades.add(
                        0,
                        new BookPicture.Print(
                                trade.tradeId(),
                                timeNs,
                                trade.price(),
                                trade.quantity(),
                                trade.aggressor(),
                                isOwn,
                                false));
                if (trades.size() > mostTrades) {
                    trades.remove(trades.size() - 1);
                }
            } else if (templateId == TradeBustedDecoder.TEMPLATE_ID) {
                long tradeId = bust.wrapAndApplyHeader(buffer, offset, header).tradeId();
                trades.replaceAll(each -> each.tradeId() == tradeId ? each.busted() : each);
            }
        }
    }

    private boolean isOwn(int accountId) {
        return publicDesk == null && feed.names().account(accountId).participantId() == participantId;
    }

    private BookPicture picture(int levels, int room) {
        return BookPicture.of(
                instrument,
                feed.book(symbol),
                feed.ledger().instrument(instrument.id()),
                levels,
                this::isOwn,
                lastTrades(Math.min(room, Objects.requireNonNullElse(mostTrades, MOST_ON_SCREEN))));
    }

    private int printPages() {
        BookPicture shown = null;
        while (true) {
            BookPicture book = picture(
                    Objects.requireNonNullElse(depth, PRINTED), Objects.requireNonNullElse(mostTrades, PRINTED));
            if (!book.equals(shown) && isJson()) {
                print(book.json().put("seq", feed.seq()));
            } else if (!book.equals(shown)) {
                out().print(shown == null ? "" : System.lineSeparator());
                text(new Ladder(book, feed.timeNs(), Wording.WIDTH, isUnicode()).page())
                        .forEach(PlainWriter.raw(out())::println);
                out().flush();
            }
            shown = book;
            if (!isFollowing || isUnread()) {
                return ExitCodes.DONE;
            }
            awaitFrame();
        }
    }

    private int showLive(Terminal terminal) throws IOException {
        try (LiveScreen screen = new LiveScreen(terminal, out(), desks()::interrupt)) {
            long heardNs = System.nanoTime();
            while (!screen.isQuit()) {
                screen.begin();
                boolean isLive = feed.isCaughtUp() && (publicDesk != null || System.nanoTime() - heardNs < SILENCE_NS);
                String status = Wording.clock(feed.timeNs()) + " UTC  "
                        + (publicDesk == null ? "* " + desk().participant() : "public") + "  q quits";
                int levels = Math.min(Objects.requireNonNullElse(depth, MOST_ON_SCREEN), screen.height() / 2);
                screen.draw(text(
                        new Ladder(picture(levels, screen.height()), feed.timeNs(), screen.width(), isUnicode())
                                .screen(
                                        screen.height(),
                                        levels,
                                        isLive
                                                ? new AttributedString("live  " + status)
                                                : new AttributedString(
                                                        "STALE: waiting for the cluster  " + status,
                                                        AttributedStyle.INVERSE))));
                long seq = feed.seq();
                awaitFrame();
                heardNs = feed.seq() > seq ? System.nanoTime() : heardNs;
            }
        } catch (IOException | IllegalStateException e) {
            // When the process is told to end, JLine closes the terminal under this thread.
            desks().checkInterrupt();
            throw e;
        }
        return ExitCodes.DONE;
    }

    private void awaitFrame() {
        for (long beganNs = System.nanoTime(); System.nanoTime() - beganNs < FRAME_NS; ) {
            if (publicDesk == null) {
                desk().idle(feed.poll());
            } else {
                publicDesk.poll();
            }
        }
    }

    private List<String> text(List<AttributedString> lines) {
        boolean hasColour = Wording.isTerminal()
                && !Terminal.TYPE_DUMB.equals(System.getenv("TERM"))
                && spec().commandLine().getColorScheme().ansi().enabled();
        return lines.stream()
                .map(line -> (hasColour ? line.toAnsi() : line.toString()).stripTrailing())
                .toList();
    }

    private static boolean isUnicode() {
        return Wording.isTerminal() && "UTF-8".equals(System.getProperty("native.encoding"));
    }
}
