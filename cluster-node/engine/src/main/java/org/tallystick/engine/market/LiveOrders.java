package org.tallystick.engine.market;

import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.EntryList;
import org.tallystick.engine.book.HandleTable;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.index.OrderNames;
import org.tallystick.engine.index.OwnedOrders;
import org.tallystick.engine.index.ReduceOnlyOrders;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.CountedOrders;
import org.tallystick.engine.ledger.Holds;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.LedgerEvents;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.AccountOwners;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.risk.MakerProtections;
import org.tallystick.engine.risk.TraderBlocks;

/** All live orders: their records, their places, and every index that finds them. */
final class LiveOrders {
    private final Orders orders;
    private final OrderTerms terms;
    private final ListedInstruments instruments;
    private final OrderNames names;
    private final OrderIds byId;
    private final Expiries expiries;
    private final Uncrosses uncrosses;
    private final IdCounter ids = new IdCounter();
    private final OrderQuotas shares;
    private final Limits limits;
    private final MakerProtections makers;
    private final Ledger ledger;
    private final CountedOrders counted;
    private final Holds holds;
    private final ReduceOnlyOrders reduceOnly;
    private final EngineClock clock = new EngineClock();
    private final TraderBlocks blocks = new TraderBlocks();
    private final long indexSeed;

    /** The sides of quotes, by account, instrument and side; null before the first. */
    private HandleTable quotes;

    /** Null in a market that knows no accounts. */
    private AccountOwners owners;

    private CancelJobs jobs;
    private PendingWork departures;

    LiveOrders(Orders orders, long indexSeed, LedgerEvents events) {
        this.orders = orders;
        terms = orders.terms();
        shares = new OrderQuotas(this, orders);
        ledger = new Ledger(events, clock, shares.quotas(), this::participantOfAccount);
        counted = new CountedOrders(ledger, orders);
        holds = new Holds(ledger, orders);
        instruments = new ListedInstruments(orders, ledger);
        names = new OrderNames(orders, indexSeed);
        byId = new OrderIds(orders, indexSeed);
        expiries = new Expiries(orders, instruments);
        uncrosses = new Uncrosses(this);
        reduceOnly = new ReduceOnlyOrders(orders);
        limits = new Limits(orders, byId, instruments, clock);
        makers = new MakerProtections(orders, clock, shares.quotas(), this::participantOfAccount);
        this.indexSeed = indexSeed;
    }

    /** Sets who must hear of live orders that end. */
    void departures(PendingWork departures) {
        this.departures = departures;
    }

    void jobs(CancelJobs cancelJobs) {
        jobs = cancelJobs;
    }

    void follow(Rules rules, AccountOwners accounts) {
        owners = accounts;
        limits.owners(accounts);
        shares.quotas().follow(rules);
        shares.update();
        ledger.follow(rules);
        uncrosses.follow(rules);
        instruments.ids().sparse(rules.has(Rules.Feature.CHANGES));
    }

    EngineClock clock() {
        return clock;
    }

    AccountOwners owners() {
        return owners;
    }

    int participantOfAccount(int accountId) {
        return owners == null ? 0 : owners.participantOf(accountId);
    }

    int reportSession(int accountId, int sessionId) {
        return owners == null ? Owner.NO_ID : owners.reportSession(accountId, sessionId);
    }

    ReduceOnlyOrders reduceOnly() {
        return reduceOnly;
    }

    int participantOf(int order) {
        return participantOfAccount(orders.accountId(order));
    }

    OrderQuotas quotas() {
        return shares;
    }

    Limits limits() {
        return limits;
    }

    MakerProtections makers() {
        return makers;
    }

    Ledger ledger() {
        return ledger;
    }

    Holds holds() {
        return holds;
    }

    CountedOrders counted() {
        return counted;
    }

    /** Lets hold or margin follow an order, after the event that has accepted, changed or ended it. */
    void recount(Instrument instrument, int order) {
        if (instrument.cleared() != null) {
            recount(instrument.cleared(), order);
        }
    }

    private void recount(ClearedInstrument instrument, int order) {
        if (instrument.isDerivative()) {
            counted.recount(instrument, order);
        } else {
            holds.recount(instrument, order);
        }
    }

