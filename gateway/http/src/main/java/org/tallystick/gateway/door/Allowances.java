package org.tallystick.gateway.door;

import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.Buckets;
import org.tallystick.gateway.common.LoginLimits;

/** The limits on requests, failed log-ins and wrong signatures. A gateway has them once, however many shards it serves. */
public record Allowances(Buckets requests, LoginLimits logins) {
    /** Each holds a connection, for about a second at most. */
    private static final int MAX_QUEUED_SIGNATURES = 256;

    public static Allowances of(GatewayConfig config) {
        return new Allowances(
                new Buckets(config.rateLimit(), 2L * config.rateLimit(), config.clock()),
                new LoginLimits(config.clock(), MAX_QUEUED_SIGNATURES));
    }
}
