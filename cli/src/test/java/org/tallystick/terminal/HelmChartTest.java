package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.status.CapacityLimit;
import org.tallystick.testing.MonitoringFiles;
import picocli.CommandLine;

/** The chart and the Compose file use only the options and settings that there are. */
final class HelmChartTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final Path CHART = ROOT.resolve("scripts/kubernetes/tallystick");
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    @Tag("slow")
    void shouldRenderCommandsThatAreUnderstood() throws IOException {
        Path rendered = ROOT.resolve("target/kubernetes/commands.jsonl");
        assumeTrue(Files.exists(rendered), "run scripts/lint-kubernetes.sh first");
        List<String> commands = Files.readAllLines(rendered);
        CommandLine tally = Tally.commandLine();

        assertTrue(commands.size() > 20, () -> "found only " + commands.size());
        for (String command : commands) {
            String[] words = JSON.readValue(command, String[].class);
            assertDoesNotThrow(() -> tally.parseArgs(words), command);
        }
    }

    @Test
    void shouldSetOrOfferEachSettingOfANode() throws IOException {
        Set<String> keys =
                MonitoringFiles.find("(?m)^(\\w+)=", Files.readString(CHART.resolve("templates/_helpers.tpl")));
        JSON.readTree(CHART.resolve("values.schema.json").toFile())
                .at("/properties/node/properties/settings/properties")
                .fieldNames()
                .forEachRemaining(keys::add);
        // It comes from the pod's label.
        keys.add("memberId");
        keys.removeAll(NodeSettings.RETIRED);

        List<String> known =
                Arrays.stream(NodeSettings.Key.values()).map(key -> key.text).toList();
        assertEquals(new TreeSet<>(known), keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    @Tag("process")
    void shouldLearnTheZoneFromAnApiAtEitherKindOfAddress(String host, @TempDir Path folder) throws Exception {
        InetAddress address = InetAddress.getByName(host);
        assumeTrue(NetworkInterface.getByInetAddress(address) != null, "this machine lacks " + host);
        ServerCertificate certificate = ServerCertificate.development(folder);
        Files.writeString(folder.resolve("ca.crt"), certificate.pem());
        Files.writeString(folder.resolve("token"), "token");
        Files.writeString(folder.resolve("given"), "memberId=0");
        int port = TestPorts.next();
        String url = MonitoringFiles.find("- (https://.*)", Files.readString(CHART.resolve("templates/zones.yaml")))
                .iterator()
                .next()
                .replace("$(KUBERNETES_SERVICE_HOST)", host)
                .replace("$(KUBERNETES_SERVICE_PORT)", Integer.toString(port))
                .replace("$(MACHINE)", "one");
        HttpsServer api = HttpsServer.create(new InetSocketAddress(address, port), 0);
        api.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
        api.createContext("/api/v1/nodes/one", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                JSON.writeValue(exchange.getResponseBody(), Map.of("topology.kubernetes.io/zone", "b"));
            }
        });
        api.start();
        try {
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            String source = CHART.resolve("files/LearnSite.java").toString();
            Process learner = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", source, url, ".", "given", "learnt")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(learner.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, learner.waitFor(), output);
        } finally {
            api.stop(0);
        }

        assertEquals(List.of("memberId=0", "site=b"), Files.readAllLines(folder.resolve("learnt")));
    }

    @Test
    void shouldOfferEachCapacityLimit() throws IOException {
        assertEquals(
                JSON.valueToTree(Arrays.stream(CapacityLimit.values())
                        .map(limit -> limit.field)
                        .toList()),
                JSON.readTree(CHART.resolve("values.schema.json").toFile())
                        .at("/properties/setup/properties/limits/propertyNames/enum"));
    }

    @Test
    void shouldHaveTheVersionOfTheBuild() throws IOException {
        String version = MonitoringFiles.find("(?m)^appVersion: (.*)", Files.readString(CHART.resolve("Chart.yaml")))
                .iterator()
                .next();

        assertEquals(
                Set.of(version),
                MonitoringFiles.find("(?m)^ {4}<version>([\\d.]+)", Files.readString(ROOT.resolve("pom.xml"))));
        String image = Files.readString(ROOT.resolve("Dockerfile"));
        assertEquals(Set.of(version), MonitoringFiles.find("(?m)^ARG VERSION=(.*)", image));
        assertEquals(
                Set.of("${VERSION}"), MonitoringFiles.find("tallystick-([^/.]+)", image), "one archive of several");
    }
}
