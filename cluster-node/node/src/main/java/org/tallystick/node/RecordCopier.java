package org.tallystick.node;

import java.util.function.Consumer;

/** Copies the record of another member for {@link WhenEmpty#RESEED}. The tools that can do so depend on this module. */
@FunctionalInterface
public interface RecordCopier {
    /**
     * Replaces what the folder of a stopped node holds, except for its vote. It may be cut off, and repeated.
     *
     * @param say hears what is being done
     * @return what keeps it from copying now; null once the node can start
     */
    String copy(NodeConfig node, Consumer<String> say);
}
