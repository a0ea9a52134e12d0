package org.tallystick.engine.collusion;

import static org.tallystick.engine.collusion.Move.oneOf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.collusion.Comparison.Outcome;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes the move of a {@link Comparison} in one of the two runs, and measures its outcome. */
final class Trial {
    /** More ticks than any account can pay for. */
    private static final long MOST_TICKS = 1L << 30;

    private static final int MOST_PARTS = 100;
    private static final long AMPLE = Market.PLENTY / 10;
    private static final List<TradingPhase> PHASES = List.of(
            TradingPhase.CONTINUOUS,
            TradingPhase.PRE_OPEN,
            TradingPhase.OPENING_AUCTION,
            TradingPhase.CLOSING_AUCTION,
            TradingPhase.HALTED,
            TradingPhase.CLOSED);

    private final Market market;
    private final Books books;
    private final Move move;
    private final boolean isSecond;
    private final int account;
    private final Derivative of;
    private final RandomGenerator random;

    Trial(Market market, Move move, boolean isSecond) {
        this.market = market;
        this.move = move;
        this.isSecond = isSecond;
        books = market.books;
        account = move.account();
        of = books.derivative(move.instrument());
        random = new SplittableRandom(move.variant());
    }

    /**
     * A market order, or a limit order at the worst price that the exchange accepts. In a call phase, the auction then ends.
     * An auction must accept both orders.
     */
    Outcome sendMarketOrLimitOrder() {
        boolean closes = of.lots[account] != 0 && (of.isCall() || random.nextBoolean());
        Side side = closes ? of.lots[account] > 0 ? Side.SELL : Side.BUY : move.side();
        int flags = closes ? Request.New.REDUCE_ONLY : 0;
        boolean isCall = of.isCall();
        long orderId = isCall ? joinAuction(side, flags) : take(side, flags);
        Books.Result result = books.resultOf(orderId);
        return orderId == 0 && isCall
                ? Outcome.NONE
                : new Outcome(side, 0, result.taken, side == Side.BUY ? -result.takenValue : result.takenValue);
    }

    /** A rejected order changes nothing, and only the prices in the book matter. Returns the order's id, or 0. */
    private long take(Side side, int flags) {
        if (!isSecond) {
            return market.enter(order(side, TimeInForce.IOC, null, flags));
        }
        List<Books.Order> offers = books.resting(of.id, Market.opposite(side));
        long orderId = 0;
        for (int at = offers.size() - 1; at >= 0 && orderId == 0; at--) {
            orderId = market.enter(order(side, TimeInForce.IOC, offers.get(at).price(), flags));
        }
        return orderId;
    }

    private long joinAuction(Side side, int flags) {
        if (dependsOnOwnOrders(flags)) {
            return 0;
        }
        long orderId = market.enter(order(side, TimeInForce.GTC, isSecond ? worstLimit(side, flags) : null, flags));
        market.mayUncross(() -> market.operate(Market.about("AuctionEndRequest", of.id)));
        for (int part = 0; part < MOST_PARTS && of.isCall() && market.isWaiting(of.id); part++) {
            market.pass(Duration.ofNanos(1));
        }
        return orderId;
    }

    /**
     * Whether the account's other orders decide what the order gets in an auction. Market orders share what the account can
     * pay. And orders on both sides can close the position before a reduce-only order's turn, and open it again for a later rank.
     */
    private boolean dependsOnOwnOrders(int flags) {
        List<Books.Order> own = books.ordersOf(account, of.id);
        return own.stream().anyMatch(Books.Order::isMarket)
                || flags == Request.New.REDUCE_ONLY
                        && own.stream().map(Books.Order::side).distinct().count() > 1;
    }

    /** Bisects with orders that are cancelled at once. */
    private Long worstLimit(Side side, int flags) {
        long passes = side == Side.BUY ? 1 : MOST_TICKS;
        long fails = side == Side.BUY ? MOST_TICKS : 0;
        while (Math.abs(passes - fails) > 1) {
            long ticks = (passes + fails) / 2;
            long orderId = market.enter(order(side, TimeInForce.GTC, ticks * of.tick, flags));
            if (orderId == 0) {
                fails = ticks;
            } else {
                passes = ticks;
                market.ask(market.change(ChangeKind.CANCEL, books.orders.get(orderId), null, null));
            }
        }
        return passes * of.tick;
    }

