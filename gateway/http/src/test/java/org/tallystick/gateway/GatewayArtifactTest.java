package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.TestJvm;

/** A program whose only dependency is {@code tallystick-gateway}. */
@Tag("process")
@Timeout(120)
final class GatewayArtifactTest {
    private static final Path DEPENDENCIES = Path.of("target/runtime.classpath");

    @Test
    void shouldPlayARecording(@TempDir Path folder) throws IOException, InterruptedException {
        assumeTrue(Files.exists(DEPENDENCIES), "Maven writes " + DEPENDENCIES);
        EmbeddedConfig config = EmbeddedConfig.defaults().durability(Durability.MEMORY);
        try (EmbeddedExchange exchange = EmbeddedExchange.launch(config.folder(folder.resolve("node")));
                MarketSetup market = MarketSetup.on(exchange).instrument("ABC")) {
            Trader alice = market.trader("ALICE");
            alice.place(alice.order("ABC").sell(100).limit(10_05)).join();
        }
        String classPath = String.join(
                File.pathSeparator, "target/classes", "target/test-classes", Files.readString(DEPENDENCIES));
        List<String> flags = new ArrayList<>(JvmFlags.REQUIRED);
        flags.add("-XX:TieredStopAtLevel=1");
        String port = Integer.toString(TestPorts.free());

        Process program = TestJvm.bare(flags, classPath, Program.class.getName(), folder.toString(), port)
                .redirectErrorStream(true)
                .start();

        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, program.waitFor(), output);
        assertTrue(output.contains("\"ABC\""), output);
    }

    /** Prints the instruments of a recording. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            GatewayConfig config = GatewayConfig.ofRecorded(Path.of(arguments[0], "node"), Path.of(arguments[0], "web"))
                    .port(Integer.parseInt(arguments[1]))
                    .build();
            try (Gateway gateway = Gateway.launch(config);
                    InputStream in = gateway.address()
                            .resolve("/api/v1/assets/all")
                            .toURL()
                            .openStream()) {
                in.transferTo(System.out);
            }
        }
    }
}
