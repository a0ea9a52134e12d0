package org.tallystick.engine.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;

/** The state that all rules of the reference share, and the ways in which an order moves and ends. */
final class ReferenceMarket {
    private record Name(int accountId, Object numberOrText) {}

    /** With the capacity limits in force. */
    MarketTerms terms;

    final Map<Integer, ReferenceInstrument> instruments = new TreeMap<>();
    final TreeMap<Long, ReferenceOrder> live = new TreeMap<>();
    final Map<Integer, SelfTradePrevention> selfTradeDefaults = new HashMap<>();
    final ReferenceLinks links = new ReferenceLinks(this);
    final ReferenceTrading trading = new ReferenceTrading(this);
    final ReferenceWorks works = new ReferenceWorks(this);
    final ReferencePhases phases = new ReferencePhases(this);
    final ReferenceQuotas quotas = new ReferenceQuotas(this);
    final ReferenceLimits limits = new ReferenceLimits(this);
    final ReferenceMassCancels massCancels = new ReferenceMassCancels(this);
    final ReferenceSchedules schedules = new ReferenceSchedules(this);
    final ReferenceLedger ledger = new ReferenceLedger(this);
    final ReferenceFunds funds = new ReferenceFunds(this);
    final ReferenceClearing clearing = new ReferenceClearing(this);
    final ReferenceMarks marks = new ReferenceMarks(this);
    final ReferenceFunding funding = new ReferenceFunding(this);
    final ReferenceDebts debts = new ReferenceDebts(this);
    final ReferencePayments payments = new ReferencePayments(this);
    final ReferenceReduceOnly reduceOnly = new ReferenceReduceOnly(this);
    final ReferenceListings listings = new ReferenceListings(this);
    final ReferenceCapacities capacities = new ReferenceCapacities(this);
    final ReferenceBudget budget = new ReferenceBudget(this);
    final ReferenceMakers makers = new ReferenceMakers(this);
    final ReferenceWaits waits = new ReferenceWaits(this);
    final ReferenceCustomers customers;

    /** The {@code AssetDefined} of each asset. */
    final Map<Integer, Fields> assets = new TreeMap<>();

    final Map<Long, Event.Trade> recentTrades = new HashMap<>();

    /** By trade id, the price at which each counts for the current price. */
    final Map<Long, Long> countedPrices = new HashMap<>();

    final Set<Long> bustedTrades = new HashSet<>();
    final List<Event> reports = new ArrayList<>();
    final Set<RareCase> rareCases = EnumSet.noneOf(RareCase.class);
    private final Map<Name, ReferenceOrder> names = new HashMap<>();

    List<Event> events = new ArrayList<>();
    int rulesVersion;
    long nowNs;
    long runningHash;
    long lastOrderId;
    long lastTradeId;

    ReferenceMarket(MarketTerms terms) {
        this.terms = terms;
        customers = new ReferenceCustomers(this);
        rulesVersion = terms.rulesVersion();
        for (MarketTerms.Listing listing : terms.listings()) {
            instruments.put(listing.id(), new ReferenceInstrument(listing));
        }
        lastOrderId = ReferenceExchange.firstId(terms.shard()) - 1;
        lastTradeId = lastOrderId;
    }

    /** A market to try an aggressor or an uncross in: copies of all orders of one instrument. */
    ReferenceMarket copyFor(ReferenceInstrument book) {
        ReferenceMarket copy = new ReferenceMarket(terms);
        copy.rulesVersion = rulesVersion;
        copy.nowNs = nowNs;
        copy.instruments.put(book.id, new ReferenceInstrument(book.listing));
        // Money decides nothing during the trades, so the copy has none. Positions decide about reduce-only orders.
        if (book.isDerivative()) {
            copy.instruments.get(book.id).contract = new ReferenceContract(book.contract);
        }
        copy.selfTradeDefaults.putAll(selfTradeDefaults);
        copy.massCancels.blocked.putAll(massCancels.blocked);

        book.live.forEach(order -> copy.add(order.copy()));
        book.placed().forEach(order -> copy.instrumentOf(order).rest(copy.live.get(order.id)));
        return copy;
    }

    /** Adds an event about an order, and the transfer by which its hold follows. */
    void tell(ReferenceOrder order, Event event) {
        events.add(event);
        funds.hold(order);
    }

    /** Adds an event, or more fields of the last one. Null adds nothing. */
    void tell(Fields fields) {
        if (fields != null) {
            events.add(new Event.Told(fields));
        }
    }

    void report(int sessionId, Fields fields) {
        reports.add(new Event.Reported(sessionId, fields));
    }

