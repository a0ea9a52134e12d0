package org.tallystick.terminal.venue;

import org.tallystick.archive.restore.PeerCopier;
import org.tallystick.node.NodeMain;

/**
 * The node that {@code venue up} starts on one of several hosts. Like {@code tally node run}, it can refill an empty disk.
 * Venues and their backups store this class's name, so it must not change.
 */
public final class HostNode {
    private HostNode() {}

    public static void main(String[] arguments) {
        System.exit(
                NodeMain.runWithCopier(arguments, new PeerCopier(), System.err).number());
    }
}
