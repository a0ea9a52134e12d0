package org.tallystick.node.consensus;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Makes a guard with only some of its rules, which no node can. */
public final class PartialGuard {
    private PartialGuard() {}

    public static TermGuard of(
            ConsensusModule.Context context,
            Archive.Context archive,
            BooleanSupplier correctTerms,
            Set<GuardRule> rules) {
        return new TermGuard(context, archive, correctTerms, rules);
    }
}
