package org.tallystick.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.testing.Seeded;

class DeleveragingQueueTest {
    private static final int[] BITS = {1, 3, 20, 44, 62, 70};

    private final SplittableRandom random = new SplittableRandom(Seeded.seed(1));
    private final Balances balances = new Balances();
    private final Positions positions = new Positions(balances);
    private final RowIndex index = new RowIndex();

    private record Held(int accountId, BigInteger spare, BigInteger lots) {}

    /** Ratios tie, differ by a fraction, are negative, and exceed what an entry or a long can state. */
    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void shouldRankOneSideByExactSpareCashPerLotAndThenById(int direction) {
        List<Held> side = new ArrayList<>();
        for (int id = MessageLimits.MAX_ACCOUNTS; id > 0; id -= 1 + random.nextInt(999)) {
            int sign = random.nextInt(-1, 2);
            Held held = open(id, sign);
            if (sign == direction) {
                side.add(held);
            }
        }
        Comparator<Held> byRatio =
                (one, other) -> one.spare.multiply(other.lots).compareTo(other.spare.multiply(one.lots));
        side.sort(byRatio.thenComparing(Held::accountId));

        DeleveragingQueue queue = new DeleveragingQueue(positions);
        queue.fill(index, -direction);
        queue.remove();
        queue.fill(index, direction);
        List<Integer> ranked = new ArrayList<>();
        while (!queue.isEmpty()) {
            ranked.add(positions.accountId(queue.remove()));
        }

        assertEquals(side.stream().map(Held::accountId).toList(), ranked);
    }

    private Held open(int accountId, int sign) {
        int balance = balances.begin(1, accountId, LedgerAccount.CASH);
        int position = positions.begin(1, accountId, balance, ExactTable.NONE);
        index.add(accountId, position);
        long cash = number().longValue() & Long.MAX_VALUE;
        BigInteger otherStresses = random.nextInt(5) == 0 ? number() : BigInteger.ZERO;
        BigInteger lots = number().add(BigInteger.ONE);
        balances.restoreCash(balance, cash);
        balances.set(balance, Balances.STRESSES, new ExactNumber().set(otherStresses));
        positions.set(position, Positions.LOTS, new ExactNumber().set(lots).multiply(sign));
        return new Held(accountId, BigInteger.valueOf(cash).subtract(otherStresses), lots);
    }

    private BigInteger number() {
        return BigInteger.valueOf(random.nextLong() >>> 1).shiftLeft(BITS[random.nextInt(BITS.length)] - 63);
    }
}
