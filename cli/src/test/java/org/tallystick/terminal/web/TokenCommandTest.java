package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;

/** {@code tally gateway token} with a folder alone, with a cluster, and over shards. */
class TokenCommandTest {
    private final List<LocalCluster> clusters = new ArrayList<>();

    @TempDir
    private Path dir;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(clusters);
    }

    /** Runs a line, in which {@code ~} is the folder, and returns its standard output. */
    private String token(int exitCode, String says, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] words = ("gateway token " + line).replace("~", dir.toString()).split(" ");
        int code = Typed.execute(out, err, words);
        String text = out.toString() + err;
        assertEquals(exitCode, code, text);
        assertTrue(text.contains(says), text);
        return out.toString().strip();
    }

    private static LocalClusterConfig config(Path folder) {
        return LocalClusterConfig.builder(folder)
                .nodes(1)
                .durability(Durability.MEMORY)
                .build();
    }

    @Test
    void shouldWorkOnTheFolderOfAStoppedCluster() {
        token(2, "Which cluster?", "list");
        token(1, "no cluster was started here", "list --cluster ~");
        LocalCluster.prepare(config(dir));
        String id = TokenStore.idOf(token(0, "only in", "new ALICE --label Büro --cluster ~"));
        token(0, "Büro", "list --cluster ~");
        token(0, id, "list --data ~/gateway");
        token(2, "To which exchange?", "sync --data ~/gateway");
        token(1, "is stopped", "sync --cluster ~");
        token(0, "is revoked", "revoke " + id + " --cluster ~");
        token(1, "there is no token", "revoke " + id + " --data ~/gateway");
        token(1, "there is no token", "revoke ../cookie.secret --data ~/gateway");
        assertEquals("[]", token(0, "", "list --data ~/gateway --json"));
    }

    @Test
    @Tag("process")
    @Timeout(400)
    void shouldReachAllShardsAndSayWhichHasMissedIt() {
        clusters.addAll(LocalShards.prepare(dir, 2, TokenCommandTest::config));
        clusters.forEach(LocalCluster::startMissing);
        clusters.forEach(cluster -> cluster.awaitReady(LocalCluster.TIMEOUT));
        try (RemoteShards shards = RemoteShards.open(ShardFile.in(dir).orElseThrow(), way -> way)) {
            shards.all()
                    .forEach(shard -> MarketSetup.on(shard.exchange())
                            .participant("ALICE")
                            .close());
        }
        String all = " --shard-file ~/shards.properties";
        String second = " --members " + clusters.get(1).members().get(0) + " --key ~/shard-1/development.key";
        token(1, "UNKNOWN_PARTICIPANT", "create BOB" + all);
        String id = TokenStore.idOf(token(0, "", "new ALICE" + all));
        token(0, id, "list" + second);

        String single = TokenStore.idOf(token(0, "", "new ALICE" + second));
        String old = TokenStore.idOf(token(0, "", "new ALICE --data ~/old"));
        token(0, single + " of ALICE is not registered everywhere", "list" + all);
        StringWriter check = new StringWriter();
        Tally.commandLine()
                .setOut(new PrintWriter(check, true))
                .execute("shards", "check", "--cluster", dir.toString());
        assertTrue(check.toString().contains("token " + single + ": missing on shard 0"), check::toString);
        token(0, "Changes: 3.", "sync --data ~/old" + all);
        token(0, "on other folders", "revoke " + old + " --data ~/old");
        token(0, "Changes: 2.", "sync --data ~/old" + all);

        clusters.get(1).kill(0);
        assertEquals("", token(1, "no token was made: shard 1: no leader", "new ALICE --timeout 4" + all));
        token(1, "NOT revoked everywhere: shard 1", "revoke " + id + " --timeout 4" + all);
        assertFalse(
                token(1, "may be incomplete: shard 1", "list --timeout 4" + all).contains(id));
        clusters.get(1).startMissing();
        clusters.get(1).awaitReady(LocalCluster.TIMEOUT);
        token(0, id + " of ALICE is not revoked everywhere", "list" + all);
        token(0, "is revoked", "revoke " + id + all);
        token(0, "is revoked", "revoke " + id + all);
        assertEquals(2, token(0, single, "list" + second).lines().count());

        // The first shard knows nothing against this file of a closed participant.
        String ended = TokenStore.idOf(token(0, "", "new ALICE --data ~/copy"));
        assertEquals(
                0,
                Tally.commandLine()
                        .execute(("participant close ALICE" + second)
                                .replace("~", dir.toString())
                                .split(" ")));
        assertFalse(token(0, "", "list --data ~/copy" + all).contains(ended));
        token(1, single + " of ALICE: it is older than a closure", "sync --data ~/copy" + all);
        token(0, "is revoked", "revoke " + single + all);
        token(0, "Changes: 0.", "sync --data ~/copy" + all);
        assertEquals("[]", token(0, "", "list --json --data ~/copy" + all));
    }
}
