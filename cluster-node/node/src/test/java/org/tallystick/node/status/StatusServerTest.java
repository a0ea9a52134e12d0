package org.tallystick.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.Gate;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.throttle.MessageRates;

/** Member 1 of three, which requires keys and waits before its start. It asks the system for the size of its folder. */
@Timeout(60)
@Tag("process")
final class StatusServerTest {
    private static final String REASON = "waits for a reseed";

    @TempDir
    private Path folder;

    private final SigningKey admin = SigningKey.generate();
    private final Member self = new Member("127.0.0.1", TestPorts.next());
    private final List<Member> members =
            List.of(new Member(self.host(), self.basePort() + 10), self, new Member(self.host(), self.basePort() + 20));
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeEach
    void start() {
        opened.add(launch());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened);
    }

    @Test
    void shouldPlaceAMemberByItsOwnId() {
        List<NodeStatus> nodes =
                new RemoteCluster(List.of(self), admin).status().nodes();

        assertEquals(
                List.of(NodeStatus.State.UNREACHABLE, NodeStatus.State.WAITING, NodeStatus.State.UNREACHABLE),
                nodes.stream().map(NodeStatus::state).toList());
        assertEquals(REASON, nodes.get(1).warning());
        assertThrows(IllegalStateException.class, new RemoteCluster(List.of(self, self), admin)::status);
    }

    @Test
    void shouldTellOnlyItsStateWithoutAProvenKey() throws IOException {
        String told = "member=1 members=3 state=WAITING refusal=";

        assertEquals(told + "KEY_REQUIRED ", ask(greeting -> "status"));
        assertEquals(
                told + "UNKNOWN_KEY ",
                ask(greeting -> StatusRequest.of("status", greeting, SigningKey.generate())
                        .line()));
        assertEquals(
                told + "BAD_SIGNATURE ",
                ask(greeting ->
                        StatusRequest.of("status", "an earlier one", admin).line()));
        assertEquals(
                told + "BAD_SIGNATURE ",
                ask(greeting ->
                        StatusRequest.of("status", greeting, admin).line().replace("status", "snapshot")));
    }

    @Test
    void shouldShowWithoutAKeyThatItHasNoLeader() throws IOException {
        assertEquals("member=1 members=3 state=WAITING ", ask(greeting -> "state"));
        assertTrue(new LeaderProbe(List.of(self), site -> {}).isLeaderMissing());
        assertFalse(
                new LeaderProbe(List.of(members.get(0)), site -> {}).isLeaderMissing(), "it may be behind a firewall");
    }

    @Test
    void shouldCloseWhatIsNoRequest() throws IOException {
        assertEquals("", ask(greeting -> "GET / HTTP/1.1"));
        assertEquals("", ask(greeting -> "x".repeat(StatusRequest.MAX_LENGTH - 1)));
        assertTrue(ask(greeting -> StatusRequest.of("status", greeting, admin).line())
                .contains(REASON));
    }

    @Test
    void shouldAnswerBesideIdleConnections() throws IOException {
        BufferedReader oldest = reader(connect());
        oldest.readLine();
        for (int i = 0; i < StatusServer.MAX_CONNECTIONS; i++) {
            reader(connect()).readLine();
        }

        assertNull(oldest.readLine());
        assertTrue(ask(greeting -> StatusRequest.of("status", greeting, admin).line())
                .contains(REASON));
    }

    @Test
    void shouldOnlyWarnOfATakenPortAndFreeItsOwn() {
        assertNull(launch());
        assertTrue(warnings.get(0).contains("cannot be bound"), warnings::toString);

        CloseHelper.closeAll(opened);
        opened.add(launch());

        assertEquals(
                NodeStatus.State.WAITING,
                new RemoteCluster(members, admin).status().nodes().get(1).state());
    }

    private StatusServer launch() {
        NodeConfig config = NodeConfig.builder(folder)
                .member(1, members)
                .access(new AccessConfig(true, List.of(admin.publicKey()), SigningKey.generate(), MessageRates.DEFAULT))
                .build();
        Gate gate = new Gate(config.access(), self, warnings::add);
        return StatusServer.launch(new OwnStatus(config, gate, null, () -> REASON), null, warnings::add);
    }

    private String ask(UnaryOperator<String> request) throws IOException {
        try (Socket socket = connect();
                BufferedReader in = reader(socket)) {
            socket.getOutputStream().write((request.apply(in.readLine()) + "\n").getBytes(StandardCharsets.US_ASCII));
            return in.lines().collect(Collectors.joining(" "));
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(self.host(), self.basePort());
        opened.add(socket);
        return socket;
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }
}
