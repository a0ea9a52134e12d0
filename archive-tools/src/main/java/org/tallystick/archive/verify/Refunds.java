package org.tallystick.archive.verify;

import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** What the accounts that one settlement cycle liquidates must get back of their charges. */
final class Refunds {
    private final Exposures exposures;
    private final Map<Integer, BigInteger> deposits = new TreeMap<>();
    private final NavigableMap<Integer, BigInteger> due = new TreeMap<>();

    Refunds(Exposures exposures) {
        this.exposures = exposures;
    }

    void onCharge(int accountId, BigInteger lots, BigInteger charge) {
        if (exposures.valuation.hasRefunds()) {
            deposits.put(
                    accountId,
                    charge.subtract(exposures.valuation.liquidationFee(lots)).max(ZERO));
        }
    }

    /** The liquidation account has nothing more to close, so its loss is known. */
    void share() {
        BigInteger all = deposits.values().stream().reduce(ZERO, BigInteger::add);
        BigInteger left = all.subtract(exposures.house.unsettledLoss().max(ZERO));
        if (left.signum() > 0) {
            deposits.forEach((accountId, deposit) ->
                    due.put(accountId, left.multiply(deposit).divide(all)));
        }
        deposits.clear();
    }

    void onRefund(int accountId, long amount) {
        exposures.expectAmount(
                "the refund of " + exposures.cover.owner(accountId),
                valueOf(amount),
                Objects.requireNonNullElse(due.remove(accountId), ZERO));
    }

    void checkPaid() {
        while (!due.isEmpty()) {
            onRefund(due.firstKey(), 0);
        }
    }
}
