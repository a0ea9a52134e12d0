package org.tallystick.perf.venue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.perf.mix.Mix;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/**
 * The firms and market makers of a {@link TradingPlan}, all on the calling thread. Firms connect to the nodes. Makers connect
 * over TLS if the venue has a binary gateway, and otherwise to the nodes too.
 */
final class Traders implements Peer, IdleStrategy {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long QUOTE_NAP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Commands sent, fills reported, and changes of the leader, since the start. */
    long commands;

    long fills;
    int failovers;

    /** Why the last rejected command was rejected. */
    RejectReason rejection;

    private final Runnable checkNotStopped;
    private final List<RemoteExchange> endpoints = new ArrayList<>();
    private final List<ExchangeConnection> connections = new ArrayList<>();
    private final List<Lane> lanes = new ArrayList<>();
    private final List<ExchangeSession> makers = new ArrayList<>();
    private IdleStrategy driver;
    private Answers answers;
    private String loss;

    /** {@code checkNotStopped} throws once the user has interrupted the run. */
    Traders(Runnable checkNotStopped) {
        this.checkNotStopped = checkNotStopped;
    }

    /** Lists the instruments, onboards all traders, and attaches their sessions. */
    void enter(RunningVenue venue, List<String> customers) throws IOException {
        List<String> setup = new ArrayList<>(TradingPlan.listing());
        customers.forEach(name -> setup.addAll(TradingPlan.onboarding(name)));
        List<ClientKey> keys = Stream.concat(TradingPlan.FIRMS.stream(), TradingPlan.MAKERS.stream())
                .map(ClientKey::generate)
                .toList();
        for (ClientKey key : keys) {
            Path file = venue.folder.resolveSibling(key.participant() + ".key");
            key.write(file);
            setup.add("participant add " + key.participant());
            setup.add("keys register \"" + file + "\" --roles trade");
            setup.addAll(TradingPlan.onboarding(key.participant()));
        }
        venue.administer(setup);
        endpoints.add(RemoteExchange.at(venue.folder).timeout(TIMEOUT).driven().open());
        driver = endpoints.get(0).idleStrategy();
        venue.first("binary")
                .ifPresent(gateway -> endpoints.add(RemoteExchange.at("tls://" + gateway.address())
                        .trust(venue.folder.resolve("gateway").resolve(ServerCertificate.DEVELOPMENT_PEM))
                        .timeout(TIMEOUT)
                        .open()));
        for (ClientKey key : keys) {
            connect(key);
        }
    }

    private void connect(ClientKey key) throws IOException {
        String name = key.participant();
        int firm = TradingPlan.FIRMS.indexOf(name);
        RemoteExchange endpoint = endpoints.get(firm < 0 ? endpoints.size() - 1 : 0);
        ExchangeConnection connection =
                ExchangeConnection.open(endpoint.connectionConfig(name).key(key), new Notices(name));
        connections.add(connection);
        BlockingClient<IOException> client =
                new BlockingClient<>(connection, work -> pause(), TIMEOUT, text -> new IOException(name + ": " + text));
        for (int i = 1; i <= (firm < 0 ? 1 : TradingPlan.SESSIONS_OF_A_FIRM); i++) {
            Lane lane = new Lane(lanes.size(), connection);
            lane.session = client.attach(SessionConfig.of(name, "desk-" + i), lane);
            int accountId = client.list(lane.session.listing().begin(ListKind.ACCOUNTS), ListedAccountDecoder::new)
                    .get(0)
                    .accountId();
            int[] instruments =
                    client
                            .list(lane.session.listing().begin(ListKind.INSTRUMENTS), ListedInstrumentDecoder::new)
                            .stream()
                            .mapToInt(ListedInstrumentDecoder::instrumentId)
                            .toArray();
            if (firm < 0) {
                lane.sender = TradingPlan.quotes(lane.session, accountId, instruments);
                makers.add(lane.session);
            } else {
                lane.sender = new TradingPlan.Orders(lane.session, accountId, firm, lane.index, instruments);
            }
            lanes.add(lane);
        }
    }

