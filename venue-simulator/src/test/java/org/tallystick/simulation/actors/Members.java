package org.tallystick.simulation.actors;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.MemoryStatementEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.block.Blocks;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Plays what the three nodes of each shard send to their own engine. */
public final class Members {
    public static final int COUNT = 3;

    private final Map<String, Long> connections = new HashMap<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Venue venue;
    private Genesis founded;

    public Members(Venue venue) {
        this.venue = venue;
    }

    private long connection(Shard shard, String principal) {
        return connections.compute(
                shard + principal,
                (any, id) -> id != null && shard.connections().contains(id) ? id : connect(shard, principal));
    }

    private static long connect(Shard shard, String principal) {
        return shard.connect(principal.getBytes(StandardCharsets.US_ASCII), message -> {});
    }

    private byte[] bytes(MessageEncoderFlyweight message) {
        return Shard.copy(buffer, 0, message.limit());
    }

    private static void sendAsOperator(Shard shard, byte[] message) {
        long id = connect(shard, Venue.OPERATOR);
        shard.send(id, message);
        shard.disconnect(id);
    }

    void sendGenesis(Shard shard, GenesisParameters genesis) {
        sendAsOperator(shard, Shard.copy(buffer, 0, genesis.encode(buffer, 0)));
        founded = founded == null ? shard.engine().venue().genesis() : founded;
    }

    /** The capacity limits with which both shards began. */
    Genesis founded() {
        return founded;
    }

    /** Raises the limits that the operator has lowered. */
    void restoreCapacity(Shard shard, Clients clients) {
        for (CapacityKind kind : Genesis.CAPACITIES) {
            if (shard.engine().venue().genesis().capacity(kind) < founded.capacity(kind)) {
                stateMemory(shard);
                clients.ask(shard, "CapacityRequest", kind, founded.capacity(kind));
            }
        }
    }

    /** The newest rules that the nodes of this run know. */
    int newestRules() {
        return venue.has(Fix.FREED_PLACES) ? Rules.NEWEST.version() : 3;
    }

    public void upgrade(Shard shard, int version) {
        int before = shard.rules().version();
        for (int member = 0; member < COUNT; member++) {
            connection(shard, new NodePrincipal.KnownRules(member, COUNT, newestRules()).principal());
        }
        sendAsOperator(
                shard,
                bytes(new RulesUpgradeEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .rulesVersion(version)));
        if (shard.rules().version() != before) {
            venue.counts().fault("upgrade of the rules");
        }
    }

    /** The member with this id, if there is one, has diverged. */
    void reportBlock(Shard shard, int divergedId) {
        Blocks blocks = shard.engine().blocks();
        for (int member = 0; member < COUNT; member++) {
            shard.send(
                    connection(shard, NodePrincipal.of(member)),
                    bytes(new BlockHashEncoder()
                            .wrapAndApplyHeader(buffer, 0, header)
                            .block(blocks.lastBlock())
                            .hash(blocks.lastHash() + (member == divergedId ? 1 : 0))
                            .memberId(member)
                            .memberCount(COUNT)));
        }
    }

    void stateMemory(Shard shard) {
        MemoryStatementEncoder message = new MemoryStatementEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .memberCount(COUNT);
        var entries = message.capacitiesCount(Genesis.CAPACITIES.size());
        for (CapacityKind kind : Genesis.CAPACITIES) {
            entries.next()
                    .capacity(shard.engine().venue().genesis().capacity(kind))
                    .fitting(Genesis.ceiling(kind));
        }
        for (int member = 0; member < COUNT; member++) {
            shard.send(connection(shard, NodePrincipal.of(member)), bytes(message));
        }
    }
}
