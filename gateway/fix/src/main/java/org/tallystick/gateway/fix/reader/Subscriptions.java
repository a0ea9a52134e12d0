package org.tallystick.gateway.fix.reader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRejects;
import org.tallystick.gateway.fix.message.FixRoute;
import org.tallystick.gateway.fix.message.ListedReference;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.message.TagCheck;
import quickfix.Message;
import quickfix.field.AggregatedBook;
import quickfix.field.LastPx;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoRelatedSym;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.SecurityTradingStatus;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Text;
import quickfix.field.TradingSessionSubID;
import quickfix.field.UnsolicitedIndicator;

/** The market data and security status of one session, and the messages of them that wait for their numbers. */
public final class Subscriptions {
    /** How long after a report of its session a snapshot waits for the public feed to show that report's event. */
    public static final long FEED_LAG_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Levels of one side that a request gets at most, and with MarketDepth(264) 0. */
    static final int MOST_LEVELS = 1000;

    /** Of all subscriptions of a session. A status counts as one instrument. */
    static final int MOST_INSTRUMENTS = 1000;

    /** While more waits for its numbers, changes of the books are merged. */
    private static final int MOST_UNMERGED_BYTES = 64 << 10;

    private static final int MOST_KEPT_LEVELS = 100_000;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LEAST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A session's updates take one part in so many of the gateway's time, at most. */
    private static final int PAUSES_PER_FLUSH = 20;

    private static final String SUBSCRIBE = "1";
    private static final String UNSUBSCRIBE = "2";
    private static final String STALE = "the gateway has no public feed now; ask again later";
    private static final Set<String> TYPES =
            Set.of(BookSubscription.BID, BookSubscription.OFFER, BookSubscription.TRADE);

    private final PublicMarket market;
    private final ListedReference reference;
    private final Map<String, List<BookSubscription>> books = new HashMap<>();
    private final Map<String, StatusSubscription> statuses = new HashMap<>();
    private final Set<BookSubscription> changed = new LinkedHashSet<>();
    private List<FixBody> waiting = new ArrayList<>();
    private long waitingBytes;
    private long nextFlushNs = System.nanoTime();

    public Subscriptions(PublicMarket market, ListedReference reference) {
        this.market = market;
        this.reference = reference;
    }

    private final class StatusSubscription implements MarketListener {
        private final String id;
        private final FixRoute route;
        private final ReplicaBook book;

        StatusSubscription(String id, FixRoute route, ReplicaBook book) {
            this.route = route;
            this.id = id;
            this.book = book;
        }

        @Override
        public void onPhase(ReplicaBook changedBook, TradingPhase previous) {
            tell(null);
        }

        @Override
        public void onAmended(ReplicaBook amended, String previousSymbol) {
            tell(
                    previousSymbol.equals(book.symbol())
                            ? "AMENDED: the security list has the new terms"
                            : "RENAMED: " + previousSymbol + " is now " + book.symbol());
        }

        @Override
        public void onDelisted(ReplicaBook delisted) {
            tell(delisting(book));
            endStatus(id);
        }

        private void tell(String text) {
            push(route, status(id, book).add(UnsolicitedIndicator.FIELD, true).add(Text.FIELD, text));
        }
    }

    /** SecurityTradingStatus(326). */
    public static int tradingStatus(TradingPhase phase) {
        return switch (phase) {
            case CONTINUOUS -> 17;
            case HALTED -> 2;
            case CLOSED -> 18;
            case PRE_OPEN -> 21;
            default -> 5;
        };
    }

    private static FixBody status(String id, ReplicaBook book) {
        TradingPhase phase = book.isDelisted() ? TradingPhase.CLOSED : book.phase();
        return new FixBody(MsgType.SECURITY_STATUS)
                .add(SecurityStatusReqID.FIELD, id)
                .add(FixFields.SYMBOL, book.symbol())
                .add(TradingSessionSubID.FIELD, phase.name())
                .add(SecurityTradingStatus.FIELD, tradingStatus(phase))
                .decimal(LastPx.FIELD, book.lastPrice(), book.priceDecimals());
    }

