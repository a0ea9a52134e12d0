package org.tallystick.terminal.flow;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.paper.BacktestAccount;
import org.tallystick.gateway.http.ApiText;

/**
 * Follows a strategy's orders in a feed, and writes its fills and its plain orders as the gateway's {@code OwnFill} and {@code
 * OrderInfo} do. {@code test_backtest.py} compares them on random commands.
 */
final class PlainOrders implements DropCopyListener, EventHandler {
    private static final long ABSENT = Long.MIN_VALUE;

    private final MarketFeed feed;
    private final BacktestAccount account;
    private final int sessionId;

    /** By rising id. An order that only the gateway can describe has no book. */
    private final Map<Long, Order> live = new LinkedHashMap<>();

    private final Map<String, Order> byName = new HashMap<>();
    private final JsonLine json = new JsonLine();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private Consumer<String> onFill = fill -> {};
    private Order newest;
    private long shownNs = ABSENT;
    private String shownTime;

    static final class Order {
        ReplicaBook book;
        long id;
        long clOrdId;
        String name;
        Side side;
        OrdType type;
        TimeInForce timeInForce;
        boolean isPostOnly;
        long price;
        long qty;
        long openQty;
        long filledQty;
        BigDecimal notional = BigDecimal.ZERO;
        OrdStatus status;
        CancelReason reason;
        long placedSeq;
        long createdNs;
        long seq;
        long timeNs;
        long logPosition;

        /** Those of its last transaction. */
        final List<String> fills = new ArrayList<>();
    }

    /** The orders of this session are plain. */
    PlainOrders(MarketFeed feed, BacktestAccount account, int sessionId) {
        this.feed = feed;
        this.account = account;
        this.sessionId = sessionId;
        feed.tap(this).dropCopy().subscribe(feed.names().account(account.id()).participantId(), this);
    }

    /** Sets who receives each fill, and the notice of each bust. */
    void onFill(Consumer<String> listener) {
        onFill = listener;
    }

    Order newest() {
        return newest;
    }

    /** The live order with an id, or else with a client order id; null if there is none. */
    Order find(String id, String name) {
        return id.isEmpty() ? byName.get(name) : live.get(DecimalText.parse(id, 0));
    }

