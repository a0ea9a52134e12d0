package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.ReportText;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventText;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.testing.Polling;

/**
 * A trading day on three processes, in which no command sets a phase. Two leaders are killed. Each step of the calendar is loaded
 * when the phase before it has been used, so a slow machine only makes the day longer.
 */
@Timeout(300)
@Tag("process")
class ScheduledDayTest {
    private static final String CALENDAR = "day";
    private static final int ABC = 1;
    private static final int ALICE = 2;
    private static final int BOB = 3;
    private static final int CAROL = 4;
    private static final int TRADER_ROLE = 1;
    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration TIME_TO_KILL = Duration.ofSeconds(2);

    private record Event(String text, long timeNs) {}

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private final List<ExchangeConnection> connections = new ArrayList<>();
    private final List<RequestClient> clients = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<ScheduledStep> steps = new ArrayList<>();
    private TestCluster cluster;
    private ClusterAccess access;
    private EventStreamReader reader;
    private RequestClient operator;
    private long lastClOrdId;
    private int awaited;

    @AfterEach
    void disconnect() {
        CloseHelper.quietClose(reader);
        CloseHelper.quietCloseAll(connections);
        CloseHelper.quietClose(access);
    }

    @Test
    void shouldTakeEachStepOnceThroughTwoLeaderKills() {
        setUpMarket();
        open();
        crashAndKillTheLeader();
        haltAndResume();
        killAParticipant();
        closeWithoutALeader();

        long lastSeq = applied(() -> operator.session().hash())
                        .first(HashReportDecoder::new)
                        .eventSeq()
                + 1;
        await("all events are read", () -> events.size() >= lastSeq);
        assertEquals(
                """
                PHASE ABC PRE_OPEN was=CLOSED why=SCHEDULE
                PHASE ABC OPENING_AUCTION was=PRE_OPEN why=SCHEDULE
                TRADE #1 ABC 100 @ 10.00 buy=1(ALICE) sell=2(BOB)
                UNCROSSED ABC 100 @ 10.00 trades=1
                PHASE ABC CONTINUOUS was=OPENING_AUCTION why=SCHEDULE
                TRADE #2 ABC 10 @ 9.80 buy=3(ALICE) sell=5(BOB)
                PHASE ABC VOLATILITY_AUCTION was=CONTINUOUS why=PRICE_BAND trigger=9.20
                TRADE #3 ABC 10 @ 9.20 buy=4(ALICE) sell=5(BOB)
                UNCROSSED ABC 10 @ 9.20 trades=1
                PHASE ABC CONTINUOUS was=VOLATILITY_AUCTION why=AUCTION_END
                PHASE ABC HALTED was=CONTINUOUS
                PHASE ABC REOPENING_AUCTION was=HALTED
                PHASE ABC CONTINUOUS was=REOPENING_AUCTION why=AUCTION_END
                KILLED BOB
                CANCELLED #6 ABC S 10 @ 9.50 cl=7(BOB) filled=0 KILLED
                CANCELLED #7 ABC S 10 @ 9.60 cl=8(BOB) filled=0 KILLED
                PHASE ABC CLOSING_AUCTION was=CONTINUOUS why=SCHEDULE
                TRADE #4 ABC 10 @ 9.30 buy=10(ALICE) sell=12(CAROL)
                UNCROSSED ABC 10 @ 9.30 trades=1
                PHASE ABC CLOSED was=CLOSING_AUCTION why=SCHEDULE
                EXPIRED #8 ABC B 20 @ 9.30 cl=10(ALICE) filled=10
                """,
                events.stream()
                        .map(event -> event.text().replaceFirst(" aggressor=.*", "") + "\n")
                        .filter(text ->
                                text.matches("(?s)(PHASE|TRADE|UNCROSSED ABC \\d+|KILLED|CANCELLED|EXPIRED) .*"))
                        .collect(Collectors.joining()));
        List<Event> taken = events.stream()
                .filter(event -> event.text().matches("PHASE .* why=SCHEDULE"))
                .toList();
        for (int i = 0; i < steps.size(); i++) {
            assertTrue(taken.get(i).timeNs() >= steps.get(i).timeNs(), taken.get(i) + " is not before " + steps.get(i));
        }
        assertOneCleanRecord(lastSeq);
    }

