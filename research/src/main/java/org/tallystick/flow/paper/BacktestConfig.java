package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.Map;

/** What a {@link Backtest} assumes beyond its flow. Each call returns a changed copy. */
public final class BacktestConfig {
    /** No latency and no fee per contract. Recorded orders end when the engine ends them. */
    public static final BacktestConfig DEFAULT = new BacktestConfig(Latency.NONE, Map.of(), false);

    private static final int MAX_FEE_DIGITS = 18;

    final Latency delays;
    final Map<String, BigDecimal> fees;
    final boolean endsAsRecorded;

    private BacktestConfig(Latency delays, Map<String, BigDecimal> fees, boolean endsAsRecorded) {
        this.delays = delays;
        this.fees = fees;
        this.endsAsRecorded = endsAsRecorded;
    }

    /** Delays the messages of all strategies. */
    public BacktestConfig latency(Latency latency) {
        return new BacktestConfig(latency, fees, endsAsRecorded);
    }

    /**
     * Charges an amount for each unit of filled quantity, in the instrument's currency; negative for a rebate. Like a broker's
     * commission, it counts in the profit but not in the exchange's ledger.
     *
     * @param bySymbol the empty symbol stands for all other instruments
     * @throws IllegalArgumentException for more than 18 digits before or after the point
     */
    public BacktestConfig feePerContract(Map<String, BigDecimal> bySymbol) {
        bySymbol.values()
                .forEach(fee -> PaperMoney.check(
                        fee.scale() <= MAX_FEE_DIGITS && (long) fee.precision() - fee.scale() <= MAX_FEE_DIGITS,
                        "the fee per contract has too many digits: " + fee));
        return new BacktestConfig(delays, Map.copyOf(bySymbol), endsAsRecorded);
    }

    /** Shrinks and ends each recorded order when the recording did, even if a strategy took its fill. */
    public BacktestConfig endAsRecorded(boolean isOn) {
        return new BacktestConfig(delays, fees, isOn);
    }
}