    /** The same for an order that has ended. */
    void uncount(Instrument instrument, int order) {
        if (instrument.cleared() != null) {
            uncount(instrument.cleared(), order);
        }
    }

    private void uncount(ClearedInstrument instrument, int order) {
        if (instrument.isDerivative()) {
            counted.recount(instrument, order);
        } else {
            holds.release(instrument, order);
        }
    }

    Orders orders() {
        return orders;
    }

    ListedInstruments instruments() {
        return instruments;
    }

    OrderNames names() {
        return names;
    }

    OrderIds byId() {
        return byId;
    }

    Expiries expiries() {
        return expiries;
    }

    Uncrosses uncrosses() {
        return uncrosses;
    }

    /** Whether an order's time has come, but not its turn to expire. */
    boolean isOverdue(int order) {
        return orders.timeInForce(order) == TimeInForce.GTD && terms.get(order, Term.EXPIRE_TIME) <= clock.nowNs;
    }

    /** Whether an instrument's book cannot decide a price now: it has overdue orders, or waits for the timer. */
    boolean isBehind(Instrument instrument) {
        return instrument.hasDueOrders()
                || instrument.special() != null && instrument.special().expiries.isDue(clock.nowNs);
    }

    /** Live order with this order id, or {@link Orders#NONE}. */
    int find(long orderId) {
        return byId.find(orderId);
    }

    OwnedOrders.Owners accounts() {
        return byId.accounts();
    }

    OwnedOrders.Owners sessions() {
        return byId.sessions();
    }

    IdCounter ids() {
        return ids;
    }

    /** Whether the bound of live orders, old names included, allows an account so many more. */
    boolean hasRoom(int accountId, int count) {
        return shares.allowsOrders(accountId, orders.liveCount() + (long) oldIds(), count);
    }

    /** Number of the client order ids and text ids that live orders have given up. */
    int oldIds() {
        return names.aliasCount() + terms.texts().oldCount();
    }

    /** Makes the record of an accepted order, without its terms; it has an id, but is not found until it is admitted. */
    int create(NewOrder request) {
        return record(request, ids.take());
    }

    int record(NewOrder request, long orderId) {
        int order = orders.allocate();
        orders.initialize(
                order,
                orderId,
                request.clOrdId,
                request.price,
                request.quantity,
                request.accountId,
                Orders.attributes(
                        request.instrumentId, request.side, request.ordType, request.timeInForce, request.flags),
                request.sessionId);
        begin(order, request.flags);
        return order;
    }

    private void begin(int order, int flags) {
        shares.countOrder(order, 1);
        if ((flags & NewOrder.QUOTE) != 0) {
            addQuote(order);
        }
    }

    private void addQuote(int order) {
        if (quotes == null) {
            quotes = new HandleTable(indexSeed);
        }
        quotes.insert(quoteHash(orders.accountId(order), orders.instrumentId(order), orders.sideIndex(order)), order);
    }

    private int quoteHash(int accountId, int instrumentId, int side) {
        return quotes.hash(2L * instrumentId + side, accountId);
    }

    /** The side of an account's quote, or {@link Orders#NONE}. Side 0 is the bid. */
    int findQuote(int accountId, int instrumentId, int side) {
        if (quotes == null) {
            return Orders.NONE;
        }
        int hash = quoteHash(accountId, instrumentId, side);
        int order = quotes.first(hash);
        while (order != HandleTable.NONE
                && (orders.accountId(order) != accountId
                        || orders.instrumentId(order) != instrumentId
                        || orders.sideIndex(order) != side)) {
            order = quotes.next(order, hash);
        }
        return order;
    }

    /** Makes an order that is younger than all others known to every index. */
    void admit(int order) {
        names.add(order);
        makers.onAdmitted(order);
        enlist(order, orders.orderId(order), orders.hasTerms(order));
    }

    /** The part of admitting that goes by age. */
    void enlist(int order, long orderId, boolean hasTerms) {
        byId.add(order, orderId);
        if (hasTerms) {
            enlistWithTerms(order);
        }
    }

