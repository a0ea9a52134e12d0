package org.tallystick.terminal.view;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.EventTail;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.base.Phrases;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.AlertNews;
import org.tallystick.terminal.desk.BustNotice;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.LiquidationNotice;
import org.tallystick.terminal.desk.MassCancelNotice;
import org.tallystick.terminal.desk.MmpNotice;
import org.tallystick.terminal.desk.RejectionNotice;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;

/** What {@code tally watch} does at one cluster. Each shard has its own, and perhaps on a thread of its own. */
final class Watch {
    /** What the user has asked for; the symbol and the first event may be null. */
    record Wish(
            boolean isForReports, String symbol, Long fromSeq, boolean isOnce, boolean isJson, boolean namesShard) {}

    /** Where the lines of all shards go. Any thread may call it. */
    interface Output {
        /** Prints the lines of one report, unless there were enough. */
        void show(List<String> lines);

        /** The same for events, each a line. */
        void showEvents(List<String> lines);

        void warning(String text);

        boolean isFull();

        boolean isUnread();

        PrintWriter err();
    }

    private final TerminalSession desk;
    private final Wish wish;
    private final Output output;
    private final int instrumentId;
    private long firstSeq;
    private long lastSeq;

    /** Fixes where it begins. */
    Watch(TerminalSession desk, Wish wish, Output output) {
        this.desk = desk;
        this.wish = wish;
        this.output = output;
        instrumentId = wish.symbol == null
                ? 0
                : desk.directory().instrument(wish.symbol).id();
        firstSeq = wish.fromSeq != null ? wish.fromSeq : wish.isOnce ? oldest() : desk.eventSeq() + 1;
        lastSeq = wish.isOnce ? desk.eventSeq() : Long.MAX_VALUE;
    }

    /** The filter counts only for events. */
    void run(DumpFilter filter) {
        if (wish.isForReports) {
            watchReports();
        } else {
            watchEvents((wish.symbol == null ? filter : filter.symbol(FieldKind.INSTRUMENT.label() + instrumentId))
                    .fromSeq(firstSeq)
                    .toSeq(lastSeq));
        }
    }

    /** The genesis has a key for its shard by itself. */
    private String labelled(String line) {
        if (!wish.namesShard || wish.isJson && line.contains("\"shard\":")) {
            return line;
        }
        return wish.isJson
                ? "{\"shard\":" + desk.shard() + "," + line.substring(1)
                : "shard " + desk.shard() + ": " + line;
    }

    private void warn(String text) {
        output.warning(wish.namesShard ? "shard " + desk.shard() + ": " + text : text);
    }

    private long oldest() {
        long oldest = wish.isForReports
                ? desk.past().oldest(desk.directory().self().id())
                : desk.pastEvents().oldest();
        if (oldest > 1) {
            warn(
                    wish.isForReports
                            ? "the feed process keeps no reports from before event " + oldest
                            : "the events before event " + oldest + " were purged");
        }
        return Math.max(1, oldest);
    }

    private void watchReports() {
        int ownId = desk.directory().self().id();
        boolean hasPast = firstSeq <= desk.eventSeq();
        if (wish.isOnce || hasPast && desk.past().firstKept(ownId) > 0) {
            lastSeq = desk.eventSeq();
            tellReports(desk.past().feed(ownId, firstSeq));
            if (wish.isOnce || output.isFull() || output.isUnread()) {
                return;
            }
            firstSeq = lastSeq + 1;
            lastSeq = Long.MAX_VALUE;
        }
        // A feed that is to keep running must not depend on a feed process if its key can do without.
        MarketFeed feed = new MarketFeed().startAt(firstSeq);
        try {
            tellReports(feed);
        } catch (EventsPurgedException e) {
            // No snapshot is old enough, or it has fallen behind. The history of a feed process may have the rest.
            firstSeq = Math.max(firstSeq, feed.seq() + 1);
            tellReports(desk.past().feed(ownId, firstSeq));
        }
    }