    void note(RareCase reached) {
        rareCases.add(reached);
    }

    /** Notes a case if it was reached, and answers whether it was. */
    boolean noteIf(boolean isReached, RareCase rare) {
        if (isReached) {
            note(rare);
        }
        return isReached;
    }

    /** Whether version 4 of the rules applies. */
    boolean keepsCover() {
        return rulesVersion >= 4;
    }

    /** Whether version 5 does. */
    boolean isFair() {
        return rulesVersion >= 5;
    }

    /** Whether version 6 does. */
    boolean isFirm() {
        return rulesVersion >= 6;
    }

    /** Whether version 7 applies. */
    boolean isVersion7() {
        return rulesVersion >= 7;
    }

    boolean isOverdue(ReferenceOrder order) {
        return order.terms.has(StatedTerm.EXPIRE_TIME) && order.terms.get(StatedTerm.EXPIRE_TIME) <= nowNs;
    }

    /** Whether an instrument has overdue orders, or waits for the timer. */
    boolean isBehind(ReferenceInstrument instrument) {
        return instrument.dueOrdersLeft || instrument.live.stream().anyMatch(this::isOverdue);
    }

    /** Answers whether it did. */
    boolean expireIfOverdue(ReferenceOrder order, RareCase where) {
        if (noteIf(isOverdue(order), where)) {
            expire(order);
        }
        return order.open == 0;
    }

    long stepBudget() {
        return terms.flowClock() ? Long.MAX_VALUE : terms.maxWorkPerStep();
    }

    ReferenceInstrument instrumentOf(ReferenceOrder order) {
        return instruments.get(order.request.instrumentId());
    }

    void add(ReferenceOrder order) {
        live.put(order.id, order);
        instrumentOf(order).live.add(order);
        instrumentOf(order).touch();
    }

    /** Lets the present number and text of an order find it. */
    void name(ReferenceOrder order) {
        order.names.add(order.clOrdId);
        if (!order.terms.text().isEmpty()) {
            order.names.add(order.terms.text());
        }
        order.names.forEach(name -> names.put(new Name(order.request.accountId(), name), order));
    }

    ReferenceOrder named(int accountId, Object numberOrText) {
        return names.get(new Name(accountId, numberOrText));
    }

    /** Whether the bound of live orders and their old names allows a participant so many more. */
    boolean hasRoomFor(int participantId, int more) {
        long all = more;
        long own = more;
        for (ReferenceOrder order : live.values()) {
            int counted = order.countedNames();
            all += counted;
            own += order.participantId() == participantId ? counted : 0;
        }
        return quotas.allows(terms.maxOpenOrders(), all, own);
    }

    /** Takes an order from its place, and says where it will stand. */
    void restate(ReferenceOrder order, Standing standing, RestateReason reason) {
        instrumentOf(order).takeOut(order);
        order.stand(standing);
        tell(order, new Event.Restated(order.state(), reason));
    }

    /** Puts an order at the back of a place, without trading. */
    void move(ReferenceOrder order, Standing standing, RestateReason reason) {
        restate(order, standing, reason);
        instrumentOf(order).rest(order);
    }

    /** Takes off less than is open. */
    void reduce(ReferenceOrder order, long quantity) {
        order.open -= quantity;
        instrumentOf(order).touch();
        tell(order, new Event.Reduced(order.state(), quantity));
    }

    void cancel(ReferenceOrder order, CancelReason reason) {
        long open = forget(order);
        tell(order, new Event.Cancelled(order.state(), open, reason));
        links.ended(order);
    }

    /** Cancels by account and order id. */
    void cancelAll(List<ReferenceOrder> orders, CancelReason reason) {
        for (ReferenceOrder order : byAccount(orders)) {
            if (order.open > 0) {
                cancel(order, reason);
            }
        }
    }

    static List<ReferenceOrder> byAccount(List<ReferenceOrder> orders) {
        return orders.stream()
                .sorted(Comparator.comparing((ReferenceOrder order) -> order.request.accountId())
                        .thenComparing(order -> order.id))
                .toList();
    }

    void expire(ReferenceOrder order) {
        long open = forget(order);
        tell(order, new Event.Expired(order.state(), open));
        links.ended(order);
    }

    /** Ends an order, and answers what was open. */
    long forget(ReferenceOrder order) {
        instrumentOf(order).takeOut(order);
        instrumentOf(order).live.remove(order);
        live.remove(order.id);
        order.names.forEach(name -> names.remove(new Name(order.request.accountId(), name)));
        long open = order.open;
        order.open = 0;
        return open;
    }
}
