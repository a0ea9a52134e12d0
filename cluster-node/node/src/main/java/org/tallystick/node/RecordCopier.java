package org.tallystick.node;

import java.util.function.Consumer;

/**
 * Copies another member's recordings for a node that has started empty. The implementation is passed in, because the archive
 * tools depend on this module.
 */
@FunctionalInterface
public interface RecordCopier {
    /**
     * Replaces the contents of a stopped node's folder, except for the node's vote. Runs on the thread of a
     * {@code StartWait}, and may be interrupted and repeated.
     *
     * @param say receives progress messages
     * @return what prevents the copy for now; null once the node can start
     */
    String copy(NodeConfig node, Consumer<String> say);
}
