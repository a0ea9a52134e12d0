package org.tallystick.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.testing.Seeded;

/** Cells against big integers, on both sides of the border of 63 bits. */
class ExactTableTest {
    private static final List<BigInteger> EDGES = Stream.of(0, 62, 63, 64, 130)
            .map(BigInteger.ONE::shiftLeft)
            .flatMap(power -> Stream.of(power.subtract(BigInteger.ONE), power, power.add(BigInteger.ONE)))
            .flatMap(number -> Stream.of(number, number.negate()))
            .toList();

    private final Balances balances = new Balances();
    private final Positions positions = new Positions(balances);
    private final int balance = balances.begin(1, 1, LedgerAccount.CASH);
    private final int position = positions.begin(2, 1, balance, ExactTable.NONE);
    private final ExactNumber number = new ExactNumber();

    @Test
    void shouldAddAndCompareAllPairs() {
        for (BigInteger first : EDGES) {
            for (BigInteger second : EDGES) {
                positions.set(position, Positions.LOSS_ON_FALL, number.set(first));
                positions.set(position, Positions.LOSS_ON_RISE, number.set(second));
                assertEquals(
                        first.max(second).max(BigInteger.ZERO),
                        positions.stress(position, number).toBigInteger());

                positions.set(position, Positions.LOTS, number.set(first));
                positions.set(position, Positions.BUYS, number.set(second.abs()));
                positions.set(position, Positions.SELLS, number);
                assertEquals(
                        first.abs().add(second.abs()),
                        positions.exposure(position, number).toBigInteger());

                positions.add(position, Positions.LOTS, number.set(second));
                assertEquals(
                        first.add(second),
                        positions.get(position, Positions.LOTS, number).toBigInteger());
                assertEquals(first.add(second).signum(), positions.direction(position));
                assertEquals(first.add(second).signum() == 0, positions.isFlat(position));
            }
        }
    }

    @Test
    void shouldKeepTheMarginAsTheSumOfItsParts() {
        int[] rows = {position, positions.begin(3, 1, balance, ExactTable.NONE)};
        int[] columns = {Positions.INITIAL, Positions.ORDER_LOSS, Positions.UNSETTLED_LOSS};
        int[] sums = {Balances.INITIALS, Balances.ORDER_LOSSES, Balances.UNSETTLED_LOSSES};
        BigInteger[] parts = new BigInteger[rows.length * columns.length];
        Arrays.fill(parts, BigInteger.ZERO);
        Random random = new Random(Seeded.seed(1));
        for (int i = 0; i < 20_000; i++) {
            int part = random.nextInt(parts.length);
            parts[part] = EDGES.get(random.nextInt(EDGES.size())).abs();
            positions.setNeed(rows[part % 2], columns[part / 2], sums[part / 2], number.set(parts[part]));
            assertEquals(
                    Arrays.stream(parts).reduce(BigInteger.ZERO, BigInteger::add),
                    balances.margin(balance, number).toBigInteger());
        }
    }

    @Test
    void shouldLeaveNothingInARowThatIsUsedAgain() {
        positions.set(position, Positions.COST, number.set(Long.MIN_VALUE));
        positions.sessionId(position, 7);
        positions.remove(position);
        assertEquals(position, positions.begin(2, 5, balance, ExactTable.NONE));
        assertEquals(0, positions.signum(position, Positions.COST));
        assertEquals(0, positions.sessionId(position));
    }
}
