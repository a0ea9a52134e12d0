package org.tallystick.gateway.entry;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.gateway.http.ApiException;

/**
 * The settlement terms of a new derivative. They take further commands, so they are checked before the definition is
 * sent: a later rejection would leave an instrument without them.
 */
record SettlementForm(Fields fields, ClearingTerms terms) {
    private static final String FEE = "liquidationFeePpm";
    private static final String PERIOD = "fundingPeriodMs";
    private static final String INTERVAL = "fundingIntervalMs";
    private static final String BASIS = "basisPpm";

    static final List<String> KEYS = List.of(FEE, PERIOD, INTERVAL, BASIS);

    /** {@return the commands for the terms that the request states, still without their instrument} */
    List<OperatorCommand> commands() {
        if (terms.kind() == ClearingKind.PERPETUAL) {
            fields.forbid(BASIS, "is for a future");
        } else {
            List.of(PERIOD, INTERVAL).forEach(key -> fields.forbid(key, "is for a perpetual"));
        }
        List<OperatorCommand> commands = new ArrayList<>();
        if (fields.has(FEE)) {
            commands.add(OperatorCommand.of("LiquidationFeeRequest").set(FEE, within(FEE, 0, rangePpm())));
        }
        if (fields.has(PERIOD) || fields.has(INTERVAL)) {
            int least = SettlementTerms.MIN_FUNDING_MS;
            commands.add(OperatorCommand.of("FundingTermsRequest")
                    .set(PERIOD, within(PERIOD, least, Integer.MAX_VALUE))
                    .set(INTERVAL, number(INTERVAL) == 0 ? 0 : within(INTERVAL, least, Integer.MAX_VALUE)));
        }
        if (fields.has(BASIS)) {
            int most = SettlementTerms.DEFAULT_MAX_BASIS_PPM;
            commands.add(OperatorCommand.of("BasisRequest").set(BASIS, within(BASIS, -most, most)));
        }
        return commands;
    }

    /** No {@link Contract} exists before the exchange has checked the definition. */
    private int rangePpm() {
        return terms.tiers().stream()
                .mapToInt(ClearingTerms.Tier::maintenancePpm)
                .reduce(terms.houseRangePpm() < 0 ? Contract.MILLION : terms.houseRangePpm(), Math::min);
    }

    private long number(String key) {
        return fields.whole(key, -Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    private long within(String key, long least, long most) {
        long value = number(key);
        if (value == Fields.ABSENT || value >= least && value <= most) {
            return value;
        }
        long nearest = value < least ? least : most;
        ApiException error =
                fields.refusal("BAD_VALUE", key, value + " is out of range; the nearest that would pass is " + nearest);
        error.body().put("bound", Long.toString(nearest));
        throw error;
    }
}
