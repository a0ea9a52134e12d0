package org.tallystick.engine.collusion;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.PriceProtection.Settings.DEFAULTS;
import static org.tallystick.engine.collusion.Market.about;
import static org.tallystick.engine.collusion.Move.oneOf;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.collusion.Venue.Trait;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Sets up a market, and makes the moves of everybody outside the coalition. It knows the fair prices. */
final class Operator {
    static final int DEFAULT_GUARD_PPM = 100_000;

    private static final int PERCENT = 10_000;
    private static final int MOST_QUANTITY = 1_000;

    /** Rounds of a calm market in which trading must return, besides one for each order that could start an auction. */
    private static final int CALM_ROUNDS = 3;

    private static final int BYSTANDER_LOTS = 10;
    private static final String AMOUNT = "amount";
    private static final String MARK = "MarkRequest";
    private static final String INDEX = "IndexRequest";
    private static final String FINAL = "FinalPriceRequest";
    private static final List<Fields> USUAL_TIERS = List.of(tier(0, 10, 5));
    private static final List<Fields> LOW_TIERS = List.of(tier(0, 2, 1));
    private static final List<Fields> THIN_TIERS = List.of(tier(0, 0.5, 0.25));
    private static final List<Fields> HIGH_TIERS = List.of(tier(0, 25, 20));
    private static final List<List<Fields>> TIERS = List.of(
            USUAL_TIERS,
            List.of(tier(0, 6, 5)),
            LOW_TIERS,
            HIGH_TIERS,
            List.of(tier(0, 10, 5), tier(500, 30, 15)),
            List.of(tier(0, 20, 12), tier(700, 7, 6)));

    private final Market market;
    private final Venue venue;
    private final long[] fair = new long[Market.SPOT + 1];
    private long realGaps;

    Operator(Market market) {
        this.market = market;
        venue = market.venue;
        Arrays.fill(fair, venue.price());
    }

    private static Fields tier(long from, double initial, double maintenance) {
        return Fields.of("tiers")
                .with("fromValue", from)
                .with("initialPpm", Math.round(initial * PERCENT))
                .with("maintenancePpm", Math.round(maintenance * PERCENT));
    }

    /** The value of the fair price's jumps, on the open interest before each. No rule can prevent that loss. */
    long realGaps() {
        return realGaps;
    }

    void open() {
        market.operate(Fields.of("AssetDefinition").with("newId", Market.USD).with("symbol", "USD"));
        if (!venue.has(Trait.EMPTY_FUND)) {
            market.operate(about("InsuranceRequest", Market.USD).with(AMOUNT, Market.PLENTY));
        }
        for (int id = 1; id <= venue.derivatives(); id++) {
            listDerivative(id);
        }
        if (venue.hasSpot()) {
            market.operate(
                    Fields.of("AssetDefinition").with("newId", Market.COIN).with("symbol", "COIN"));
            list(definition(Market.SPOT, ClearingKind.SPOT).with("baseAssetId", Market.COIN));
            market.books.spot.mark = venue.price();
            for (int account : venue.has(Trait.SPOT_BOOK) ? Market.COALITION : List.of(Market.BOB)) {
                market.operate(Market.payment("DepositRequest", account)
                        .with("assetId", Market.COIN)
                        .with(AMOUNT, 1_000));
            }
            if (venue.kinds().contains(Move.Kind.SPOT_STOP)
                    || venue.has(Trait.SPOT_BOOK)
                    || venue.has(Trait.DEFAULT_PROTECTION)) {
                setBands(Market.SPOT);
            }
        }
        market.deposit(Market.MAKER, Market.PLENTY);
        seatBystanders();
    }

