package org.tallystick.node;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** A node that admits clients by name, for tests whose clients speak the raw protocol. No setting has this effect. */
public final class KeylessNode {
    private KeylessNode() {}

    /** Runs the node as a process, like {@link NodeMain#main}. */
    public static void main(String[] arguments) {
        System.exit(NodeMain.run(arguments, null, null, true, System.err).number());
    }

    /** Reads the settings of such a node that runs in the test's own process. */
    public static NodeConfig read(Path settings) {
        return NodeSettings.from(settings, Map.of(), new Properties()).config(true);
    }
}
