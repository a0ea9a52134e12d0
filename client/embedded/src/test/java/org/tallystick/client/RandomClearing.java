package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.clearing.Safeguards;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Random orders of all types, marks, funding, busts and payments on a {@link ClearedVenue}. */
final class RandomClearing {
    private static final int[] TICKS = {0, 0, 1, 1, 5};
    private static final int[] LOTS = {0, 0, 1, 1, 10};

    private final Random random;
    private final ClearedVenue venue;
    private final ExchangeSession session;
    private final long[] middle = {0, 0, 1000, 1000, 200};

    private final long[] lastTradeIds = {1, 1, 1, 1, 1};

    // Of the step at hand.
    private int instrument;
    private int account;

    RandomClearing(Random random, ClearedVenue venue) {
        this.random = random;
        this.venue = venue;
        session = venue.session;
        venue.feed.subscribe(new MarketListener() {
            @Override
            public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
                lastTradeIds[book.instrumentId()] = tradeId;
            }
        });
        for (instrument = ClearedVenue.FUTURE; instrument <= ClearedVenue.PERPETUAL; instrument++) {
            mark();
        }
        for (account = 1; account <= ClearedVenue.ACCOUNTS; account++) {
            deposit();
        }
    }

    void step() {
        instrument = ClearedVenue.SPOT + random.nextInt(3);
        account = 1 + random.nextInt(ClearedVenue.ACCOUNTS);
        switch (random.nextInt(venue.isFair ? 22 : 20)) {
            case 20 -> setSettlementTerms();
            case 21 -> restrictPrices();
            case 0, 1 -> move();
            case 2 -> deposit();
            case 3 -> operate();
            case 12 -> safeguard();
            case 4, 5, 6 -> change();
            case 7, 8, 9, 10, 11 -> venue.client.request(withTerms(order())::send);
            default -> sendAsForetold();
        }
    }

    private void move() {
        int percent = random.nextInt(10) == 0 ? 50 : 8;
        middle[instrument] =
                Math.max(100, Math.min(2000, middle[instrument] * (100 + random.nextInt(-percent, percent + 1)) / 100));
        if (instrument != ClearedVenue.SPOT) {
            mark();
        }
    }

    private void mark() {
        give("MarkRequest", instrument, middle[instrument]);
    }

    /** The price guard may hold it. */
    private void give(String message, int instrumentId, long ticks) {
        OperatorCommand command =
                OperatorCommand.of(message).set("instrumentId", instrumentId).set("price", ticks * TICKS[instrumentId]);
        RejectReason reason =
                venue.client.request(() -> session.command(command)).reason();
        boolean isHeld =
                venue.feed.ledger().instrument(instrumentId).safeguards().heldPrice() != null;
        assertEquals(isHeld ? RejectReason.PRICE_JUMP : RejectReason.NONE, reason);
    }

    private void safeguard() {
        Safeguards now = venue.feed.ledger().instrument(instrument).safeguards();
        String symbol = ClearedVenue.symbol(instrument);
        if (now.heldPrice() != null) {
            venue.treasury.confirmPrice(symbol, now.heldPrice());
        } else if (now.isInForce()) {
            switch (random.nextInt(6)) {
                case 0 -> venue.treasury.marginTerms(symbol, terms());
                case 1 -> venue.treasury.priceGuard(symbol, random.nextBoolean() ? null : new BigDecimal("7.5"));
                case 2 -> venue.skip(Duration.ofHours(9));
                case 3 -> give("IndexRequest", instrument, middle[instrument] * (96 + random.nextInt(9)) / 100);
                default -> {
                    venue.treasury.insure(ClearedVenue.USD, BigDecimal.valueOf(200), Treasury.NO_REFERENCE);
                    venue.treasury.budget(symbol, BigDecimal.valueOf(random.nextInt(100)));
                }
            }
        }
    }

    private void setSettlementTerms() {
        switch (random.nextInt(4)) {
            case 0 -> send(about("LiquidationFeeRequest").set("liquidationFeePpm", random.nextInt(3_000)));
            case 1 ->
                venue.treasury.fundingTerms(
                        ClearedVenue.symbol(ClearedVenue.PERPETUAL),
                        Duration.ofHours(1 + random.nextInt(8)),
                        Duration.ofHours(random.nextInt(3)));
            case 2 -> venue.treasury.basis(ClearedVenue.symbol(ClearedVenue.FUTURE), random.nextInt(-30_000, 30_000));
            default -> give("IndexRequest", ClearedVenue.FUTURE, middle[ClearedVenue.FUTURE]);
        }
    }

    private void restrictPrices() {
        switch (random.nextInt(8)) {
            case 0 -> send(about("ProtectionRequest"));
            case 1, 2 -> send(about("ProtectionRequest").set("dynamicBand", "2"));
            case 3 -> send(about("ProtectionRequest").set("dynamicBand", "2").set("auctionSeconds", 60));
            case 4 -> {
                send(about("AmendRequest").set("tickSize", 2L * TICKS[instrument]));
                send(about("AmendRequest").set("tickSize", TICKS[instrument]));
            }
            default -> venue.skip(Duration.ofMinutes(20));
        }
    }

    private OperatorCommand about(String message) {
        return OperatorCommand.of(message).set("instrumentId", instrument);
    }

    /** The exchange may reject it. */
    private void send(OperatorCommand command) {
        venue.client.request(() -> session.command(command));
    }

    private MarginTerms terms() {
        int maintenancePpm = 30_000 + random.nextInt(50_000);
        return new MarginTerms(
                List.of(
                        new ClearingTerms.Tier(0, 2 * maintenancePpm, maintenancePpm),
                        new ClearingTerms.Tier(500_00, 200_000, 60_000)),
                random.nextBoolean() ? ClearingTerms.ABSENT : random.nextInt(10_000),
                random.nextBoolean() ? ClearingTerms.ABSENT : 3_600_000);
    }

    private void deposit() {
        venue.treasury.deposit(
                ClearedVenue.USD, account, BigDecimal.valueOf(1 + random.nextInt(150_00), 2), Treasury.NO_REFERENCE);
        venue.treasury.deposit(
                ClearedVenue.COIN, account, BigDecimal.valueOf(1 + random.nextInt(9_000), 3), Treasury.NO_REFERENCE);
    }

    private void operate() {
        String perpetual = ClearedVenue.symbol(ClearedVenue.PERPETUAL);
        switch (random.nextInt(8)) {
            case 0 ->
                send(OperatorCommand.of("FundingRequest")
                        .set("instrumentId", ClearedVenue.PERPETUAL)
                        .set("rate", (random.nextInt(41) - 20) * 1_000_000L));
            case 1 -> {
                give("IndexRequest", ClearedVenue.PERPETUAL, middle[ClearedVenue.PERPETUAL] + 2);
                if (venue.feed.ledger().instrument(perpetual).index() != null) {
                    venue.treasury.funding(perpetual, null);
                }
            }
            case 2 ->
                venue.treasury.insure(
                        random.nextBoolean() ? perpetual : ClearedVenue.USD, BigDecimal.ONE, Treasury.NO_REFERENCE);
            case 3 -> venue.treasury.feeRates(1, random.nextInt(2_000) - 500, random.nextInt(3_000));
            default -> send(about("TradeBustRequest").set("tradeId", lastTradeIds[instrument]));
        }
    }

    private void change() {
        ReplicaBook book = venue.feed.market().book(instrument);
        ReplicaLevel level = random.nextBoolean() ? book.bestBid() : book.bestAsk();
        List<ReplicaOrder> waiting = book.waitingOrders();
        ReplicaOrder order = level == null || random.nextInt(3) == 0
                ? waiting.stream().findFirst().orElse(null)
                : level.first();
        if (order != null) {
            ChangeBuilder change =
                    session.change(instrument).account(order.accountId()).orderId(order.orderId());
            venue.client.request(
                    switch (random.nextInt(3)) {
                        case 0 -> change::cancel;
                        case 1 -> () -> change.reduce(LOTS[instrument]);
                        default -> change.limit(price())::replace;
                    });
        }
    }

    private OrderBuilder order() {
        OrderBuilder order = session.order(instrument).account(account);
        return random.nextBoolean() ? order.buy(quantity()) : order.sell(quantity());
    }

    private OrderBuilder withTerms(OrderBuilder order) {
        return switch (random.nextInt(venue.feed.ledger().hasSafeguards() ? 13 : 9)) {
            case 0, 1 -> order.market();
            case 2 -> order.market().reduceOnly();
            case 3 -> order.stop(price()).reduceOnly();
            case 4 -> order.stop(price()).limit(price());
            case 5 -> order.limit(price()).display(LOTS[instrument]);
            case 6 -> order.pegged(PegType.MID).limit(price());
            case 7 -> order.limit(price()).or().limit(price()).oneReducesOther();
            case 9 -> order.stop(price()).onMark().reduceOnly();
            case 10 -> order.limit(price()).display(3L * LOTS[instrument]).reduceOnly();
            case 11 -> order.pegged(PegType.MID).limit(price()).reduceOnly();
            case 12 ->
                order.market()
                        .takeProfit(price())
                        .reduceOnly()
                        .stopLoss(price())
                        .reduceOnly();
            default -> order.limit(price()).takeProfit(price());
        };
    }

    /** A limit order, whose response must be what its cost says. */
    private void sendAsForetold() {
        Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        long quantity = quantity();
        long price = price();
        boolean isReduceOnly = random.nextInt(5) == 0;
        OrderCost cost = OrderCost.of(
                venue.feed.ledger(),
                account,
                instrument,
                side,
                BigDecimal.valueOf(quantity),
                BigDecimal.valueOf(price, 2),
                isReduceOnly);
        OrderBuilder order = session.order(instrument).account(account).limit(price);
        if (isReduceOnly) {
            order.timeInForce(venue.feed.ledger().hasSafeguards() ? TimeInForce.DAY : TimeInForce.IOC)
                    .reduceOnly();
        }
        RequestOutcome outcome =
                venue.client.request((side == Side.BUY ? order.buy(quantity) : order.sell(quantity))::send);

        if (cost.passes() && outcome.reason() == RejectReason.STALE_PRICE && mayLoseAtQuotes()) {
            return;
        }
        assertEquals(cost.reason(), outcome.reason(), cost::toString);
        if (cost.passes()) {
            assertEquals(
                    cost.quantity().longValueExact(),
                    outcome.first(ExecutionReportDecoder::new).orderQty());
        } else if (cost.reason() == RejectReason.INSUFFICIENT_FUNDS) {
            assertEquals(cost.shortfall(), cost.asset().amount(outcome.refusal().shortfall()));
            assertEquals(cost.asset().id(), outcome.refusal().assetId());
        }
    }

    /** Whether quotes in the future may lock money of the account, which no ledger knows. */
    private boolean mayLoseAtQuotes() {
        Position position = venue.feed.ledger().position(account, ClearedVenue.FUTURE);
        if (!venue.feed.ledger().measuresLocks() || position == null) {
            return false;
        }
        int direction = position.quantity().signum();
        ReplicaBook book = venue.feed.market().book(ClearedVenue.FUTURE);
        ReplicaLevel quote = direction > 0 ? book.bestAsk() : book.bestBid();
        return quote != null && position.mark().compareTo(BigDecimal.valueOf(quote.price(), 2)) * direction > 0;
    }

    private long quantity() {
        return (1L + random.nextInt(instrument == ClearedVenue.SPOT ? 8 : 60)) * LOTS[instrument];
    }

    private long price() {
        return middle[instrument] * (970 + random.nextInt(61)) / 1000 * TICKS[instrument];
    }
}
