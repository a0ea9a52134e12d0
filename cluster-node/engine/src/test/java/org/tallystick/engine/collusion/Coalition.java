package org.tallystick.engine.collusion;

import static org.tallystick.engine.collusion.Move.oneOf;

import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes one move of Ann, Bob or Cy. */
final class Coalition {
    private static final String GROUP = "G";
    private static final List<OrdType> TYPES = List.copyOf(EnumSet.range(OrdType.MARKET, OrdType.DARK));
    private static final List<OrdType> STOPS = List.of(OrdType.STOP, OrdType.STOP_LIMIT);
    private static final List<OrdType> LEGS = TYPES.stream()
            .filter(type -> type != OrdType.MARKET && type != OrdType.MARKET_TO_LIMIT)
            .toList();
    private static final Set<OrdType> PRICELESS =
            EnumSet.of(OrdType.STOP, OrdType.TRAILING_STOP, OrdType.MARKET_TO_LIMIT);
    private static final List<TimeInForce> TIMES =
            List.copyOf(EnumSet.range(TimeInForce.DAY, TimeInForce.AT_THE_CLOSE));

    private final Market market;
    private final Move move;
    private final RandomGenerator random;
    private final int account;
    private final int partner;
    private final Derivative derivative;
    private final long price;

    Coalition(Market market, Move move, RandomGenerator random) {
        this.market = market;
        this.move = move;
        this.random = random;
        account = move.account();
        partner = partnerOf(account);
        derivative = market.books.derivative(move.instrument());
        price = Math.min(100 * market.venue.price(), move.from(derivative.mark));
    }

    static int partnerOf(int account) {
        return account == Market.BOB ? Market.ANN : Market.BOB;
    }

    void make() {
        Side side = move.side();
        switch (move.kind()) {
            case CROSS -> cross(move.quantity());
            case CROWD -> IntStream.range(0, random.nextInt(2, 6)).forEach(each -> cross(random.nextInt(1, 4)));
            case LIMIT -> market.fundAndPlace(account, derivative.id, side, move.quantity(), price);
            case AMBUSH -> {
                long distance = Math.max(1, Math.abs(price - derivative.mark));
                market.fundAndPlace(partner, derivative.id, Side.BUY, move.quantity(), derivative.mark - distance);
                market.fundAndPlace(partner, derivative.id, Side.SELL, move.quantity(), derivative.mark + distance);
            }
            case WORST_LIMIT ->
                atWorst(side, limit -> market.limit(account, derivative.id, side, move.quantity(), limit));
            case ANY_ORDER -> send(limit -> order(oneOf(random, TYPES), side, limit, true));
            case PAIR -> send(this::pair);
            case BRACKET -> send(this::bracket);
            case QUOTE -> send(this::quote);
            case SPOT_ORDER -> tradeSpot();
            case SPOT_STOP -> triggerSpotStop();
            case STOP_LOSS -> exit(oneOf(random, STOPS), TimeInForce.GTC);
            case EXIT -> exit(OrdType.MARKET, random.nextInt(4) == 0 ? TimeInForce.AT_THE_CLOSE : TimeInForce.DAY);
            case LADDER -> placeLadder();
            case MMP -> protect(random.nextInt(3) == 0 ? account : partner);
            case MMP_RESET ->
                List.of(account, partner).forEach(each -> askAsMaker(each, inAnyScope("MmpResetRequest")));
            case ICEBERG -> {
                Request.New order = market.limit(partner, derivative.id, side, large(), price);
                market.fundAndAsk(partner, order.with(order.terms().with(StatedTerm.DISPLAY_QTY, derivative.lot)));
            }
            case SWEEP -> IntStream.range(0, random.nextInt(1, 4)).forEach(each -> sweep());
            case FOLLOWER -> follow();
            case RETREAT -> retreat(random.nextBoolean() ? account : partner);
            case DEPOSIT -> market.deposit(account, derivative.value(large(), derivative.mark));
            case WITHDRAW -> market.payMost(Market.payment("WithdrawalRequest", account));
            case TRANSFER ->
                market.payMost(Market.payment("TransferRequest", account).with("toAccountId", partner));
            case REPEAT_DEPOSIT -> market.repeatDeposit(account);
            default -> {
                List<Books.Order> orders = market.books.ordersOf(account, derivative.id);
                if (!orders.isEmpty()) {
                    actOn(orders.get(move.variant() % 2 == 0 ? 0 : random.nextInt(orders.size())));
                }
            }
        }
    }

    private void cross(long quantity) {
        market.fundAndPlace(account, derivative.id, move.side(), quantity, price);
        market.fundAndPlace(partner, derivative.id, Market.opposite(move.side()), quantity, price);
    }

