package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.purge.PurgeConsent;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.TestPorts;
import org.tallystick.node.metrics.PageServer;
import org.tallystick.node.storage.CopyNote;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.Polling;

/** The life of a record on three nodes that require keys: sealed, backed up, purged, reseeded, lost and restored. */
@Timeout(600)
@Tag("process")
final class RestoreAndPurgeTest implements SessionListener {
    /** Their events fill more than one file. */
    private static final int ORDERS = 30_000;

    @TempDir
    private Path dir;

    private LocalCluster cluster;
    private long nextId = 1;

    @AfterEach
    void close() {
        CloseHelper.close(cluster);
    }

    @Test
    void shouldPurgeReseedAndRestore() throws IOException {
        done("cluster start --dir @/c --require-keys --durability memory --set heartbeatTimeout=3s"
                + " --set segmentLength=128k --set logTermLength=128k");
        cluster = LocalCluster.open(dir.resolve("c"));
        trade(ORDERS);
        done("seal run --cluster @/c");
        done("backup create --cluster @/c --to @/b");
        says("cluster purge --dir @/c --backup @/b", "nothing to purge", "fewer than two snapshots");
        done("cluster snapshot --dir @/c");
        done("cluster snapshot --dir @/c");
        done("keys new @/auditor.key --participant BENCH");
        done("keys register @/auditor.key --cluster @/c --as BENCH --roles view");
        purge();
        reseed();
        restore();
    }

    private void purge() throws IOException {
        String purge = "cluster purge --dir @/c --backup @/b";
        fails(purge + " --key @/auditor.key", "an operator's key with the roles admin and view");
        says(purge + " --dry-run", "would remove", "the end of the backup", "the oldest snapshot of a feed process");
        says(purge + " --keep 1G", "nothing to purge", "keeping 1G");
        Path data = Backup.open(dir.resolve("b")).log().segment(0);
        flip(data);
        fails(purge, data.getFileName().toString());
        flip(data);
        assertEquals(0, node(0).log().startPosition());
        refuseTooMuch();
        keepWhatAnotherBackupLacks(purge);
        // A feed process saves its state when it stops.
        cluster.feed().stop();
        try (PageServer other = otherBackup(PurgeConsent.of(Backup.open(dir.resolve("b")))::text)) {
            says(
                    purge + " --other-backup 127.0.0.1:" + other.port(),
                    "removed",
                    "no feed process offers them a snapshot");
        }
        assertTrue(node(0).log().startPosition() > node(0).log().segmentLength());
        assertEquals(0, node(0).events().startPosition());
        done("cluster start --dir @/c");
        says("backup create --cluster @/c --to @/b --retention 1M", "purged");
        assertTrue(node(2).events().startPosition() > 0);
        done("log dump events --limit 1 --out @/first.txt --dir @/c/node-0");
        assertTrue(Files.readString(dir.resolve("first.txt")).contains(" BENCH1 "));
        fails("log export --dir @/c/node-0 --to duckdb:@/store.duckdb", "has purged those before");
        fails("backup create --cluster @/c --to @/late --retention 1M", "has purged its oldest record");
        done("backup create --cluster @/c --to @/late --new");
        done("backup create --cluster @/c --to @/late");
    }

    private void keepWhatAnotherBackupLacks(String purge) throws IOException {
        PurgeConsent all = PurgeConsent.of(Backup.open(dir.resolve("b")));
        AtomicReference<String> page = new AtomicReference<>("");
        String option;
        try (PageServer other = otherBackup(page::get)) {
            String address = "127.0.0.1:" + other.port();
            option = " --other-backup " + address;
            says(purge + option, "nothing to purge", address + ", which has not confirmed this record");
            page.set(new PurgeConsent(all.log(), all.events(), all.eventSeq(), all.runningHash() + 1).text());
            says(purge + option, "nothing to purge", address + ", which has not confirmed this record");
            assertEquals(0, node(0).log().startPosition());

            long file = node(0).log().segmentLength();
            page.set(new PurgeConsent(2 * file - 1, 0, all.eventSeq(), all.runningHash()).text());
            says(purge + option, "removed", "the backup at " + address);
        }
        fails(purge + option, "does not answer");
        fails("backup create --cluster @/c --to @/b --retention 1M" + option, "does not answer");
        for (int id = 0; id < cluster.nodes().size(); id++) {
            assertEquals(node(id).log().segmentLength(), node(id).log().startPosition());
            assertEquals(0, node(id).events().startPosition());
        }
    }

    private static PageServer otherBackup(Supplier<String> consent) throws IOException {
        return new PageServer(new InetSocketAddress("127.0.0.1", TestPorts.free()), "other-backup")
                .text(PurgeConsent.PAGE, consent)
                .start();
    }

    /** The node guards its snapshots itself, whatever an administrator asks. */
    private void refuseTooMuch() {
        ClientKey key = ClientKey.read(cluster.folder().resolve(LocalCluster.DEVELOPMENT_KEY));
        try (NodeArchive node =
                NodeArchive.connect(ArchiveAddress.of(cluster.members().get(0), key))) {
            long beyond = node.log().segmentEnd(node.snapshots().get(0).logPosition());
            String message = assertThrows(StorageException.class, () -> node.purge(node.log(), beyond))
                    .getMessage();
            assertTrue(message.contains("its last two snapshots"), message);
        }
    }

