package org.tallystick.terminal.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.node.local.NodeStatus;

/** A member's catch-up, in the JSON status of a cluster and of a venue. The text has it among the node's warnings. */
public final class CatchUpStatus {
    private CatchUpStatus() {}

    /** Adds nothing unless the node catches up. */
    public static void put(ObjectNode json, NodeStatus node) {
        if (node.catchUp() != null) {
            json.putObject("catchUp")
                    .put("behindBytes", node.catchUp().behindBytes())
                    .put("gainBytesPerSecond", node.catchUp().gainBytesPerSecond());
        }
    }
}
