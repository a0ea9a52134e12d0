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
import org.tallystick.client.protection.Limit;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.flow.paper.BacktestAccount;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.market.JsonFields;
import org.tallystick.gateway.market.OrderJson;
import org.tallystick.terminal.console.Json;

/** Follows a strategy's orders in a feed, and describes its fills and its plain orders without the gateway's model. */
final class PlainOrders implements DropCopyListener, EventHandler {
    private static final long ABSENT = Long.MIN_VALUE;

    private final MarketFeed feed;
    private final BacktestAccount account;
    private final int sessionId;

    /** By rising id. An order that only the gateway can describe has no book. */
    private final Map<Long, Order> live = new LinkedHashMap<>();

    private final Map<String, Order> byName = new HashMap<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private Consumer<String> onFill = fill -> {};
    private Order newest;
    private long lastTimeNs = ABSENT;
    private String lastTime;

    static final class Order extends OrderJson {
        ReplicaBook book;
        Side bookSide;

        /** The client order id that it was entered with; empty for none. */
        String name;

        long logPosition;

        /** Those of its last transaction. */
        final List<Json.Raw> fills = new ArrayList<>();
    }

    private final class Fields implements JsonFields {
        final Map<String, Object> values = new LinkedHashMap<>();

        @Override
        public void put(String name, Object value) {
            if (value != null) {
                values.put(name, value);
            }
        }

        /** All orders of a step have the same time, and formatting it is slow. */
        @Override
        public void putTime(String name, long timeNs) {
            if (timeNs != lastTimeNs) {
                lastTimeNs = timeNs;
                lastTime = ApiText.time(timeNs);
            }
            put(name, lastTime);
        }
    }

    /** The orders of this session are plain. */
    PlainOrders(MarketFeed feed, BacktestAccount account, int sessionId) {
        this.feed = feed;
        this.account = account;
        this.sessionId = sessionId;
        feed.tap(this).dropCopy().subscribe(feed.names().account(account.id()).participantId(), this);
    }

    /** Sets who receives each fill, and the notice of each bust and of each triggered protection. */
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
        order.limit = report.price();
        order.qty = report.orderQty();
        order.openQty = report.leavesQty();
        order.filledQty = report.cumQty();
        order.status = report.ordStatus();
        order.reason = report.cancelReason() == CancelReason.NULL_VAL
                ? null
                : report.cancelReason().name();
        if (kind == ExecType.TRADE) {
            order.notional = order.notional.add(
                    BigDecimal.valueOf(report.lastPx()).multiply(BigDecimal.valueOf(report.lastQty())));
            String fill = fill(order, report);
            order.fills.add(new Json.Raw(fill));
            onFill.accept(fill);
        } else if (kind == ExecType.RESTATED && report.restateReason() != RestateReason.NULL_VAL
                || kind == ExecType.REPLACED && (order.openQty == 0 || !order.name.equals(nameOf(report)))) {
            order.book = null;
        }
        if (order.openQty == 0) {
            live.remove(order.orderId);
            byName.remove(order.name);
        }
    }

    private Order enter(ExecutionReportDecoder report) {
        Order order = new Order();
        boolean isPlain =
                report.header().sessionId() == sessionId && report.terms().standing() == Standing.ACTIVE;
        order.book = isPlain ? feed.market().book(report.instrumentId()) : null;
        order.orderId = report.orderId();
        order.name = nameOf(report);
        order.accountId = report.accountId();
        order.bookSide = report.side();
        order.side = report.side().name();
        order.type = report.ordType().name();
        order.timeInForce = report.timeInForce().name();
        order.flags = report.flags().postOnly() ? "POST_ONLY" : null;
        order.placedSeq = feed.seq();
        order.createdNs = feed.timeNs();
        live.put(order.orderId, order);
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
        Fields json = new Fields();
        json.putDecimal("tradeID", report.tradeId(), 0);
        json.put("side", report.side().name());
        json.put("busted", true);
        onFill.accept(Json.of(json.values));
    }

    @Override
    public void onMmpReport(int participantId, MmpReportDecoder report) {
        Fields json = new Fields();
        json.put("seq", feed.seq());
        json.putTime("time", feed.timeNs());
        json.put("accountID", report.accountId());
        if (report.instrumentId() > 0) {
            json.put("assetID", report.instrumentId());
            json.put("ticker", feed.market().book(report.instrumentId()).symbol());
        }
        json.put("group", report.mmpGroup().isEmpty() ? null : report.mmpGroup());
        json.put("limit", report.mmpLimit().name());
        json.put("bought", Limit.decimalText(report.boughtQty()));
        json.put("sold", Limit.decimalText(report.soldQty()));
        if (report.frozenUntil() != ABSENT) {
            json.putTime("frozenUntil", report.frozenUntil());
        }
        onFill.accept(Json.of(json.values));
    }

    private String fill(Order order, ExecutionReportDecoder report) {
        ReplicaBook book = feed.market().book(report.instrumentId());
        ClearedInstrument cleared = feed.ledger().instrument(book.instrumentId());
        BigDecimal fee = account.withContractFee(
                book.instrumentId(),
                BigDecimal.valueOf(report.lastQty(), book.qtyDecimals()),
                cleared == null ? null : cleared.quote().amount(report.fee() == ABSENT ? 0 : report.fee()));
        String currency = fee == null ? "" : account.currencyOf(book.instrumentId());
        Fields json = begin(order, book, nameOf(report));
        order.writeFill(
                json,
                report.tradeId(),
                report.lastPx(),
                report.lastQty(),
                report.aggressor().name(),
                fee == null ? null : fee.toPlainString(),
                currency.isEmpty() ? null : currency);
        return Json.of(json.values);
    }

    /** The answer to the command that has just changed a plain order. */
    String describe(Order order) {
        Map<String, Object> json = fieldsOf(order);
        json.put("fills", order.fills);
        return Json.of(json);
    }

    /** The live orders in an instrument, or in all for an empty ticker. Null if only the gateway can list them. */
    String describeOpen(String ticker) {
        if (!ticker.isEmpty() && feed.book(ticker) == null) {
            return null;
        }
        List<Map<String, Object>> open = new ArrayList<>();
        for (Order order : live.values()) {
            if (order.book == null) {
                return null;
            }
            if (ticker.isEmpty() || ticker.equals(order.book.symbol())) {
                open.add(fieldsOf(order));
            }
        }
        return Json.of(open);
    }

    private Map<String, Object> fieldsOf(Order order) {
        Fields json = begin(order, order.book, order.name);
        order.writeOrder(json);
        if (order.openQty > 0) {
            long ahead = order.book.level(order.bookSide, order.limit).quantityAhead(order.orderId);
            json.putDecimal("queueAhead", ahead, order.book.qtyDecimals());
        }
        return json.values;
    }

    /** Ticker and client order id can change while an order is live. */
    private Fields begin(Order order, ReplicaBook book, String name) {
        order.instrument(book.instrumentId(), book.symbol(), book.priceDecimals(), book.qtyDecimals());
        order.clientId = name.isEmpty() ? null : name;
        return new Fields();
    }
}
