package org.tallystick.flow.report;

/**
 * What became of the liquidated positions of one derivative. Figures are decimal text, since they may need more than 64
 * bits.
 *
 * @param liquidatedLots that the liquidation account took. Longs and shorts cancel each other in it, so the next two
 *                       may add up to less
 * @param tradedLots that the liquidation account's orders traded
 * @param deleveragedLots that were closed against opposite positions
 * @param haircuts what winners went without
 * @param budgetSpent what the liquidation account lost beyond the charges
 * @param asset of the amounts
 * @param deleveragedPercent of the liquidated lots; null if there were none
 * @param marginKeptPercent what charges less refunds left of the collateral that positions had when they were
 *                          liquidated; null if they had none
 * @param fundResult what the insurance funds gained, with the liquidation account's unsettled amount
 */
public record Liquidations(
        String liquidatedLots,
        String tradedLots,
        String deleveragedLots,
        String haircuts,
        String budgetSpent,
        String asset,
        String deleveragedPercent,
        String marginKeptPercent,
        String fundResult) {}
