package org.tallystick.client.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.MarketHash;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderExpiredDecoder;
import org.tallystick.codecs.events.OrderReducedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.feed.EntryChangedDecoder;
import org.tallystick.codecs.internal.QueuePriority;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;

/**
 * The market rebuilt from the event stream alone: instruments, books, live orders. An order that was accepted or that lost
 * its place is on its way until the next order or the end of the transaction, and then rests with what its trades left.
 *
 * <p>It takes every event from the first one on. One thread at a time.
 */
public final class MarketReplica {

    private final boolean ordered;
    private final BookChanges journal;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView state = new OrderView();
    private final TaggedTerms tagged = new TaggedTerms();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private final OrderRestatedDecoder restated = new OrderRestatedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final InstrumentDefinedDecoder instrumentDefined = new InstrumentDefinedDecoder();
    private final PhaseChangedDecoder phaseChanged = new PhaseChangedDecoder();
    private final AuctionIndicativeChangedDecoder indicative = new AuctionIndicativeChangedDecoder();
    private final AccountDefinedDecoder accountDefined = new AccountDefinedDecoder();

    private final ProtectionSetDecoder protectionSet = new ProtectionSetDecoder();
    private final ReferencePriceSetDecoder referencePrice = new ReferencePriceSetDecoder();
    private final NextPhaseSetDecoder nextPhase = new NextPhaseSetDecoder();
    private final TradeBustedDecoder busted = new TradeBustedDecoder();

    private final Long2ObjectHashMap<ReplicaOrder> orders = new Long2ObjectHashMap<>();
    private final ArrayDeque<ReplicaOrder> unused = new ArrayDeque<>();
    private final Int2ObjectHashMap<ReplicaBook> books = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<String> accountNames = new Int2ObjectHashMap<>();
    private final BooksBySymbol bySymbol = new BooksBySymbol();
    private final LedgerReplica ledger = new LedgerReplica();
    /** Each forgets a book or an account that has ended. They wait, because readers look both up when the transaction commits. */
    private final List<Runnable> removals = new ArrayList<>();

    private int dueRemovals;
    private long instrumentChanges;
    private ReplicaOrder onItsWay;

    /**
     * Null where it gets all events. In a view, the feed's entries fill the books, and this has them by their ids. An own order
     * waits here until its entry comes.
     */
    private Long2ObjectHashMap<ReplicaOrder> entries;

    /** Number of the event that is being taken, where a feed tells it. */
    long seq;

    /** The entry id of the order in the last event that had an order's state, even if it has ended. */
    long lastEntryId;

    /**
     * An empty market.
     *
     * @param ordered whether levels are kept in order all the time; wanted where they are read often
     */
    public MarketReplica(boolean ordered) {
        this(ordered, null);
    }

    MarketReplica(boolean ordered, BookChanges journal) {
        this.ordered = ordered;
        this.journal = journal;
        accountNames.put(Contract.HOUSE, Contract.HOUSE_NAME);
    }