    private Fields definition(int id, ClearingKind kind) {
        Derivative of = market.books.derivative(id);
        int fee = venue.has(Trait.FEES) ? PERCENT / 2 : 0;
        return about("ClearedInstrumentDefinition", id)
                .with("symbol", "I" + id)
                .with("tickSize", of.tick)
                .with("lotSize", of.lot)
                .with("minQty", of.lot)
                .with("maxQty", MOST_QUANTITY)
                .with("clearingKind", kind)
                .with("multiplier", of.multiplier)
                .with("quoteAssetId", Market.USD)
                .with("makerFeePpm", venue.has(Trait.REBATES) ? -6 * PERCENT : fee)
                .with("takerFeePpm", venue.has(Trait.REBATES) ? 6 * PERCENT : 2 * fee);
    }

    private void list(Fields definition) {
        assertTrue(market.operate(definition));
        market.ask(new Request.ChangePhase(definition.id("instrumentId"), TradingPhase.CONTINUOUS));
    }

    private void listDerivative(int id) {
        Derivative of = market.books.derivative(id);
        of.tick = venue.units().tick();
        of.lot = venue.units().lot();
        of.multiplier = venue.units().multiplier();
        of.tiers = List.of(new Derivative.Tier(0, 10 * PERCENT, 5 * PERCENT));
        of.lowestRatePpm = 5 * PERCENT;
        of.rangePpm = 5 * PERCENT;
        list(definition(id, id == Market.FUTURE ? ClearingKind.FUTURE : ClearingKind.PERPETUAL)
                .with("markIntervalMs", venue.has(Trait.TIMED_MARKS) ? 1_000 : null)
                .with("houseRangePpm", 5 * PERCENT)
                .with("tiers", USUAL_TIERS));
        publish(MARK, id);
        setSafeguards(id);
        setBands(id);
        setSettlementTerms(id);
    }

    /** Then sets what the older rules lacked. */
    void upgrade() {
        boolean hadSafeguards = market.hasVersion4();
        market.upgrade();
        for (int id = 1; id <= venue.derivatives(); id++) {
            if (!hadSafeguards) {
                setSafeguards(id);
            }
            setSettlementTerms(id);
        }
    }

    private void setSettlementTerms(int id) {
        if (venue.has(Trait.SETTLEMENT_TERMS)) {
            setLiquidationFee(id, PERCENT / 10);
            setFundingTerms(id, 60_000, 1_000);
        }
    }

    private void setLiquidationFee(int id, int feePpm) {
        amendSettlement(about("LiquidationFeeRequest", id).with("liquidationFeePpm", feePpm));
    }

    private void setFundingTerms(int id, int periodMs, int intervalMs) {
        amendSettlement(about("FundingTermsRequest", id)
                .with("fundingPeriodMs", periodMs)
                .with("fundingIntervalMs", intervalMs));
    }

    private void setBasis(long basisPpm) {
        amendSettlement(about("BasisRequest", Market.FUTURE).with("basisPpm", basisPpm));
    }

    private void amendSettlement(Fields command) {
        if (market.books.isFair) {
            market.operate(command);
        }
    }

    private void setSafeguards(int id) {
        publish(INDEX, id);
        if (venue.has(Trait.THIN_MARGINS)) {
            setTerms(id, THIN_TIERS, 5);
        } else if (venue.has(Trait.HIGH_MARGINS)) {
            setTerms(id, HIGH_TIERS, 30);
        } else if (venue.has(Trait.LOW_MARGINS)) {
            setTerms(id, LOW_TIERS, 5);
        } else if (venue.has(Trait.PRICE_AGE)) {
            setTerms(id, USUAL_TIERS, 5);
        }
        if (venue.has(Trait.BUDGET)) {
            market.operate(about("LiquidationBudgetRequest", id)
                    .with(AMOUNT, venue.price() * venue.units().multiplier()));
        }
        if (venue.has(Trait.DEFAULT_PROTECTION)) {
            market.operate(about("PriceGuardRequest", id).with("maxJump", DEFAULT_GUARD_PPM));
        } else if (venue.has(Trait.PRICE_GUARD)) {
            market.operate(about("PriceGuardRequest", id).with("maxJump", 8 * PERCENT));
        }
    }