    int lanes() {
        return lanes.size();
    }

    boolean isAnswered() {
        return lanes.stream().allMatch(lane -> lane.session.unacknowledged() == 0);
    }

    /** Whether a connection has ended for good. */
    boolean isLost() {
        return loss != null;
    }

    /** Waits a moment between rounds, and keeps the connections alive. */
    void pause() {
        driver.idle(pollAll());
    }

    @Override
    public void begin(Answers next, long count) {
        for (Lane lane : lanes) {
            lane.firstSeq = lane.session.nextClientSeq();
            lane.lastSeq = lane.firstSeq - 1;
        }
        answers = next;
    }

    /** Ends a round. Later reports are not timed. */
    void end() {
        answers = null;
    }

    @Override
    public boolean send(long number, long dueNs) {
        Lane lane = lanes.get((int) (number % lanes.size()));
        // The next poll ends the bundle, so it holds what is due together.
        lane.connection.beginBundle();
        if (lane.sender.send(lane.sent) < 0) {
            return false;
        }
        lane.sent++;
        commands++;
        return true;
    }

    @Override
    public int poll() {
        if (loss != null) {
            throw new PeerLostException(loss);
        }
        return pollAll();
    }

    private int pollAll() {
        checkNotStopped.run();
        int work = 0;
        for (ExchangeConnection connection : connections) {
            work += connection.poll();
        }
        return work;
    }

    /** Only datagrams end the driver's sleep, so the thread naps instead while a quote is in flight, with or without TLS. */
    @Override
    public void idle(int work) {
        if (work == 0 && isQuoteInFlight()) {
            LockSupport.parkNanos(QUOTE_NAP_NS);
            driver.idle(1);
        } else {
            driver.idle(work);
        }
    }

    private boolean isQuoteInFlight() {
        long quotes = 0;
        for (ExchangeSession maker : makers) {
            quotes += maker.unacknowledged();
        }
        return quotes > 0;
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        driver.reset();
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connections);
        CloseHelper.quietCloseAll(endpoints);
    }

    /** Listens to the connection of one trader. */
    private final class Notices implements ConnectionListener {
        private final String trader;

        Notices(String trader) {
            this.trader = trader;
        }

        @Override
        public void onNewLeader(int memberId) {
            failovers += TradingPlan.FIRMS.get(0).equals(trader) ? 1 : 0;
        }

        @Override
        public void onEnded(String detail) {
            loss = "the connection of " + trader + " has ended: " + detail;
        }
    }

    /** One session. The first report with a command's number answers that command. */
    private final class Lane implements SessionListener {
        private final int index;
        private final ExchangeConnection connection;
        private ExchangeSession session;
        private Mix.Sender sender;
        private long sent;
        private long firstSeq;
        private long lastSeq;

        Lane(int index, ExchangeConnection connection) {
            this.index = index;
            this.connection = connection;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            ExecType type = report.execType();
            fills += type == ExecType.TRADE ? 1 : 0;
            answer(report.header(), type == ExecType.REJECTED ? report.rejectReason() : RejectReason.NONE);
        }

        @Override
        public void onMassQuoteReport(MassQuoteReportDecoder report) {
            RejectReason reason = RejectReason.NONE;
            for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
                reason = reason == RejectReason.NONE ? side.reason() : reason;
            }
            answer(report.header(), reason);
        }

        @Override
        public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
            answer(reject.header(), reject.reason());
        }

        @Override
        public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
            answer(reject.header(), reject.reason());
        }

        private void answer(ReportHeaderDecoder header, RejectReason reason) {
            long clientSeq = header.clientSeq();
            if (answers == null || clientSeq == ReportHeaderDecoder.clientSeqNullValue() || clientSeq <= lastSeq) {
                return;
            }
            lastSeq = clientSeq;
            long number = (clientSeq - firstSeq) * lanes.size() + index;
            answers.onAnswer(number, header.transactTime());
            if (reason != RejectReason.NONE) {
                rejection = reason;
                answers.onRefused(number);
            }
        }
    }
}