    private Request.New order(Side side, TimeInForce time, Long limit, int flags) {
        return new Request.New(
                VenueAccess.TRADER,
                account,
                of.id,
                market.nextId(),
                side,
                limit == null ? OrdType.MARKET : OrdType.LIMIT,
                time,
                limit,
                of.onLot(move.quantity()),
                flags,
                StatedTerms.NONE);
    }

    /** The second run changes the phase first. That may park pegs, but must leave the other orders as they are, or the risk would differ. */
    Outcome withdrawInAPhase() {
        if (isSecond) {
            market.ask(new Request.ChangePhase(of.id, oneOf(random, PHASES)));
        }
        return withdraw(0, 0);
    }

    /** The maker sells one lot to itself, or in the second run to the account. */
    void tradeOneLot() {
        market.deposit(account, of.value(of.lot, of.mark));
        market.ask(market.limit(Market.MAKER, of.id, Market.opposite(move.side()), 1, of.mark));
        market.ask(market.limit(isSecond ? account : Market.MAKER, of.id, move.side(), 1, of.mark));
    }

    /** Margin and lock each take at most the lot's value, at the mark price or at a held price. */
    Outcome withdrawBesideALot() {
        long lot = move.side() == Side.BUY ? of.lot : -of.lot;
        return withdraw(isSecond ? lot : 0, 2 * of.value(of.lot, Math.max(of.mark, of.held)));
    }

    /** Measures the cash that must stay. The deposit lets all of it show. */
    private Outcome withdraw(long extraPosition, long tolerance) {
        market.deposit(account, AMPLE);
        List<Object> risk = new ArrayList<>();
        books.orders.values().forEach(order -> risk.add(books.unparked(order).withoutId()));
        for (Derivative each : books.derivatives) {
            long unsettled = each.gainAt(account, each.mark);
            long position = each.lots[account] - (each.id == of.id ? extraPosition : 0);
            risk.add(List.of(position, unsettled, each.mark, each.anchor, each.held));
        }
        market.payMost(Market.payment("WithdrawalRequest", account));
        return new Outcome(risk, tolerance, books.cash[account]);
    }

    /** The account takes a plain order, or in the second run an iceberg that shows one lot. Its remainder rests. */
    Outcome takeAnOrder() {
        int partner = Coalition.partnerOf(account);
        long quantity = of.onLot(2L * move.quantity());
        long price = move.from(of.mark) + random.nextInt(3) * of.tick;
        List.of(account, partner).forEach(each -> market.deposit(each, of.value(8 * quantity, price + of.mark)));
        Request.New offer = market.limit(partner, of.id, Market.opposite(move.side()), quantity, price);
        Books.Result maker = books.resultOf(
                market.enter(offer.with(offer.terms().with(StatedTerm.DISPLAY_QTY, isSecond ? of.lot : null))));
        Books.Result taker =
                books.resultOf(market.enter(market.limit(account, of.id, move.side(), quantity + of.lot, price)));
        return new Outcome(List.of(taker.fills(), maker.fills()), 1, taker.fee, maker.fee, taker.hold);
    }

    /** A spot buy that does not trade. In the second run, its whole quantity is one lot. */
    Outcome bidInLots() {
        long quantity = books.spot.onLot(move.quantity());
        long price = move.from(books.spot.mark) + random.nextInt(3);
        if (isSecond) {
            market.operate(Market.about("AmendRequest", Market.SPOT).with("lotSize", quantity));
        }
        market.deposit(account, 3 * quantity * price);
        long orderId = market.enter(market.limit(account, Market.SPOT, Side.BUY, quantity, price));
        Books.Order bid = books.orders.get(orderId);
        return bid == null ? Outcome.NONE : new Outcome(bid.withoutId(), 1, books.resultOf(orderId).hold);
    }

    /** A given funding rate of up to 1%. The second run turns the price guard off, or on if it was off. */
    Outcome payFunding() {
        if (isSecond) {
            market.operate(Market.about("PriceGuardRequest", of.id)
                    .with("maxJump", of.maxJumpPpm > 0 ? null : Operator.DEFAULT_GUARD_PPM));
        }
        long[] before = books.funding.clone();
        long rate = random.nextLong(-100, 101) * 100_000;
        return market.operate(Market.about("FundingRequest", of.id).with("rate", rate))
                ? new Outcome(
                        rate,
                        1,
                        IntStream.range(1, before.length)
                                .mapToLong(each -> books.funding[each] - before[each])
                                .toArray())
                : Outcome.NONE;
    }
}
