package org.tallystick.terminal.reference;

import static org.tallystick.terminal.desk.Wording.require;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.client.trading.Tradable;
import picocli.CommandLine.Option;

/** The options of {@code instrument add} for a derivative's liquidation fee, funding terms and basis. */
final class SettlementOptions {
    @Option(
            names = "--liquidation-fee",
            paramLabel = "PERCENT",
            description = "Of the liquidated value, at most the liquidation range; default: 0.5.")
    private String fee;

    @Option(
            names = "--funding-period",
            paramLabel = "INTERVAL",
            description = "The time in which a perpetual pays its whole premium; default: 8h.")
    private String period;

    @Option(
            names = "--funding-every",
            paramLabel = "INTERVAL",
            description =
                    "The exchange pays funding at this interval, like 1h. A perpetual needs it, or 'off' to pay only on command.")
    private String interval;

    @Option(
            names = "--basis",
            paramLabel = "PERCENT",
            description = "How far a future stands above its index, from -10 to 10; default: 0.")
    private String basis;

    /** Whether any term differs from those of a bare definition. */
    boolean isGiven() {
        return Stream.of(fee, period, basis).anyMatch(Objects::nonNull) || isScheduled();
    }

    /** Whether a funding interval or 'off' is given. */
    boolean statesInterval() {
        return interval != null;
    }

    private boolean isScheduled() {
        return interval != null && !SettlementRequests.isOff(interval);
    }

    void check(boolean isFuture, boolean isPerpetual) {
        require(fee == null || isFuture || isPerpetual, "--liquidation-fee needs --future or --perpetual");
        require(
                period == null && interval == null || isPerpetual,
                "--funding-period and --funding-every need --perpetual");
        require(basis == null || isFuture, "--basis needs --future");
    }

    int basisPpm() {
        return basis == null ? 0 : SettlementRequests.basisPpm(basis, null);
    }

    /** Ends the command if a value is bad. */
    List<OperatorRequest> requests(Tradable instrument, int rangePpm) {
        SettlementRequests requests = new SettlementRequests(instrument);
        return Stream.of(
                        fee == null ? null : requests.fee(fee, rangePpm),
                        period == null && !isScheduled() ? null : requests.funding(period, interval),
                        basis == null ? null : requests.basis(basis, null))
                .filter(Objects::nonNull)
                .toList();
    }
}