    private void reseed() throws IOException {
        int leader = cluster.awaitLeader(LocalCluster.TIMEOUT);
        int first = (leader + 1) % 3;
        int second = (leader + 2) % 3;
        cluster.stop(first);
        says("node reseed @/c/node-" + first + ".properties", "has a copy of 127.0.0.1:");
        done("cluster start --dir @/c");
        cluster.stop(second);
        says("cluster reseed --dir @/c --from @/b --node " + second, "has a copy of " + dir.resolve("b"));
        done("cluster start --dir @/c");
        Polling.await(
                "both may be elected",
                () -> cluster.nodes().stream().allMatch(node -> Reseed.mayBeSource(node.folder())));
        cluster.kill(leader);
        cluster.awaitLeader(LocalCluster.TIMEOUT);
        trade(100);
        done("backup create --cluster @/c --to @/b");
        says(
                "log verify --seal @/c/seal --dir @/b --dir @/c/node-0 --dir @/c/node-1 --dir @/c/node-2",
                "verdict: clean");
    }

    private void restore() throws IOException {
        long backedUp = Backup.open(dir.resolve("b")).mark().eventSeq();
        done("keys revoke @/auditor.key --cluster @/c --as BENCH");
        int survivor = cluster.awaitLeader(LocalCluster.TIMEOUT);
        cluster.close();
        String restore = "backup restore --from @/b --cluster @/c";
        fails(restore, "holds data, and a restore overwrites nothing");
        for (LocalNode node : cluster.nodes()) {
            Files.move(node.folder(), dir.resolve("old-" + node.id()));
        }
        String revoked = ClientKey.read(dir.resolve("auditor.key")).publicKey().hex();
        says(
                restore + " --keep 1M --later @/old-" + survivor,
                "up to event " + backedUp + " ",
                "tally keys revoke " + revoked);
        // As a restore leaves it that is killed just before its end.
        CopyNote.write(cluster.nodes().get(2).folder());
        done(restore + " --keep 1M");
        // Members that are restored together start without a comparison, as those of a released build do.
        cluster.nodes().forEach(node -> assertEquals(Optional.empty(), RestorePoint.Note.read(node.folder())));
        done("cluster start --dir @/c");
        done("cluster open --dir @/c --keep-orders --timeout 60");
        trade(0);
        String hash = RecordsComparison.compare(List.of(cluster.nodes()
                        .get(cluster.awaitLeader(LocalCluster.TIMEOUT))
                        .folder()))
                .nodes()
                .get(0)
                .marketHash();
        says("log replay --dir @/b", hash);
        trade(100);
        done("backup create --cluster @/c --to @/b");
        done("seal run --cluster @/c");

        says(
                "backup restore --from @/b --cluster @/early --nodes 1 --to-event 5000",
                "up to event 5000 ",
                "trades: ",
                "a new folder");
        says("log verify --dir @/early/node-0", "verdict: clean");
        fails("backup create --cluster @/early --to @/b", "--follow-restores");
    }

    @Test
    void shouldWriteNothingForWhatIsNoBackup() {
        fails("backup restore --from @ --cluster @/c", "is not a backup");
        assertFalse(Files.exists(dir.resolve("c")));
        assertEquals(
                ExitCodes.WRONG_USAGE, run("backup restore --from @ --cluster @/c --keep 30m", new StringWriter()));
    }

    private void trade(int orders) throws IOException {
        try (MarketClient client = new MarketClient(ClusterAccess.quiet(cluster))) {
            if (nextId == 1) {
                client.open("first", 1, this);
            } else {
                client.attach("from-" + nextId, this);
            }
            for (int i = 0; i < orders; i++) {
                long id = nextId + i;
                Side side = id % 3 == 0 ? Side.SELL : Side.BUY;
                client.send(() -> client.session()
                        .newOrder(MarketClient.ACCOUNT, id, 1, side, OrdType.LIMIT, TimeInForce.GTC, 100, 1, 0));
            }
            nextId += orders + 1;
            client.send(client.session()::hash);
            client.awaitAnswers();
        }
        // The nodes record the events a moment after the response.
        int leader = cluster.awaitLeader(LocalCluster.TIMEOUT);
        long committed = cluster.glance().nodes().get(leader).commitPosition();
        Polling.await(
                "the leader notes its record",
                () -> node(leader).mark() != null && node(leader).mark().logPosition() >= committed);
    }

    private static void flip(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    private NodeFolder node(int id) {
        return NodeFolder.open(cluster.nodes().get(id).folder());
    }

    private void done(String line) {
        says(line);
    }

    private void says(String line, String... parts) {
        expect(ExitCodes.DONE, line, parts);
    }

    private void fails(String line, String part) {
        expect(ExitCodes.FAILED, line, part);
    }

    private void expect(int exitCode, String line, String... parts) {
        StringWriter said = new StringWriter();
        assertEquals(exitCode, run(line, said), () -> line + ": " + said);
        Stream.of(parts)
                .forEach(part -> assertTrue(
                        said.toString().contains(part), () -> line + " does not say '" + part + "': " + said));
    }

    private int run(String line, StringWriter said) {
        List<String> words =
                new ArrayList<>(List.of(line.replace("@", dir.toString()).split(" ")));
        PrintWriter both = new PrintWriter(said, true);
        return Tally.COMMANDS.take(words).setOut(both).setErr(both).execute(words.toArray(String[]::new));
    }
}
