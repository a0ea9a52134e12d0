package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.Position;

/**
 * The state of a paper account.
 *
 * @param funds by the asset's symbol
 * @param positions in derivatives, with their margins and liquidation prices
 * @param closeOuts the earliest first
 * @param deleveragings the earliest first
 */
public record PaperStatement(
        List<Funds> funds, List<Position> positions, List<CloseOut> closeOuts, List<Deleveraging> deleveragings) {
    /**
     * The money in one asset.
     *
     * @param balance with hold, margin and available
     * @param deposited what came in, less what was taken out
     * @param fees what was paid, less rebates
     * @param funding what was received, less what was paid. Before version 5 of the rules, it includes any trading profit that a funding settled
     */
    public record Funds(Balance balance, BigDecimal deposited, BigDecimal fees, BigDecimal funding) {
        /** What the balance has gained, after fees and liquidations. It lacks what the next mark price will settle. */
        public BigDecimal change() {
            return balance.balance().subtract(deposited);
        }
    }

    /**
     * A position, or the part of it, that was liquidated.
     *
     * @param quantity negative for a short
     * @param price the mark
     * @param forfeited what went to the insurance fund: the charge less its refund, or under version 3 of the rules the collateral
     */
    public record CloseOut(
            long timeNs, String symbol, BigDecimal quantity, BigDecimal price, BigDecimal forfeited, String asset) {}

    /**
     * A position, or the part of it, that was closed against a liquidated one.
     *
     * @param quantity negative for a short
     */
    public record Deleveraging(long timeNs, String symbol, BigDecimal quantity, BigDecimal price) {}
}