    private List<Tradable> securities(Message request) {
        if (UNSUBSCRIBE.equals(FixFields.get(request, SubscriptionRequestType.FIELD))) {
            return List.of();
        }
        TagCheck.require(request, reference);
        return request.isSetField(NoRelatedSym.FIELD)
                ? request.getGroups(NoRelatedSym.FIELD).stream()
                        .map(reference::security)
                        .distinct()
                        .toList()
                : List.of(reference.security(request));
    }

    /**
     * The condition for serving a request: its books are there, or it has waited long enough for them. They should
     * have reached the engine time of the session's last report. The feed skips private events, so that wait is short.
     */
    public BooleanSupplier readiness(Message request, long reportTimeNs, long heardNs) {
        List<Tradable> wanted = securities(request);
        long deadlineNs = System.nanoTime() + PATIENCE_NS;
        return () -> wanted.isEmpty()
                || haveBooks(wanted) && (market.timeNs() >= reportTimeNs || System.nanoTime() - heardNs >= FEED_LAG_NS)
                || System.nanoTime() - deadlineNs >= 0;
    }

    private boolean haveBooks(List<Tradable> wanted) {
        return wanted.stream().allMatch(security -> market.book(security) != null);
    }

    /** Responds to a MarketDataRequest. */
    public void onBookRequest(Message message) {
        String id = FixFields.echo(FixFields.get(message, MDReqID.FIELD));
        String kind = FixFields.get(message, SubscriptionRequestType.FIELD);
        FixRoute route = FixRoute.ofRequest(message.getHeader());
        if (UNSUBSCRIBE.equals(kind)) {
            if (!endBooks(id)) {
                push(route, FixRejects.marketData(id, null, "no subscription has this MDReqID(262)"));
            }
            return;
        }
        long depth = FixFields.number(message, MarketDepth.FIELD);
        Set<String> types = message.getGroups(NoMDEntryTypes.FIELD).stream()
                .map(entry -> FixFields.get(entry, MDEntryType.FIELD))
                .collect(Collectors.toSet());
        BookSubscription.Request request = new BookSubscription.Request(
                id,
                route,
                types,
                depth == 0 ? MOST_LEVELS : (int) depth,
                FixFields.number(message, MDUpdateType.FIELD) != 0);
        List<Tradable> wanted = securities(message);
        FixBody refusal = depth < 0 || depth > MOST_LEVELS
                ? FixRejects.marketData(id, "5", "MarketDepth(264) must be 0 to " + MOST_LEVELS)
                : check(message, request, wanted);
        if (refusal != null) {
            push(route, refusal);
            return;
        }
        for (Tradable security : wanted) {
            BookSubscription subscription = new BookSubscription(request, market.book(security), market, this);
            push(route, subscription.snapshot());
            if (SUBSCRIBE.equals(kind)) {
                books.computeIfAbsent(id, same -> new ArrayList<>()).add(subscription);
                market.follow(subscription.book, subscription);
            }
        }
    }

    private FixBody check(Message message, BookSubscription.Request request, List<Tradable> wanted) {
        String id = request.id();
        if (books.containsKey(id)) {
            return FixRejects.marketData(id, "1", "a subscription has this MDReqID(262)");
        }
        if (request.types().stream().noneMatch(type -> TYPES.contains(type) || MarketStatistic.TYPES.contains(type))) {
            return FixRejects.marketData(id, "8", "MDEntryType(269) must include one of 0 to 9, A and B");
        }
        if ("N".equals(FixFields.get(message, AggregatedBook.FIELD))) {
            return FixRejects.marketData(id, "7", "the book comes by price level");
        }
        if (wanted.isEmpty()) {
            return FixRejects.marketData(id, "0", "the request names no instrument");
        }
        int levels = books.values().stream()
                .flatMap(List::stream)
                .mapToInt(BookSubscription::size)
                .sum();
        if (instruments() + wanted.size() > MOST_INSTRUMENTS
                || levels + 2L * request.depth() * wanted.size() > MOST_KEPT_LEVELS) {
            return FixRejects.marketData(
                    id,
                    "2",
                    "a session follows " + MOST_INSTRUMENTS + " instruments and " + MOST_KEPT_LEVELS
                            + " levels at most; ask for a smaller MarketDepth(264)");
        }
        if (!haveBooks(wanted)) {
            return FixRejects.marketData(id, null, STALE);
        }
        boolean isCut = FixFields.number(message, MarketDepth.FIELD) == 0
                && wanted.stream().map(market::book).anyMatch(book -> BookSubscription.isDeeper(book, request));
        return isCut
                ? FixRejects.marketData(
                        id, "5", "the full book has more than " + MOST_LEVELS + " levels; state a MarketDepth(264)")
                : null;
    }