    private void setUpMarket() {
        cluster = clusters.ofProcesses(3, how -> how).start();
        access = ClusterAccess.quiet(LocalCluster.open(cluster.folder()));
        ExchangeConnection first = connect(TestClient.OPERATOR);
        await(
                "the genesis is sent",
                () -> first.sendGenesis(GenesisParameters.of(1, ClockMode.LOG, TestClient.OPERATOR)) > 0);
        operator = attach(first, TestClient.OPERATOR);
        reader = access.events(new Collector());
        for (String name : List.of("ALICE", "BOB", "CAROL")) {
            int id = clients.size() + 1;
            applied(() -> operator.session().defineParticipant(id, name, TRADER_ROLE, new int[0]));
            applied(() -> operator.session().defineAccount(id, id, name));
            attach(connect(name), name);
        }
        applied(() -> operator.session().defineInstrument(ABC, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000));
        command(aboutAbc("ProtectionRequest")
                .set("collar", "20")
                .set("dynamicBand", "5")
                .set("staticBand", "10")
                .set("auctionSeconds", 2)
                .set("randomEndSeconds", 1));
    }

    private void open() {
        schedule(TradingPhase.PRE_OPEN, SOON, 0);
        command(aboutAbc("ScheduleRequest").set("calendar", CALENDAR));
        awaitEvent("PHASE ABC PRE_OPEN");
        enter(ALICE, Side.BUY, 100, 1_000, TimeInForce.DAY);
        enter(BOB, Side.SELL, 100, 1_000, TimeInForce.DAY);
        schedule(TradingPhase.OPENING_AUCTION, SOON, 0);
        schedule(TradingPhase.CONTINUOUS, SOON, 1);
        awaitEvent("PHASE ABC CONTINUOUS");
    }

    private void crashAndKillTheLeader() {
        enter(ALICE, Side.BUY, 10, 980, TimeInForce.DAY);
        enter(ALICE, Side.BUY, 10, 920, TimeInForce.DAY);
        enter(BOB, Side.SELL, 20, 900, TimeInForce.DAY);
        awaitEvent("PHASE ABC VOLATILITY_AUCTION");
        int killed = cluster.killLeader();
        awaitEvent("PHASE ABC CONTINUOUS");
        restart(killed);
    }

    private void haltAndResume() {
        command(aboutAbc("HaltRequest"));
        assertEquals(RejectReason.NOT_ALLOWED_IN_PHASE, order(ALICE, Side.BUY, 10, 920, TimeInForce.DAY));
        command(aboutAbc("ResumeRequest").set("auctionSeconds", 1));
        awaitEvent("PHASE ABC CONTINUOUS");
    }

    private void killAParticipant() {
        enter(BOB, Side.SELL, 10, 950, TimeInForce.DAY);
        enter(BOB, Side.SELL, 10, 960, TimeInForce.GTC);
        command(OperatorCommand.of("KillRequest").set("participantId", BOB));
        assertEquals(RejectReason.BLOCKED, order(BOB, Side.SELL, 10, 950, TimeInForce.DAY));
    }

    private void closeWithoutALeader() {
        schedule(TradingPhase.CLOSING_AUCTION, SOON, 0);
        awaitEvent("PHASE ABC CLOSING_AUCTION");
        enter(ALICE, Side.BUY, 30, 930, TimeInForce.DAY);
        enter(ALICE, Side.BUY, 5, 900, TimeInForce.GTC);
        enter(CAROL, Side.SELL, 10, 930, TimeInForce.DAY);

        int leader = cluster.awaitLeader();
        int held = cluster.follower();
        ScheduledStep close = schedule(TradingPhase.CLOSED, TIME_TO_KILL, 1);
        cluster.process(leader).kill();
        // One node alone elects no leader, however fast the machine is.
        cluster.isolate(held);
        boolean wasInTime = nowNs() < close.timeNs();
        await("the step and its random end are past", () -> nowNs() > latestNs(close));
        cluster.reconnect(held);
        Event closed = awaitEvent("PHASE ABC CLOSED");
        assertTrue(
                !wasInTime || closed.timeNs() > latestNs(close),
                () -> "the next leader makes up for " + close + ": " + closed);
        awaitEvent("EXPIRED");
        restart(leader);
    }

