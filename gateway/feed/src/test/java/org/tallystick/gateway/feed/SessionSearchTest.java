package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.feed.ReportsRequestDecoder;
import org.tallystick.codecs.feed.ReportsRequestEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.common.QuoteSides;
import org.tallystick.node.Durability;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;

/** What a history of many small segments gives for two sessions of ALICE, against what the exchange sent them. */
@Tag("slow")
class SessionSearchTest {
    private static final int ALICE = Venue.FIRST_FIRM;
    private static final int STEPS = Integer.getInteger("tallystick.recovery.steps", 600);
    private static final Set<String> KEPT = Set.of(
            "OrderCancelReject",
            "OrderMassCancelReport",
            "MassCancelReport",
            "TradeBustReport",
            "LiquidationReport",
            "MmpReport");

    private final EmbeddedExchange exchange =
            EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
    private final MarketFeed feed = new MarketFeed();
    private final List<Desk> desks = new ArrayList<>();
    private final List<Long> orderIds = new ArrayList<>(List.of(1L));
    private long alertId = 1;
    private boolean hasSelfTrade;
    private Venue venue;
    private History history;

    @TempDir
    private Path folder;

    private record Report(String name, String bytes, long logPosition, long greatestClientSeq) {}

    private final class Desk implements SessionListener {
        private final NavigableMap<Long, Report> all = new TreeMap<>();
        /** Those that a history has. */
        private final NavigableMap<Long, String> kept = new TreeMap<>();

        private final BlockingClient<IllegalStateException> client = new BlockingClient<>(
                venue.exchange.connect("ALICE", new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Venue.TIMEOUT,
                IllegalStateException::new);
        private final String name = "desk" + desks.size();
        private ExchangeSession session;
        private long clientSeq;

        void attach() {
            session = client.attach(SessionConfig.of("ALICE", name).fromReportSeq(all.size() + 1L), this);
        }

        @Override
        public void onReport(ReportHeaderDecoder header) {
            DirectBuffer bytes = header.buffer();
            int templateId = new MessageHeaderDecoder().wrap(bytes, 0).templateId();
            String kind = WireSchema.orderEntry().message(templateId).name();
            clientSeq = Math.max(clientSeq, header.clientSeq());
            all.put(header.reportSeq(), new Report(kind, textOf(bytes), header.logPosition(), clientSeq));
            keepIf(KEPT.contains(kind));
        }

        private void keepIf(boolean isKept) {
            if (isKept) {
                kept.put(all.lastKey(), all.lastEntry().getValue().bytes);
            }
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            keepIf(report.execType() != ExecType.ORDER_STATUS && !QuoteSides.isInQuoteReport(report));
            hasSelfTrade |= report.selfTrade() == 1;
            if (report.execType() == ExecType.NEW || report.flags().quote() && report.leavesQty() > 0) {
                orderIds.add(report.orderId());
            }
        }

        @Override
        public void onAlertReport(AlertReportDecoder report) {
            keepIf(report.status() != AlertStatus.LISTED);
            alertId = report.alert().alertId();
        }
    }

    /** Of the version, only the block length counts, because a drop copy may state a later one. */
    private static String textOf(DirectBuffer report) {
        byte[] bytes = new byte[report.capacity()];
        report.getBytes(0, bytes);
        bytes[MessageHeaderDecoder.versionEncodingOffset()] = 0;
        return HexFormat.of().formatHex(bytes);
    }

    @AfterEach
    void stop() {
        desks.forEach(desk -> desk.client.close());
        CloseHelper.closeAll(feed, venue, exchange);
    }

    private void open(int rules, long seed) {
        MarketSetup.on(
                        exchange.withKey(exchange.developmentKey()),
                        GenesisParameters.of(7, ClockMode.LOG, "OPERATOR").rulesVersion(rules))
                .close();
        venue = new Venue(exchange.withKey(exchange.developmentKey()), seed);
        while (desks.size() < 2) {
            desks.add(new Desk());
            desks.get(desks.size() - 1).attach();
        }
    }

