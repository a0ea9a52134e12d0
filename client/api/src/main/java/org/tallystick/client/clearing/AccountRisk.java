package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * How near an account is to liquidation in one asset, at the mark prices. Margin is cross margin, so the figures cover all its
 * derivatives in that asset.
 *
 * @param asset       of all amounts
 * @param equity      the balance plus unsettled gains and losses
 * @param hold        the part of the equity that spot orders keep, and that backs no position
 * @param exposure    the sum of the positions' values, long or short
 * @param maintenance the sum of their maintenance margins
 */
public record AccountRisk(
        Asset asset, BigDecimal equity, BigDecimal hold, BigDecimal exposure, BigDecimal maintenance) {
    private static final int DECIMALS = 2;

    /** {@return the exposure as a multiple of the equity less the hold; null unless both are positive} */
    public BigDecimal leverage() {
        BigDecimal collateral = equity.subtract(hold);
        return exposure.signum() > 0 && collateral.signum() > 0
                ? exposure.divide(collateral, DECIMALS, RoundingMode.HALF_UP)
                : null;
    }

    /**
     * {@return the maintenance margin in percent of the equity less the hold, rounded up; null without a position} Liquidation
     * begins above 100. An account that has nothing left counts as having the asset's smallest unit.
     */
    public BigDecimal marginRatio() {
        return exposure.signum() == 0
                ? null
                : maintenance
                        .movePointRight(2)
                        .divide(equity.subtract(hold).max(asset.amount(1)), DECIMALS, RoundingMode.UP);
    }
}
