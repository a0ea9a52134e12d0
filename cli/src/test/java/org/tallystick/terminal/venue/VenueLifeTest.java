package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.client.access.ClientKey;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalShards;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.TallyCommands;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;

/** A venue through crashes and edits. {@code scripts/check-venue.sh} runs the default one from the archive. */
@Tag("process")
@Timeout(550)
final class VenueLifeTest {
    @TempDir
    private Path dir;

    private int ports;

    @BeforeEach
    void findPorts() {
        ports = LocalShards.freePorts(dir, 3 * VenueFile.PORTS_PER_SHARD);
    }

    @AfterEach
    void stop() throws IOException {
        tally("venue down").done();
        assertEquals(List.of(), PartProcess.all(dir.toRealPath()));
    }

    private Typed tally(String command) {
        return Typed.alone(command + " --dir " + dir);
    }

    private void write(String... lines) throws IOException {
        Files.writeString(dir.resolve("venue.conf"), String.join("\n", lines) + "\nports = " + ports);
    }

    private JsonNode status(String part) {
        return TallyCommands.where(tally("venue status --json").json().path("parts"), "name", part)
                .get(0);
    }

    private void kill(String part) {
        ProcessHandle.of(status(part).path("pid").asLong()).orElseThrow().destroyForcibly();
        Polling.await(() -> status(part).path("pid").isNull());
    }