    private void assertOneCleanRecord(long lastSeq) {
        cluster.awaitAllHave(lastSeq);
        disconnect();
        cluster.assertSameRecords();
        List<Path> folders =
                IntStream.range(0, cluster.size()).mapToObj(cluster::folder).toList();
        VerifyReport report = new RecordVerification(folders, false, JobProgress.NONE).run();
        assertEquals(VerifyReport.Verdict.CLEAN, report.verdict(), () -> String.join("\n", ReportText.lines(report)));
    }

    private void restart(int node) {
        cluster.node(node).start();
        cluster.awaitReady();
    }

    /** Adds a step to the calendar, so long after the present and after the step before it. */
    private ScheduledStep schedule(TradingPhase phase, Duration delay, int randomEndSeconds) {
        long fromNs = steps.isEmpty() ? nowNs() : Math.max(nowNs(), latestNs(steps.get(steps.size() - 1)));
        ScheduledStep step = new ScheduledStep(fromNs + delay.toNanos(), phase, randomEndSeconds);
        steps.add(step);
        applied(() -> operator.session().calendar(CALENDAR, step.timeNs(), List.of(step)));
        return step;
    }

    private static long latestNs(ScheduledStep step) {
        return step.timeNs() + TimeUnit.SECONDS.toNanos(step.randomEndSeconds());
    }

    private static long nowNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    private static OperatorCommand aboutAbc(String message) {
        return OperatorCommand.of(message).set("instrumentId", ABC);
    }

    private void command(OperatorCommand command) {
        applied(() -> operator.session().command(command));
    }

    private RequestOutcome applied(LongSupplier request) {
        RequestOutcome outcome = outcome(operator, request);
        assertEquals(
                RequestOutcome.Status.APPLIED, outcome.status(), () -> outcome.reason() + " " + outcome.badField());
        return outcome;
    }

    private void enter(int trader, Side side, long quantity, long price, TimeInForce timeInForce) {
        assertEquals(RejectReason.NONE, order(trader, side, quantity, price, timeInForce));
    }

    /** A trader's account has the trader's number. */
    private RejectReason order(int trader, Side side, long quantity, long price, TimeInForce timeInForce) {
        RequestClient client = clients.get(trader - 1);
        lastClOrdId++;
        return outcome(
                        client,
                        () -> client.session()
                                .newOrder(
                                        trader, lastClOrdId, ABC, side, OrdType.LIMIT, timeInForce, price, quantity, 0))
                .reason();
    }

    private RequestOutcome outcome(RequestClient client, LongSupplier request) {
        CompletableFuture<RequestOutcome> outcome = client.submit(request);
        await("a request is answered", outcome::isDone);
        return RequestClient.outcomeOf(outcome);
    }

    private ExchangeConnection connect(String participant) {
        ExchangeConnection connection = access.connect(participant, new ConnectionListener() {});
        connections.add(connection);
        return connection;
    }

    private RequestClient attach(ExchangeConnection connection, String participant) {
        ExchangeSession session =
                connection.openSession(SessionConfig.of(participant, "main"), new SessionListener() {});
        RequestClient client = new RequestClient(session, SessionConfig.UNLIMITED, SystemNanoClock.INSTANCE);
        clients.add(client);
        await(participant + " has a session", session::isEstablished);
        return client;
    }

    /** Waits for the next event that begins so, after the one that was awaited last. */
    private Event awaitEvent(String start) {
        await(start, () -> {
            while (awaited < events.size() && !events.get(awaited).text().startsWith(start)) {
                awaited++;
            }
            return awaited < events.size();
        });
        awaited++;
        return events.get(awaited - 1);
    }

    private void await(String what, BooleanSupplier condition) {
        Polling.await(() -> what + "; so far " + events, condition, () -> {
            int work = connections.stream().mapToInt(ExchangeConnection::poll).sum()
                    + clients.stream().mapToInt(RequestClient::work).sum()
                    + (reader == null ? 0 : reader.poll());
            if (work == 0) {
                Polling.pause();
            }
        });
    }

    /** Keeps each event as text, with its engine time. */
    private final class Collector implements EventHandler {
        private final EventText text = new EventText();
        private long timeNs;

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            timeNs = frame.engineTime();
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            events.add(new Event(text.event(templateId, buffer, offset), timeNs));
        }
    }
}
