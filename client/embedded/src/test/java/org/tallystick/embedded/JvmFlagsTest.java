package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.ExchangeNode;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;

/** A program that was started without the flags for Java hears of them from the first thing that it calls. */
@Tag("process")
class JvmFlagsTest {
    private static final String FLAGS =
            "--add-opens java.base/jdk.internal.misc=ALL-UNNAMED --add-opens java.base/java.util.zip=ALL-UNNAMED";

    @Test
    void shouldNameTheFlagsAtOnceWhereverAProgramBegins() throws Exception {
        JavaProgram program = JavaProgram.run(List.of(), Entries.class.getName());
        String refusal = "Java keeps jdk.internal.misc closed, which Tallystick needs. Start it with: java " + FLAGS
                + " ... In Maven, the flags go into the property argLine; in Gradle, into jvmArgs.";

        assertEquals(Collections.nCopies(Entries.values().length, refusal), program.lines());
    }

    @Test
    void shouldNameTheFlagsWhereOnlyOneIsMissing() throws Exception {
        List<String> flags = Arrays.asList(FLAGS.split(" ")).subList(0, 2);

        JavaProgram program = JavaProgram.run(flags, Entries.class.getName(), Entries.EXCHANGE.name());

        assertEquals(
                List.of("Java keeps java.util.zip closed, which Tallystick needs. Start it with: java " + FLAGS
                        + " ... In Maven, the flags go into the property argLine; in Gradle, into jvmArgs."),
                program.lines());
    }

    /** Each public way into Tallystick; the program prints what it hears from those that are named, or from all. */
    private enum Entries {
        EXCHANGE(() -> EmbeddedExchange.launch(EmbeddedConfig.defaults())),
        CONNECTION(() -> ExchangeConnection.connect(
                ConnectionConfig.of("nowhere", "0=localhost:1", "FIRM"), new ConnectionListener() {})),
        EVENTS(() -> new EventStreamReader(
                EventStreamConfig.of("nowhere", List.of("aeron:ipc")),
                (seq, topic, templateId, buffer, offset, length) -> {})),
        DRIVER(() -> ClientDriver.launch(Threading.AUTO)),
        DRIVEN(ClientDriver::launchDriven),
        NODE(() -> new ExchangeNode(NodeConfig.builder(Path.of("nowhere")).build()).onStart()),
        CLUSTER(() -> LocalCluster.open(Path.of("nowhere"))),
        NEW_CLUSTER(() -> LocalCluster.prepare(
                LocalClusterConfig.builder(Path.of("nowhere")).build()));

        private final Runnable entry;

        Entries(Runnable entry) {
            this.entry = entry;
        }

        public static void main(String[] names) {
            for (Entries each : names.length == 0 ? values() : new Entries[] {valueOf(names[0])}) {
                try {
                    each.entry.run();
                    System.out.println(each + " has not refused");
                } catch (IllegalStateException e) {
                    System.out.println(e.getMessage());
                }
            }
        }
    }
}