    @Test
    void shouldStartOnceRepairACrashAndStopDespiteABrokenFile() throws IOException {
        write("nodes = 1", "feeds = 0", "backup = backup");
        tally("venue up").says("node-0 started", "backup started");
        JsonNode node = status("node-0").path("pid");
        assertEquals(1, tally("venue up").done().lines().count());
        assertEquals(
                "rw-------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(dir.resolve("keys/backup.key"))));
        assertTrue(LocalCluster.open(dir).areKeysRequired());

        String copied = Files.readString(dir.resolve("logs/backup.log"));
        assertTrue(copied.contains("node-0; read "), () -> "a node on this machine is read from its files: " + copied);
        kill("backup");
        tally("venue status").fails(1);
        assertTrue(status("backup").path("ageSeconds").isNumber());
        Files.delete(dir.resolve("keys/backup.key"));
        tally("venue up").says("revoked the key", "backup started");
        assertEquals(node, status("node-0").path("pid"));

        tally("venue customer ALICE").says("tally_");
        assertEquals("", tally("venue customer ALICE").done());
        tally("venue customer OPERATOR").fails(1, "not just a trader");

        write("nodes = 1", "feeds = 0", "backup = backup", "threading = quiet");
        tally("venue up").says("restarting node-0");
        assertEquals("quiet", SettingsNote.read(dir.resolve("node-0")).get("threading"));

        write("nodes = 3");
        tally("venue up").fails(2, "line 1: nodes", "tally cluster resize --nodes 3");
        write("nonsense");
        tally("venue status").fails(0, "line 1");
        tally("venue down").says("backup stopped\nnode-0 stopped\nbackup is complete");
        Files.writeString(
                dir.resolve("node-0.pid"), Long.toString(ProcessHandle.current().pid()));
        tally("venue status").fails(3);

        write("nodes = 1");
        Files.move(dir.resolve("node-0"), dir.resolve("lost"));
        tally("venue up").fails(1, "tally venue restore");
    }

    @Test
    void shouldContinueFromItsLastBackupAndRestartWithoutTheOperatorsKey() throws IOException {
        write("nodes = 1", "feeds = 0", "backup = backup", "seal = on", "instruments = ABC");
        tally("venue up").done();
        tally("venue customer ALICE").done();
        tally("participant close ALICE").done();
        tally("venue customer ALICE").says("tally_");
        tally("order buy 7 ABC at 10.05 gtc --as ALICE").done();
        tally("venue down").done();
        Files.move(dir.resolve("node-0"), dir.resolve("lost"));
        Typed.alone("backup restore --from " + dir.resolve("backup") + " --cluster " + dir)
                .says("tally venue open");
        tally("venue up").says("closed after a restore");
        tally("order buy 1 ABC at 10.05 --as ALICE").fails(1, "closed after a restore");
        tally("venue open --keep-orders").says("1 restored order kept");
        tally("order status 1 --as ALICE").says("10.05");

        String parts = "nodes = 1\nfeeds = 0\nbackup = backup\nseal = on";
        tally("money asset USD 2").done();
        write(parts, "instruments = ABC, XYZ");
        tally("venue up").fails(1, "XYZ: Nothing was added", "--uncleared", "instruments.options");
        write(parts, "instruments = ABC, XYZ", "instruments.options = --uncleared --collar off");
        tally("venue up").says("added the instrument XYZ");
        String status = tally("venue status")
                .says("tally instrument protect XYZ --collar 20")
                .out();
        assertFalse(status.contains("ABC"), status);

        kill("seal");
        ClientKey.generate().write(dir.resolve("stranger.key"));
        tally("venue up --key " + dir.resolve("stranger.key")).fails(1, "UNKNOWN_KEY");
        tally("venue status").done();
    }

    @Test
    void shouldStartNoNewBackupOrSealInPlaceOfOneThatIsMissing(@TempDir Path disk) throws IOException {
        String rest = "nodes = 1\nfeeds = 0\nnode.warmUp = off\nseal = on";
        Path backup = disk.resolve("backup");
        Path moved = disk.resolve("moved");
        write(rest, "backup = " + backup);
        tally("venue up").done();
        tally("venue down").done();
        Files.move(backup, moved);

        String create = "backup create --cluster " + dir + " --to " + backup;
        tally("venue up").fails(1, backup + " is missing", "Mount its disk", "backup create --new");
        Typed.alone(create + " --follow").fails(1, backup + " is missing");
        assertFalse(Files.exists(backup));
        assertEquals(List.of(), PartProcess.all(dir.toRealPath()));

        Files.move(dir.resolve("seal"), disk.resolve("seal"));
        String seal = "seal run --cluster " + dir;
        Typed.alone(seal).fails(1, "is missing", "--generation 1");
        Typed.alone(seal + " --backup " + moved).fails(1, "has lost its seal and its signing.key");
        write(rest, "backup = " + moved);
        tally("venue up").done();
        assertEquals(-1, Files.mismatch(disk.resolve("seal/public-key"), dir.resolve("seal/public-key")));
        Typed.alone(create + " --new").says("increment 1");
    }

    @Test
    void shouldFollowEditsAndShowTheLogOfAPartThatFails() throws IOException {
        write("nodes = 1", "seal = on", "seal.options = --generation 0");
        tally("venue up").fails(1, "seal has exited", "--generation 0: expected 1 or more");
        write("nodes = 3", "seal = on");
        tally("cluster resize --nodes 3").done();
        tally("venue up").says("feed-0 stopped", "feed-1 started", "seal started");
        write("nodes = 3", "feeds = 1", "node.maxMessageRate = 5000");
        tally("venue up")
                .says(
                        "restarting node-0",
                        "restarting node-1",
                        "restarting node-2",
                        "feed-1 stopped",
                        "seal stopped",
                        "of VENUE-SEAL, which no part uses");
        for (String part : List.of("node-0", "node-1", "node-2", "feed-0")) {
            kill(part);
        }
        CompletableFuture<Typed> other = CompletableFuture.supplyAsync(() -> tally("venue up"));
        String printed = tally("venue up").done() + other.join().done();
        assertEquals(
                4, printed.lines().filter(line -> line.endsWith(" started")).count(), printed);
    }

    @Test
    void shouldRelayMoneyAndAddAShard() throws IOException {
        write("nodes = 1", "shards = 2", "feeds = 0", "relay = on");
        tally("venue up").says("relay started");
        tally("venue customer ALICE").says("tally_");
        write("nodes = 1", "shards = 3", "feeds = 0", "relay = on");
        tally("venue up").says("shard-2-node-0 started", "relay stopped");
        assertEquals("", tally("venue customer ALICE").done());
        tally("shards check").done();
        tally("money asset USD 2").done();
        tally("money deposit USD ALICE 100 --shard 0").done();
        tally("money send USD ALICE 37 --shard 0 --to-shard 2 --no-wait").done();
        Polling.await(
                () -> tally("account balances --as ALICE --shard 2").done().contains("37.00"));
    }

    @Test
    void shouldRestoreInPlaceToAnEarlierPointWithoutKeysAndPastDamage() throws IOException {
        write("nodes = 1", "feeds = 0", "backup = backup", "seal = on", "instruments = ABC");
        tally("venue up").done();
        tally("venue customer ALICE").done();
        tally("order buy 7 ABC at 10.05 gtc --as ALICE").done();
        Instant early = Instant.now();
        tally("order buy 8 ABC at 10.06 gtc --as ALICE").done();
        String restore = "venue restore --from " + dir.resolve("backup");
        tally(restore).fails(1, "holds data");

        loseAllBut("backup", "keys");
        byte[] sealKey = Files.readAllBytes(dir.resolve("keys/seal/signing.key"));
        tally(restore + " --set durability=memory").fails(1, "durability is memory, and was disk");
        tally(restore + " --to-time " + early).says("new orders: 1", "superseded");
        tally(restore + " --to-time " + early).done();
        tally("venue up").done();
        assertArrayEquals(sealKey, Files.readAllBytes(dir.resolve("seal/signing.key")));

        loseAllBut("backup");
        tally(restore).says("development.key is new");
        tally("venue up").says("registered keys/seal.key");

        loseAllBut("backup");
        Backup backup = Backup.open(dir.resolve("backup"));
        Files.delete(backup.log().segment(backup.committed() - 1));
        tally(restore).fails(1, "--last-complete");
        tally(restore + " --last-complete").says("before the damaged increment");
        tally("venue up").done();
        tally("order status 1 --as ALICE").says("10.05");
        tally("venue status").done();
        assertEquals(2, dir.resolve("backup/superseded").toFile().list().length);
    }

    @Test
    void shouldRestoreOneShardWhileTheOtherRuns() throws IOException {
        write("nodes = 1", "shards = 2", "feeds = 0", "backup = backup");
        tally("venue up").done();
        JsonNode other = status("shard-1-node-0").path("pid");
        kill("shard-0-node-0");
        IoUtil.delete(dir.resolve("shard-0").toFile(), false);
        tally("venue up").fails(1, "tally venue restore");

        tally("venue restore --from " + dir.resolve("backup")).says("shard 1 has its data", "tally shards reconcile");
        tally("venue up").done();
        tally("shards reconcile").done();
        tally("venue open").says("the market is open;", "open already");

        tally("venue customer ALICE").says("tally_");
        assertEquals(other, status("shard-1-node-0").path("pid"));
    }

    @Test
    void shouldRefuseABackupInAnObjectStoreAndStillRestoreAVenueThatHasOne() throws IOException {
        String rest = "nodes = 1\nfeeds = 0\nnode.warmUp = off";
        write("backup = s3://backups/prod", rest);
        tally("venue up").fails(2, "line 1: backup: expected a local path");
        assertArrayEquals(new String[] {"venue.conf"}, dir.toFile().list());

        // This is how a release that accepted the URL has left its venue.
        Path local = Files.createDirectories(dir.resolve("s3:/backups/prod"));
        write("backup = ./s3:/backups/prod", rest);
        tally("venue up").done();
        write("backup = s3://backups/prod", rest);
        Files.copy(dir.resolve("venue.conf"), dir.resolve(Venue.APPLIED), StandardCopyOption.REPLACE_EXISTING);
        tally("venue up").fails(2, "The data so far is in " + local.toRealPath());
        assertEquals("up", status("backup").path("state").asText());
        loseAllBut("s3:", "keys");

        String restore = "venue restore --from " + local;
        tally(restore + " --set backup=gs://other").fails(2, "line 1: backup: expected a local path");
        tally(restore).says("first: correct", "line 1: backup");
    }

    private void loseAllBut(String... kept) {
        tally("venue down").done();
        Stream.of(dir.toFile().listFiles())
                .filter(file -> !List.of(kept).contains(file.getName()))
                .forEach(file -> IoUtil.delete(file, false));
    }
}
