package org.tallystick.flow.paper;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.ToLongFunction;
import org.agrona.CloseHelper;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.RowDetail;
import org.tallystick.flow.run.DefiningSender;
import org.tallystick.flow.run.FlowGenesis;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.ImpliedRows;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.flow.run.RowSender;

/**
 * Sets up a new exchange for a flow, and plays the flow into it while others trade there. The participant {@code FLOW} is
 * the operator and owns the flow's orders. One thread at a time.
 */
public final class FlowPlayer implements AutoCloseable {
    /** Fewer than a feed reads in a poll, so that one in the same loop keeps up. */
    private static final int ROWS_A_POLL = 32;

    private final PaperFlow flow;
    private final ClockMode clock;
    private final FlowPace pace = new FlowPace();

    private FlowRow next = new FlowRow();
    private final MarketClient client;
    private ExchangeSession session;
    private PaperSender sender;
    private ImpliedRows implied;
    private LevelQueues queues;
    private boolean hasNext;
    private long rowsPlayed;
    private long rowTimeNs;

    /** Brings a feed up to the player's {@linkplain #sync last event}. */
    @FunctionalInterface
    public interface CatchUp {
        /** Returns when the feed has that event. */
        void run() throws IOException;
    }

    private FlowPlayer(ExchangeEndpoint exchange, PaperFlow flow, ClockMode clock) {
        this.flow = flow;
        this.clock = clock;
        client = MarketClient.of(exchange, FlowGenesis.OPERATOR);
    }

    /**
     * Gives a new exchange its genesis and the flow's instruments. The player begins paused, and closes the flow.
     *
     * @param clock {@code FLOW} for the times of the rows, {@code LOG} for the time of day
     * @throws IOException also if the money of paper accounts would be wrong, as for an inverse contract
     */
    public static FlowPlayer open(ExchangeEndpoint exchange, PaperFlow flow, ClockMode clock) throws IOException {
        FlowPlayer player = null;
        try {
            flow.checkMoney(flow.valuation.fundingPayer != null);
            player = new FlowPlayer(exchange, flow, clock);
            player.begin();
            return player;
        } catch (IOException | RuntimeException e) {
            CloseHelper.quietClose(player == null ? flow : player);
            throw e;
        }
    }

    /**
     * Applies the flow's {@linkplain PaperFlow#queueModel() queue model}, which has to see the paper orders in a feed of the
     * whole market. Call it before the first account.
     */
    public void modelQueues(MarketFeed feed, CatchUp catchUp) {
        if (flow.queueModel().isPresent()) {
            queues = new LevelQueues(flow, this, feed, catchUp);
        }
    }

    /** A player of the same market in another exchange, which {@linkplain #playNextOf follows} this one. */
    FlowPlayer twin(ExchangeEndpoint exchange) throws IOException {
        FlowPlayer twin = new FlowPlayer(exchange, flow.withoutRows(), clock);
        twin.rowTimeNs = rowTimeNs;
        twin.begin();
        return twin;
    }

    /** Sends the row that another player is about to send, and returns it. */
    FlowRow playNextOf(FlowPlayer other) throws IOException {
        next = other.next;
        sendNext();
        client.pollOnly();
        return next;
    }

    /** Sends a command as the flow's participant. */
    void send(ToLongFunction<ExchangeSession> command) throws IOException {
        client.send(() -> command.applyAsLong(session));
    }

    /** Changes the open quantity of one of the flow's orders. If it grows, it loses its priority. */
    void resize(ReplicaOrder order, long openQty) throws IOException {
        client.send(() -> {
            ChangeBuilder change = session.change(order.book().instrumentId())
                    .account(order.accountId())
                    .orderId(order.orderId());
            if (openQty > order.leavesQty()) {
                return change.open(openQty).replace();
            }
            return openQty == 0 ? change.cancel() : change.reduce(order.leavesQty() - openQty);
        });
    }

    /** Sets the exchange's clock to a time before the next row. */
    void advanceTo(long timeNs) throws IOException {
        session.transactTimeNs(timeNs);
        client.request(() -> session.listing().begin(ListKind.NOTHING).requestPage());
    }

    int sessionId() {
        return session.sessionId();
    }

    int readReports() {
        return client.pollOnly();
    }

    private void begin() throws IOException {
        FlowRules.check(flow.instruments, flow.rulesVersion);
        FlowRules.warnOfFixedMarks(flow.instruments, flow.rulesVersion, flow.warnings);
        implied = flow.implied == null ? new ImpliedRows(flow.instruments, FlowProtection.NONE) : flow.implied;
        implied.under(flow.rulesVersion);
        if (clock == ClockMode.LOG) {
            implied.keepReserve();
        }
        hasNext = flow.rows.read(next);
        long startNs = hasNext ? next.timeNs : rowTimeNs;
        GenesisParameters genesis = clock == ClockMode.FLOW
                ? FlowGenesis.parameters(startNs)
                : GenesisParameters.of(new SecureRandom().nextLong(1, Long.MAX_VALUE), clock, FlowGenesis.OPERATOR);
        client.begin(genesis.rulesVersion(flow.rulesVersion));
        session = client.attach(
                SessionConfig.of(FlowGenesis.OPERATOR, "flow").maxAge(SessionConfig.UNLIMITED),
                new SessionListener() {});
        session.transactTimeNs(startNs);
        rowTimeNs = startNs;
        sender = new PaperSender(client, session, flow, clock == ClockMode.LOG ? this::timeOfDay : timeNs -> timeNs);
        sender.defineMarket();
    }

