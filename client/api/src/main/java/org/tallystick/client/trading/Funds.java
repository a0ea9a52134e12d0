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
 * The balances, positions and transfers of one account of a {@link Trader}:
 * {@code trader.funds().available("USD").join()}. Needs version 3 of the exchange's rules.
 *
 * <p>Call the methods on the trader's thread. Each request is sent after the trader's earlier orders, and no call
 * blocks. Symbols have no venue suffix here, even with a {@link Router}. A future fails with a
 * {@link TradingException}, or with an {@link IllegalArgumentException} for an unknown symbol or a number that would
 * have to be rounded.
 */
public final class Funds {
    private final VenueSession venue;
    private final int accountId;

    Funds(VenueSession venue, int accountId) {
        this.venue = venue;
        this.accountId = accountId;
    }

    /** Returns the id of the account. */
    public int accountId() {
        return accountId;
    }

    /**
     * Fetches the account's balances and positions, the assets, and the cleared instruments with mark prices and the
     * account's fee rates.
     */
    public CompletableFuture<ListedLedger> ledger() {
        return venue.money.read(session -> LedgerListing.ofAccount(session, accountId));
    }

    /** Fetches the account's balance, hold, margin and available amount, for each asset in which there is any. */
    public CompletableFuture<List<Balance>> balances() {
        return ledger().thenApply(ledger -> ledger.balances(accountId));
    }

    /** Fetches the amount of an asset, such as "USD", that is free for orders or withdrawals; may be negative. */
    public CompletableFuture<BigDecimal> available(String asset) {
        return ledger().thenApply(ledger ->
                ledger.balance(accountId, asset(ledger, asset).id()).available());
    }

    /** Fetches the account's positions in derivatives, with margins and liquidation prices. */
    public CompletableFuture<List<Position>> positions() {
        return ledger().thenApply(ledger -> ledger.positions(accountId));
    }

    /**
     * Computes the fees and the hold or margin of an order, and whether the account has enough funds. Sends no order.
     * Quantity and price are in the instrument's smallest units, and must be positive multiples of lot size and tick
     * size. For a market order, pass the best opposite price.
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
     * Closes a position with one reduce-only market order, and completes when that order has ended. Part of the
     * position remains if the book is thin, or if the position exceeds the instrument's maximum order quantity. Without
     * a position, the future fails with {@link RejectReason#NOT_REDUCING}.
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
     * Transfers available money to another account of the participant. Wait for the result before you send an order
     * that needs the money.
     *
     * @param amount    a positive decimal amount, such as 10.50
     * @param reference an idempotency key that makes the transfer safe to repeat (under version 3 of the rules, only
     *                  for 24 hours), or {@link Treasury#NO_REFERENCE}
     * @return true if booked now; false for a repeat that the exchange recognises, for up to 24 hours. From version 4
     *     of the rules, a later repeat fails with {@link RejectReason#REFERENCE_TOO_OLD}
     * @throws IllegalArgumentException if {@code to} belongs to another trader, venue or shard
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
     * Reads every change of the account's cash, from an event up to the present. A key without the role {@code view}
     * reads from a feed process, and needs the role {@code trade} or {@code read}.
     *
     * @param fromSeq the sequence number of the first event to read; 1 for the whole history
     * @param entries receives each change, inside {@link Trader#poll}
     * @return the {@code fromSeq} with which a later call continues the statement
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