    private void setBands(int id) {
        Fields request = about("ProtectionRequest", id).with("collar", venue.has(Trait.COLLAR) ? 6 * PERCENT : null);
        if (venue.has(Trait.DEFAULT_PROTECTION)) {
            market.operate(request.with("collar", DEFAULTS.collar())
                    .with("dynamicBand", DEFAULTS.dynamicBand())
                    .with("staticBand", DEFAULTS.staticBand())
                    .with("minTicks", DEFAULTS.minTicks())
                    .with("auctionSeconds", DEFAULTS.auctionSeconds())
                    .with("randomEndSeconds", DEFAULTS.randomEndSeconds()));
        } else if (venue.has(Trait.PRICE_BANDS)) {
            boolean hasAuctions = id != Market.DERIVATIVES && !venue.has(Trait.NO_AUCTIONS);
            market.operate(request.with("dynamicBand", 8 * PERCENT)
                    .with("auctionSeconds", hasAuctions ? Venue.AUCTION_SECONDS : null));
        } else if (venue.has(Trait.COLLAR)) {
            market.operate(request);
        }
    }

    /** Their opening trades are free, so that any later loss is somebody else's doing. */
    private void seatBystanders() {
        setFeeRates(VenueAccess.OPERATOR, 0, 0);
        if (venue.has(Trait.BYSTANDERS)) {
            seat(Market.LONG, Side.BUY);
            seat(Market.SHORT, Side.SELL);
        }
        if (venue.has(Trait.STOP_LOSS)) {
            market.deposit(Market.STOPPED, 5 * venue.price() * venue.units().multiplier());
            seat(Market.STOPPED, Side.BUY);
            int flags = Request.New.REDUCE_ONLY | (market.hasVersion4() ? Request.New.ON_MARK : 0);
            assertTrue(market.ask(new Request.New(
                    VenueAccess.OPERATOR,
                    Market.STOPPED,
                    1,
                    market.nextId(),
                    Side.SELL,
                    OrdType.STOP,
                    TimeInForce.GTC,
                    null,
                    BYSTANDER_LOTS,
                    flags,
                    StatedTerms.NONE.with(
                            StatedTerm.STOP_PRICE, market.books.derivative(1).onTick(venue.price() * 9 / 10)))));
        }
    }

    private void seat(int account, Side side) {
        market.fundAndPlace(account, 1, side, BYSTANDER_LOTS, venue.price());
        market.fundAndPlace(Market.MAKER, 1, Market.opposite(side), BYSTANDER_LOTS, venue.price());
    }

    /** Ends all positions at the fair prices, so that no gain is still to be paid for. */
    void close() {
        for (int id = 1; id <= venue.derivatives(); id++) {
            publish(FINAL, id);
            if (market.books.isFair && market.books.derivative(id).held > 0) {
                publish("PriceConfirmationRequest", id);
            }
        }
    }

