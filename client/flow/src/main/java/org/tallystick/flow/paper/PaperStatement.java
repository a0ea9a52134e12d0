package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.Position;

/**
 * How a paper account stands.
 *
 * @param funds by the asset's symbol
 * @param positions in derivatives, with their margins and liquidation prices
 * @param closeOuts the earliest first
 */
public record PaperStatement(List<Funds> funds, List<Position> positions, List<CloseOut> closeOuts) {
    /**
     * The money in one asset.
     *
     * @param balance with hold, margin and available
     * @param deposited what came in, less what was taken out
     * @param fees what was paid, less rebates
     */
    public record Funds(Balance balance, BigDecimal deposited, BigDecimal fees) {
        /** What the balance has gained, after fees and close-outs. It lacks what the next mark will settle. */
        public BigDecimal change() {
            return balance.balance().subtract(deposited);
        }
    }

    /**
     * A position that went to the house.
     *
     * @param quantity negative for a short
     * @param price the mark
     * @param forfeited the backing, which went to the pool
     */
    public record CloseOut(
            long timeNs, String symbol, BigDecimal quantity, BigDecimal price, BigDecimal forfeited, String asset) {}
}