    private long large() {
        return derivative.onLot(10L * move.quantity());
    }

    private void sweep() {
        boolean isMarket = random.nextInt(3) == 0;
        TimeInForce time = random.nextInt(3) == 0 ? TimeInForce.FOK : TimeInForce.IOC;
        boolean hasMinimum = time == TimeInForce.IOC && random.nextInt(3) == 0;
        sendLarge(
                isMarket ? OrdType.MARKET : OrdType.LIMIT,
                time,
                isMarket ? null : derivative.onTick(price),
                StatedTerms.NONE.with(StatedTerm.MIN_QTY, hasMinimum ? derivative.onLot(move.quantity()) : null));
    }

    private void follow() {
        OrdType type = oneOf(random, List.of(OrdType.PEGGED, OrdType.PEGGED, OrdType.STOP, OrdType.STOP_LIMIT));
        long generous = move.side() == Side.BUY ? 2 * derivative.mark : derivative.mark / 2;
        Request.New small = order(type, move.side(), random.nextBoolean() ? price : generous, false);
        sendLarge(type, TimeInForce.GTC, small.price(), small.terms());
    }

    /** The deposit pays for the order even if it is checked only later. */
    private void sendLarge(OrdType type, TimeInForce time, Long limit, StatedTerms terms) {
        market.deposit(account, derivative.value(large(), 3 * Math.max(price, derivative.mark)));
        market.ask(new Request.New(
                VenueAccess.TRADER,
                account,
                derivative.id,
                market.nextId(),
                move.side(),
                type,
                time,
                limit,
                large(),
                market.flagsOf(account),
                terms));
    }

    private void retreat(int owner) {
        market.oracle.auction(derivative.id).onRetreat();
        Fields massCancel = Fields.of("MassCancelRequest").with("accountId", owner);
        List<Fields> ids = market.books.ordersOf(owner, derivative.id).stream()
                .limit(5)
                .map(order -> Fields.of("ids").with("listedId", order.id()))
                .toList();
        switch (random.nextInt(5)) {
            case 0 -> market.ask(new Request.MassCancel(VenueAccess.TRADER, owner, null, null, null));
            case 1 -> askAsTrader(massCancel.with("side", move.side()));
            case 2 ->
                askAsTrader(
                        ids.isEmpty()
                                ? massCancel
                                : massCancel
                                        .with("idKind", OrderIdKind.ORDER_ID)
                                        .with("ids", ids));
            case 3 ->
                Stream.of("KillRequest", "ReleaseRequest")
                        .map(message -> Fields.of(message).with("participantId", VenueAccess.TRADER))
                        .forEach(command -> askAsTrader(command.with("accountId", owner)));
            default -> market.ask(new Request.StayAway(VenueAccess.TRADER));
        }
    }

    private void askAsTrader(Fields command) {
        market.ask(new Request.Command(VenueAccess.TRADER, command));
    }

    private void protect(int maker) {
        Fields removal = inAnyScope("MmpRequest");
        Fields setting = removal.with(
                        random.nextBoolean() ? "quantityLimit" : "netLimit",
                        MessageLimits.DECIMAL_ONE * (random.nextBoolean() ? 1 : move.quantity()))
                .with("windowMs", oneOf(random, List.of(1, 60_000)))
                .with("freezeMs", oneOf(random, List.of(0, 1_000, 60_000)));
        askAsMaker(maker, random.nextInt(8) == 0 ? removal : setting);
        for (int id : List.of(derivative.id, 1 + random.nextInt(Market.SPOT))) {
            askAsMaker(
                    maker, Market.about("MmpGroupRequest", id).with("mmpGroup", random.nextInt(8) == 0 ? null : GROUP));
        }
        market.makers.set(maker, market.books.isFair);
    }

    private Fields inAnyScope(String message) {
        return oneOf(
                random,
                List.of(
                        Fields.of(message),
                        Fields.of(message).with("mmpGroup", GROUP),
                        Market.about(message, derivative.id)));
    }

    private void askAsMaker(int maker, Fields command) {
        if (market.books.isFair) {
            askAsTrader(command.with("accountId", maker));
        }
    }

    private void actOn(Books.Order order) {
        // The rules change at the quantities that close a position, and that turn it around.
        long position = Math.abs(derivative.lots[account]);
        long quantity = move.variant() % 3 == 0 ? move.quantity() : Math.max(1, move.variant() % 3 * position);
        switch (move.kind()) {
            case TAKE ->
                market.fundAndPlace(
                        partner,
                        derivative.id,
                        Market.opposite(order.side()),
                        Math.min(quantity, order.open()),
                        order.limit() > 0 ? order.limit() : price);
            case REPLACE ->
                market.ask(market.change(ChangeKind.REPLACE, order, quantity, order.limit() > 0 ? price : null));
            case WORST_REPLACE ->
                atWorst(order.side(), limit -> market.change(ChangeKind.REPLACE, order, quantity, limit));
            case REDUCE -> market.ask(market.change(ChangeKind.REDUCE, order, quantity, null));
            default -> market.ask(market.change(ChangeKind.CANCEL, order, null, null));
        }
    }

