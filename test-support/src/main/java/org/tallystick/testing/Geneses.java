package org.tallystick.testing;

import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;

/** The default genesis, with a limit that it has no method for. */
public final class Geneses {
    private Geneses() {}

    public static GenesisParameters withRing(long bytesPerSession) {
        GenesisParameters usual = GenesisParameters.of(7, ClockMode.LOG, "OPERATOR");
        return new GenesisParameters(
                usual.clusterId(),
                usual.shard(),
                usual.rulesVersion(),
                usual.clockMode(),
                usual.transactTimeNs(),
                usual.operator(),
                usual.maxOpenOrders(),
                usual.maxFillsPerCommand(),
                usual.maxAuctionOrders(),
                usual.maxWorkPerStep(),
                bytesPerSession,
                usual.ringBytesTotal(),
                usual.maxInstruments(),
                usual.maxParticipants(),
                usual.maxAccounts(),
                usual.maxSessions(),
                usual.maxConnections());
    }
}
