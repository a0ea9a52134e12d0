package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.TimeoutException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.tallystick.node.Member;

/** Members and clients that are given by name; what a node's JVM can resolve stands in a file of its own. */
@Timeout(120)
@Tag("process")
class NamesTest {
    private static final String UNKNOWN = "client.test";

    @RegisterExtension
    final TestClusters clusters = new TestClusters();

    private TestCluster cluster;

    private static String name(int id) {
        return "node-" + id + ".test";
    }

    private Path hosts(int id) {
        return clusters.folder().resolve("hosts-" + id);
    }

    private void writeHosts(int id, int... known) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int member : known) {
            lines.add("127.0.0.1 " + name(member));
        }
        Files.write(hosts(id), lines);
    }

    private void prepare(int nodes) throws IOException {
        cluster = clusters.ofProcesses(nodes, how -> how);
        for (int id = 0; id < nodes; id++) {
            cluster.process(id).jvmFlags("-Djdk.net.hosts.file=" + hosts(id), "-Dsun.net.inetaddr.negative.ttl=0");
            Path settings = cluster.folder().resolve("node-" + id + ".properties");
            List<String> lines = new ArrayList<>(Files.readAllLines(settings));
            lines.removeIf(line -> line.startsWith("members="));
            List<String> members = new ArrayList<>();
            for (int member = 0; member < nodes; member++) {
                members.add(name(member) + ":" + cluster.members().get(member).basePort());
            }
            lines.add("members=" + String.join(",", members));
            Files.write(settings, lines);
        }
    }

    @Test
    void shouldRunWithoutAMemberWhoseNameIsUnknownAndFindItLater() throws Exception {
        prepare(3);
        for (int id = 0; id < 3; id++) {
            writeHosts(id, 0, 1, 2);
        }
        cluster.start();
        List.of(2, 1, 0).forEach(id -> cluster.node(id).stop());
        writeHosts(0, 0, 1);
        writeHosts(1, 0, 1);
        cluster.node(0).start();
        cluster.node(1).start();
        cluster.awaitReady(0);
        cluster.awaitReady(1);

        writeHosts(0, 0, 1, 2);
        writeHosts(1, 0, 1, 2);
        cluster.node(2).start();

        cluster.awaitReady();
    }

    @Test
    void shouldRunOnWhereTheNameOfAClientIsUnknown() throws Exception {
        prepare(1);
        writeHosts(0, 0);
        cluster.start();
        MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(clusters.folder().resolve("driver").toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true)
                .nameResolver(new ClientNames());

        try (MediaDriver driver = MediaDriver.launch(context)) {
            assertThrows(
                    TimeoutException.class,
                    () -> AeronCluster.connect(new AeronCluster.Context()
                            .aeronDirectoryName(driver.aeronDirectoryName())
                            .ingressChannel("aeron:udp")
                            .ingressEndpoints(Member.ingressEndpoints(cluster.members()))
                            .egressChannel("aeron:udp?endpoint=" + UNKNOWN + ":0")
                            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(3))));
        }

        assertTrue(cluster.node(0).isReady(), () -> cluster.node(0).end());
        assertTrue(
                cluster.node(0).said().contains(UNKNOWN), () -> cluster.node(0).said());
    }

    /** Only the client's machine knows its name. */
    private static final class ClientNames implements NameResolverAgent {
        @Override
        public InetAddress resolve(String name, String parameter, boolean isAgain) {
            assertFalse(name.isEmpty());
            return InetAddress.getLoopbackAddress();
        }
    }
}
