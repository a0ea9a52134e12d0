package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupBranch;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.local.DetachedJvm;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalShards;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.testing.Polling;
import org.tallystick.venue.PartKey;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.VenueFile;

/** The procedure of {@code docs/operating/takeover.md}, with an old site that returns. */
@Tag("process")
@Timeout(900)
final class VenueTakeoverTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String WITHDRAW = "money withdraw USD ALICE 1000";
    private static final String OLD = "old";
    private static final String NEW = "new";

    @TempDir
    private Path dir;

    private int ports;

    @AfterEach
    void killAll() throws IOException {
        kill(OLD);
        kill(NEW);
        kill("drill");
    }

    @Test
    void shouldStartClosedAndFenceThroughTheBackup() throws Exception {
        open();
        String revoked = tally("venue customer EVE --dir @/old").done().strip();
        ask(OLD, "order sell 5 ABC at 10 gtc --as EVE").done();
        backUpAndStopTheBackup();
        ask(OLD, WITHDRAW).done();
        String revocation = "gateway token revoke "
                + ask(OLD, "gateway token list --json").done().replaceAll("(?s).*?\"([0-9a-f]{12})\".*", "$1");
        tally(revocation + " --cluster @/old").done();
        kill(OLD);

        String takeover = restore(NEW, "b") + " --take-over --set http=" + (ports + 190);
        killWhenMarked(takeover);
        tally(restore(NEW, "b")).fails(1, "a takeover was begun");
        tally(takeover).says("starts closed", "no answer", "tally venue open");
        assertEquals(1, TakeoverMark.readAll(dir.resolve("b"), Assertions::fail).size());

        // As systemd would: the node alone, while the new site is not yet there to call it.
        tally("cluster start --dir @/old").fails(0, "retired");
        assertRejected(OLD, "money deposit USD ALICE 1", "SITE_RETIRED");
        assertRejected(OLD, "order buy 1 ABC at 10 --as ALICE", "SITE_RETIRED");
        tally("venue up --dir @/old").fails(1, "retired");
        assertTrue(tally("venue status --dir @/old").out().contains("The venue is retired"));
        tally("venue open --dir @/old").fails(1, "SITE_RETIRED");
        tally("backup create --cluster @/old --to @/b").fails(1, "retired");
        ask(OLD, "book ABC --once").says("10.00");
        tally("venue down --dir @/old").done();
        tally("backup create --dir @/old/node-0 --to @/b").fails(1, "retired");
        tally("backup create --dir @/old/node-0 --to @/kept").done();
        tally("backup restore --from @/kept --cluster @/copy").done();
        tally("log dump commands --dir @/copy/node-0 --out @/copy.txt").done();
        assertTrue(Files.readString(dir.resolve("copy.txt")).strip().endsWith("RESTORE"), "it stays retired");

        tally("venue up --dir @/new").says("closed after a restore");
        assertTrue(tally("venue status --json --dir @/new").out().contains("\"siteState\":\"closed\""));
        assertTrue(buyOverHttp(revoked).body().contains("SITE_CLOSED"));
        assertRejected(NEW, WITHDRAW, "SITE_CLOSED");
        ask(NEW, WITHDRAW + " --repeat").done();
        tally(revocation + " --cluster @/new").done();
        tally("venue open --dir @/new").says("1 restored order cancelled");
        assertEquals(401, buyOverHttp(revoked).statusCode());
        assertRejected(NEW, WITHDRAW, "INSUFFICIENT_FUNDS");
        assertFalse(ask(NEW, "order buy 1 ABC at 10 --as ALICE").done().contains("traded"));
        tally("venue open --dir @/new").says("open already");
        tally("venue down --dir @/new").done();
        tally("log verify --dir @/new/backup").says("verdict: clean");
        tally("log verify --dir @/old/node-0").says("verdict: clean");
    }

    @Test
    void shouldRetireByCallAndNeverByADrillOrAFalseMark() throws Exception {
        open();
        backUpAndStopTheBackup();
        BackupBranch.copy(Backup.open(dir.resolve("b")), dir.resolve("offsite"));
        tally(restore(NEW, "offsite") + " --take-over").fails(1, "has a leader", "--drill");
        assertFalse(Files.exists(dir.resolve(NEW)));
        tally(restore("plain", "b")).fails(0, "--take-over");
        tally(restore("drill", "b") + " --drill --set backup=off").done();
        tally("venue up --dir @/drill").says("closed");
        tally("venue open --dir @/drill --keep-orders").says("kept");
        kill("drill");
        showFalseMarks();
        ask(OLD, "money deposit USD ALICE 1").done();
        kill(OLD);

        String takeover = restore(NEW, "offsite") + " --take-over --set backup=off";
        tally(takeover.replace(" --keys @/old/keys", "")).fails(0, "CANNOT BE FENCED");
        tally(takeover).done();
        tally("venue up --dir @/new").done();
        tally("venue open --dir @/new").done();
        ask(NEW, WITHDRAW).done();
        tally("cluster start --dir @/old");
        assertTrue(Waiting.until(
                PATIENCE, () -> tally("cluster logs --dir @/new").done().contains("it is retired")));
        assertRejected(OLD, WITHDRAW, "SITE_RETIRED");

        killAll();
        IoUtil.delete(dir.resolve("old/node-0").resolve(TakeoverMark.FOLDER).toFile(), false);
        tally("venue up --dir @/old").fails(1, "retired", "is ignored");
        assertRejected(OLD, WITHDRAW, "SITE_RETIRED");
    }

    @Test
    void shouldGiveMembersThatRestoreSeparatelyOneMarkAndNoAddressOfTheOldSite() throws IOException {
        ports = LocalShards.freePorts(dir, VenueFile.PORTS_PER_SHARD);
        tally("cluster start --dir @/c --no-feed").done();
        try {
            ask("c", "participant add ALICE").done();
        } finally {
            tally("cluster stop --dir @/c").done();
        }
        tally("backup create --cluster @/c --to @/b").done();
        String survivor = LocalCluster.open(dir.resolve("c")).members().get(2).toString();
        restoreMember(0, survivor).fails(1, survivor, "other ports");

        for (int id : List.of(0, 1, 1, 2)) {
            restoreMember(id, "127.0.0.1:" + (ports + 90)).says("starts closed");
        }
        assertEquals(1, TakeoverMark.readAll(dir.resolve("b"), Assertions::fail).size());
        tally("log verify --dir @/m0 --dir @/m1 --dir @/m2").says("verdict: clean");
    }

    private Typed restoreMember(int id, String third) throws IOException {
        Files.write(
                dir.resolve("member.properties"),
                List.of(
                        Files.readString(dir.resolve("c/node-" + id + ".properties"))
                                .replaceAll("(?m)^(folder|nodeKey|members)=.*", ""),
                        "folder=" + dir.resolve("m" + id),
                        "nodeKey=" + dir.resolve("c/nodes.key"),
                        "members=127.0.0.1:" + (ports + 70) + ",127.0.0.1:" + (ports + 80) + "," + third));
        return tally("backup restore --take-over --from @/b --node @/member.properties");
    }

    private void showFalseMarks() throws IOException {
        long cluster = Backup.open(dir.resolve("b")).clusterId();
        List<SigningKey> own = List.of(SigningKey.read(dir.resolve("old/nodes.key")));
        TakeoverMark unsigned = new TakeoverMark(cluster, 5, 1, 1, List.of(), List.of(), Map.of());
        for (TakeoverMark mark : List.of(
                unsigned,
                unsigned.signedWith(List.of(SigningKey.read(PartKey.BACKUP.file(dir.resolve(OLD))))),
                TakeoverMark.parse(unsigned.signedWith(own).line().replace(" id=5", " id=6")),
                new TakeoverMark(cluster + 1, 5, 1, 1, List.of(), List.of(), Map.of()).signedWith(own))) {
            assertTrue(
                    RemoteCluster.present(new Member("127.0.0.1", ports), mark)
                            .orElseThrow()
                            .isInvalid(),
                    mark::line);
            String named = mark.write(dir.resolve("b")).getFileName() + " is ignored";
            assertTrue(Waiting.until(
                    PATIENCE, () -> tally("cluster logs --dir @/old").done().contains(named)));
        }
    }

    private void open() {
        ports = LocalShards.freePorts(dir, 2 * VenueFile.PORTS_PER_SHARD);
        tally(
                        "venue init --dir @/old --set backup=@/b --set feeds=0 --set http=off --set fix=off --set binary=off --set seal=off --set export=off --set ports="
                                + ports)
                .done();
        tally("venue up --dir @/old").done();
        ask(OLD, "participant add ALICE").done();
        ask(OLD, "money asset USD 2").done();
        ask(OLD, "money deposit USD ALICE 1000").done();
    }

    private void backUpAndStopTheBackup() {
        tally("venue down --dir @/old").says("is complete");
        tally("cluster start --dir @/old").done();
    }

    private String restore(String name, String backup) {
        return "venue restore --keys @/old/keys --from @/" + backup + " --dir @/" + name + " --set ports="
                + (ports + VenueFile.PORTS_PER_SHARD);
    }

    private void killWhenMarked(String line) throws IOException, InterruptedException {
        Process process = new DetachedJvm(dir, dir.resolve("restore.log"))
                .start(
                        Tally.class.getName(),
                        "512m",
                        List.of(),
                        List.of(line.replace("@", dir.toString()).split(" ")),
                        Map.of());
        Waiting.until(
                PATIENCE,
                () -> !process.isAlive() || Files.exists(dir.resolve("b").resolve(TakeoverMark.FOLDER)));
        process.destroyForcibly().waitFor();
    }

    private HttpResponse<String> buyOverHttp(String token) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(
                                        "http://127.0.0.1:" + (ports + 190) + "/api/v1/assets/ABC/orders/makeOrder"))
                                .header("Authorization", "Bearer " + token)
                                .POST(HttpRequest.BodyPublishers.ofString(
                                        "{\"side\":\"buy\",\"type\":\"limit\",\"qty\":1,\"limit\":\"9\"}"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private void kill(String name) throws IOException {
        if (Files.exists(dir.resolve(name))) {
            List<PartProcess> all = PartProcess.all(dir.resolve(name).toRealPath());
            all.forEach(part -> part.handle().destroyForcibly());
            Polling.await(() -> all.stream().noneMatch(part -> part.handle().isAlive()));
            SharedMemory.removeOrphans();
        }
    }

    private void assertRejected(String name, String line, String reason) {
        Typed answer = ask(name, line + " --json");
        assertEquals(1, answer.exitCode(), answer::toString);
        assertTrue(answer.out().contains(reason), answer::toString);
    }

    private Typed ask(String name, String line) {
        return tally(line + " --timeout 60 --cluster @/" + name);
    }

    private Typed tally(String line) {
        return Typed.alone(line.replace("@", dir.toString()));
    }
}