    private int instruments() {
        return statuses.size() + books.values().stream().mapToInt(List::size).sum();
    }

    /** Responds to a SecurityStatusRequest. */
    public void onStatusRequest(Message message) {
        String id = FixFields.echo(FixFields.get(message, SecurityStatusReqID.FIELD));
        String kind = FixFields.get(message, SubscriptionRequestType.FIELD);
        FixRoute route = FixRoute.ofRequest(message.getHeader());
        endStatus(id);
        if (UNSUBSCRIBE.equals(kind)) {
            return;
        }
        ReplicaBook book = market.book(reference.security(message));
        if (book == null) {
            throw new RefusedRequestException(RejectReason.WORK_PENDING, STALE);
        }
        if (SUBSCRIBE.equals(kind)) {
            if (instruments() >= MOST_INSTRUMENTS) {
                throw new RefusedRequestException(
                        RejectReason.BOUND_REACHED, "a session follows " + MOST_INSTRUMENTS + " instruments at most");
            }
            statuses.put(id, new StatusSubscription(id, route, book));
            market.follow(book, statuses.get(id));
        }
        push(route, status(id, book));
    }

    private boolean endBooks(String id) {
        List<BookSubscription> ended = Objects.requireNonNullElse(books.remove(id), List.of());
        for (BookSubscription subscription : ended) {
            market.leave(subscription.book, subscription);
            changed.remove(subscription);
        }
        return !ended.isEmpty();
    }

    private void endStatus(String id) {
        StatusSubscription ended = statuses.remove(id);
        if (ended != null) {
            market.leave(ended.book, ended);
        }
    }

    /** A reject ends a whole request, so it waits for the last of its instruments. */
    void onDelisted(String id, BookSubscription subscription) {
        market.leave(subscription.book, subscription);
        changed.remove(subscription);
        books.get(id).remove(subscription);
        String text = delisting(subscription.book);
        push(
                subscription.route(),
                books.remove(id, List.of())
                        ? FixRejects.marketData(id, "0", text)
                        : FixBody.news("Instrument delisted", text));
    }

    private static String delisting(ReplicaBook book) {
        return "DELISTED: the subscription to " + book.symbol() + " has ended";
    }

    void onChange(BookSubscription subscription) {
        changed.add(subscription);
    }

    /** Adds a message that needs a number, and is not kept for a resend. */
    void push(FixRoute route, FixBody message) {
        waiting.add(FixRoute.apply(route, message));
        waitingBytes += message.length();
    }

    public long waitingBytes() {
        return waitingBytes;
    }

    /** Adds the changes of the books, if their time has come. Old books are never sent as if they were new. */
    public void collect(long nowNs) {
        if (books.isEmpty() || waitingBytes > MOST_UNMERGED_BYTES || nowNs - nextFlushNs < 0) {
            return;
        }
        long staleForNs = market.staleForNs(nowNs);
        if (staleForNs >= PATIENCE_NS) {
            for (String id : List.copyOf(books.keySet())) {
                FixRoute route = books.get(id).get(0).route();
                endBooks(id);
                push(route, FixRejects.marketData(id, null, "the subscription has ended: " + STALE));
            }
        } else if (staleForNs == 0 && !changed.isEmpty()) {
            long beganNs = System.nanoTime();
            changed.forEach(BookSubscription::flush);
            changed.clear();
            nextFlushNs = nowNs + Math.max(LEAST_PAUSE_NS, PAUSES_PER_FLUSH * (System.nanoTime() - beganNs));
        }
    }

    /** The messages that wait. They stay queued until they are {@linkplain #take taken}. */
    public List<FixBody> waiting() {
        return waiting;
    }

    /** Hands over the messages that wait. */
    public List<FixBody> take() {
        List<FixBody> taken = waiting;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        return taken;
    }

    public void endAll() {
        List.copyOf(books.keySet()).forEach(this::endBooks);
        List.copyOf(statuses.keySet()).forEach(this::endStatus);
    }
}
