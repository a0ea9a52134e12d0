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
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.perf.rig.Pause;
import org.tallystick.perf.rig.PeerLostException;
import org.tallystick.perf.rig.SessionPeer;

/**
 * The firms and market makers of a {@link TradingPlan}, all on the calling thread. Firms connect to the nodes. Makers connect
 * over TLS if the venue has a binary gateway, and otherwise to the nodes too.
 */
final class Traders extends SessionPeer implements Pause {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long QUOTE_NAP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Above this rate, a thread that wakes for each command never sleeps, and takes a core from the venue. */
    private static final long TICKING_RATE = 20_000;

    private static final long TICK_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Changes of the leader since the start. */
    int failovers;

    private final Runnable checkNotStopped;
    private final List<RemoteExchange> endpoints = new ArrayList<>();
    private final List<ExchangeConnection> connections = new ArrayList<>();

    private final List<ExchangeSession> makers = new ArrayList<>();
    private IdleStrategy driver;

    private String loss;

    /** {@code checkNotStopped} throws once the user has interrupted the run. */
    Traders(Runnable checkNotStopped) {
        super(false, false);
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
            Lane lane = new Lane();
            ExchangeSession session = client.attach(SessionConfig.of(name, "desk-" + i), lane);
            int accountId = client.list(session.listing().begin(ListKind.ACCOUNTS), ListedAccountDecoder::new)
                    .get(0)
                    .accountId();
            int[] instruments =
                    client.list(session.listing().begin(ListKind.INSTRUMENTS), ListedInstrumentDecoder::new).stream()
                            .mapToInt(ListedInstrumentDecoder::instrumentId)
                            .toArray();
            if (firm < 0) {
                lane.use(connection, session, TradingPlan.quotes(session, accountId, instruments));
                makers.add(session);
            } else {
                lane.use(
                        connection,
                        session,
                        new TradingPlan.Orders(session, accountId, firm, lanes.size(), instruments));
            }
        }
    }

    int sessions() {
        return lanes.size();
    }

    /** Whether a connection or a session has ended for good. */
    boolean isLost() {
        return loss != null;
    }

    @Override
    protected void onLost(String why) {
        loss = why;
    }

    /** Waits a moment between rounds, and keeps the connections alive. */
    void pause() {
        driver.idle(pollAll());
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

    /**
     * How the thread waits during a round. At a high rate it sends what is due, and reads what has come, once in a tick.
     * Round trips count from when a command was due, so they include both waits.
     */
    Pause pauseAt(long ratePerSecond) {
        return ratePerSecond <= TICKING_RATE ? this : new Ticks();
    }

    private boolean isQuoteInFlight() {
        long quotes = 0;
        for (ExchangeSession maker : makers) {
            quotes += maker.unacknowledged();
        }
        return quotes > 0;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connections);
        CloseHelper.quietCloseAll(endpoints);
    }

    /** Runs the media driver before and after each sleep. A pass that takes a whole tick is followed by no sleep. */
    private final class Ticks implements Pause {
        private long wokenNs = System.nanoTime();

        @Override
        public void idle(int work) {
            driver.idle(1);
            LockSupport.parkNanos(wokenNs + TICK_NS - System.nanoTime());
            wokenNs = System.nanoTime();
            driver.idle(1);
        }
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
}
