package org.tallystick.client.market;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * What an account holds of an instrument, and its profit by the average cost method.
 *
 * <p>Quantity, cash and total profit are exact, however great. An average may have no end, so it is cut nine decimals
 * after those of the instrument. That moves a little between realized and unrealized profit until the position is flat.
 * The object follows the feed; the decimal numbers that it returns are new ones.
 */
public final class AccountPosition {
    private static final int EXTRA_DECIMALS = 9;
    private static final long EXTRA_SCALE = 1_000_000_000;

    private final int accountId;
    private final ReplicaBook book;
    final WideNumber quantity = new WideNumber();
    final WideNumber cash = new WideNumber();

    // Cost, with the extra decimals, and quantity when the position last grew. Their ratio is the average price.
    final WideNumber basisCost = new WideNumber();
    final WideNumber basisQty = new WideNumber();

    /**
     * A flat position, for a program that keeps its own.
     *
     * @param accountId number of the account
     * @param book      of the instrument
     */
    public AccountPosition(int accountId, ReplicaBook book) {
        this.accountId = accountId;
        this.book = book;
    }

    /**
     * Takes a fill. Not for the positions of a feed, which have all fills.
     *
     * @param price     in units of the price's decimals
     * @param signedQty in units of the quantity's decimals, negative for a sale
     */
    public void fill(long price, long signedQty) {
        int before = quantity.signum();
        cash.addProduct(price, -signedQty);
        if (before == Long.signum(signedQty)) {
            basisCost.scale(quantity, basisQty);
            basisCost.addProduct(price, signedQty, EXTRA_SCALE);
            quantity.add(signedQty);
            basisQty.set(quantity);
            return;
        }
        quantity.add(signedQty);
        // A flat position keeps its average, because a bust may open it again.
        if (quantity.signum() != before && quantity.signum() != 0) {
            openAt(price);
        }
    }

    /**
     * Takes a busted fill out. Quantity, cash and total profit are then as if it had never been. So is the average price,
     * unless the position has shrunk and grown again since, or has changed its side. Not for the positions of a feed.
     *
     * @param price     of the fill
     * @param signedQty of the fill, negative for a sale
     */
    public void bust(long price, long signedQty) {
        cash.addProduct(price, signedQty);
        quantity.add(-signedQty);
        int side = basisQty.signum();
        if (side == Long.signum(signedQty)) {
            basisCost.addProduct(price, -signedQty, EXTRA_SCALE);
            basisQty.add(-signedQty);
        }
        if (side == 0 || basisQty.signum() != side || quantity.signum() == -side) {
            openAt(price);
        }
    }

    private void openAt(long price) {
        basisCost.clear();
        basisCost.addProduct(price, quantity.capped(), EXTRA_SCALE);
        basisQty.set(quantity);
    }

    /** {@return a position with the same figures, which later fills of this one do not change} */
    public AccountPosition copy() {
        AccountPosition copy = new AccountPosition(accountId, book);
        copy.quantity.set(quantity);
        copy.cash.set(cash);
        copy.basisCost.set(basisCost);
        copy.basisQty.set(basisQty);
        return copy;
    }

    /** {@return its figures, for {@link #restore}} */
    public long[] save() {
        return Stream.of(quantity, cash, basisCost, basisQty)
                .flatMapToLong(number -> Arrays.stream(number.words))
                .toArray();
    }

    /**
     * Takes over the figures of another position. Not for the positions of a feed.
     *
     * @param saved what {@link #save} returned
     */
    public void restore(long... saved) {
        LongBuffer in = LongBuffer.wrap(saved);
        Stream.of(quantity, cash, basisCost, basisQty).forEach(number -> in.get(number.words));
    }

    /** {@return the number of the account} */
    public int accountId() {
        return accountId;
    }

    /** {@return the instrument and its book} */
    public ReplicaBook book() {
        return book;
    }

    /** {@return bought minus sold, in units of the quantity's decimals, capped at 63 bits; allocates nothing} */
    public long netQty() {
        return quantity.capped();
    }

    /** {@return bought minus sold} */
    public BigDecimal quantity() {
        return new BigDecimal(quantity.toBigInteger(), book.qtyDecimals);
    }

    /** {@return the average price at which the position was opened, null where it is flat} */
    public BigDecimal averagePrice() {
        if (quantity.signum() == 0) {
            return null;
        }
        BigInteger average = basisCost.toBigInteger().divide(basisQty.toBigInteger());
        return trimmed(new BigDecimal(average, book.priceDecimals + EXTRA_DECIMALS));
    }

    /** {@return the proceeds of all sales minus the cost of all purchases} */
    public BigDecimal cash() {
        return trimmed(new BigDecimal(cash.toBigInteger(), book.priceDecimals + book.qtyDecimals));
    }

    /** {@return the profit of what was closed} */
    public BigDecimal realizedProfit() {
        return trimmed(cash().add(openCost()));
    }

    /** {@return the profit of what is open, at the price of the instrument's last trade} */
    public BigDecimal unrealizedProfit() {
        return unrealizedProfit(book.lastPrice);
    }

    /**
     * The profit of what is open, at a price of your choice.
     *
     * @param markPrice in units of the price's decimals
     * @return the profit, negative for a loss
     */
    public BigDecimal unrealizedProfit(long markPrice) {
        return trimmed(quantity()
                .multiply(BigDecimal.valueOf(markPrice, book.priceDecimals))
                .subtract(openCost()));
    }

    /** {@return realized plus unrealized profit, at the price of the instrument's last trade} */
    public BigDecimal profit() {
        return trimmed(realizedProfit().add(unrealizedProfit()));
    }

    private BigDecimal openCost() {
        WideNumber cost = new WideNumber();
        cost.set(basisCost);
        cost.scale(quantity, basisQty);
        return new BigDecimal(cost.toBigInteger(), book.priceDecimals + book.qtyDecimals + EXTRA_DECIMALS);
    }

    /** With the decimals of a price, and more only where they are not zero. */
    private BigDecimal trimmed(BigDecimal value) {
        return value.setScale(
                Math.max(book.priceDecimals, value.stripTrailingZeros().scale()));
    }

    @Override
    public String toString() {
        return book.symbol + " " + quantity().toPlainString()
                + (quantity.signum() == 0 ? "" : " at " + averagePrice().toPlainString())
                + ", realized " + realizedProfit().toPlainString() + ", unrealized "
                + unrealizedProfit().toPlainString();
    }
}
