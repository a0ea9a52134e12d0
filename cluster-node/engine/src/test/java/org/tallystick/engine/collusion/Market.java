package org.tallystick.engine.collusion;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;
import org.tallystick.engine.undertest.OneEngine;

/** A new engine for one play, watched by an {@link Oracle}. The second derivative is a future, and the others are perpetuals. */
final class Market {
    static final int ANN = 2;
    static final int BOB = 4;
    static final int CY = 6;
    static final int MAKER = 1;
    static final int LONG = 3;
    static final int SHORT = 5;
    static final int STOPPED = 7;
    static final int ACCOUNTS = 7;
    static final List<Integer> COALITION = List.of(ANN, BOB, CY);
    static final List<Integer> BYSTANDERS = List.of(LONG, SHORT, STOPPED);

    static final int FUTURE = 2;
    static final int DERIVATIVES = 3;
    static final int SPOT = 4;
    static final int USD = 5;
    static final int COIN = 6;
    static final long PLENTY = 1_000_000_000;

    /** An auction may be extended once, and pegs and stops take turns. */
    private static final int QUIET_TIMER_EVENTS = 3;

    private static final int TIMER_EVENTS_OF_AN_ORDER = 4;

    final Venue venue;
    final Oracle oracle = new Oracle();
    final Books books = oracle.books;

    /** The accounts that mark their orders as protected. */
    final BitSet makers = new BitSet();

    private final OracleFeed feed = new OracleFeed(oracle);
    private final OneEngine engine;
    private final Map<Integer, Fields> lastDeposits = new HashMap<>();
    private long lastId;

    Market(Venue venue) {
        this.venue = venue;
        books.follow(new Rules(venue.rules()));
        boolean isTight = venue.has(Venue.Trait.TIGHT_BUDGET);
        int work = isTight ? 64 : venue.has(Venue.Trait.SMALL_BOUNDS) ? 2 : 1_000;
        int fills = isTight ? 2 * work : work;
        oracle.liquidity.workPerStep = work;
        engine = new OneEngine(
                new MarketTerms(List.of(), ACCOUNTS, 0, venue.rules(), false, 1_000, 1_000, fills, work), feed);
    }

    static Fields about(String message, int instrument) {
        return Fields.of(message).with("instrumentId", instrument);
    }

    static Fields payment(String message, int account) {
        return Fields.of(message).with("assetId", USD).with("accountId", account);
    }