    private void tellReports(MarketFeed feed) {
        try (feed) {
            Reports reports = new Reports(feed);
            feed.tap(reports).dropCopy().subscribe(desk.directory().self().id(), reports);
            desk.past().connect(feed);
            desk.read(feed, () -> feed.seq() > 0);
            desk.past().requireReports(feed);
            follow(feed::poll, feed::seq, feed::obstacle, output::isFull);
        }
    }

    private void watchEvents(DumpFilter filter) {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        try (RowOutput sink = RowOutput.to(new PrintStream(rows))) {
            EventTail tail = new EventTail(filter, wish.isJson ? DumpFormat.JSONL : DumpFormat.TEXT, sink);
            try (EventStreamReader events = readerOf(tail)) {
                follow(events::poll, () -> events.nextSeq() - 1, () -> null, () -> {
                    boolean isLast = !tail.flush();
                    output.showEvents(rows.toString(StandardCharsets.UTF_8)
                            .lines()
                            .map(this::labelled)
                            .toList());
                    rows.reset();
                    return isLast || output.isFull();
                });
            }
        }
    }

    /** The names come from a snapshot. Without a feed process they take all events, as far as those are held. */
    private EventStreamReader readerOf(EventTail tail) {
        EventStreamConfig config = desk.exchange().eventStreamConfig();
        long oldest = firstSeq == 1 ? 1 : desk.pastEvents().oldest();
        if (firstSeq == 1 || oldest == 0) {
            return tail.reader(config);
        }
        if (desk.past().firstKept(desk.directory().self().id()) == 0) {
            return tail.reader(config.startAt(Math.min(oldest, firstSeq)));
        }
        try (MarketFeed present = new MarketFeed()) {
            desk.read(present, output.err());
            return tail.knowing(present.names()).reader(config.startAt(Math.min(firstSeq, present.seq())));
        }
    }

    /** The past must come in time; the future may take as long as it likes. */
    private void follow(IntSupplier reader, LongSupplier seq, Supplier<String> obstacle, BooleanSupplier hasEnough) {
        BooleanSupplier isOver = () -> hasEnough.getAsBoolean() || output.isUnread() || seq.getAsLong() >= lastSeq;
        desk.read(reader, seq, () -> isOver.getAsBoolean() || seq.getAsLong() >= desk.eventSeq(), obstacle);
        boolean isConnected = true;
        boolean hasFeed = true;
        while (!isOver.getAsBoolean()) {
            desk.idle(reader.getAsInt());
            if (Objects.isNull(obstacle.get()) != hasFeed) {
                hasFeed = !hasFeed;
                warn(hasFeed ? "the feed is back" : obstacle.get() + "; waiting for it");
            }
            if (desk.isConnected() != isConnected) {
                isConnected = !isConnected;
                warn(isConnected ? "the cluster is back" : "the cluster is lost; waiting for it");
            }
        }
    }

    private final class Reports implements DropCopyListener, EventHandler {
        private final MarketFeed feed;
        private final int ownId = desk.directory().self().id();

        Reports(MarketFeed feed) {
            this.feed = feed;
        }

        private boolean isWanted(int instrument) {
            return feed.seq() >= firstSeq
                    && feed.seq() <= lastSeq
                    && !output.isFull()
                    && (instrumentId == 0 || instrument == instrumentId || instrument < 0);
        }

        private void tell(String kind, Supplier<String> line, UnaryOperator<JsonFields> fields) {
            if (wish.isJson) {
                JsonFields json = new JsonFields()
                        .put("seq", feed.seq())
                        .put("time", EngineTime.text(feed.timeNs()))
                        .put("report", kind);
                output.show(List.of(labelled(fields.apply(json).toString())));
            } else {
                // In a pipe a report is one line, for grep.
                String text = labelled(Wording.clock(feed.timeNs()) + " " + line.get());
                output.show(Wording.isTerminal() ? Wording.wrapped(text) : List.of(text));
            }
        }