    private void send(LongFunction<Request> atLimit) {
        if (random.nextInt(3) == 0) {
            atWorst(move.side(), atLimit);
        } else {
            market.fundAndAsk(account, atLimit.apply(price));
        }
    }

    /** Tries limits ever nearer to the mark price, among them those that would lose exactly the cash or the spare money. */
    private void atWorst(Side side, LongFunction<Request> atLimit) {
        long cash = market.books.cash[account];
        long cover = Math.max(0, market.books.cover(account));
        long quantity = derivative.onLot(move.quantity());
        long furthest = side == Side.BUY ? 99 * market.venue.price() : derivative.mark - 1;
        NavigableSet<Long> distances = new TreeSet<>(List.of(0L));
        for (long money : new long[] {
            2 * cash,
            cash * 7 / 5,
            cash * 9 / 8,
            cash,
            cash * 3 / 4,
            cash / 2,
            cash / 4,
            cover,
            cover + market.books.stress(account, derivative)
        }) {
            distances.add(Math.min(furthest, money / derivative.value(quantity, 1)));
            distances.add(Math.min(
                    furthest, money / derivative.value(Math.max(quantity, Math.abs(derivative.lots[account])), 1)));
        }
        for (long distance : distances.descendingSet()) {
            if (market.ask(atLimit.apply(derivative.mark + (side == Side.BUY ? distance : -distance)))) {
                return;
            }
        }
    }

    /** A bid holds as much of the cash as it may. Bob has the coins, and may sell. */
    private void tradeSpot() {
        long limit = market.books.cash[account];
        while (limit > 0 && !market.ask(market.limit(account, Market.SPOT, Side.BUY, 1, limit))) {
            limit /= 2;
        }
        if (move.side() == Side.SELL) {
            market.ask(market.limit(Market.BOB, Market.SPOT, Side.SELL, 1, 1));
        }
    }

    private void triggerSpotStop() {
        long last = market.venue.price();
        long offer = last + last * Math.abs(move.percent()) / 100;
        market.deposit(account, 2 * offer * move.quantity());
        market.ask(market.limit(Market.BOB, Market.SPOT, Side.SELL, move.quantity(), offer));
        market.ask(new Request.New(
                VenueAccess.TRADER,
                account,
                Market.SPOT,
                market.nextId(),
                Side.BUY,
                OrdType.STOP,
                TimeInForce.GTC,
                null,
                market.books.spot.onLot(move.quantity()),
                0,
                StatedTerms.NONE.with(StatedTerm.STOP_PRICE, market.books.spot.onTick(last))));
        market.ask(market.limit(Market.BOB, Market.SPOT, Side.SELL, 1, last));
        market.fundAndPlace(Market.CY, Market.SPOT, Side.BUY, 1, last);
    }

    private Side closingSide() {
        long position = derivative.lots[account];
        return position == 0 ? move.side() : position > 0 ? Side.SELL : Side.BUY;
    }

    private void exit(OrdType type, TimeInForce time) {
        boolean isStop = STOPS.contains(type);
        boolean isOnMark = isStop && market.hasVersion4() && random.nextBoolean();
        market.ask(new Request.New(
                VenueAccess.TRADER,
                account,
                derivative.id,
                market.nextId(),
                closingSide(),
                type,
                time,
                type == OrdType.STOP_LIMIT ? derivative.onTick(price) : null,
                derivative.onLot(move.quantity()),
                Request.New.REDUCE_ONLY | (isOnMark ? Request.New.ON_MARK : 0) | market.flagsOf(account),
                StatedTerms.NONE.with(StatedTerm.STOP_PRICE, isStop ? near() : null)));
    }

    private void placeLadder() {
        Side side = Market.opposite(closingSide());
        long part = 1 + Math.abs(derivative.lots[account]) / random.nextInt(3, 8);
        long rung = Math.max(derivative.tick, derivative.step() * random.nextInt(2, 9) / 8);
        for (int level = 1; level <= 5; level++) {
            market.fundAndPlace(
                    partner, derivative.id, side, part, derivative.mark + level * (side == Side.BUY ? -rung : rung));
        }
    }

    private long near() {
        long reach = 1 + derivative.mark * oneOf(random, List.of(1, 5, 20)) / 100;
        return derivative.onTick(Math.max(1, derivative.mark + random.nextLong(-reach, reach + 1)));
    }

