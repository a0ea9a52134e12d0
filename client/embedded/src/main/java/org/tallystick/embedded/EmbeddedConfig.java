package org.tallystick.embedded;

import java.nio.file.Path;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeConfig;

/**
 * How an embedded exchange is run.
 *
 * @param folder     where its data is kept, null for a temporary folder that is removed on close
 * @param durability what an acknowledged command survives
 * @param threading  who drives the node
 * @param reportBacklog most bytes outside the heap for unsent reports that no longer fit their sessions' rings; 0 for none
 */
public record EmbeddedConfig(Path folder, Durability durability, Threading threading, long reportBacklog) {
    /** Who drives the node. */
    public enum Threading {
        /** A thread of the exchange. */
        OWN_THREAD,

        /**
         * The caller's thread, in {@link EmbeddedExchange#poll} and wherever a connection or a reader waits. Everything
         * then happens on that one thread: the least latency on few cores.
         */
        CALLER
    }

    /** {@return a temporary exchange on a thread of its own, which forces every write to the disk} */
    public static EmbeddedConfig defaults() {
        return new EmbeddedConfig(
                null, Durability.DISK, Threading.OWN_THREAD, NodeConfig.Buffers.DEFAULT.reportBacklog());
    }

    /**
     * Names the folder of the data, which stays when the exchange is closed.
     *
     * @param path of the folder, created where missing
     * @return the changed configuration
     */
    public EmbeddedConfig folder(Path path) {
        return new EmbeddedConfig(path, durability, threading, reportBacklog);
    }

    /**
     * Changes the durability.
     *
     * @param level what an acknowledged command survives
     * @return the changed configuration
     */
    public EmbeddedConfig durability(Durability level) {
        return new EmbeddedConfig(folder, level, threading, reportBacklog);
    }

    /**
     * Changes who drives the node.
     *
     * @param who drives it
     * @return the changed configuration
     */
    public EmbeddedConfig threading(Threading who) {
        return new EmbeddedConfig(folder, durability, who, reportBacklog);
    }

    /**
     * Changes the memory for reports that their clients have not read yet.
     *
     * @param bytes outside the heap; with 0, a client loses what its session's ring evicts
     * @return the changed configuration
     */
    public EmbeddedConfig reportBacklog(long bytes) {
        return new EmbeddedConfig(folder, durability, threading, bytes);
    }
}
