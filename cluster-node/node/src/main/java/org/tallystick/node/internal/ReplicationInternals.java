package org.tallystick.node.internal;

import io.aeron.status.ReadableCounter;
import java.lang.reflect.Field;
import org.agrona.concurrent.Agent;

/** What the consensus module knows of the log, for deciding whether the node may sleep. Use it on that thread. */
public final class ReplicationInternals {
    private static final String MODULE = "io.aeron.cluster.ConsensusModuleAgent";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field RECORDED = LOOKUPS.field(MODULE, "appendPosition", ReadableCounter.class);

    private final Agent module;

    public ReplicationInternals(Agent module) {
        LOOKUPS.require();
        this.module = module;
    }

    /** How far this node has recorded the log; {@link Long#MAX_VALUE} while it does not record. */
    public long recorded() {
        ReadableCounter counter = Lookups.get(RECORDED, module);
        return counter == null ? Long.MAX_VALUE : counter.get();
    }
}
