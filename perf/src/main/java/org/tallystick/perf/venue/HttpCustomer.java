package org.tallystick.perf.venue;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Asks the HTTP gateway once a second whether it is ready, and sends it an order, on a thread of its own. */
final class HttpCustomer implements AutoCloseable {
    // Read these once the customer is done.
    int attempts;
    int unready;
    int failedOrders;
    long slowestOrderNs;

    /** Null if nothing has failed. */
    String firstFailure;

    private final Part gateway;
    private final Map<String, String> headers;
    private final CountDownLatch end = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "http-customer");

    HttpCustomer(Part gateway, String token) {
        this.gateway = gateway;
        headers = Map.of("Authorization", "Bearer " + token, "Content-Type", "application/json");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        String orders = gateway.address() + "/api/v1/assets/" + TradingPlan.SYMBOLS.get(0) + "/orders/makeOrder";
        try {
            do {
                attempts++;
                unready += succeeds(gateway.metrics() + "/ready", null) ? 0 : 1;
                long beganNs = System.nanoTime();
                failedOrders += succeeds(orders, TradingPlan.CUSTOMER_ORDER) ? 0 : 1;
                slowestOrderNs = Math.max(slowestOrderNs, System.nanoTime() - beganNs);
            } while (!end.await(1, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean succeeds(String target, String body) {
        try {
            Part.request(target, body == null ? Map.of() : headers, body);
            return true;
        } catch (IOException e) {
            if (firstFailure == null) {
                firstFailure = e.getMessage();
            }
            return false;
        }
    }

    boolean isDone() {
        return !thread.isAlive();
    }

    /** The attempt in progress is the last. */
    @Override
    public void close() {
        end.countDown();
    }
}
