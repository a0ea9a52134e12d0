package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.node.Durability;
import org.tallystick.node.Member;
import org.tallystick.node.Threading;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** {@code tally cluster upgrade} on three nodes that began with version 1 of the rules. */
final class ClusterUpgradeCommandTest implements ConnectionListener, SessionListener {
    @TempDir
    private Path dir;

    private final List<RejectReason> answers = new ArrayList<>();
    private LocalCluster cluster;
    private ClusterAccess access;
    private ExchangeConnection connection;
    private ExchangeSession session;

    @AfterEach
    void close() {
        CloseHelper.closeAll(connection, access, cluster);
    }

    @Test
    @Timeout(180)
    @Tag("process")
    void shouldUpgradeOnceEveryMemberIsThere() {
        cluster = LocalCluster.prepare(LocalClusterConfig.builder(dir)
                .nodes(3)
                .durability(Durability.MEMORY)
                .threading(Threading.QUIET)
                .setting("heartbeatTimeout", "1s")
                .jvmFlag("-XX:TieredStopAtLevel=1")
                .build());
        cluster.startMissing();
        cluster.awaitReady(LocalCluster.TIMEOUT);
        String members = cluster.members().stream().map(Member::toString).collect(Collectors.joining(","));
        String key = "--key=" + dir.resolve(LocalCluster.DEVELOPMENT_KEY);
        int leader = cluster.awaitLeader(LocalCluster.TIMEOUT);
        int missing = (leader + 1) % 3;
        cluster.stop(missing);
        openMarket();
        assertEquals(RejectReason.UNSUPPORTED, enterStop());
        upgrade(ExitCodes.FAILED, "node " + missing + " does not take part", "--dir=" + dir);
        upgrade(ExitCodes.FAILED, "MEMBERS_NOT_READY", "--members=" + members, key, "--operator=BOSS", "--timeout=3");
        upgrade(ExitCodes.FAILED, "'nobody' is not an operator", "--members=" + members, key, "--operator=nobody");

        cluster.snapshot(LocalCluster.TIMEOUT);
        restart(missing);
        restart(leader);
        upgrade(ExitCodes.DONE, "version 7 of the rules from now on", "--dir=" + dir);
        upgrade(ExitCodes.DONE, "already", "--members=" + members, key);
        assertEquals(RejectReason.NONE, enterStop());

        cluster.snapshot(LocalCluster.TIMEOUT);
        restart((cluster.awaitLeader(LocalCluster.TIMEOUT) + 1) % 3);
        assertEquals(RejectReason.NONE, enterStop());
        await(() -> cluster.glance().nodes().stream()
                .allMatch(node ->
                        node.market().rulesVersion() == 7 && node.market().orders() == 2));
        cluster.close();
        assertEquals(
                List.of(),
                RecordsComparison.compare(
                                cluster.nodes().stream().map(LocalNode::folder).toList())
                        .doubts());
    }

    @Test
    void shouldRefuseWrongUsage() {
        upgrade(ExitCodes.WRONG_USAGE, "--members", "--timeout=1");
        upgrade(ExitCodes.WRONG_USAGE, "is not host:port", "--members=localhost");
        upgrade(ExitCodes.WRONG_USAGE, "no participant can have this name", "--dir=" + dir, "--operator=a b");
    }

    private void openMarket() {
        access = ClusterAccess.quiet(cluster);
        connection = access.connect("BOSS", this);
        await(() -> connection.sendGenesis(
                        GenesisParameters.of(1, ClockMode.LOG, "BOSS").rulesVersion(1))
                > 0);
        session = connection.openSession(SessionConfig.of("BOSS", "desk"), this);
        await(() -> session.defineAccount(1, 1, "") > 0);
        await(() -> session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1000) > 0);
        await(() -> session.tradingPhase(1, TradingPhase.CONTINUOUS) > 0);
    }

    private RejectReason enterStop() {
        await(() -> session.order(1).sell(10).stop(9_50).send() > 0);
        await(() -> !answers.isEmpty());
        return answers.remove(0);
    }

    private void restart(int id) {
        cluster.restart(id);
        cluster.awaitReady(LocalCluster.TIMEOUT);
    }

    private void await(BooleanSupplier condition) {
        IdleStrategy idle = access.idleStrategy();
        Polling.await(condition, () -> idle.idle(connection.poll()));
    }

    private static void upgrade(int exitCode, String says, String... arguments) {
        StringWriter said = new StringWriter();
        PrintWriter both = new PrintWriter(said, true);
        int ended = Tally.COMMANDS
                .build(ClusterUpgradeCommand.class, "tally cluster upgrade")
                .setOut(both)
                .setErr(both)
                .execute(arguments);
        assertEquals(exitCode, ended, said::toString);
        assertTrue(said.toString().contains(says), said::toString);
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        answers.add(report.rejectReason());
    }
}
