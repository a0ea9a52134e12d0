package org.tallystick.archive.verify;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.clearing.Contract;

/**
 * Rounds the fees of each order up, and its rebates down, once for all its fills. Exact amounts and remainders are in
 * {@link Contract#FEE_PARTS}.
 */
final class FeeRounding {
    private static final BigInteger UNIT = valueOf(Contract.FEE_PARTS);

    // By the id of a live order; no zeros.
    private final Long2LongHashMap prepaid = new Long2LongHashMap(0);
    private final Long2LongHashMap accrued = new Long2LongHashMap(0);

    void restore(EventFields saved) {
        put(prepaid, saved.number("orderId"), valueOf(saved.number("prepaid")));
        put(accrued, saved.number("orderId"), valueOf(saved.number("accrued")));
    }

    /** What the order's fees were rounded up by. */
    int prepaid(long orderId) {
        return (int) prepaid.get(orderId);
    }

    /** Returns what a fill pays of an exact fee. */
    BigInteger charge(long orderId, BigInteger exact) {
        BigInteger owed = exact.subtract(valueOf(prepaid.get(orderId)));
        BigInteger fee = owed.add(UNIT).subtract(ONE).divide(UNIT);
        put(prepaid, orderId, fee.multiply(UNIT).subtract(owed));
        return fee;
    }

    /** A fee that the account could not pay in full prepays nothing. */
    void onCut(long orderId) {
        prepaid.remove(orderId);
    }

    /** Returns what a fill receives of an exact rebate. One that does not accrue is rounded by itself. */
    BigInteger rebate(long orderId, BigInteger exact, boolean accrues) {
        BigInteger[] split =
                exact.add(accrues ? valueOf(accrued.get(orderId)) : ZERO).divideAndRemainder(UNIT);
        if (accrues) {
            put(accrued, orderId, split[1]);
        }
        return split[0];
    }

    void forget(long orderId) {
        prepaid.remove(orderId);
        accrued.remove(orderId);
    }

    private static void put(Long2LongHashMap remainders, long orderId, BigInteger parts) {
        if (parts.signum() == 0) {
            remainders.remove(orderId);
        } else {
            remainders.put(orderId, parts.longValue());
        }
    }
}