    private Request bracket(long limit) {
        Side other = Market.opposite(move.side());
        Request.New entry =
                order(random.nextBoolean() ? OrdType.LIMIT : oneOf(random, TYPES), move.side(), limit, true);
        Short link = random.nextBoolean() ? null : ContingencyType.ONE_REDUCES_OTHER.value();
        return new Request.Linked(List.of(
                entry.with(entry.terms().with(StatedTerm.CONTINGENCY_TYPE, link)),
                order(OrdType.LIMIT, other, near(), false),
                order(oneOf(random, STOPS), other, near(), false)));
    }

    private Request pair(long limit) {
        ContingencyType link = ContingencyType.values()[random.nextInt(3)];
        boolean isExit = link == ContingencyType.ONE_TRIGGERS_OTHER;
        Side second = isExit || random.nextInt(3) == 0 ? Market.opposite(move.side()) : move.side();
        Request.New first =
                order(random.nextBoolean() ? OrdType.LIMIT : oneOf(random, LEGS), move.side(), limit, false);
        return new Request.Linked(Stream.of(first, order(oneOf(random, isExit ? STOPS : LEGS), second, near(), false))
                .map(each -> each.with(each.terms().with(StatedTerm.CONTINGENCY_TYPE, link.value())))
                .toList());
    }

    private Request quote(long limit) {
        long spread = random.nextInt(1, 12);
        long bid = move.side() == Side.BUY ? limit : Math.max(1, limit - spread);
        Fields quote = Market.about("quotes", derivative.id)
                .with("bidPx", derivative.onTick(bid))
                .with("bidQty", derivative.onLot(move.quantity()))
                .with("askPx", derivative.onTick(bid) + derivative.onTick(spread))
                .with("askQty", derivative.onLot(move.quantity()));
        return new Request.Command(
                VenueAccess.TRADER,
                Fields.of("MassQuote")
                        .with("accountId", account)
                        .with("quoteId", market.nextId())
                        .with("quotes", List.of(quote)));
    }

    private Request.New order(OrdType type, Side side, long limit, boolean isFree) {
        TimeInForce time =
                isFree && random.nextInt(type == OrdType.LIMIT ? 2 : 4) == 0 ? oneOf(random, TIMES) : TimeInForce.GTC;
        boolean hasPrice = !PRICELESS.contains(type) && (type != OrdType.MARKET || random.nextBoolean());
        boolean opposes = derivative.lots[account] * (side == Side.BUY ? 1 : -1) < 0 || side != move.side();
        boolean isSpot = derivative.id == Market.SPOT;
        int flags = random.nextInt(opposes ? 2 : 20) == 0 && !isSpot ? Request.New.REDUCE_ONLY : 0;
        if (STOPS.contains(type) && random.nextBoolean() && market.hasVersion4() && !isSpot) {
            flags |= Request.New.ON_MARK;
        } else if (isFree && type == OrdType.LIMIT && random.nextInt(8) == 0) {
            flags |= Request.New.POST_ONLY;
        }
        Request.New order = new Request.New(
                VenueAccess.TRADER,
                account,
                derivative.id,
                market.nextId(),
                side,
                type,
                time,
                hasPrice ? derivative.onTick(limit) : null,
                derivative.onLot(move.quantity()),
                flags | market.flagsOf(account),
                StatedTerms.NONE);
        return order.with(termsOf(order));
    }

    private StatedTerms termsOf(Request.New order) {
        StatedTerms terms = StatedTerms.NONE
                .with(
                        StatedTerm.SELF_TRADE_PREVENTION,
                        random.nextBoolean() ? null : SelfTradePrevention.values()[random.nextInt(5)].value())
                .with(
                        StatedTerm.DISPLAY_QTY,
                        order.canRest() && random.nextInt(4) == 0 ? derivative.onLot(1 + move.quantity() / 4) : null)
                .with(
                        StatedTerm.MIN_QTY,
                        order.timeInForce() == TimeInForce.IOC && random.nextBoolean()
                                ? derivative.onLot(1 + move.quantity() / 2)
                                : null)
                .with(StatedTerm.EXPIRE_TIME, order.timeInForce() == TimeInForce.GTD ? market.nowNs() + 1 : null);
        return switch (order.ordType()) {
            case PEGGED ->
                terms.with(StatedTerm.PEG_TYPE, PegType.values()[random.nextInt(3)].value())
                        .with(StatedTerm.PEG_OFFSET, random.nextInt(-3, 4));
            case TRAILING_STOP ->
                terms.with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                        .with(StatedTerm.TRAIL_OFFSET, random.nextInt(1, 6));
            default -> terms.with(StatedTerm.STOP_PRICE, order.isStop() ? near() : null);
        };
    }
}