    private void enlistWithTerms(int order) {
        EntryList list = listOf(order);
        if (list != null) {
            list.add(order);
            shares.countInList(order, list, 1);
        }
        expiries.add(order);
        if (reduceOnly.includes(order)) {
            reduceOnly.add(order);
        }
    }

    EntryList listOf(int order) {
        return instruments
                .special(instruments.of(order))
                .listOf(orders.ordType(order), orders.timeInForce(order), terms.standing(order));
    }

    /** Puts an order at the back of the place that its standing says, without matching. */
    void rest(Instrument instrument, int order) {
        if (terms.standing(order) == Standing.ACTIVE) {
            instrument.book().rest(order);
        } else {
            restOutsideBook(instruments.special(instrument), order);
        }
    }

    private void restOutsideBook(SpecialOrders special, int order) {
        special.waiting.add(order);
        if (orders.ordType(order) == OrdType.TRAILING_STOP) {
            special.trailingStops.revisit(order);
        }
    }

    /** Takes an order from its place, if it has one. */
    void leave(Instrument instrument, int order) {
        if (orders.isResting(order)) {
            departures.onLeavingBook(order);
            if (terms.standing(order) == Standing.ACTIVE) {
                instrument.book().remove(order);
            } else {
                instrument.special().waiting.remove(order);
            }
        }
    }

    /** Takes an order from its place in the book. */
    void leaveBook(Instrument instrument, int order) {
        departures.onLeavingBook(order);
        instrument.book().remove(order);
    }

    /** Frees an order that was not admitted. */
    void discard(int order) {
        shares.countOrder(order, -1);
        orders.free(order);
    }

    void retire(int order) {
        departures.onRetire(order);
        jobs.onRetire(order);
        byId.remove(order);
        int flags = orders.flags(order);
        if (flags != 0) {
            makers.onRetired(order);
        }
        if (orders.extras(order) == 0 && (flags & ~Orders.CANCEL_FLAGS) == 0) {
            retirePlain(order);
        } else {
            retireWithExtras(order);
        }
    }

    private void retirePlain(int order) {
        names.removePresent(order);
        shares.countOrder(order, -1);
        orders.freeRecord(order);
    }

    private void retireWithExtras(int order) {
        if ((orders.flags(order) & NewOrder.QUOTE) != 0) {
            quotes.remove(order);
        }
        if (orders.hasTerms(order)) {
            unlist(order);
            expiries.remove(order);
        }
        if (reduceOnly.includes(order)) {
            reduceOnly.remove(order);
        }
        int participantId = participantOf(order);
        int oldIds = oldIds();
        shares.countOrder(order, -1);
        names.remove(order);
        orders.free(order);
        shares.countIds(participantId, oldIds() - oldIds);
    }

    /**
     * Lets an order without a place or a limit, which may not be admitted yet, become a market order of the auction, or cease to
     * be one.
     */
    void changeList(int order, Standing standing) {
        boolean isAdmitted = find(orders.orderId(order)) != Orders.NONE;
        if (isAdmitted) {
            unlist(order);
        }
        terms.open(order);
        terms.standing(order, standing);
        if (isAdmitted && listOf(order) != null) {
            listOf(order).insert(order, orders);
            shares.countInList(order, listOf(order), 1);
        }
    }

    /** Whether an order is reduce-only, under rules that clear the way for such orders. */
    boolean isExit(int order) {
        return (orders.flags(order) & NewOrder.REDUCE_ONLY) != 0 && ledger.keepsStops();
    }

    /** Whether long work must hear of the end of this order, or an uncross may need the order. */
    boolean isAwaited(int order) {
        return departures.visitsNext(order) || jobs.count() > 0 || uncrosses.hasAny();
    }

    private void unlist(int order) {
        EntryList list = listOf(order);
        if (list != null) {
            list.remove(order);
            shares.countInList(order, list, -1);
        }
    }

    long memoryBytes() {
        return orders.memoryBytes() + names.memoryBytes() + byId.memoryBytes();
    }

    TraderBlocks blocks() {
        return blocks;
    }

    /** Whether an instrument must not trade or settle, because the site is not open, or the shard not reconciled. */
    boolean isMoneyHeld(Instrument instrument) {
        return !blocks.isSiteOpen() || blocks.isMoneyHeld() && instrument.cleared() != null;
    }
}
