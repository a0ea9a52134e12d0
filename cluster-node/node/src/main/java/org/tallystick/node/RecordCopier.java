package org.tallystick.node;

import java.util.function.Consumer;

/** Copies the record of another member for {@link WhenEmpty#RESEED}. The tools that can do so depend on this module. */
@FunctionalInterface
public interface RecordCopier {
    /**
     * Replaces what the folder of a stopped node holds, except for its vote. It may be interrupted and repeated.
     *
     * @param say receives progress messages
     * @return what keeps it from copying now; null once the node can start
     */
    String copy(NodeConfig node, Consumer<String> say);
}