    static Side opposite(Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    /** Leaves a gap for the ids that a mass quote derives from it. */
    long nextId() {
        lastId += 10;
        return lastId;
    }

    long nowNs() {
        return books.nowNs;
    }

    boolean hasVersion4() {
        return books.rules.has(Rules.Feature.SOLVENCY);
    }

    void upgrade() {
        ask(new Request.Upgrade(Rules.NEWEST.version()));
    }

    /** One transaction; false if it was rejected. */
    boolean ask(Request request) {
        if (oracle.changes.isCoalitionClosed() && request.sessionId() == VenueAccess.TRADER) {
            return false;
        }
        feed.beginRequest();
        engine.ask(request);
        if (feed.rejection == RejectReason.STALE_PRICE) {
            onWithheld(request);
        }
        oracle.endTransaction();
        return feed.rejection == null;
    }

    /** Returns the order's id, or 0 if it was rejected. */
    long enter(Request.New order) {
        feed.beginRequest();
        ask(order);
        return feed.acceptedId;
    }

    private void onWithheld(Request request) {
        if (request instanceof Request.New order) {
            oracle.locks.onWithheldOrder(order);
        } else if (request instanceof Request.Command command
                && Objects.equals(command.fields().id("assetId"), USD)) {
            oracle.locks.onWithheldPayment(command.fields().id("accountId"), feed.bound);
        }
    }

    /** Does something that may begin uncrosses, after asking what they would trade. */
    void mayUncross(Runnable action) {
        for (int id = 1; id <= SPOT; id++) {
            if (books.isFair && books.derivative(id).isCall() && !isWaiting(id)) {
                oracle.makers.onNoUncross(id);
                ask(new Request.AskIndicative(id));
                AuctionIndicativeDecoder answer = new AuctionIndicativeDecoder()
                        .wrapAndApplyHeader(engine.lastReport(VenueAccess.OPERATOR), 0, new MessageHeaderDecoder());
                oracle.auction(id).onIndicative(new AuctionOracle.Indicative(answer.price(), answer.volume()));
            }
        }
        action.run();
        oracle.onChangeIn(0);
    }

    /** An uncross at the price 0 changes nothing, and its rejection shows whether the instrument has unfinished work. */
    boolean isWaiting(int instrument) {
        ask(new Request.Uncross(instrument, 0L));
        return feed.rejection != RejectReason.PRICE_NOT_POSITIVE;
    }

    /** Skips a command that the rules do not know. */
    boolean operate(Fields command) {
        Request request = new Request.Command(VenueAccess.OPERATOR, command);
        books.isConfirming = command.message().equals("PriceConfirmationRequest");
        books.isGivingReference = command.message().equals("ReferencePriceRequest");
        return request.firstRules() <= books.rules.version() && ask(request);
    }

    /** Gives a payment the greatest amount that passes. */
    void payMost(Fields payment) {
        operate(payment.with("amount", Long.MAX_VALUE));
        // The first rejection states what is available, and a second what doubtful prices leave of it.
        for (int tries = 0; tries < 2 && feed.bound > 0; tries++) {
            operate(payment.with("amount", feed.bound));
        }
    }

    void deposit(int account, long amount) {
        lastDeposits.put(
                account,
                payment("DepositRequest", account).with("amount", amount).with("reference", nextId()));
        repeatDeposit(account);
    }

    void repeatDeposit(int account) {
        if (lastDeposits.containsKey(account)) {
            operate(lastDeposits.get(account));
        }
    }

    /** Sends orders, after deposits of just what they lack. */
    void fundAndAsk(int account, Request request) {
        for (int tries = 0; tries < 3 && !ask(request) && feed.shortfall > 0 && feed.shortfall < PLENTY; tries++) {
            deposit(account, feed.shortfall);
        }
    }

    /** A maker leaves every fourth order unprotected, so that a trigger also takes single legs. */
    int flagsOf(int account) {
        return makers.get(account) && lastId % 40 != 0 ? Request.New.MMP : 0;
    }

    Request.New limit(int account, int instrument, Side side, long quantity, long price) {
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                instrument,
                nextId(),
                side,
                OrdType.LIMIT,
                TimeInForce.GTC,
                books.derivative(instrument).onTick(price),
                books.derivative(instrument).onLot(quantity),
                flagsOf(account),
                StatedTerms.NONE);
    }

    Request change(ChangeKind kind, Books.Order order, Long quantity, Long limit) {
        Derivative of = books.derivative(order.instrument());
        oracle.auction(of.id).onRetreat();
        return new Request.Change(
                kind,
                VenueAccess.TRADER,
                order.account(),
                of.id,
                null,
                order.id(),
                null,
                limit == null ? null : of.onTick(limit),
                quantity == null ? null : of.onLot(quantity),
                null,
                QuantityMeaning.OPEN,
                null,
                "",
                "");
    }

    void fundAndPlace(int account, int instrument, Side side, long quantity, long price) {
        fundAndAsk(account, limit(account, instrument, side, quantity, price));
    }

    void pass(Duration time) {
        mayUncross(() -> {
            oracle.pass(time.toNanos());
            engine.ask(new Request.Wait(books.nowNs));
            ask(new Request.Timer());
        });
    }

    /** Lets time pass without messages of traders, until timer events change nothing in the market. */
    void comeToRest() {
        // A reopening auction that the operator has started ends even in an empty book.
        long most = QUIET_TIMER_EVENTS + TIMER_EVENTS_OF_AN_ORDER * (feed.acceptedOrders + 1);
        int quiet = 0;
        for (int events = 0; quiet < QUIET_TIMER_EVENTS && events < most; events++) {
            long before = feed.marketEvents;
            pass(venue.longerThanAnAuction());
            quiet = feed.marketEvents == before ? quiet + 1 : 0;
        }
        boolean isAtRest = quiet == QUIET_TIMER_EVENTS;
        oracle.expect(Promise.FINITE_WORK, isAtRest, "no rest after " + most + " timer events");
        if (isAtRest) {
            oracle.auctions.forEach(AuctionOracle::conclude);
            oracle.liquidity.onRest();
        }
    }
}
