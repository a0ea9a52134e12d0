package org.tallystick.terminal.view;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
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
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.AlertNews;
import org.tallystick.terminal.desk.BustNews;
import org.tallystick.terminal.desk.CancelNews;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.RefusalNews;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally watch}. */
@Command(
        name = "watch",
        description = {
            "Follows your reports, or the event stream by topic.",
            "Reports are those of all your sessions, alerts and close-outs included. Events read as in 'tally log tail'.",
            "When a node is lost it goes on with another, without a gap or a duplicate."
        },
        footer = {
            "  tally watch --as ALICE",
            "  tally watch --from-seq 1 --once",
            "  tally watch --topic trades,instruments --symbol ABC --json"
        })
public final class WatchCommand extends DeskCommand {
    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            split = ",",
            description =
                    "Events instead of reports: orders, trades, books, accounts, sessions, instruments, controls, blocks, money or all."
                            + " They are those of all participants, so a key needs the role view.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--symbol", paramLabel = "SYMBOL", description = "Only what concerns this instrument.")
    private String symbol;

    @Option(
            names = "--from-seq",
            paramLabel = "N",
            description = "Begin with this event; default: the next one, with --once the oldest that is kept.")
    private Long fromSeq;

    @Option(names = "--once", description = "End at the present.")
    private boolean isOnce;

    @Option(names = "--limit", paramLabel = "N", description = "End after N lines.")
    private long limit = Long.MAX_VALUE;

    private int instrumentId;
    private long firstSeq;
    private long lastSeq;
    private long count;

    @Override
    protected int run() {
        check(fromSeq == null || fromSeq > 0, "--from-seq " + fromSeq + ": expected 1 or more");
        check(limit > 0, "--limit " + limit + ": expected 1 or more");
        DumpFilter filter = new DumpFilter().limit(limit);
        if (topics.stream().noneMatch("all"::equalsIgnoreCase)) {
            topics.forEach(topic ->
                    filter.topic(Wording.value(Topic.class, "topic", topic).name()));
        }
        count = 0;
        instrumentId = symbol == null ? 0 : directory().instrument(symbol).id();
        firstSeq = fromSeq != null ? fromSeq : isOnce ? oldest() : desk().eventSeq() + 1;
        lastSeq = isOnce ? desk().eventSeq() : Long.MAX_VALUE;
        if (!isOnce) {
            warn("watching " + (topics.isEmpty() ? "the reports of " + desk().participant() : String.join(", ", topics))
                    + "; Ctrl-C ends it");
        }
        if (topics.isEmpty()) {
            watchReports();
        } else {
            watchEvents((symbol == null ? filter : filter.symbol(symbol))
                    .fromSeq(firstSeq)
                    .toSeq(lastSeq));
        }
        return ExitCodes.DONE;
    }

    private long oldest() {
        long oldest = topics.isEmpty()
                ? desk().past().oldest(directory().self().id())
                : desk().pastEvents().oldest();
        if (oldest > 1) {
            warn(
                    topics.isEmpty()
                            ? "the feed process keeps no reports from before event " + oldest
                            : "the events before event " + oldest + " were purged");
        }
        return Math.max(1, oldest);
    }

    private void watchReports() {
        int ownId = directory().self().id();
        boolean hasPast = firstSeq <= desk().eventSeq();
        if (isOnce || hasPast && desk().past().firstKept(ownId) > 0) {
            lastSeq = desk().eventSeq();
            tellReports(desk().past().feed(ownId, firstSeq));
            if (isOnce || count >= limit || isUnread()) {
                return;
            }
            firstSeq = lastSeq + 1;
            lastSeq = Long.MAX_VALUE;
        }
        // A feed that is to go on must not depend on a feed process if its key can do without.
        MarketFeed feed = new MarketFeed().startAt(firstSeq);
        try {
            tellReports(feed);
        } catch (EventsPurgedException e) {
            // No state is old enough, or it has fallen behind. The history of a feed process may have the rest.
            firstSeq = Math.max(firstSeq, feed.seq() + 1);
            tellReports(desk().past().feed(ownId, firstSeq));
        }
    }

    private void tellReports(MarketFeed feed) {
        try (feed) {
            Reports reports = new Reports(feed);
            feed.tap(reports).dropCopy().subscribe(desk().participant(), reports);
            feed.connect(desk().exchange().eventStreamConfig());
            desk().read(feed, () -> feed.seq() > 0);
            desk().past().requireReports(feed);
            follow(feed::poll, feed::seq, feed::obstacle, () -> count >= limit);
        }
    }

    private void watchEvents(DumpFilter filter) {
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        try (RowOutput output = RowOutput.to(new PrintStream(rows))) {
            EventTail tail = new EventTail(filter, isJson() ? DumpFormat.JSONL : DumpFormat.TEXT, output);
            try (EventStreamReader events = readerOf(tail)) {
                follow(events::poll, () -> events.nextSeq() - 1, () -> null, () -> {
                    boolean isFull = !tail.flush();
                    out().print(rows.toString(StandardCharsets.UTF_8));
                    out().flush();
                    rows.reset();
                    return isFull;
                });
            }
        }
    }

    /** The names come from a state. Without a feed process they take all events, as far as those are held. */
    private EventStreamReader readerOf(EventTail tail) {
        EventStreamConfig config = desk().exchange().eventStreamConfig();
        long oldest = firstSeq == 1 ? 1 : desk().pastEvents().oldest();
        if (firstSeq == 1 || oldest == 0) {
            return tail.reader(config);
        }
        if (desk().past().firstKept(directory().self().id()) == 0) {
            return tail.reader(config.startAt(Math.min(oldest, firstSeq)));
        }
        try (MarketFeed present = new MarketFeed()) {
            desk().read(present, err());
            return tail.knowing(present.names()).reader(config.startAt(Math.min(firstSeq, present.seq())));
        }
    }

    /** The past must come in time; the future may take as long as it likes. */
    private void follow(IntSupplier reader, LongSupplier seq, Supplier<String> obstacle, BooleanSupplier isFull) {
        BooleanSupplier isOver = () -> isFull.getAsBoolean() || isUnread() || seq.getAsLong() >= lastSeq;
        desk().read(reader, seq, () -> isOver.getAsBoolean() || seq.getAsLong() >= desk().eventSeq(), obstacle);
        boolean isConnected = true;
        boolean hasFeed = true;
        while (!isOver.getAsBoolean()) {
            desk().idle(reader.getAsInt());
            if (Objects.isNull(obstacle.get()) != hasFeed) {
                hasFeed = !hasFeed;
                warn(hasFeed ? "the feed is back" : obstacle.get() + "; waiting for it");
            }
            if (desk().isConnected() != isConnected) {
                isConnected = !isConnected;
                warn(isConnected ? "the cluster is back" : "the cluster is lost; waiting for it");
            }
        }
    }

    private final class Reports implements DropCopyListener, EventHandler {
        private final MarketFeed feed;
        private final int ownId = directory().self().id();

        Reports(MarketFeed feed) {
            this.feed = feed;
        }

        private boolean isWanted(int instrument) {
            return feed.seq() >= firstSeq
                    && feed.seq() <= lastSeq
                    && count < limit
                    && (instrumentId == 0 || instrument == instrumentId || instrument < 0);
        }

        private void tell(String kind, Supplier<String> line, UnaryOperator<JsonFields> fields) {
            count++;
            if (isJson()) {
                print(fields.apply(new JsonFields()
                        .put("seq", feed.seq())
                        .put("time", EngineTime.text(feed.timeNs()))
                        .put("report", kind)));
            } else {
                // In a pipe a report is one line, for grep.
                String text = Wording.clock(feed.timeNs()) + " " + line.get();
                sayAll(Wording.isTerminal() ? Wording.wrapped(text) : List.of(text));
            }
        }

        /** A close-out is no trade, so no report tells it. */
        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (templateId == ClosedOutDecoder.TEMPLATE_ID) {
                ClosedOutDecoder event =
                        new ClosedOutDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
                if (isWanted(event.instrumentId())
                        && feed.names().account(event.accountId()).participantId() == ownId) {
                    directory().learn(feed, event.instrumentId(), event.accountId());
                    CloseOutNews news = CloseOutNews.of(directory(), event);
                    tell("CLOSE_OUT", news::line, json -> json.put("closeOut", news.json()));
                }
            }
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                directory().learn(feed, report.instrumentId(), report.accountId());
                ReportFormatter order = new ReportFormatter(desk(), report);
                tell(
                        report.execType().name(),
                        order::line,
                        json -> json.put("order", order.json()).optional("fill", order.fill()));
            }
        }

        @Override
        public void onAlertReport(int participantId, AlertReportDecoder report) {
            if (isWanted(report.alert().instrumentId())) {
                directory()
                        .learn(
                                feed,
                                report.alert().instrumentId(),
                                report.alert().accountId());
                AlertNews alert = new AlertNews(desk(), report);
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
                directory().learn(feed, reject.instrumentId());
                RefusalNews refusal = RefusalNews.of(directory(), Refusal.of(reject.refusal()), reject.instrumentId());
                tell(
                        reject.responseTo() + "_REJECTED",
                        () -> "order " + order + ": " + Wording.word(reject.responseTo()) + " rejected ("
                                + Wording.word(reject.reason()) + (refusal == null ? "" : ": " + refusal.clause())
                                + ")",
                        json -> json.put("named", order)
                                .put("reason", reject.reason())
                                .optional("refusal", refusal == null ? null : refusal.json()));
            }
        }

        @Override
        public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                directory().learn(feed, report.instrumentId(), report.accountId());
                BustNews bust = new BustNews(desk(), report);
                tell("TRADE_BUST", bust::line, json -> json.put("bust", bust.json()));
            }
        }

        @Override
        public void onMassCancelReport(int participantId, MassCancelReportDecoder report) {
            if (isWanted(report.instrumentId())) {
                CancelNews counts = new CancelNews(report);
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
                                        ? Wording.count(orders, "order")
                                        : "rejected (" + Wording.word(report.reason()) + ")"),
                        json -> isDone ? json.put("cancelled", orders) : json.put("reason", report.reason()));
            }
        }
    }
}
