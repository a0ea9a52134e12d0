package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** Settings and keys of nodes that a test starts itself, and commands that know only their addresses. */
final class FolderOfNodes {
    final LocalCluster cluster;
    private final Path dir;
    private final List<Process> launched = new ArrayList<>();
    private List<Member> members;

    FolderOfNodes(Path dir) {
        this(
                dir,
                LocalClusterConfig.builder(TestPorts.clusterFolder(dir))
                        .durability(Durability.MEMORY)
                        .setting("heartbeatTimeout", "3s")
                        .setting("logTermLength", "128k")
                        .setting("segmentLength", "128k"));
    }

    FolderOfNodes(Path dir, LocalClusterConfig.Builder config) {
        this.dir = dir;
        this.cluster = LocalCluster.prepare(config.build());
        this.members = cluster.members();
    }

    /** Gives later commands and clients another member list. */
    void use(List<Member> current) {
        members = List.copyOf(current);
    }

    RemoteExchange exchange() {
        return RemoteExchange.at(members)
                .key(ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY)))
                .timeout(Polling.TIMEOUT)
                .open();
    }

    /** Runs a command as a process of its own. */
    Process launch(String line, Path output) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        flags.addAll(JvmFlags.REQUIRED);
        Process process = TestJvm.bare(flags, TestJvm.CLASS_PATH, (Tally.class.getName() + " " + line).split(" "))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        launched.add(process);
        return process;
    }

    void stopLaunched() throws InterruptedException {
        for (Process process : launched) {
            process.destroy();
            process.waitFor();
        }
    }

    String members() {
        return members.stream().map(Member::toString).collect(Collectors.joining(","));
    }

    /** Runs a command that must end with a code and print certain texts; returns all its output. */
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
