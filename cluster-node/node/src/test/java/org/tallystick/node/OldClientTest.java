package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.Gate;

/** A node serves no client that states a schema version before that of release 0.5.0, or none. */
final class OldClientTest {
    @TempDir
    private Path folder;

    @Test
    void shouldTellAClientOverTheNetworkToUpdate() {
        List<Member> members = Member.parse(PeerArchive.freeEndpoint());
        try (RunningNode node = new RunningNode(config().member(0, members).build()).start()) {
            assertServesOnlyNewClients(node, Member.ingressEndpoints(members), "aeron:udp?endpoint=localhost:0");
        }
    }

    @Test
    void shouldTellAClientOverSharedMemoryToUpdate() {
        try (RunningNode node = new RunningNode(config().build()).start()) {
            assertServesOnlyNewClients(node, null, "aeron:ipc");
        }
    }

    private NodeConfig.Builder config() {
        return NodeConfig.builder(folder).durability(Durability.MEMORY);
    }

    private static void assertServesOnlyNewClients(RunningNode node, String endpoints, String channel) {
        for (String old : List.of(channel, StatedSchema.addTo(channel, 3))) {
            ClusterException rejection = assertThrows(ClusterException.class, () -> connect(node, endpoints, old));
            assertTrue(rejection.getMessage().contains(StatedSchema.TOO_OLD), rejection::getMessage);
        }
        connect(node, endpoints, StatedSchema.addTo(channel, 4));
        connect(node, endpoints, StatedSchema.addTo(channel, 99));
    }

    private static void connect(RunningNode node, String endpoints, String egress) {
        AeronCluster.connect(new AeronCluster.Context()
                        .aeronDirectoryName(node.node.aeronFolder())
                        .ingressChannel(endpoints == null ? "aeron:ipc" : "aeron:udp")
                        .ingressEndpoints(endpoints)
                        .egressChannel(egress))
                .close();
    }

    @Test
    void shouldCloseAnOldClientThatAnEarlierLeaderAdmitted() {
        List<ClientSession> sessions = List.of(
                session(1, "FIRM", StatedSchema.addTo("aeron:ipc", 3)),
                session(2, "FIRM", StatedSchema.addTo("aeron:ipc")),
                session(3, "tallystick-node-0", "aeron:ipc"),
                session(4, "FIRM", "aeron:ipc"));
        List<Object> closed = new ArrayList<>();
        Gate gate = new Gate(AccessConfig.DEFAULT, null, warning -> {});

        gate.sweepSoon();
        gate.sweep(fake(Cluster.class, (method, arguments) -> switch (method) {
            case "role" -> Cluster.Role.LEADER;
            case "clientSessions" -> sessions;
            default -> closed.add(arguments[0]);
        }));

        assertEquals(List.of(1L, 4L), closed);
    }

    private static ClientSession session(long id, String name, String channel) {
        Map<String, Object> answers = Map.of(
                "id", id, "encodedPrincipal", name.getBytes(StandardCharsets.US_ASCII), "responseChannel", channel);
        return fake(ClientSession.class, (method, arguments) -> answers.get(method));
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                Thread.currentThread().getContextClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }
}
