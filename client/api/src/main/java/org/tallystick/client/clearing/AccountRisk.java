package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * How near an account is to liquidation in one asset, at the mark prices. Margin is cross margin, so the figures cover
 * all of the account's derivatives in that asset.
 *
 * @param asset       the asset of all amounts
 * @param equity      the balance plus unsettled gains and losses
 * @param hold        the part of the equity that is reserved for spot orders, and so is not collateral
 * @param exposure    the sum of the positions' absolute values
 * @param maintenance the sum of the positions' maintenance margins
 */
public record AccountRisk(
        Asset asset, BigDecimal equity, BigDecimal hold, BigDecimal exposure, BigDecimal maintenance) {
    private static final int DECIMALS = 2;

    /** {@return exposure / (equity - hold), rounded to two decimals; null unless both are positive} */
    public BigDecimal leverage() {
        BigDecimal collateral = equity.subtract(hold);
        return exposure.signum() > 0 && collateral.signum() > 0
                ? exposure.divide(collateral, DECIMALS, RoundingMode.HALF_UP)
                : null;
    }

    /**
     * {@return the maintenance margin in percent of (equity - hold), rounded up to two decimals; null without a
     * position} A settlement cycle liquidates above 100, and may do so earlier if other derivatives have orders or
     * unsettled gains. If (equity - hold) is not positive, the asset's smallest unit is the divisor.
     */
    public BigDecimal marginRatio() {
        return exposure.signum() == 0
                ? null
                : maintenance
                        .movePointRight(2)
                        .divide(equity.subtract(hold).max(asset.amount(1)), DECIMALS, RoundingMode.UP);
    }
}
