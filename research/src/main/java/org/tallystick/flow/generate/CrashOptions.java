package org.tallystick.flow.generate;

import java.math.BigDecimal;
import org.tallystick.flow.FlowRules;

/**
 * What a flow of {@link FlowProfile#LIQUIDATION} is made for.
 *
 * @param accounts margined accounts beside those of the market makers
 * @param rulesVersion under which the flow is to run, since its traders react to what the exchange does
 * @param budget in USD: what the insurance fund may spend on liquidation orders
 */
public record CrashOptions(int accounts, int rulesVersion, BigDecimal budget) {
    static final int USD_DECIMALS = 2;

    private static final BigDecimal MOST_BUDGET = BigDecimal.valueOf(Long.MAX_VALUE, USD_DECIMALS);
    private static final int USUAL_MOST_ACCOUNTS = 10_000;
    private static final int USUAL_ROWS_AN_ACCOUNT = 20;

    public CrashOptions {
        if (budget.signum() < 0 || budget.scale() > USD_DECIMALS || budget.compareTo(MOST_BUDGET) > 0) {
            throw new IllegalArgumentException(
                    "the budget must be 0 to " + MOST_BUDGET + " with at most 2 decimals, not " + budget);
        }
        int needed = budget.signum() > 0 ? FlowRules.SOLVENT : FlowRules.PROTECTED;
        if (rulesVersion < needed) {
            throw new IllegalArgumentException((budget.signum() > 0 ? "a budget" : "a crash") + " needs version "
                    + needed + " of the rules, not " + rulesVersion);
        }
    }

    /** As many accounts as leave each some of so many rows to trade. */
    public static int usualAccounts(long rows) {
        return (int) Math.min(USUAL_MOST_ACCOUNTS, rows / USUAL_ROWS_AN_ACCOUNT);
    }
}
