package org.tallystick.client.trading;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.ListedLedger;
import org.tallystick.client.clearing.MoneyRefusedException;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * The money of one account of a {@link Trader}: {@code trader.funds().available("USD").join()}. Each call asks the exchange,
 * after the orders that were sent before it. Symbols have no venue here. The futures fail with a {@link TradingException},
 * or with an {@link IllegalArgumentException} for an unknown symbol or a number that would have to be rounded.
 */
public final class Funds {
    private final VenueSession venue;
    private final int accountId;

    Funds(VenueSession venue, int accountId) {
        this.venue = venue;
        this.accountId = accountId;
    }

    /** The id of the account. */
    public int accountId() {
        return accountId;
    }

    /** Assets, cleared instruments with marks and own fee rates, and the account's balances and positions. */
    public CompletableFuture<ListedLedger> ledger() {
        return venue.money.read(session -> LedgerListing.ofAccount(session, accountId));
    }

    /** Balance, hold, margin and available money, for each asset in which the account has any. */
    public CompletableFuture<List<Balance>> balances() {
        return ledger().thenApply(ledger -> ledger.balances(accountId));
    }

    /** What the account may use for orders or withdraw; it may be negative. */
    public CompletableFuture<BigDecimal> available(String asset) {
        return ledger().thenApply(ledger ->
                ledger.balance(accountId, asset(ledger, asset).id()).available());
    }

    /** The positions in derivatives, with margins and liquidation prices. */
    public CompletableFuture<List<Position>> positions() {
        return ledger().thenApply(ledger -> ledger.positions(accountId));
    }

    /**
     * What an order would need, and whether the money is there. Quantity and price are as a builder takes them. For a market
     * order, give the best opposite price.
     */
    public CompletableFuture<OrderCost> cost(String symbol, Side side, long quantity, long price) {
        return ledger().thenApply(ledger -> {
            ClearedInstrument instrument = instrument(ledger, symbol);
            return OrderCost.of(
                    ledger,
                    accountId,
                    instrument.id(),
                    side,
                    instrument.quantity(new ExactNumber().set(quantity)),
                    BigDecimal.valueOf(price, instrument.contract().units().priceDecimals()),
                    false);
        });
    }

    /**
     * Sends one reduce-only market order against the position, and completes when that has ended. A part stays where the book
     * is thin, or the position exceeds the instrument's greatest order. Without a position it fails as {@code NOT_REDUCING}.
     */
    public CompletableFuture<Dialog> close(String symbol) {
        return ledger().thenCompose(ledger -> {
            Position position =
                    ledger.position(accountId, instrument(ledger, symbol).id());
            if (position == null || position.quantity().signum() == 0) {
                throw new TradingException("the account has no position in " + symbol, RejectReason.NOT_REDUCING);
            }
            Tradable instrument = venue.catalogue.newest(position.instrumentId());

            // The exchange cuts the least order to a position that is smaller still.
            long quantity = Math.max(
                    instrument.minQty(),
                    position.quantity()
                            .unscaledValue()
                            .abs()
                            .min(BigInteger.valueOf(instrument.maxQty()))
                            .longValue());
            OrderBuilder order = venue.writer
                    .order(instrument.id())
                    .account(accountId)
                    .market()
                    .reduceOnly();
            return venue.trader.execute(position.quantity().signum() > 0 ? order.sell(quantity) : order.buy(quantity));
        });
    }

    /**
     * Moves available money to another account of the participant. Wait for it before an order that needs the money. With a
     * reference other than {@link Treasury#NO_REFERENCE}, it is safe to repeat (under version 3 of the rules, for 24 hours); a repetition within 24 hours completes with false.
     */
    public CompletableFuture<Boolean> transfer(String asset, Funds to, BigDecimal amount, long reference) {
        if (!venue.equals(to.venue)) {
            throw new IllegalArgumentException("the two accounts must be of one trader and one venue");
        }
        return venue.money.read(LedgerListing::ofDefinitions).thenCompose(ledger -> {
            Asset known = asset(ledger, asset);
            OperatorCommand command = OperatorCommand.of("TransferRequest")
                    .set("assetId", known.id())
                    .set("accountId", accountId)
                    .set("toAccountId", to.accountId)
                    .set("amount", known.units(amount))
                    .set("reference", reference);
            return venue.money
                    .send(command)
                    .thenApply(outcome -> isBooked("the transfer of " + known.text(amount), outcome, known));
        });
    }

    private static boolean isBooked(String what, RequestOutcome outcome, Asset asset) {
        if (outcome.status() == RequestOutcome.Status.APPLIED || outcome.reason() == RejectReason.DUPLICATE_REQUEST) {
            return outcome.status() == RequestOutcome.Status.APPLIED;
        }
        throw outcome.status() == RequestOutcome.Status.REFUSED
                ? new TradingException(new MoneyRefusedException(what, outcome, asset).getMessage(), outcome.reason())
                : new TradingException("no answer to " + what + " (" + outcome.status() + ")");
    }

    /**
     * Gives every change of the account's cash from an event on, 1 being the first, and completes when it has reached
     * the present. Its result is the event to resume from. Without the role view it comes from a feed process, and the
     * key needs trade or read.
     */
    public CompletableFuture<Long> statement(long fromSeq, Consumer<StatementEntry> entries) {
        return venue.money.statement(accountId, fromSeq, entries);
    }

    private static Asset asset(ListedLedger ledger, String symbol) {
        return known(ledger.asset(symbol), "asset", symbol);
    }

    private static ClearedInstrument instrument(ListedLedger ledger, String symbol) {
        return known(ledger.instrument(symbol), "cleared instrument", symbol);
    }

    private static <T> T known(T found, String kind, String symbol) {
        if (found == null) {
            throw new IllegalArgumentException("there is no " + kind + " '" + symbol + "'");
        }
        return found;
    }
}
