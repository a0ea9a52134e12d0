package org.tallystick.terminal.flow;

import java.io.IOException;
import java.util.Map;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.paper.SimulatedMarket;
import org.tallystick.gateway.LocalGateway;
import org.tallystick.terminal.console.Json;

/**
 * The fast path of a backtest: it sends plain commands straight to the engine. It has no rule of its own. The gateway's
 * routes handle whatever is unusual or rejected.
 */
final class PlainEntry implements SessionListener {
    private static final long ABSENT = ExchangeCommands.ABSENT;
    private static final Map<String, Side> SIDES = Map.of("buy", Side.BUY, "sell", Side.SELL);
    private static final Map<String, TimeInForce> TIMES_IN_FORCE = Map.of(
            "",
            TimeInForce.DAY,
            "day",
            TimeInForce.DAY,
            "gtc",
            TimeInForce.GTC,
            "ioc",
            TimeInForce.IOC,
            "fok",
            TimeInForce.FOK);

    final PlainOrders orders;

    private final SimulatedMarket market;
    private final MarketFeed feed;
    private final BacktestRoutes routes;
    private final int accountId;
    private final ExchangeConnection connection;
    private final ExchangeSession session;
    private long cancelled;
    private boolean isRejected;

    PlainEntry(SimulatedMarket market, String participant, BacktestRoutes routes) throws IOException {
        this.market = market;
        this.routes = routes;
        feed = market.present();
        accountId = market.account(participant).id();
        connection = market.exchange().connect(participant, new ConnectionListener() {});
        session = connection.openSession(
                SessionConfig.of(participant, LocalGateway.SESSION).maxAge(SessionConfig.UNLIMITED), this);
        connection.awaitEstablished(session);
        // This leaves the clock to the flow.
        session.transactTimeNs(0);
        orders = new PlainOrders(feed, market.account(participant), session.sessionId());
    }

    int sessionId() {
        return session.sessionId();
    }

    /** Applies a command that has reached the exchange. Unless {@code isAwaited}, a success has no body. */
    BacktestRoutes.Reply apply(PlainCommand command, boolean isAwaited) {
        if (PlainCommand.CANCEL_ALL.equals(command.action())) {
            return cancelAll(command);
        }
        boolean isNew = PlainCommand.MAKE.equals(command.action());
        PlainOrders.Order target = isNew ? null : orders.find(command.target(), command.clientOrderId());
        ReplicaBook book = isNew ? feed.book(command.target()) : target == null ? null : target.book;
        if (book == null || !(isNew ? place(command, book) : change(command, target))) {
            return routes.command(command.question());
        }
        awaitReports();
        PlainOrders.Order order = isNew ? orders.newest() : target;
        if (isRejected || order.book == null || OrdType.MARKET.name().equals(order.type) && order.filledQty == 0) {
            return routes.explain(command.question(), feed.logPosition());
        }
        return BacktestRoutes.Reply.of(isAwaited ? orders.describe(order) : "");
    }

    private boolean place(PlainCommand command, ReplicaBook book) {
        Side side = SIDES.get(command.side());
        TimeInForce timeInForce = TIMES_IN_FORCE.get(command.timeInForce());
        long qty = units(command.qty(), book.qtyDecimals());
        long limit = units(command.limit(), book.priceDecimals());
        if (side == null
                || timeInForce == null
                || qty <= 0
                || limit == 0
                || command.clientOrderId().length() > MessageLimits.MAX_CL_ORD_TEXT_LENGTH) {
            return false;
        }
        OrderBuilder order = session.order(book.instrumentId()).account(accountId);
        return (side == Side.BUY ? order.buy(qty) : order.sell(qty))
                        .limit(limit)
                        .type(limit == ABSENT ? OrdType.MARKET : OrdType.LIMIT)
                        .timeInForce(timeInForce)
                        .flags(command.isPostOnly() ? ExchangeCommands.POST_ONLY : 0)
                        .text(command.clientOrderId())
                        .send()
                > 0;
    }

    private boolean change(PlainCommand command, PlainOrders.Order order) {
        long qty = units(command.qty(), order.book.qtyDecimals());
        long limit = units(command.limit(), order.book.priceDecimals());
        ChangeBuilder change =
                session.change(order.book.instrumentId()).account(accountId).orderId(order.orderId);
        if (PlainCommand.CANCEL.equals(command.action())) {
            return change.cancel() > 0;
        }
        return qty != 0
                && limit != 0
                && Math.max(qty, limit) > 0
                && change.total(qty).limit(limit).replace() > 0;
    }

    /** Absent for an empty text, and 0 for anything but a plain positive number. */
    private static long units(String text, int decimals) {
        return text.isEmpty() ? ABSENT : Math.max(0, DecimalText.parse(text, decimals));
    }

    private BacktestRoutes.Reply cancelAll(PlainCommand command) {
        ReplicaBook book = feed.book(command.target());
        Side side = SIDES.get(command.side());
        if ((book != null || command.target().isEmpty())
                && (side != null || command.side().isEmpty())
                && session.massCancel(
                                accountId,
                                session.nextClientSeq(),
                                book == null ? ExchangeCommands.NO_ID : book.instrumentId(),
                                side)
                        > 0) {
            awaitReports();
            if (!isRejected) {
                return BacktestRoutes.Reply.of(Json.of(Map.of("cancelled", cancelled)));
            }
        }
        return routes.command(command.question());
    }

    private void awaitReports() {
        isRejected = true;
        poll();
        market.sync();
    }

    void poll() {
        connection.poll();
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        ExecType kind = report.execType();
        boolean isSuccess = kind == ExecType.NEW || kind == ExecType.REPLACED || kind == ExecType.CANCELED;
        isRejected &= !(isSuccess && report.header().clientSeq() == session.nextClientSeq() - 1);
    }

    @Override
    public void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {
        isRejected = report.reason() != RejectReason.NONE;
        cancelled = report.totalAffectedOrders();
    }
}
