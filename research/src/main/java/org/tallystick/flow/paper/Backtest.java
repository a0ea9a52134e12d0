package org.tallystick.flow.paper;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;

/**
 * Runs strategies against a flow in the engine alone, in the caller's thread. A strategy gets the {@link Trader} that it would get
 * at a cluster. The same flow, configuration and strategy give the same events on any machine.
 *
 * <pre>{@code
 * try (Backtest test = Backtest.launch(PaperFlow.of(Path.of("day.csv")), BacktestConfig.DEFAULT)) {
 *     test.trader("ME", strategy).watch(strategy, "ABC");
 *     test.step(Long.MAX_VALUE);
 *     System.out.println(test.account("ME").earnings("USD"));
 * }
 * }</pre>
 *
 * <p>Traders get their callbacks as each message reaches them, and their code takes no simulated time. The market also moves
 * while a trader waits, for a future or in {@link Trader#idle}. A row that cannot be read is an {@link java.io.UncheckedIOException}.
 */
public final class Backtest implements AutoCloseable {
    private final SimulatedMarket market;
    private final List<Seat> seats = new ArrayList<>();

    /** What traders have sent. It leaves when their code has returned or waits, so that no listener is entered twice. */
    private final Deque<Runnable> outbox = new ArrayDeque<>();

    private long comparedRows;

    private Backtest(SimulatedMarket market) {
        this.market = market;
        market.onNews(this::settle);
    }

    /**
     * Opens the market before the flow's first row. It closes the flow with itself.
     *
     * @throws IOException also if the money would be wrong, as for an inverse contract or one of unknown size
     */
    public static Backtest launch(PaperFlow flow, BacktestConfig config) throws IOException {
        return new Backtest(SimulatedMarket.open(flow, config, null));
    }

    /**
     * Opens a paper account unless it is open: a participant with one account, both of this name.
     *
     * @throws IllegalStateException for a new account after the first step, if there is latency
     */
    public BacktestAccount account(String name) throws IOException {
        return market.account(name);
    }

    /** Connects a trader to a paper {@link #account}. */
    public Trader trader(String name, TraderListener listener) throws IOException {
        return connect(
                name,
                exchange -> Trader.connect(
                        exchange,
                        TraderConfig.of(name, "paper-" + (seats.size() + 1)).maxAge(SessionConfig.UNLIMITED),
                        listener));
    }

    /** The same for a strategy that connects by itself. Connecting takes no simulated time. The backtest polls its trader. */
    public Trader connect(String name, Function<ExchangeEndpoint, Trader> strategy) throws IOException {
        account(name);
        Seat seat = new Seat();
        seat.trader = strategy.apply(new SeatEndpoint(seat));
        seat.trader.await(seat.trader::isReady);
        seat.isInstant = false;
        seats.add(seat);
        return seat.trader;
    }

    /** Plays rows. False at the flow's end. */
    public boolean step(long rows) {
        settle();
        market.play(rows);
        return !isEnded();
    }

    /** Plays the rows before a time, in ns since the epoch, and sets the clock to it. False at the flow's end. */
    public boolean playBefore(long timeNs) {
        settle();
        market.playBefore(timeNs);
        return !isEnded();
    }

    /** Returns whether anything was sent or received. */
    private boolean settle() {
        if (comparedRows < market.rowsPlayed()) {
            comparedRows = market.rowsPlayed();
            market.endStep();
        }
        for (boolean hasWorked = false; ; hasWorked = true) {
            int work = outbox.size();
            while (!outbox.isEmpty()) {
                outbox.remove().run();
            }
            for (Seat seat : seats) {
                work += seat.poll();
            }
            if (work == 0 && outbox.isEmpty()) {
                return hasWorked;
            }
        }
    }

    /** The strategies' time, in ns since the epoch. */
    public long timeNs() {
        return market.nowNs();
    }

    /** Whether all rows have been played, and have reached the strategies. */
    public boolean isEnded() {
        return market.isEnded();
    }

    /** The market as it is at the exchange. With latency, a strategy that reads it knows the future. */
    public MarketFeed feed() {
        return market.present();
    }

    /** The drift of each instrument in which a strategy has had an order. Each row counts as a step. */
    public List<Drift> drift() {
        return market.recording().drift();
    }

    /** Ends the market. Its traders hold nothing that has to be closed, and get no further calls. */
    @Override
    public void close() {
        for (Seat seat : seats) {
            seat.isInstant = true;
        }
        seats.clear();
        market.close();
    }

    /** The place of one trader. Time passes while it idles. */
    private final class Seat implements IdleStrategy {
        Trader trader;
        boolean isInstant = true;

        /** Whether the trader's own code is running, so that it cannot be polled. */
        private boolean isBusy;

        int poll() {
            if (isBusy) {
                return 0;
            }
            isBusy = true;
            try {
                return trader.poll();
            } finally {
                isBusy = false;
            }
        }

        void send(Runnable message) {
            Runnable arrival = () -> {
                message.run();
                market.sync();
            };
            outbox.add(isInstant ? arrival : () -> market.send(arrival));
        }

        void receive(Runnable message) {
            if (isInstant) {
                message.run();
            } else {
                market.respond(message);
            }
        }

        @Override
        public void idle(int work) {
            if (work == 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            if (!isBusy) {
                isBusy = true;
                try {
                    if (!settle() && !isInstant) {
                        market.advance();
                    }
                } finally {
                    isBusy = false;
                }
            }
        }

        @Override
        public void reset() {}
    }

    private final class SeatEndpoint extends BareEngine.Endpoint implements EventRecord {
        private final Seat seat;

        SeatEndpoint(Seat seat) {
            super(market.engine, seat::send, seat::receive);
            this.seat = seat;
        }

        @Override
        public Cursor read(Checkpoint from, EventHandler handler) {
            return market.publishedEvents().read(from, handler);
        }

        @Override
        public IdleStrategy idleStrategy() {
            return seat;
        }
    }
}
