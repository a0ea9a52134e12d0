package org.tallystick.gateway.door;

import org.tallystick.gateway.GatewayConfig;

/** The limits on requests, failed log-ins and wrong signatures. A gateway has them once, however many shards it serves. */
public record Allowances(Buckets requests, Buckets failures, Buckets badSignatures) {
    public static Allowances of(GatewayConfig config) {
        return new Allowances(
                new Buckets(config.rateLimit(), 2L * config.rateLimit(), config.clock()),
                new Buckets(1, 10, config.clock()),
                new Buckets(20, 200, config.clock()));
    }
}
