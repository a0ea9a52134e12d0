package org.tallystick.connector;

import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.LangUtil;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.DialogListener;

/**
 * Trades at an exchange that only answers polls, and tells the same dialogs as a {@code Trader}: placed, fills, exactly
 * one end, silence.
 *
 * <p>It has no thread, and is for one thread at a time. {@link #poll} sends requests, takes answers and calls the
 * listeners. A listener may place, cancel and close. An order is forgotten with its end.
 */
public final class PollingConnector implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PollingConnector.class.getName());

    final PolledExchange exchange;
    final ConnectorConfig config;
    final Questions questions;
    private final DialogListener listener;
    private final Map<Long, PolledDialog> live = new LinkedHashMap<>();
    private final Map<String, BookWatch> books = new HashMap<>();
    private final OpenList openOrders;

    /** Random, so that the client ids of two connectors differ, also after a restart. */
    private final String prefix = new BigInteger(80, new SecureRandom()).toString(Character.MAX_RADIX) + "-";

    private Consumer<String> log = line -> LOG.log(System.Logger.Level.WARNING, line);
    private long lastId;
    private Throwable thrown;
    private boolean isPolling;
    private boolean isClosed;

    public PollingConnector(PolledExchange exchange, ConnectorConfig config, DialogListener listener) {
        this(exchange, config, listener, System::nanoTime);
    }

    /** A connector with a clock of the caller's, for simulations. */
    public PollingConnector(PolledExchange exchange, ConnectorConfig config, DialogListener listener, NanoClock clock) {
        this.exchange = Objects.requireNonNull(exchange, "exchange");
        this.config = Objects.requireNonNull(config, "config");
        this.listener = Objects.requireNonNull(listener, "listener");
        questions = new Questions(config, clock, this::warn);
        openOrders = new OpenList();
    }

    /** Sends the lines about ignored cancels and outages here instead of the system's logger. */
    public PollingConnector logTo(Consumer<String> lines) {
        log = Objects.requireNonNull(lines, "lines");
        return this;
    }

    /**
     * Begins a dialog; the order goes with the next poll.
     *
     * @return the dialog's id; or {@link ExchangeSession#BACK_PRESSURED} at {@code maxOrders}, or {@link ExchangeSession#CLOSED}
     */
    public long place(OrderTicket ticket) {
        if (isClosed || live.size() >= config.maxOrders()) {
            return isClosed ? ExchangeSession.CLOSED : ExchangeSession.BACK_PRESSURED;
        }
        long id = ++lastId;
        live.put(id, new PolledDialog(this, id, clientId(id), ticket));
        openOrders.askIn(config.pollInterval().toNanos());
        return id;
    }

    /** Cancels an order, also before it is placed. Logs and returns false if it is unknown, ended or being cancelled. */
    public boolean cancel(long id) {
        PolledDialog order = live.get(id);
        if (order != null && order.cancel()) {
            return true;
        }
        warn("ignored a cancel of order (dialog) " + id + ": "
                + (order != null
                        ? "it is being cancelled"
                        : id > 0 && id <= lastId ? "it has ended" : "it is unknown"));
        return false;
    }

    /** The dialog with this id; null if it is unknown or has ended. */
    public Dialog dialog(long id) {
        return live.get(id);
    }

    /** The dialogs that have not ended, oldest first. */
    public List<Dialog> liveOrders() {
        return List.copyOf(live.values());
    }

    /** The text by which the exchange knows the order of a dialog. */
    public String clientId(long id) {
        return prefix + id;
    }

    /** Polls a book, independently of orders, and tells it whenever it has changed. Replaces an earlier watch of it. */
    public void watch(String symbol, int depth, Consumer<PolledBook> bookListener) {
        unwatch(symbol);
        BookWatch watch = new BookWatch(symbol, depth, bookListener);
        books.put(symbol, watch);
        watch.askIn(0);
    }

    public void unwatch(String symbol) {
        BookWatch watch = books.remove(symbol);
        if (watch != null) {
            watch.drop();
        }
    }

    /**
     * Does what is due without waiting; returns 0 where the caller may idle. Throws what a listener threw, at its end.
     *
     * @throws PolledExchange.OtherHistory once, where the exchange was restored from a backup; the connector is closed then
     */
    public int poll() {
        if (isPolling) {
            throw new IllegalStateException("a listener must not poll");
        }
        isPolling = true;
        int work;
        try {
            work = isClosed ? 0 : questions.poll();
            if (!isClosed && questions.otherHistory != null) {
                isClosed = true;
                thrown = thrown == null ? questions.otherHistory : thrown;
            }
            if (isClosed) {
                List.copyOf(live.values()).forEach(PolledDialog::abandon);
                questions.close();
            }
        } finally {
            isPolling = false;
        }
        Throwable failure = thrown;
        thrown = null;
        if (failure != null) {
            LangUtil.rethrowUnchecked(failure);
        }
        return work;
    }

    /** Stops at once. Orders stay at the exchange, and their dialogs end as {@code SESSION_ENDED}; unsent ones as {@code GIVEN_UP}. */
    @Override
    public void close() {
        isClosed = true;
        if (!isPolling) {
            poll();
        }
    }

    void forget(PolledDialog order) {
        live.remove(order.id());
    }

    void warn(String line) {
        tell(any -> log.accept(line));
    }

    /** Calls the user's code, whose failure must not leave a dialog half told. */
    void tell(Consumer<DialogListener> call) {
        try {
            call.accept(listener);
        } catch (RuntimeException | Error e) {
            thrown = thrown == null ? e : thrown;
        }
    }

    /** The list says nothing about orders that were placed after the request for it. */
    private final class OpenList extends Questions.Question<List<PolledOrder>> {
        private List<PolledDialog> placedBefore = List.of();

        OpenList() {
            questions.super(questions.orders);
        }

        @Override
        CompletableFuture<List<PolledOrder>> ask() {
            placedBefore = live.values().stream().filter(Dialog::isPlaced).toList();
            return exchange.openOrders();
        }

        @Override
        void onAnswer(List<PolledOrder> rows) {
            Map<Long, PolledOrder> byId = new HashMap<>();
            rows.forEach(row -> byId.put(row.orderId(), row));
            for (PolledDialog order : placedBefore) {
                if (!order.isEnded()) {
                    order.onListed(byId.get(order.orderId()));
                }
            }
            placedBefore = List.of();
            if (!live.isEmpty()) {
                rest(config.pollInterval());
            }
        }

        /** The list only saves requests: order info alone gives the same dialogs. */
        @Override
        void onRefusal(PolledExchange.Refusal refusal) {
            onAnswer(List.of());
        }
    }

    private final class BookWatch extends Questions.Question<PolledBook> {
        private final String symbol;
        private final int depth;
        private final Consumer<PolledBook> bookListener;
        private PolledBook last;

        BookWatch(String symbol, int depth, Consumer<PolledBook> bookListener) {
            questions.super(questions.books);
            this.symbol = symbol;
            this.depth = depth;
            this.bookListener = bookListener;
        }

        @Override
        CompletableFuture<PolledBook> ask() {
            return exchange.book(symbol, depth);
        }

        @Override
        void onAnswer(PolledBook book) {
            rest(config.pollInterval());
            if (last == null || book.version() >= last.version()) {
                boolean isSame = last != null
                        && last.bids().equals(book.bids())
                        && last.asks().equals(book.asks());
                last = book;
                if (!isSame) {
                    tell(any -> bookListener.accept(book));
                }
            }
        }

        @Override
        void onRefusal(PolledExchange.Refusal refusal) {
            rest(config.auditInterval());
            warn("no book of " + symbol + ": " + refusal.getMessage());
        }
    }
}