    /** Defines a trader with one account, both of this name, unless it did so before. Returns the account's number. */
    public int account(String name) throws IOException {
        return sender.paperAccount(checkName(name), queues == null ? participantId -> {} : queues::watch);
    }

    /** Returns the name of a paper account, or throws an {@link IllegalArgumentException} if none can have it. */
    public static String checkName(String name) {
        if (!name.matches("[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}") || name.equals(FlowGenesis.OPERATOR)) {
            throw new IllegalArgumentException(
                    "'" + name + "' cannot name a paper account: expected 1 to " + MessageLimits.MAX_NAME_LENGTH
                            + " ASCII characters without spaces, and not " + FlowGenesis.OPERATOR);
        }
        return name;
    }

    /** Sets how fast {@link #poll} plays: 1 as recorded, 0 not at all, infinity as fast as possible. */
    public FlowPlayer speed(double factor) {
        pace.speed(factor);
        return this;
    }

    /** Sends the rows that are due, and keeps the connection alive. Returns 0 where the caller may idle. */
    public int poll() throws IOException {
        int rows = 0;
        long nowNs = System.nanoTime();
        try {
            for (; rows < ROWS_A_POLL && hasNext && pace.isDue(next.timeNs, nowNs); rows++) {
                // At a pace, the first row may be the only one that is due.
                if (rows > 0 || Double.isInfinite(pace.speed())) {
                    client.connection().beginBundle();
                }
                sendNext();
            }
        } finally {
            client.connection().endBundle();
        }
        return rows + client.pollOnly();
    }

    /** Sends the next row now, whatever the speed. Returns false if the flow had ended. */
    public boolean step() throws IOException {
        if (!hasNext) {
            return false;
        }
        pace.restart();
        sendNext();
        return true;
    }

    private void sendNext() throws IOException {
        if (queues != null) {
            queues.prepare(next);
        }
        sender.defineAccounts(next.command == null ? next.account + 1 : flow.accounts.count());
        sender.defineFor(next);
        for (FlowRow row : implied.before(next)) {
            PaperSender.require("calendar or the price bands", sender.ask(row));
        }
        session.transactTimeNs(next.timeNs);
        if (flow.clearing != null) {
            prepareClearing();
        }
        if (queues == null) {
            sendRow();
        } else {
            queues.play(next, sender.anonymousAccountId());
            queues.checkFills();
        }
        rowsPlayed++;
        rowTimeNs = next.timeNs;
        // A row that cannot be read ends the flow.
        hasNext = false;
        hasNext = flow.rows.read(next);
    }

    void sendRow() throws IOException {
        List<OperatorCommand> instead =
                next.detail instanceof RowDetail.Recorded recorded ? flow.play(next.instrument, recorded) : List.of();
        if (!instead.isEmpty()) {
            for (OperatorCommand command : instead) {
                client.send(() -> session.command(command));
            }
        } else if (RowSender.isSent(next, flow.rulesVersion)) {
            FlowRules.check(next, flow.rulesVersion);
            FlowRules.warnOfFixedMark(next, flow.instruments, flow.rulesVersion, flow.warnings);
            if (DefiningSender.isClosure(next)) {
                if (sender.ask(next) == RejectReason.NONE) {
                    sender.onClosed(next);
                }
            } else if (next.takesOverSymbol()) {
                next.onTakeover(sender.ask(next) == RejectReason.NONE);
            } else if (flow.clearing != null && "AMEND".equals(next.actionWord())) {
                if (sender.ask(next) == RejectReason.NONE) {
                    flow.clearing.onAmended(next);
                }
            } else if (next.action != FlowAction.PHASE) {
                client.send(() -> sender.sendTimed(next));
            } else if (sender.ask(next) == RejectReason.BOOK_CROSSED) {
                // The recorded auction price need not clear the paper orders, and the market would never open.
                client.send(() -> session.uncross(next.instrument + 1, ExchangeCommands.ABSENT));
                client.send(() -> sender.sendTimed(next));
            }
        } else if (flow.instruments.hasAssets() && next.endsMessage()) {
            client.send(() -> sender.sendTimed(RowSender.waitInstead(next, flow.instruments)));
        }
    }

    private void prepareClearing() throws IOException {
        OperatorCommand mark = flow.clearing.markBefore(next);
        if (mark != null) {
            client.send(() -> session.command(mark));
        }
        if (next.endsMessage()) {
            next.message().forEach(flow.clearing::limit);
        }
    }

    /** Under the time of day, an expiry or a step is as far away as recorded, at the present speed. */
    private long timeOfDay(long timeNs) {
        double speed = pace.speed() > 0 && Double.isFinite(pace.speed()) ? pace.speed() : 1;
        return (long) (System.currentTimeMillis() * 1e6 + (timeNs - next.timeNs) / speed);
    }

    /** Waits until the exchange has applied all rows sent, and returns the number of its last event. */
    public long sync() throws IOException {
        RequestOutcome page;
        do {
            page = client.request(session.listing()::requestPage);
        } while (page.hasLostReports());
        PaperSender.require("list", page.reason());
        return page.first(ListEndDecoder::new).eventSeq();
    }

    /** Whether all rows have been sent. */
    public boolean isEnded() {
        return !hasNext;
    }

    /** Time of the last row played, even if that caused no event; before the first row, the time of that. */
    public long rowTimeNs() {
        return rowTimeNs;
    }

    /** Time of the next row; {@link Long#MAX_VALUE} after the last. */
    public long nextTimeNs() {
        return hasNext ? next.timeNs : Long.MAX_VALUE;
    }

    public long rowsPlayed() {
        return rowsPlayed;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(client, flow);
    }
}
