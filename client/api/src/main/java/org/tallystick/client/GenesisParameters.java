package org.tallystick.client;

import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.ClockMode;

/**
 * What the first command of a log fixes for ever.
 *
 * @param clusterId           random id of the cluster, not 0
 * @param shard               0 to 4,095, the high bits of every id that the cluster gives
 * @param rulesVersion        version of the rules
 * @param clockMode           where engine time comes from
 * @param transactTimeNs      time of the command in clock mode FLOW, else {@link ExchangeCommands#ABSENT}
 * @param operator            name of participant 1
 * @param maxOpenOrders       live orders in all
 * @param maxFillsPerCommand  fills of one transaction; before version 5 of the rules, of one aggressor
 * @param maxAuctionOrders    orders that rest in one book in a call phase
 * @param maxWorkPerStep      orders that pending work handles in one step
 * @param ringBytesPerSession reports kept for one session, bytes
 * @param ringBytesTotal      reports kept in all, bytes
 * @param maxInstruments      instruments, and greatest instrument id
 * @param maxParticipants     participants, and greatest participant id
 * @param maxAccounts         accounts, and greatest account id
 * @param maxSessions         sessions
 * @param maxConnections      connections
 */
public record GenesisParameters(
        long clusterId,
        int shard,
        int rulesVersion,
        ClockMode clockMode,
        long transactTimeNs,
        String operator,
        long maxOpenOrders,
        long maxFillsPerCommand,
        long maxAuctionOrders,
        long maxWorkPerStep,
        long ringBytesPerSession,
        long ringBytesTotal,
        int maxInstruments,
        int maxParticipants,
        int maxAccounts,
        int maxSessions,
        int maxConnections) {

    /**
     * An exchange of one shard whose bounds fit the default heap of a node: a million live orders, a thousand
     * instruments.
     *
     * @param clusterId random id of the cluster, not 0
     * @param clockMode where engine time comes from
     * @param operator  name of participant 1
     * @return the parameters
     */
    public static GenesisParameters of(long clusterId, ClockMode clockMode, String operator) {
        return new GenesisParameters(
                clusterId,
                0,
                MessageLimits.MAX_RULES_VERSION,
                clockMode,
                clockMode == ClockMode.FLOW ? 0 : ExchangeCommands.ABSENT,
                operator,
                1_000_000,
                100_000,
                100_000,
                10_000,
                256 << 10,
                256 << 20,
                1_000,
                1_000,
                10_000,
                10_000,
                1_000);
    }

    /**
     * Changes the version of the rules, as for nodes of an older release.
     *
     * @param version with which the exchange begins
     * @return the changed parameters
     */
    public GenesisParameters rulesVersion(int version) {
        return with(shard, version, maxOpenOrders, maxFillsPerCommand, maxWorkPerStep);
    }

    /**
     * Changes the steps of long work.
     *
     * @param orders that pending work handles in one step
     * @return the changed parameters
     */
    public GenesisParameters maxWorkPerStep(long orders) {
        return with(shard, rulesVersion, maxOpenOrders, maxFillsPerCommand, orders);
    }

    /**
     * Changes the bound of live orders. Nodes need a larger heap for more than the default; each says how much.
     *
     * @param orders that may be live at once, 1 to 2^27
     * @return the changed parameters
     */
    public GenesisParameters maxOpenOrders(long orders) {
        return with(shard, rulesVersion, orders, maxFillsPerCommand, maxWorkPerStep);
    }

    /**
     * Changes the limit on the trades of one transaction, and with it each participant's allowance of work.
     *
     * @param fills 1 to 2^31 - 1
     * @return the changed parameters
     */
    public GenesisParameters maxFillsPerCommand(long fills) {
        return with(shard, rulesVersion, maxOpenOrders, fills, maxWorkPerStep);
    }

    /**
     * Changes the shard.
     *
     * @param number 0 to 4,095
     * @return the changed parameters
     */
    public GenesisParameters withShard(int number) {
        return with(number, rulesVersion, maxOpenOrders, maxFillsPerCommand, maxWorkPerStep);
    }

    private GenesisParameters with(int number, int version, long openOrders, long fills, long workPerStep) {
        return new GenesisParameters(
                clusterId,
                number,
                version,
                clockMode,
                transactTimeNs,
                operator,
                openOrders,
                fills,
                maxAuctionOrders,
                workPerStep,
                ringBytesPerSession,
                ringBytesTotal,
                maxInstruments,
                maxParticipants,
                maxAccounts,
                maxSessions,
                maxConnections);
    }

    /**
     * Writes the message that gives the genesis.
     *
     * @param buffer to write to
     * @param offset of the message
     * @return its length in bytes, SBE header included
     */
    public int encode(MutableDirectBuffer buffer, int offset) {
        GenesisEncoder encoder = new GenesisEncoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder());
        encoder.clusterId(clusterId)
                .transactTime(transactTimeNs)
                .maxOpenOrders(maxOpenOrders)
                .maxFillsPerCommand(maxFillsPerCommand)
                .maxAuctionOrders(maxAuctionOrders)
                .maxWorkPerStep(maxWorkPerStep)
                .ringBytesPerSession(ringBytesPerSession)
                .ringBytesTotal(ringBytesTotal)
                .maxInstruments(maxInstruments)
                .maxParticipants(maxParticipants)
                .maxAccounts(maxAccounts)
                .maxSessions(maxSessions)
                .maxConnections(maxConnections)
                .shard(shard)
                .rulesVersion(rulesVersion)
                .clockMode(clockMode)
                .operator(operator);
        return MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
    }
}
