package org.tallystick.connector;

import java.time.Duration;
import java.util.Map;

/**
 * The times and bounds of a {@link PollingConnector}.
 *
 * @param pollInterval  between an answer and the next question for open orders, or for a book
 * @param timeout       after which the outcome of a request is unknown
 * @param auditInterval between two questions for the info of an order that the list shows unchanged
 * @param maxAge        after which an unconfirmed order is only looked up, and not sent any more
 * @param goneAfter     how long the exchange must deny an order before the connector believes it
 * @param maxRequests   under way at once; cancels and books each have as many of their own
 * @param maxOrders     dialogs that have not ended
 */
public record ConnectorConfig(
        Duration pollInterval,
        Duration timeout,
        Duration auditInterval,
        Duration maxAge,
        Duration goneAfter,
        int maxRequests,
        int maxOrders) {
    public ConnectorConfig {
        Map.of(
                        "pollInterval",
                        pollInterval,
                        "timeout",
                        timeout,
                        "auditInterval",
                        auditInterval,
                        "maxAge",
                        maxAge,
                        "goneAfter",
                        goneAfter)
                .forEach((name, time) -> {
                    if (time.isNegative() || time.isZero() || time.toHours() >= 24) {
                        throw new IllegalArgumentException(
                                name + " " + time + ": expected more than 0, and less than a day");
                    }
                });
        if (maxRequests < 1 || maxOrders < 1) {
            throw new IllegalArgumentException(
                    "maxRequests " + maxRequests + ", maxOrders " + maxOrders + ": expected 1 or more");
        }
    }

    public static ConnectorConfig defaults() {
        return new ConnectorConfig(
                Duration.ofMillis(200),
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                Duration.ofMinutes(5),
                Duration.ofMinutes(1),
                16,
                10_000);
    }

    public ConnectorConfig pollInterval(Duration value) {
        return new ConnectorConfig(value, timeout, auditInterval, maxAge, goneAfter, maxRequests, maxOrders);
    }

    public ConnectorConfig timeout(Duration value) {
        return new ConnectorConfig(pollInterval, value, auditInterval, maxAge, goneAfter, maxRequests, maxOrders);
    }

    public ConnectorConfig auditInterval(Duration value) {
        return new ConnectorConfig(pollInterval, timeout, value, maxAge, goneAfter, maxRequests, maxOrders);
    }

    public ConnectorConfig maxAge(Duration value) {
        return new ConnectorConfig(pollInterval, timeout, auditInterval, value, goneAfter, maxRequests, maxOrders);
    }

    public ConnectorConfig goneAfter(Duration value) {
        return new ConnectorConfig(pollInterval, timeout, auditInterval, maxAge, value, maxRequests, maxOrders);
    }

    public ConnectorConfig maxRequests(int value) {
        return new ConnectorConfig(pollInterval, timeout, auditInterval, maxAge, goneAfter, value, maxOrders);
    }

    public ConnectorConfig maxOrders(int value) {
        return new ConnectorConfig(pollInterval, timeout, auditInterval, maxAge, goneAfter, maxRequests, value);
    }
}
