package org.tallystick.node;

import io.aeron.cluster.ConsensusModule;
import java.util.function.Consumer;
import org.tallystick.node.consensus.EmptyMember;
import org.tallystick.node.consensus.TermGuard;
import org.tallystick.node.log.NodeLog;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.StorageException;

/**
 * Guards and refills a member that starts with an empty folder. The listener's methods run in the
 * consensus module's duty cycle.
 *
 * @param isCopied whether the process copies another member's recordings into the folder before restarting the node
 * @param loss why the member must not help to begin a new cluster; null if it may
 * @param waiting receives what the node is waiting for, and null when the wait ends
 */
record EmptyStart(
        NodeConfig config, boolean isCopied, String loss, FailStop failStop, NodeLog log, Consumer<String> waiting)
        implements EmptyMember.Listener {
    private static final String PART = "the check of its folder";

    /** Guards a member that is empty, or started empty and has not caught up. Call before the consensus module runs. */
    void guard(ConsensusModule.Context consensus) {
        boolean knowsOfLog = Reseed.hasStartedEmpty(config.folder());
        if (consensus.dutyCycleTracker() instanceof TermGuard guard
                && (knowsOfLog || Reseed.isEmpty(config.folder()))) {
            guard.add(new EmptyMember(consensus, config.members().size(), knowsOfLog, this));
        }
    }

    @Override
    public boolean onClusterHasLog() {
        String found = "the folder " + config.folder() + " is empty, and the cluster has a log";
        Reseed.noteEmptyStart(config.folder());
        if (isCopied) {
            failStop.fail(PART, new StartAnewException(found));
            return false;
        }
        log.info(found + ": the node gets it from the leader");
        return true;
    }

    @Override
    public boolean onAllEmpty() {
        if (loss != null) {
            failStop.fail(PART, new StorageException(loss));
        }
        return loss == null;
    }

    @Override
    public void onWaiting(String reason) {
        waiting.accept(reason);
        if (reason != null) {
            log.info(reason);
        }
    }

    @Override
    public void onComplete() {
        if (Reseed.endEmptyStart(config.folder())) {
            log.info("the node has the cluster's log, and may be elected");
        }
    }
}