        /** Unlike its report, the event of a liquidation has the cause, and exists under version 3 of the rules. */
        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            LiquidationNotice notice = LiquidationNotice.of(templateId, buffer, offset);
            Liquidation it = notice == null ? null : notice.closed();
            if (it != null
                    && isWanted(it.instrumentId())
                    && feed.names().account(it.accountId()).participantId() == ownId) {
                desk.directory().learn(feed, it.instrumentId(), it.accountId());
                NameDirectory.Account account = desk.directory().account(it.accountId());
                ClearedInstrument instrument = desk.directory().cleared(it.instrumentId());
                tell(
                        it.cause().name(),
                        () -> notice.line(account.label(), instrument),
                        json -> json.put(
                                it.isDeleveraging() ? "deleveraging" : it.isExpiry() ? "expiry" : "closeOut",
                                notice.addTo(new JsonFields().put("account", account.name()), instrument)));
            }
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                desk.directory().learn(feed, report.instrumentId(), report.accountId());
                ReportFormatter order = new ReportFormatter(desk, report);
                tell(
                        report.execType().name(),
                        order::line,
                        json -> json.put("order", order.json()).optional("fill", order.fill()));
            }
        }

        @Override
        public void onAlertReport(int participantId, AlertReportDecoder report) {
            if (isWanted(report.alert().instrumentId())) {
                desk.directory()
                        .learn(
                                feed,
                                report.alert().instrumentId(),
                                report.alert().accountId());
                AlertNews alert = new AlertNews(desk, report);
                tell("ALERT", alert::line, json -> json.put("alert", alert.json()));
            }
        }

        @Override
        public void onOrderCancelReject(int participantId, OrderCancelRejectDecoder reject) {
            if (isWanted(reject.instrumentId())) {
                String order = reject.orderId() > 0
                        ? ReportFormatter.number(reject.orderId())
                        : reject.origClOrdId() > 0
                                ? "cl=" + reject.origClOrdId()
                                : "id=" + reject.origClOrdText().replaceAll("[^ -~]", "?");
                desk.directory().learn(feed, reject.instrumentId());
                RejectionNotice refusal =
                        RejectionNotice.of(desk.directory(), Refusal.of(reject.refusal()), reject.instrumentId());
                tell(
                        reject.responseTo() + "_REJECTED",
                        () -> "order " + order + ": " + Phrases.word(reject.responseTo()) + " rejected ("
                                + Phrases.word(reject.reason()) + (refusal == null ? "" : ": " + refusal.clause())
                                + ")",
                        json -> json.put("named", order)
                                .put("reason", reject.reason())
                                .optional("refusal", refusal == null ? null : refusal.json()));
            }
        }

        @Override
        public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                desk.directory().learn(feed, report.instrumentId(), report.accountId());
                BustNotice bust = new BustNotice(desk, report);
                tell("TRADE_BUST", bust::line, json -> json.put("bust", bust.json()));
            }
        }

        @Override
        public void onMmpReport(int participantId, MmpReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                desk.directory().learn(feed, report.instrumentId(), report.accountId());
                MmpNotice trigger = new MmpNotice(desk, report);
                tell("MMP_TRIGGERED", trigger::line, json -> json.put("mmp", trigger.json()));
            }
        }

        @Override
        public void onMassCancelReport(int participantId, MassCancelReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                MassCancelNotice counts = new MassCancelNotice(report);
                tell("MASS_CANCEL", () -> "mass cancel: " + counts.line(), counts::addTo);
            }
        }

        @Override
        public void onOrderMassCancelReport(int participantId, OrderMassCancelReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                boolean isDone = report.reason() == RejectReason.NONE;
                int orders = Math.toIntExact(report.totalAffectedOrders());
                tell(
                        isDone ? "MASS_CANCEL" : "MASS_CANCEL_REJECTED",
                        () -> "mass cancel: "
                                + (isDone
                                        ? Phrases.count(orders, "order")
                                        : "rejected (" + Phrases.word(report.reason()) + ")"),
                        json -> isDone ? json.put("cancelled", orders) : json.put("reason", report.reason()));
            }
        }
    }
}
