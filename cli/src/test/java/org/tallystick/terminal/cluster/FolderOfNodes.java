package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;

/** Settings and keys of three nodes that a test starts itself, and commands that know only their addresses. */
final class FolderOfNodes {
    final LocalCluster cluster;
    private final Path dir;

    FolderOfNodes(Path dir, String whenEmpty) {
        this.dir = dir;
        this.cluster = LocalCluster.prepare(LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                .durability(Durability.MEMORY)
                .threading(Threading.QUIET)
                .setting("requireKeys", "true")
                .setting("whenEmpty", whenEmpty)
                .setting("heartbeatTimeout", "3s")
                .setting("logTermLength", "128k")
                .setting("segmentLength", "128k")
                .build());
    }

    String members() {
        return cluster.members().stream().map(Member::toString).collect(Collectors.joining(","));
    }

    /** Runs a command that must end with a code and say some things; answers all that it said. */
    String expect(int exitCode, String line, String... parts) {
        StringWriter said = new StringWriter();
        assertEquals(exitCode, run(line, said), () -> line + ": " + said);
        for (String part : parts) {
            assertTrue(said.toString().contains(part), () -> line + " does not say '" + part + "': " + said);
        }
        return said.toString();
    }

    /** {@code ALL} stands for the members, {@code ADMIN} for the bootstrap key, and {@code @} for the test's folder. */
    int run(String line, StringWriter said) {
        List<String> words = new ArrayList<>(List.of(line.replace("ALL", "--members " + members())
                .replace("ADMIN", "--key " + cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY))
                .replace("@", dir.toString())
                .split(" ")));
        PrintWriter both = new PrintWriter(said, true);
        return Tally.COMMANDS.take(words).setOut(both).setErr(both).execute(words.toArray(String[]::new));
    }
}
