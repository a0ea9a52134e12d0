package org.tallystick.perf.mix;

import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;

/** New orders only, in a book that stays small: nine of ten rest on 40 levels until they expire, and the tenth trades. */
public final class ExpiringOrders extends OneBook {
    public static final long QUANTITY = 100;

    private static final long MIDDLE = 100_000;
    private static final int LEVELS = 20;
    private static final long LIFE_MS = 5_000;

    /** An order; without an expiry time it is immediate or cancel. */
    public record Terms(boolean isBuy, long price, long expiryNs) {}

    public static Terms order(long number) {
        boolean isBuy = (number + number / 10) % 2 == 0;
        boolean trades = number % 10 == 9;
        long distance = trades ? -LEVELS : 1 + number / 3 % LEVELS;
        return new Terms(
                isBuy,
                isBuy ? MIDDLE - distance : MIDDLE + distance,
                trades ? 0 : TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + LIFE_MS));
    }

    @Override
    public String describe() {
        return "new orders only: nine of ten rest on 40 levels and expire after 5 s, the tenth trades";
    }

    @Override
    public Sender sender(ExchangeCommands to) {
        return number -> {
            Terms terms = order(number);
            OrderBuilder order =
                    to.order(INSTRUMENT).account(ACCOUNT).id(1 + number).limit(terms.price);
            order = terms.isBuy ? order.buy(QUANTITY) : order.sell(QUANTITY);
            return (terms.expiryNs == 0 ? order.immediateOrCancel() : order.goodTill(terms.expiryNs)).send();
        };
    }
}