    void make(Move move, RandomGenerator random) {
        int id = move.instrument();
        switch (move.kind()) {
            case MAKER -> quote(id, move.quantity(), fair[id]);
            case CALM -> calm(market.books.derivative(id));
            case WAIT ->
                market.pass(Duration.ofSeconds(oneOf(
                        random, List.of(1L, 1L, venue.longerThanAnAuction().toSeconds() + 9, 90L, 25 * 3_600L))));
            case HOUR -> passAnHour();
            case LIQUIDATION_FEE -> setLiquidationFee(id, oneOf(random, List.of(0, 1, 5_000, 20_000, 50_000)));
            case FUNDING_TERMS ->
                setFundingTerms(
                        id,
                        oneOf(random, List.of(1_000, 7_000, 28_800_000)),
                        oneOf(random, List.of(0, 1_000, 7_000, 3_600_000)));
            case TYPO -> mistype(oneOf(random, List.of(MARK, INDEX, FINAL)), move);
            case MARK -> publish(MARK, id);
            case INDEX -> publish(INDEX, id);
            case COMPUTED_MARK -> market.operate(about(MARK, id));
            case FUNDING -> {
                market.pass(Duration.ofSeconds(1));
                market.operate(about("FundingRequest", id));
            }
            case PHASE ->
                market.ask(new Request.ChangePhase(
                        id,
                        oneOf(
                                random,
                                List.of(
                                        TradingPhase.OPENING_AUCTION,
                                        TradingPhase.CLOSING_AUCTION,
                                        TradingPhase.HALTED,
                                        TradingPhase.CLOSED))));
            case CALL -> market.ask(new Request.ChangePhase(id, TradingPhase.OPENING_AUCTION));
            case UNCROSS -> market.mayUncross(() -> market.ask(new Request.Uncross(id, null)));
            case REOPEN -> reopen(id);
            case BUST -> bust(random);
            case REFERENCE_PRICE ->
                market.operate(about("ReferencePriceRequest", id)
                        .with("price", market.books.derivative(id).onTick(move.from(fair[id]))));
            case PAYOUT ->
                market.payMost(about("PayoutRequest", random.nextInt(3) == 0 ? Market.USD : id)
                        .with("source", random.nextInt(5) == 0 ? PayoutSource.FEES : PayoutSource.POOL));
            case TERMS -> setTerms(id, oneOf(random, TIERS), oneOf(random, List.of(0, 2, 5, 30, 30)));
            case BUDGET ->
                market.operate(
                        about("LiquidationBudgetRequest", id).with(AMOUNT, move.quantity() * Math.abs(move.percent())));
            case FEE_RATES ->
                setFeeRates(VenueAccess.TRADER, -random.nextInt(10) * PERCENT, random.nextInt(10) * PERCENT);
            case POSITION_LIMIT -> limitPosition(move);
            default -> {
                if (move.kind().changesVenue()) {
                    new VenueChange(market, move, random).make(fairPrice(id));
                } else {
                    movePrice(move);
                }
            }
        }
    }

    private void mistype(String message, Move move) {
        Derivative of = market.books.derivative(move.instrument());
        if (of.maxJumpPpm > 0) {
            market.operate(about(message, of.id)
                    .with("price", of.onTick(move.side() == Side.BUY ? of.anchor * 10 : of.anchor / 10)));
        }
    }

    private void passAnHour() {
        for (int i = 0; i < 6; i++) {
            market.pass(Duration.ofMinutes(10));
            if (venue.has(Trait.AUTOMATIC_BASIS)) {
                followQuotes(market.books.derivative(Market.FUTURE));
            }
            publish(INDEX, Market.FUTURE);
            market.operate(about(MARK, Market.FUTURE));
        }
    }

    /** While both sides are quoted, the basis approaches midpoint less index by at most a band, up to 10%. */
    private void followQuotes(Derivative future) {
        long bid = market.books.best(future.id, Side.BUY);
        long ask = market.books.best(future.id, Side.SELL);
        if (bid > 0 && ask > 0) {
            long anchor = future.anchor + within((bid + ask) / 2 - future.anchor, future.band());
            setBasis(within((anchor - future.index) * 100 * PERCENT / future.index, 10 * PERCENT));
        }
    }

    private static long within(long value, long most) {
        return Math.max(-most, Math.min(most, value));
    }

    private void movePrice(Move move) {
        int id = move.instrument();
        switch (move.kind()) {
            case STEP -> {
                long step = fair[id] * market.books.derivative(id).lowestRatePpm / (100 * PERCENT);
                fair[id] = Math.max(fair[id] - step, Math.min(fair[id] + step, move.from(fair[id])));
                publish(MARK, id);
            }
            case GAP, INDEX_GAP -> {
                jump(move);
                publish(move.kind() == Move.Kind.GAP ? MARK : INDEX, id);
            }
            case OUTAGE -> {
                market.pass(Duration.ofHours(1));
                jump(move);
            }
            case GIVEN_FUNDING -> market.operate(about("FundingRequest", id).with("rate", move.percent() * 2_000_000L));
            case BASIS -> {
                setBasis(move.percent() * PERCENT);
                publish(INDEX, Market.FUTURE);
            }
            case CONFIRM -> publish("PriceConfirmationRequest", id);
            default -> publish(FINAL, id);
        }
    }

