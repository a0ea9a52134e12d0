package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Makes the random commands of {@code docs/reference/clearing.md} for one flow. Money is scarce. Many amounts and mark
 * prices are the last that pass, or the first that do not.
 */
final class MoneyMaker {
    private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final long DAY_NS = 24 * 3_600 * 4 * ControlMaker.BEAT_NS;
    private static final List<ListKind> LISTS =
            List.of(ListKind.BALANCES, ListKind.POSITIONS, ListKind.CLEARING, ListKind.ASSETS);

    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;
    private final ContractMaker contracts;
    private final ReferenceExchange shadow;

    /** A deposit is worth up to so many lots. */
    private final int wealth;

    private final int insuranceWeight;
    private final int markWeight;
    private final List<Request> referenced = new ArrayList<>();
    private final List<Event.Trade> trades = new ArrayList<>();

    /** The last request that lacked money, and the deposit that it needs; else null. */
    private Request lacking;

    private Fields needed;

    MoneyMaker(Dice dice, OrderMaker orders, MarketTerms terms, ContractMaker contracts, ReferenceExchange shadow) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
        this.contracts = contracts;
        this.shadow = shadow;
        wealth = dice.oneOf(List.of(4, 10, 25, 60, 200));
        insuranceWeight = dice.percent(40) ? 0 : 4;
        markWeight = dice.percent(30) ? 8 : 30;
    }

    /** The definitions come first, since all other requests name them. */
    List<Request> opening() {
        List<Fields> commands = new ArrayList<>(contracts.assets.values());
        commands.addAll(contracts.contracts.values());
        for (int asset : contracts.assets.keySet()) {
            for (int account = 1; account <= terms.accounts(); account++) {
                if (!contracts.lotsIn(asset).isEmpty() && dice.percent(90)) {
                    commands.add(payment("DepositRequest", asset, account, amount(asset)));
                }
            }
        }
        for (MarketTerms.Listing listing : terms.listings()) {
            if (isDerivative(listing.id()) && dice.percent(85)) {
                commands.add(about("MarkRequest", listing).with("price", orders.price(listing)));
            }
        }
        return commands.stream().map(MoneyMaker::operator).toList();
    }

    /** The lists with which a flow ends. */
    static List<Request> closing() {
        return LISTS.stream()
                .map(list -> operator(Fields.of("ListRequest").with("list", list)))
                .toList();
    }

    /** Learns what a request has led to. */
    void note(Request request, List<Event> events) {
        int account = 0;
        for (Event event : events) {
            if (event instanceof Event.Trade trade) {
                trades.add(trade);
            } else if (event instanceof Event.Rejected rejected) {
                account = rejected.request().accountId();
            } else if (event instanceof Event.ChangeRejected rejected) {
                account = rejected.accountId();
            } else if (event instanceof Event.Told told && told.fields().has("shortfall")) {
                lacking = request;
                needed = payment(
                        "DepositRequest",
                        told.fields().id("assetId"),
                        account,
                        told.fields().wide("shortfall"));
            }
        }
    }

    boolean isDerivative(int instrumentId) {
        return contracts.contracts.containsKey(instrumentId)
                && !contracts.contracts.get(instrumentId).has("baseAssetId");
    }

    /** Gives most pegs the limit that they need, and makes some orders reduce-only. */
    Request fit(Request request, MarketTerms.Listing listing) {
        if (request instanceof Request.Linked linked) {
            return new Request.Linked(linked.orders().stream()
                    .map(order -> onMark(fit(order, listing, false)))
                    .toList());
        }
        return onMark(fit((Request.New) request, listing, true));
    }

    private Request.New onMark(Request.New order) {
        boolean belongs = isDerivative(order.instrumentId())
                && (order.ordType() == OrdType.STOP || order.ordType() == OrdType.STOP_LIMIT);
        return shadow.rulesVersion() >= 4 && dice.percent(belongs ? 40 : 1)
                ? order.flagged(Request.New.ON_MARK)
                : order;
    }

    private Request.New fit(Request.New order, MarketTerms.Listing listing, boolean mayTurn) {
        if (order.ordType() == OrdType.PEGGED && order.price() == null && dice.percent(80)) {
            Request.New limited = order.at(orders.price(listing));
            return shadow.rulesVersion() < 4 ? limited : fit(limited, listing, mayTurn);
        }
        boolean isFlat = !isDerivative(listing.id())
                || shadow.position(order.accountId(), listing.id()).signum() == 0;
        int share = shadow.rulesVersion() >= 4 && isFlat ? 8 : 30;
        if (order.canRest() && shadow.rulesVersion() < 4 || !isDerivative(listing.id()) || !dice.percent(share)) {
            return order;
        }
        Side closing = shadow.position(order.accountId(), listing.id()).signum() > 0 ? Side.SELL : Side.BUY;
        return new Request.New(
                order.sessionId(),
                order.accountId(),
                order.instrumentId(),
                order.clOrdId(),
                mayTurn && dice.percent(85) ? closing : order.side(),
                order.ordType(),
                order.timeInForce(),
                order.price(),
                order.quantity(),
                Request.New.REDUCE_ONLY | (order.canRest() ? order.flags() & Request.New.POST_ONLY : 0),
                order.terms());
    }

    /** One command, or a few requests that belong together. Derivatives expire only near the end. */
    List<Request> requests(MarketTerms.Listing listing, boolean isNearEnd) {
        int derivative = isDerivative(listing.id()) ? 1 : dice.percent(4) ? 1 : 0;
        return switch (dice.weighted(
                lacking == null ? 0 : 22,
                25,
                trades.isEmpty() ? 0 : 5,
                isDerivative(listing.id()) ? 16 : 0,
                8,
                22,
                derivative * (markWeight + 20),
                3,
                2)) {
            case 0 -> depositAndRepeat();
            case 1 -> trade(listing);
            case 2 -> bust();
            case 3 -> distress(listing);
            case 4 ->
                List.of(new Request.Command(
                        dice.between(1, VenueAccess.SESSIONS),
                        Fields.of("ListRequest").with("list", LISTS.get(dice.weighted(10, 10, 2, 1)))));
            case 5 -> List.of(referenced(payment(listing)));
            case 6 -> List.of(sent(price(listing, isNearEnd)));
            case 7 -> List.of(sent(contracts.wrongDefinition()));
            default -> List.of(sent(feeRates()));
        };
    }

    private List<Request> depositAndRepeat() {
        Fields deposit = needed.with("amount", needed.number("amount") - dice.weighted(85, 15));
        List<Request> requests = List.of(operator(deposit), lacking);
        lacking = null;
        return requests;
    }

    /** Two accounts meet, mostly at the mark price, so that positions come about. */
    private List<Request> trade(MarketTerms.Listing listing) {
        Long mark = shadow.mark(listing.id());
        long price = mark != null && dice.percent(75) ? mark : orders.price(listing);
        long quantity = orders.quantity(listing);
        int buyer = account();
        int seller = account();
        List<Request> requests = new ArrayList<>();
        for (int i = orders.hugeQuantities ? 2 : 1; i > 0; i--) {
            requests.add(dice.between(0, requests.size()), limit(buyer, listing, Side.BUY, price, quantity));
            requests.add(dice.between(0, requests.size()), limit(seller, listing, Side.SELL, price, quantity));
        }
        return requests;
    }

    Request limit(int account, MarketTerms.Listing listing, Side side, long price, long quantity) {
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                listing.id(),
                orders.name(),
                side,
                OrdType.LIMIT,
                TimeInForce.GTC,
                price,
                quantity,
                0,
                StatedTerms.NONE);
    }

    /** Sometimes an account first takes out what the bust needs. */
    private List<Request> bust() {
        Event.Trade trade = trades.remove(dice.percent(50) ? trades.size() - 1 : dice.between(0, trades.size() - 1));
        Request bust = operator(Fields.of("TradeBustRequest")
                .with("instrumentId", trade.instrumentId())
                .with("tradeId", trade.tradeId()));
        Fields definition = contracts.contracts.get(trade.instrumentId());
        int account = (dice.percent(50) ? trade.buy() : trade.sell()).accountId();
        if (definition == null || account == VenueAccess.HOUSE || dice.percent(60)) {
            return List.of(bust);
        }
        return List.of(withdrawAll(definition.id("quoteAssetId"), account), bust);
    }

    List<Request> bustIfAny() {
        return trades.isEmpty() ? List.of() : bust();
    }

    Request withdrawAll(int asset, int account) {
        return operator(payment("WithdrawalRequest", asset, account, shadow.available(account, asset)));
    }

    /** The accounts with a position in a derivative. */
    List<Integer> holders(MarketTerms.Listing listing) {
        return IntStream.rangeClosed(1, terms.accounts())
                .filter(each -> shadow.position(each, listing.id()).signum() != 0)
                .boxed()
                .toList();
    }

    /**
     * An account withdraws all that it may and offers part of its position before a settlement cycle, or the mark price
     * reaches its liquidation price.
     */
    private List<Request> distress(MarketTerms.Listing listing) {
        List<Integer> holders = holders(listing);
        if (holders.isEmpty()) {
            return trade(listing);
        }
        int account = dice.oneOf(holders);
        Long price = shadow.liquidationPrice(account, listing.id());
        BigInteger position = shadow.position(account, listing.id());
        if (price != null && price < Long.MAX_VALUE / 2 && dice.percent(40)) {
            long safe = position.signum() * listing.tick();
            return List.of(operator(about("MarkRequest", listing).with("price", price + dice.between(0, 1) * safe)));
        }
        long quantity = dice.percent(50)
                ? listing.minQty()
                : position.abs().min(BigInteger.valueOf(listing.maxQty())).longValue();
        return List.of(
                withdrawAll(contracts.contracts.get(listing.id()).id("quoteAssetId"), account),
                limit(account, listing, position.signum() > 0 ? Side.SELL : Side.BUY, orders.price(listing), quantity),
                sent(price(listing, false)));
    }

    private Fields price(MarketTerms.Listing listing, boolean isNearEnd) {
        long price = orders.price(listing);
        if (orders.hugeQuantities && dice.percent(5)) {
            price = dice.between(1, Long.MAX_VALUE / listing.tick()) * listing.tick();
        }
        long rate = dice.percent(5)
                ? dice.oneOf(List.of(0L, Long.MAX_VALUE, -Long.MAX_VALUE))
                : dice.between(-100_000_000, 100_000_000);
        return switch (dice.weighted(markWeight, 8, 6, 4, 5, isNearEnd ? 5 : 0)) {
            case 0 -> about("MarkRequest", listing).with("price", price);
            case 1 -> about("MarkRequest", listing);
            case 2 -> about("IndexRequest", listing).with("price", price);
            case 3 -> about("FundingRequest", listing).with("rate", rate);
            case 4 -> about("FundingRequest", listing);
            default -> about("FinalPriceRequest", listing).with("price", price);
        };
    }

    private Fields feeRates() {
        List<Integer> extremes = List.of(-1_000_001, -1_000_000, -1, 0, 1_000_000, 1_000_001);
        return Fields.of("FeeRatesRequest")
                .with("participantId", dice.percent(5) ? 9 : dice.between(1, 2))
                .with(
                        "makerFeePpm",
                        dice.percent(20)
                                ? null
                                : dice.percent(20) ? dice.oneOf(extremes) : (Integer) dice.between(-40_000, 20_000))
                .with(
                        "takerFeePpm",
                        dice.percent(30)
                                ? null
                                : dice.percent(20) ? dice.oneOf(extremes) : (Integer) dice.between(0, 30_000));
    }

    private Request.Command payment(MarketTerms.Listing listing) {
        int asset = contracts.asset(dice.weighted(70, 15, 15));
        int account = account();
        BigInteger amount = dice.percent(4)
                ? dice.oneOf(List.of(BigInteger.ZERO, BigInteger.ONE.negate(), GREATEST))
                : amount(asset);
        BigInteger taken = dice.percent(50)
                ? amount
                : shadow.available(account, asset).add(BigInteger.valueOf(dice.weighted(70, 30)));
        int named = dice.percent(3) ? dice.between(1, 9) : asset;
        int payer = dice.percent(2) ? terms.accounts() + 1 : account;
        Fields pool = about("InsuranceRequest", listing).with("amount", amount);
        if (dice.percent(45)) {
            pool = pool.with("instrumentId", named);
        }
        return switch (dice.weighted(14, 7, 6, insuranceWeight, 4)) {
            case 0 -> sent(payment("DepositRequest", named, payer, amount));
            case 1 -> sent(payment("WithdrawalRequest", named, payer, taken));
            case 2 ->
                new Request.Command(
                        dice.percent(60) ? VenueAccess.sessionOf(account) : dice.between(1, VenueAccess.SESSIONS),
                        payment("TransferRequest", named, payer, taken)
                                .with(
                                        "toAccountId",
                                        dice.percent(20) ? account() : account > 2 ? account - 2 : account + 2));
            case 3 -> sent(pool);
            default ->
                sent(new Fields("PayoutRequest", pool.values())
                        .with("amount", dice.percent(60) ? dice.between(1, 3) : amount)
                        .with("source", dice.percent(50) ? PayoutSource.FEES : PayoutSource.POOL));
        };
    }

    /** A deposit comes again just when its request key is forgotten, or just before. */
    List<Request> repeatNextDay(int asset) {
        Fields deposit =
                payment("DepositRequest", asset, account(), BigInteger.ONE).with("reference", dice.between(1, 12));
        Request first = sent(deposit);
        orders.nowNs += DAY_NS - dice.weighted(80, 20);
        return List.of(first, new Request.Wait(orders.nowNs), sent(deposit));
    }

    /** Gives a few payments one of few references, or repeats one that has had one. */
    private Request referenced(Request.Command payment) {
        if (!referenced.isEmpty() && dice.percent(10)) {
            return dice.oneOf(referenced);
        }
        if (dice.percent(75)) {
            return payment;
        }
        referenced.add(
                new Request.Command(payment.sessionId(), payment.fields().with("reference", dice.between(1, 8))));
        return referenced.get(referenced.size() - 1);
    }

    static Fields payment(String message, int asset, int account, BigInteger amount) {
        return Fields.of(message)
                .with("assetId", asset)
                .with("accountId", account)
                .with("amount", amount.min(GREATEST).max(GREATEST.negate()));
    }

    BigInteger amount(int asset) {
        List<BigInteger> lots = contracts.lotsIn(asset);
        if (lots.isEmpty() || orders.hugeQuantities && dice.percent(60)) {
            return BigInteger.valueOf(dice.between(1, 1L << dice.between(48, 61)));
        }
        BigInteger most = dice.oneOf(lots).multiply(BigInteger.valueOf(wealth)).min(GREATEST.shiftRight(2));
        return BigInteger.valueOf(dice.between(1, most.longValue()));
    }

    int account() {
        return dice.between(1, terms.accounts());
    }

    Fields about(String message, MarketTerms.Listing listing) {
        int id = dice.percent(97) ? listing.id() : dice.percent(50) ? 9 : contracts.asset(0);
        return Fields.of(message).with("instrumentId", id);
    }

    private static Request operator(Fields command) {
        return new Request.Command(VenueAccess.OPERATOR, command);
    }

    /** Seldom by somebody who may not. */
    Request.Command sent(Fields command) {
        return new Request.Command(
                dice.percent(2) ? dice.between(2, VenueAccess.SESSIONS) : VenueAccess.OPERATOR, command);
    }
}
