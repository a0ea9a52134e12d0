package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.testing.Seeded;

final class AccountPositionTest {
    private static AccountPosition position(int priceDecimals) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[InstrumentDefinedEncoder.BLOCK_LENGTH]);
        new InstrumentDefinedEncoder()
                .wrap(buffer, 0)
                .symbol("ABC")
                .kind(InstrumentKind.SPREAD)
                .priceDecimals((short) priceDecimals);
        InstrumentDefinedDecoder event = new InstrumentDefinedDecoder().wrap(buffer, 0, buffer.capacity(), 0);
        return new AccountPosition(1, new ReplicaBook(event, false, null));
    }

    private static String fill(AccountPosition position, long signedQty, long price) {
        position.book().traded(price, Math.abs(signedQty), false);
        position.fill(price, signedQty);
        return position.toString();
    }

    @Test
    void shouldAverageReduceTurnAndClose() {
        AccountPosition abc = position(2);
        assertEquals("ABC 100 at 10.00, realized 0.00, unrealized 0.00", fill(abc, 100, 10_00));
        assertEquals("ABC 200 at 10.005, realized 0.00, unrealized 1.00", fill(abc, 100, 10_01));
        assertEquals("ABC 150 at 10.005, realized 49.75, unrealized 149.25", fill(abc, -50, 11_00));
        assertEquals("ABC -50 at 9.00, realized -101.00, unrealized 0.00", fill(abc, -200, 9_00));
        assertEquals("ABC 0, realized 399.00, unrealized 0.00", fill(abc, 50, -1_00));
    }

    @Test
    void shouldTakeOutABustedFillThatOpenedOrClosed() {
        AccountPosition abc = position(2);
        fill(abc, 100, 10_00);
        fill(abc, 100, 1000_00);
        fill(abc, -99, 11_00);
        abc.bust(1000_00, 100);
        assertEquals("ABC 1 at 10.00, realized 99.00, unrealized 1.00", abc.toString());
        fill(abc, -1, 12_00);
        abc.bust(12_00, -1);
        assertEquals("ABC 1 at 10.00, realized 99.00, unrealized 2.00", abc.toString());
        abc.bust(10_00, 100);
        abc.bust(11_00, -99);
        assertEquals("ABC 0, realized 0.00, unrealized 0.00", abc.toString());
    }

    @Test
    void shouldAgreeWithDecimalArithmeticAtEverySize() {
        MathContext precise = new MathContext(100);
        for (long seed : Seeded.seeds(400)) {
            Random random = new Random(seed);
            AccountPosition position = position(0);
            BigDecimal held = BigDecimal.ZERO;
            BigDecimal cash = BigDecimal.ZERO;
            BigDecimal average = BigDecimal.ZERO;
            for (int i = 0; i < 40; i++) {
                BigDecimal price = BigDecimal.valueOf(random.nextLong() >> seed % 3 * 28);
                BigDecimal quantity = BigDecimal.valueOf(random.nextLong() >> seed % 62 | 1);
                fill(position, quantity.longValue(), price.longValue());
                BigDecimal after = held.add(quantity);
                if (held.signum() == quantity.signum()) {
                    average =
                            average.multiply(held).add(price.multiply(quantity)).divide(after, precise);
                } else if (after.signum() != held.signum()) {
                    average = price;
                }
                held = after;
                cash = cash.subtract(price.multiply(quantity));

                assertEquals(held, position.quantity(), "seed " + seed);
                assertEquals(cash.add(held.multiply(price)), position.profit(), "seed " + seed);
                BigDecimal error = cash.add(held.multiply(average)).subtract(position.realizedProfit());
                assertEquals(0, error.doubleValue(), 40e-9, "seed " + seed);
            }
        }
    }
}
