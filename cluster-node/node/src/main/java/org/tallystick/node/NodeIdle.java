package org.tallystick.node;

import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Sleeper;
import org.tallystick.node.driver.HeavyLoad;

/** Idles the node's thread between two duty cycles, as the threading requires. Create and use on that thread. */
final class NodeIdle {
    /** Under heavy load the leader needs the most CPU time, and a follower that only yields still takes a share. */
    private static final long FOLLOWER_NAP_NS = 100_000;

    private final ExchangeNode node;
    private final IdleStrategy polling;
    private final boolean isYielding;
    private final boolean isCrowded;
    private final HeavyLoad load = new HeavyLoad(System.nanoTime(), 0);

    NodeIdle(ExchangeNode node) {
        Threading threading = node.config().threading();
        this.node = node;
        polling = (threading.isOneThread() ? threading : Threading.QUIET).newIdleStrategy();
        isYielding = threading == Threading.LOCAL;
        isCrowded = isYielding && node.isHostCrowded();
        if (threading.sleepsUntilWoken()) {
            Sleeper.sharpenTimers();
        }
    }

    void idle(int work, long nowNs) {
        if (node.loop() != null) {
            node.loop().idle(work, nowNs);
        } else if (isCrowded && work == 0 && load.isPresent(nowNs, node.commands()) && !node.isLeader()) {
            Sleeper.current().sleep(FOLLOWER_NAP_NS);
        } else {
            polling.idle(isYielding && !node.isToBeContinued() ? 0 : work);
        }
    }
}