    /**
     * Takes one event. Events that change no market are passed over.
     *
     * @param templateId of its message in the schema of events
     * @param buffer     holding the event
     * @param offset     of its SBE message header
     * @throws EventStreamException where it does not go with the events before it
     */
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        ledger.onEvent(templateId, buffer, offset);
        switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                onAccepted(
                        state.of(templateId, buffer, offset),
                        state.terms(templateId, buffer, offset),
                        tagged.read(buffer, offset, 0));
            case OrderRestatedDecoder.TEMPLATE_ID -> onRestated(restated.wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID, OrderExpiredDecoder.TEMPLATE_ID ->
                end(live(state.of(templateId, buffer, offset).orderId()));
            case OrderReplacedDecoder.TEMPLATE_ID -> onReplaced(replaced.wrapAndApplyHeader(buffer, offset, header));
            case OrderReducedDecoder.TEMPLATE_ID -> lowerTo(state.of(templateId, buffer, offset));
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                onInstrument(instrumentDefined.wrapAndApplyHeader(buffer, offset, header));
            case PhaseChangedDecoder.TEMPLATE_ID -> {
                phaseChanged.wrapAndApplyHeader(buffer, offset, header);
                book(phaseChanged.instrumentId()).enter(phaseChanged.phase());
            }
            case AuctionIndicativeChangedDecoder.TEMPLATE_ID -> {
                indicative.wrapAndApplyHeader(buffer, offset, header);
                book(indicative.instrumentId()).indicate(indicative.price(), indicative.volume(), indicative.surplus());
            }
            case AccountDefinedDecoder.TEMPLATE_ID -> {
                accountDefined.wrapAndApplyHeader(buffer, offset, header);
                accountNames.put(accountDefined.accountId(), accountDefined.name());
            }
            default -> onControl(templateId, buffer, offset);
        }
    }

    private void onControl(int templateId, DirectBuffer buffer, int offset) {
        switch (templateId) {
            case ProtectionSetDecoder.TEMPLATE_ID ->
                book(protectionSet.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .protect(protectionSet);
            case ReferencePriceSetDecoder.TEMPLATE_ID -> {
                long price = referencePrice
                        .wrapAndApplyHeader(buffer, offset, header)
                        .price();
                ReplicaBook book = book(referencePrice.instrumentId());
                book.protection.references(price, price);
                book.protection.anchored(referencePrice.anchored() == 1);
            }
            case NextPhaseSetDecoder.TEMPLATE_ID ->
                book(nextPhase.wrapAndApplyHeader(buffer, offset, header).instrumentId()).nextPhase =
                        NextPhase.of(nextPhase);
            case TradeBustedDecoder.TEMPLATE_ID ->
                book(busted.wrapAndApplyHeader(buffer, offset, header).instrumentId())
                        .busted(busted.tradeId(), busted.price(), busted.quantity());
            case InstrumentAmendedDecoder.TEMPLATE_ID -> {
                InstrumentAmendedDecoder event =
                        new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header);
                book(event.instrumentId()).amend(event);
                bySymbol.onRename();
                instrumentChanges++;
            }
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
                delist(book(new InstrumentDelistedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .instrumentId()));
            case AccountClosedDecoder.TEMPLATE_ID -> {
                int id = new AccountClosedDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .accountId();
                removals.add(() -> accountNames.remove(id));
            }
            default -> {
                // Not about the market.
            }
        }
    }

    /**
     * States the engine time of the events that follow, for {@link LedgerReplica#onTime}.
     *
     * @param timeNs nanoseconds since the epoch
     */
    public void onTime(long timeNs) {
        ledger.onTime(timeNs);
    }

    /** A transaction has ended: what was on its way rests, and the ledger's listeners hear of it. */
    public void onCommit() {
        settle();
        if (!removals.isEmpty()) {
            List<Runnable> due = removals.subList(0, dueRemovals);
            due.forEach(Runnable::run);
            due.clear();
            dueRemovals = removals.size();
        }
        ledger.onCommit();
    }

    /** {@return the balances, margins and positions, which follow this replica; only the replica may give it events} */
    public LedgerReplica ledger() {
        return ledger;
    }

    void settle() {
        ReplicaOrder order = onItsWay;
        if (order != null) {
            onItsWay = null;
            if (order.leavesQty > 0) {
                rest(order);
            }
        }
    }

    private void rest(ReplicaOrder order) {
        if (entries == null) {
            order.book.rest(order);
        } else {
            entries.put(order.entryId, order);
        }
    }

    /** Forgets all orders, and says whether it gets only a view from now on. */
    void clear(boolean isView) {
        bySymbol.forEach(ReplicaBook::clear);
        orders.clear();
        entries = isView ? new Long2ObjectHashMap<>() : null;
    }

    /** In a view: an entry has changed. The events of an own order have done all but resting it. */
    void onEntry(EntryChangedDecoder item) {
        ReplicaOrder order = entries.get(item.entryId());
        long quantity = item.quantity();
        if (order == null && quantity > 0) {
            order = unused.isEmpty() ? new ReplicaOrder() : unused.pop();
            restore(order.anonymous(book(item.instrumentId()), item.entryId(), item.side(), item.price(), quantity));
        } else if (order != null && order.level == null) {
            order.book.rest(order);
        } else if (order != null && quantity == 0) {
            end(order);
        } else if (order != null) {
            order.book.lower(order, order.displayedQty - quantity, true);
        }
    }

    private void onAccepted(OrderStateDecoder state, OrderTermsDecoder terms, TaggedTerms taggedTerms) {
        ReplicaOrder order = unused.isEmpty() ? new ReplicaOrder() : unused.pop();
        order.orderId = state.orderId();
        order.clOrdId = state.clOrdId();
        order.cumQty = state.cumQty();
        order.accountId = state.accountId();
        order.sessionId = state.sessionId();
        order.flags = state.flags().getRaw();
        order.side = state.side();
        order.ordType = state.ordType();
        order.timeInForce = state.timeInForce();
        order.book = book(state.instrumentId());
        order.taggedTerms(taggedTerms);
        orders.put(order.orderId, order);
        place(order, state, terms);
    }

    /** Takes an order of a saved state; those of a level come by priority. */
    void restore(ReplicaOrder order) {
        if (order.accountId != ReplicaOrder.ANONYMOUS) {
            orders.put(order.orderId, order);
        }
        if (order.standing() == Standing.ACTIVE) {
            order.book.rest(order);
            if (entries != null) {
                entries.put(order.entryId, order);
            }
        } else {
            order.book.waiting.put(order.orderId, order);
        }
    }

    private void place(ReplicaOrder order, OrderStateDecoder state, OrderTermsDecoder terms) {
        order.terms(terms);
        order.renew(state);
        order.entryId = seq;
        lastEntryId = seq;
        if (order.standing() == Standing.ACTIVE) {
            settle();
            onItsWay = order;
        } else {
            order.book.waiting.put(order.orderId, order);
        }
    }

    private void onRestated(OrderRestatedDecoder event) {
        OrderStateDecoder state = event.order();
        ReplicaOrder order = live(state.orderId());
        // A new tick may round the limit of a waiting order. In the book, it only rounds the price of a triggered stop.
        boolean isRepriced = event.reason() == RestateReason.AMENDED && order.standing() != Standing.ACTIVE;
        if (QueuePriority.isKeptBy(event.reason()) && !isRepriced) {
            order.terms(event.terms());
            lowerTo(state);
            return;
        }
        leaveBook(order);
        if (event.reason() == RestateReason.REFRESHED) {
            // The aggressor that took the slice is still on its way.
            order.renew(state);
            order.entryId = seq;
            lastEntryId = seq;
            rest(order);
        } else {
            place(order, state, event.terms());
        }
    }

    private void onTrade(TradeDecoder event) {
        long quantity = event.quantity();
        fill(event.buy(), quantity, event.aggressor() != AggressorSide.BUY);
        fill(event.sell(), quantity, event.aggressor() != AggressorSide.SELL);
        book(event.instrumentId()).traded(event.price(), quantity, event.aggressor() == AggressorSide.NONE);
    }

    private void fill(TradeSideDecoder side, long quantity, boolean isAtRest) {
        if (side.accountId() == ReplicaOrder.ANONYMOUS) {
            return;
        }
        ReplicaOrder order = live(side.orderId());
        ReplicaBook book = order.book;
        order.dropEndedLinks(this);
        order.cumQty += quantity;
        if (order.leavesQty == quantity) {
            end(order);
            order.leavesQty = 0;
            order.displayedQty = 0;
        } else {
            book.lower(order, quantity, isAtRest);
        }
        if (order.leavesQty != side.leavesQty() || order.cumQty != side.cumQty()) {
            throw new EventStreamException("order " + order.orderId + " is open with " + order.leavesQty
                    + " after its trade, the event says " + side.leavesQty());
        }
    }

    private void end(ReplicaOrder order) {
        lastEntryId = order.entryId;
        leaveBook(order);
        orders.remove(order.orderId);
        unused.push(order);
        order.kept = null;
    }

    /** The ids of the live orders, ascending. */
    long[] orderIds() {
        long[] ids = new long[orders.size()];
        var each = orders.keySet().iterator();
        Arrays.setAll(ids, i -> each.nextLong());
        Arrays.sort(ids);
        return ids;
    }

    /** Takes an order from where it stands: its level, its way there, or outside the book. */
    private void leaveBook(ReplicaOrder order) {
        if (entries != null) {
            entries.remove(order.entryId);
        }
        if (order.level != null) {
            order.book.remove(order);
        } else if (order == onItsWay) {
            onItsWay = null;
        } else {
            order.book.waiting.remove(order.orderId);
        }
    }

    private void onReplaced(OrderReplacedDecoder event) {
        settle();
        OrderStateDecoder state = event.order();
        ReplicaOrder order = live(state.orderId());
        order.clOrdId = state.clOrdId();
        if (event.priorityKept() != 0) {
            order.terms(event.terms());
            lowerTo(state);
        } else {
            leaveBook(order);
            place(order, state, event.terms());
        }
    }

    /** An order that keeps its place has a lower open quantity. */
    private void lowerTo(OrderStateDecoder state) {
        ReplicaOrder order = live(state.orderId());
        lastEntryId = order.entryId;
        order.book.lower(order, order.leavesQty - state.leavesQty(), false);
    }

    private void onInstrument(InstrumentDefinedDecoder event) {
        ReplicaBook book = new ReplicaBook(event, ordered, journal);
        books.put(book.instrumentId, book);
        bySymbol.list(book);
        instrumentChanges++;
    }

    private void delist(ReplicaBook book) {
        // A view gets the removal of its entries only at the end of the transaction.
        book.resting().forEach(this::end);
        book.enter(TradingPhase.CLOSED);
        book.isDelisted = true;
        bySymbol.delist(book);
        instrumentChanges++;
        removals.add(() -> books.remove(book.instrumentId));
    }

    private ReplicaOrder live(long orderId) {
        ReplicaOrder order = orders.get(orderId);
        if (order == null) {
            throw new EventStreamException("an event refers to order " + orderId + ", which is not live");
        }
        return order;
    }

    /**
     * Book of an instrument. That of a delisted one is found until the next transaction commits.
     *
     * @param instrumentId of an instrument that was defined
     * @return the book
     * @throws EventStreamException where it was not
     */
    public ReplicaBook book(int instrumentId) {
        ReplicaBook book = books.get(instrumentId);
        if (book == null) {
            throw new EventStreamException("an event refers to instrument " + instrumentId + ", which is not defined");
        }
        return book;
    }

    /**
     * {@return whether an instrument is listed} A rejection or the end of a mass cancel may name one that is not.
     *
     * @param instrumentId any number
     */
    public boolean isListed(int instrumentId) {
        return books.containsKey(instrumentId) && !book(instrumentId).isDelisted;
    }

    /**
     * Name of an account.
     *
     * @param accountId of an account that was defined, or of the house
     * @return its name, empty for an anonymous one; null where it was not defined, or was closed before the last transaction
     */
    public String accountName(int accountId) {
        return accountNames.get(accountId);
    }

    /** {@return a number that rises whenever an instrument is defined, amended or delisted} */
    public long instrumentChanges() {
        return instrumentChanges;
    }

    /** {@return a view of all books, by symbol} */
    public List<ReplicaBook> books() {
        return bySymbol;
    }

    /**
     * A live order.
     *
     * @param orderId order id of the exchange
     * @return the order, until the replica takes an event; null where none of that id is live
     */
    public ReplicaOrder order(long orderId) {
        return orders.get(orderId);
    }

    /** {@return how many orders are live, within a transaction with the one on its way} */
    public long openOrders() {
        return orders.size();
    }

    /**
     * Hash of the rebuilt market, to be compared with the exchange's own; takes time in proportion to the live orders.
     *
     * @return the {@link MarketHash}
     * @throws IllegalStateException in a feed that has only a view of the market
     */
    public long marketHash() {
        if (entries != null) {
            throw new IllegalStateException("the hash of the market needs all orders, and so the role view");
        }
        MarketHash hash = new MarketHash();
        hash.begin();
        for (ReplicaBook book : bySymbol) {
            hash.instrument(book.symbol, book.phase, book.lastPrice);
            book.forEachResting(order -> order.addTo(hash, accountName(order.accountId)));
            book.waitingOrders().forEach(order -> order.addTo(hash, accountName(order.accountId)));
        }
        return hash.value();
    }
}