    private void jump(Move move) {
        int id = move.instrument();
        long next = Math.min(10 * venue.price(), move.from(fair[id]));
        realGaps += venue.units().multiplier() * market.books.derivative(id).openInterest() * Math.abs(next - fair[id]);
        fair[id] = next;
    }

    private void publish(String message, int id) {
        market.operate(about(message, id).with("price", fairPrice(id)));
    }

    private long fairPrice(int id) {
        return market.books.derivative(id).onTick(fair[id]);
    }

    /** Only an operator ends an operator's phase, or confirms a price that the guard holds. No bid fits below one tick. */
    private void calm(Derivative of) {
        boolean isTrading = false;
        for (int round = -market.books.orders.size(); round < CALM_ROUNDS && !isTrading; round++) {
            market.pass(venue.longerThanAnAuction());
            if (!market.operate(about(INDEX, of.id).with("price", fairPrice(of.id)))
                    || !of.isLeftToItself()
                    || of.anchor == of.tick) {
                return;
            }
            quote(of.id, MOST_QUANTITY, of.anchor);
            isTrading = tradesAt(of, Side.BUY, of.anchor + of.tick) && tradesAt(of, Side.SELL, of.anchor - of.tick);
        }
        market.oracle.count("calm markets", 1);
        market.oracle.expect(Promise.TRADING_RETURNS, isTrading, "no continuous trading at the index");
    }

    private boolean tradesAt(Derivative of, Side side, long price) {
        long orderId = of.isContinuous() ? market.enter(market.limit(Market.MAKER, of.id, side, 1, price)) : 0;
        return market.books.resultOf(orderId).taken > 0;
    }

    private void quote(int id, int quantity, long price) {
        market.ask(new Request.MassCancel(VenueAccess.OPERATOR, Market.MAKER, null, id, null));
        market.fundAndPlace(Market.MAKER, id, Side.BUY, quantity, price - market.books.derivative(id).tick);
        market.fundAndPlace(Market.MAKER, id, Side.SELL, quantity, price + market.books.derivative(id).tick);
    }

    private void reopen(int id) {
        if (!market.operate(about("ResumeRequest", id))) {
            market.mayUncross(() -> market.operate(about("AuctionEndRequest", id)));
            market.ask(new Request.ChangePhase(id, TradingPhase.CONTINUOUS));
        }
    }

    private void bust(RandomGenerator random) {
        if (!market.books.trades.isEmpty()) {
            Books.Trade trade = oneOf(random, market.books.trades);
            market.operate(about("TradeBustRequest", trade.instrument()).with("tradeId", trade.id()));
        }
    }

    private void setTerms(int id, List<Fields> tiers, int rangePercent) {
        market.operate(about("MarginTermsRequest", id)
                .with("houseRangePpm", rangePercent * PERCENT)
                .with("maxPriceAgeMs", venue.has(Trait.PRICE_AGE) ? 60_000 : null)
                .with("tiers", tiers));
    }

    private void setFeeRates(int participant, int makerPpm, int takerPpm) {
        market.operate(Fields.of("FeeRatesRequest")
                .with("participantId", participant)
                .with("makerFeePpm", makerPpm)
                .with("takerFeePpm", takerPpm));
    }

    private void limitPosition(Move move) {
        if (market.hasVersion4()) {
            market.operate(about("LimitRequest", move.instrument())
                    .with("participantId", VenueAccess.TRADER)
                    .with("accountId", move.account())
                    .with("limitKind", LimitKind.POSITION)
                    .with("limitValue", move.quantity() * MessageLimits.DECIMAL_ONE));
        }
    }
}