    private void act(Desk desk, Random random) {
        ExchangeSession session = desk.session;
        int instrument = 1 + random.nextInt(2);
        long price = 9_90 + random.nextInt(21);
        long quantity = 1 + random.nextInt(9);
        long orderId = orderIds.get(Math.max(0, orderIds.size() - 1 - random.nextInt(4)));
        session.defaultAccount(1);
        LongSupplier request = switch (random.nextInt(23)) {
            case 0, 1 -> session.change(instrument).orderId(orderId)::cancel;
            case 2 -> () -> session.change(instrument).orderId(orderId).reduce(1);
            case 3 -> session.change(instrument).orderId(orderId).limit(price)::replace;
            case 4 -> session.change(instrument).orderId(orderId)::status;
            case 5 -> session.listing().begin(quantity < 5 ? ListKind.SESSION_ORDERS : ListKind.ALERTS)::requestPage;
            case 6, 7 -> session.quote(instrument).bid(quantity, 9_97).ask(quantity, Math.max(price, 10_03))::send;
            case 8 -> () -> session.massCancel(1, quantity, instrument, Side.BUY);
            case 9 -> session.cancelWhere().side(Side.SELL)::send;
            case 10 -> session.alert().on(instrument).whenAtOrAbove(price + 10)::send;
            case 11 -> () -> session.alert().cancel(alertId);
            case 12, 13, 14, 15 ->
                session.order(instrument).buy(quantity).limit(price).selfTrade(SelfTradePrevention.NONE)::send;
            case 20 ->
                () -> session.command(OperatorCommand.of("MmpRequest")
                        .set("accountId", 1)
                        .set("quantityLimit", 3_0000)
                        .set("windowMs", 3_600_000));
            case 21, 22 ->
                () -> session.command(OperatorCommand.of("MmpResetRequest").set("accountId", 1));
            default -> session.order(instrument).sell(quantity).limit(price)::send;
        };
        desk.client.request(request);
    }

    private void trade(int steps, Random random) {
        for (int step = 0; step < steps; step++) {
            Desk desk = desks.get(random.nextInt(desks.size()));
            if (desk.session.isEnded()) {
                if (random.nextInt(10) == 0) {
                    desk.attach();
                }
            } else if (random.nextInt(60) == 0) {
                desk.client.detach(desk.session);
            } else {
                act(desk, random);
            }
            venue.trade(1);
            venue.poll();
            desks.forEach(each -> each.client.poll());
        }
    }

    /** Attaches all desks again, which counts their reports. */
    private void readHistory() {
        for (Desk desk : desks) {
            desk.attach();
            desk.client.request(desk.session.listing().begin(ListKind.NOTHING)::requestPage);
        }
        history = new History(new FeedFolder.HistoryStart(folder, 1, 99), 0, 8_192);
        HistoryReports.follow(feed, history);
        long seq = venue.eventSeq();
        assertTrue(feed.connect(venue.exchange.eventStreamConfig()).pollUntil(() -> feed.seq() >= seq, Venue.TIMEOUT));
    }

    /** The reports of a range, and the numbers for which the history has said that it cannot answer. */
    private record Answer(NavigableMap<Long, String> found, Set<Long> gone) {}

    /** Asks again after each gap, as the clients do. */
    private Answer search(Desk desk, long from, long to, boolean knowsLast) throws IOException {
        Answer answer = new Answer(new TreeMap<>(), new TreeSet<>());
        for (long next = from; next > 0 && next < to; ) {
            long afterGap = ask(desk, next, to, knowsLast && next == from, answer.found);
            assertTrue(afterGap == 0 || afterGap > next);
            long gapFrom = answer.found.isEmpty() ? next : Math.max(next, answer.found.lastKey() + 1);
            LongStream.range(gapFrom, Math.min(afterGap, to)).forEach(answer.gone::add);
            next = afterGap;
        }
        return answer;
    }

