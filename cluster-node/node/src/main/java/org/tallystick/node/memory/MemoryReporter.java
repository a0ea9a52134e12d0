package org.tallystick.node.memory;

import java.util.concurrent.atomic.AtomicReference;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MemoryStatementEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;

/** States in the log how far this node's memory lets each capacity limit rise, whenever the engine does not know. */
public final class MemoryReporter {
    /** Timer events after which a statement counts as lost. */
    private static final int PATIENCE = 10;

    private final MemoryLimits limits;
    private final int memberId;
    private final int memberCount;
    private final int maxConnections;
    private final AtomicReference<UnsafeBuffer> unsent = new AtomicReference<>();
    private Genesis stated;
    private int waited;

    public MemoryReporter(MemoryLimits limits, int memberId, int memberCount, int maxConnections) {
        this.maxConnections = maxConnections;
        this.limits = limits;
        this.memberId = memberId;
        this.memberCount = memberCount;
    }

    /** On the engine's thread. */
    public void onTimer(ExchangeEngine engine) {
        Genesis genesis = engine.venue().genesis();
        boolean isKnown = engine.connections().memoryOf(memberId) != null;
        waited = isKnown ? PATIENCE : waited + 1;
        if (engine.hasGenesis() && (waited > PATIENCE || !genesis.equals(stated))) {
            stated = genesis;
            waited = 0;
            unsent.set(genesis.rules().has(Rules.Feature.CHANGES) ? encode(genesis) : null);
        }
    }

    private UnsafeBuffer encode(Genesis genesis) {
        MemoryStatementEncoder message = new MemoryStatementEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .memberCount(memberCount);
        MemoryStatementEncoder.CapacitiesEncoder entries = message.capacitiesCount(Genesis.CAPACITIES.size());
        Genesis.CAPACITIES.forEach(
                kind -> entries.next().capacity(genesis.capacity(kind)).fitting(fitting(genesis, kind)));
        return new UnsafeBuffer(message.buffer(), 0, message.limit());
    }

    /** The node sizes its tables for connections at its start, by its own setting. */
    private long fitting(Genesis genesis, CapacityKind kind) {
        long fitting = limits.fitting(genesis, kind);
        return kind == CapacityKind.CONNECTIONS
                ? Math.max(genesis.maxConnections(), Math.min(fitting, maxConnections))
                : fitting;
    }

    /** The statement to send, once, or null. For any thread. */
    public UnsafeBuffer take() {
        return unsent.get() == null ? null : unsent.getAndSet(null);
    }
}