    @Override
    public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
        ExecType kind = report.execType();
        if (kind == ExecType.REJECTED) {
            return;
        }
        Order known = live.get(report.orderId());
        Order order = known == null ? enter(report) : known;
        if (order.logPosition != feed.logPosition()) {
            order.fills.clear();
        }
        order.logPosition = feed.logPosition();
        order.seq = feed.seq();
        order.timeNs = feed.timeNs();
        order.clOrdId = report.clOrdId();
        order.price = report.price();
        order.qty = report.orderQty();
        order.openQty = report.leavesQty();
        order.filledQty = report.cumQty();
        order.status = report.ordStatus();
        order.reason = report.cancelReason();
        if (kind == ExecType.TRADE) {
            order.notional = order.notional.add(
                    BigDecimal.valueOf(report.lastPx()).multiply(BigDecimal.valueOf(report.lastQty())));
            String fill = fill(report);
            order.fills.add(fill);
            onFill.accept(fill);
        } else if (kind == ExecType.RESTATED && report.restateReason() != RestateReason.NULL_VAL
                || kind == ExecType.REPLACED && (order.openQty == 0 || !order.name.equals(nameOf(report)))) {
            order.book = null;
        }
        if (order.openQty == 0) {
            live.remove(order.id);
            byName.remove(order.name);
        }
    }

    private Order enter(ExecutionReportDecoder report) {
        Order order = new Order();
        boolean isPlain =
                report.header().sessionId() == sessionId && report.terms().standing() == Standing.ACTIVE;
        order.book = isPlain ? feed.market().book(report.instrumentId()) : null;
        order.id = report.orderId();
        order.name = nameOf(report);
        order.side = report.side();
        order.type = report.ordType();
        order.timeInForce = report.timeInForce();
        order.isPostOnly = report.flags().postOnly();
        order.placedSeq = feed.seq();
        order.createdNs = feed.timeNs();
        live.put(order.id, order);
        byName.put(order.name, order);
        newest = order;
        return order;
    }

    private static String nameOf(ExecutionReportDecoder report) {
        return report.terms() == null ? "" : report.terms().clOrdText();
    }

    /** A report does not say whether a replace has kept the priority. */
    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == OrderReplacedDecoder.TEMPLATE_ID) {
            Order order = live.get(
                    replaced.wrapAndApplyHeader(buffer, offset, header).order().orderId());
            if (order != null && replaced.priorityKept() == 0) {
                order.placedSeq = seq;
            }
        }
    }

    @Override
    public void onTradeBustReport(int participantId, TradeBustReportDecoder report) {
        json.begin('{').name("tradeID").decimal(report.tradeId(), 0);
        json.name("side").text(report.side().name());
        onFill.accept(json.name("busted").json("true").end('}').take());
    }

    private String fill(ExecutionReportDecoder report) {
        ReplicaBook book = feed.market().book(report.instrumentId());
        boolean isTaker = report.aggressor().name().equals(report.side().name());
        begin(report.orderId(), report.clOrdId(), nameOf(report), book, report.side());
        json.name("accountID").number(report.accountId());
        json.name("tradeID").decimal(report.tradeId(), 0);
        json.name("price").decimal(report.lastPx(), book.priceDecimals());
        quantities(book, report.lastQty(), report.leavesQty(), report.cumQty());
        json.name("liquidity").text(report.aggressor() == AggressorSide.NONE ? "AUCTION" : isTaker ? "TAKER" : "MAKER");
        ClearedInstrument cleared = feed.ledger().instrument(book.instrumentId());
        BigDecimal fee = account.withContractFee(
                book.instrumentId(),
                BigDecimal.valueOf(report.lastQty(), book.qtyDecimals()),
                cleared == null ? null : cleared.quote().amount(report.fee() == ABSENT ? 0 : report.fee()));
        if (fee != null) {
            json.name("fee").text(fee.toPlainString());
            optional("feeCurrency", account.currencyOf(book.instrumentId()));
        }
        return end(feed.seq(), feed.timeNs()).take();
    }

    /** The answer to the command that has just changed a plain order. */
    String describe(Order order) {
        write(order);
        json.name("fills").begin('[');
        for (String fill : order.fills) {
            json.json(fill);
        }
        json.end(']');
        return end(order.seq, order.timeNs).take();
    }

    /** The live orders in an instrument, or in all for an empty ticker. Null if only the gateway can list them. */
    String describeOpen(String ticker) {
        if (!ticker.isEmpty() && feed.book(ticker) == null) {
            return null;
        }
        json.begin('[');
        for (Order order : live.values()) {
            if (order.book == null) {
                json.clear();
                return null;
            }
            if (ticker.isEmpty() || ticker.equals(order.book.symbol())) {
                write(order);
                end(order.seq, order.timeNs);
            }
        }
        return json.end(']').take();
    }

    private void write(Order order) {
        ReplicaBook book = order.book;
        begin(order.id, order.clOrdId, order.name, book, order.side);
        json.name("accountID").number(account.id());
        json.name("type").text(order.type.name());
        json.name("timeInForce").text(order.timeInForce.name());
        if (order.price != ABSENT) {
            json.name("limit").decimal(order.price, book.priceDecimals());
        }
        quantities(book, order.qty, order.openQty, order.filledQty);
        if (order.filledQty > 0) {
            BigDecimal sum = order.notional.movePointLeft(book.priceDecimals());
            json.name("averagePrice")
                    .text(ApiText.average(sum, BigDecimal.valueOf(order.filledQty), book.priceDecimals()));
        }
        json.name("status").text(order.status.name());
        optional("reason", order.reason == CancelReason.NULL_VAL ? "" : order.reason.name());
        if (order.openQty > 0) {
            json.name("standing").text(Standing.ACTIVE.name());
            json.name("entryID").number(order.placedSeq);
            json.name("queueAhead")
                    .decimal(book.level(order.side, order.price).quantityAhead(order.id), book.qtyDecimals());
        }
        if (order.isPostOnly) {
            json.name("postOnly").json("true");
        }
        json.name("created").text(time(order.createdNs));
    }

    private void begin(long orderId, long clOrdId, String name, ReplicaBook book, Side side) {
        json.begin('{').name("orderID").decimal(orderId, 0);
        if (clOrdId != ABSENT) {
            json.name("clOrdId").decimal(clOrdId, 0);
        }
        optional("clientOrderID", name);
        json.name("assetID").number(book.instrumentId());
        json.name("ticker").text(book.symbol());
        json.name("side").text(side.name());
    }

    private void quantities(ReplicaBook book, long qty, long open, long filled) {
        json.name("qty").decimal(qty, book.qtyDecimals());
        json.name("openQty").decimal(open, book.qtyDecimals());
        json.name("filledQty").decimal(filled, book.qtyDecimals());
    }

    private void optional(String name, String text) {
        if (!text.isEmpty()) {
            json.name(name).text(text);
        }
    }

    private JsonLine end(long seq, long timeNs) {
        return json.name("seq").number(seq).name("time").text(time(timeNs)).end('}');
    }

    private String time(long timeNs) {
        if (timeNs != shownNs) {
            shownNs = timeNs;
            shownTime = ApiText.time(timeNs);
        }
        return shownTime;
    }
}