    private long ask(Desk desk, long from, long to, boolean knowsLast, NavigableMap<Long, String> found)
            throws IOException {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[ReportsRequestEncoder.BLOCK_LENGTH]);
        ReportsRequestEncoder request = new ReportsRequestEncoder().wrap(bytes, 0);
        request.sessionId(desk.session.sessionId()).fromReportSeq(from).toReportSeq(to);
        if (knowsLast && from > 1) {
            Report last = desk.all.get(from - 1);
            request.knownLogPosition(last.logPosition).knownClientSeq(last.greatestClientSeq);
        }
        SessionSearch search = new SessionSearch(
                history.search(ALICE), new ReportsRequestDecoder().wrap(bytes, 0, bytes.capacity(), 0));
        assertTrue(search.isCounted());
        Records record = new Records();
        return search.answer(batch -> {
            for (int at = 0; at < batch.length; at += record.length()) {
                long reportSeq =
                        record.wrap(new UnsafeBuffer(batch), at).reportHeader().reportSeq();
                assertTrue(found.isEmpty() || reportSeq > found.lastKey());
                found.put(
                        reportSeq,
                        textOf(new UnsafeBuffer(batch, at + Records.MESSAGE, record.length() - Records.MESSAGE)));
            }
        });
    }

    private static void assertPartOf(Map<Long, String> kept, Map<Long, String> found) {
        found.forEach((reportSeq, bytes) -> assertEquals(kept.get(reportSeq), bytes, "report " + reportSeq));
    }

    @ParameterizedTest
    @CsvSource({"5, 5", "4, 4", "4, 5"})
    void shouldGiveReportsTheirBytesAndNumbers(int firstRules, int lastRules) throws IOException {
        Random random = new Random(Seeded.seed(1));
        open(firstRules, Seeded.seed(1));
        trade(STEPS / 2, random);
        Polling.await(
                () -> venue.operator
                                .request(venue.operator.session().listing()::requestPage)
                                .first(ListEndDecoder::new)
                                .rulesVersion()
                        == lastRules,
                () -> venue.operator.connection().sendRulesUpgrade(lastRules));
        trade(STEPS / 2, random);
        readHistory();

        assertTrue(hasSelfTrade);
        assertEquals(
                lastRules == 5,
                desks.stream()
                        .flatMap(desk -> desk.all.values().stream())
                        .anyMatch(report -> report.name.equals("MmpReport")));
        assertTrue(desks.stream()
                .flatMap(desk -> desk.all.values().stream())
                .map(Report::name)
                .toList()
                .containsAll(List.of("TradeBustReport", "MassQuoteReport", "AlertReport", "MassCancelReport")));
        for (Desk desk : desks) {
            long end = desk.all.lastKey();
            for (int trial = 0; trial < 60; trial++) {
                long from = trial == 0 ? 1 : 1 + random.nextLong(end - 1);
                long to = trial == 0 ? end : from + 1 + random.nextLong(end - from);
                Answer answer = search(desk, from, to, random.nextBoolean());
                assertPartOf(desk.kept, answer.found);
                Set<Long> unnamed = new TreeSet<>(desk.kept.subMap(from, to).keySet());
                unnamed.removeAll(answer.found.keySet());
                unnamed.removeAll(answer.gone);
                assertEquals(Set.of(), unnamed, "skipped in silence");
                if (firstRules == 5) {
                    assertEquals(Set.of(), answer.gone);
                }
            }
        }
    }

    /** A list may have any length and leaves no trace, so the fills around it are certain only to a reader that saw its end. */
    @Test
    void shouldNumberWhatItCanUnderVersion4() throws IOException {
        open(4, 1);
        Desk seller = desks.get(0);
        Desk buyer = desks.get(1);
        Runnable fill = () -> buyer.client.request(
                buyer.session.order(Venue.SPOT).account(1).buy(1).limit(100).selfTrade(SelfTradePrevention.NONE)::send);
        seller.client.request(
                seller.session.order(Venue.SPOT).account(1).sell(100).limit(100)::send);
        fill.run();
        seller.client.request(seller.session.listing().begin(ListKind.NOTHING)::requestPage);
        fill.run();
        seller.client.detach(seller.session);
        fill.run();
        readHistory();

        assertEquals("ListEnd", seller.all.get(3L).name);
        Answer afterAbsence = search(seller, 1, 6, false);
        assertEquals(Set.of(5L), afterAbsence.found.keySet(), "it was away");
        assertEquals(Set.of(1L, 2L, 3L, 4L), afterAbsence.gone);
        assertEquals(Set.of(4L, 5L), search(seller, 4, 6, true).found.keySet(), "it has seen the list");
        assertEquals(
                new Answer(buyer.kept, Set.of()),
                search(buyer, 1, buyer.all.lastKey(), false),
                "it has sent only orders");
    }
}
