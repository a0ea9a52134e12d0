package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.shell.Typed;

/** Clusters of which only the backup is left. */
@Timeout(550)
@Tag("process")
final class RestoreAloneTest {
    private static final String NEW = " --nodes 1 --no-feed";

    @TempDir
    private Path dir;

    private final Set<String> started = new HashSet<>();

    @AfterEach
    void stop() {
        started.forEach(name -> tally("cluster stop --dir @/" + name));
    }

    @Test
    void shouldRequireKeysAndRepeatNoIdOrOriginAfterTwoRestores() throws IOException {
        start("c", NEW + " --set maxMessageRate=900");
        open("c");
        trade("c");
        Set<String> origins = new HashSet<>(Set.of(stopAndSeal()));
        Files.copy(dir.resolve("c/seal/checkpoint"), dir.resolve("kept"));
        tally("backup create --cluster @/c --to @/b").done();
        String key = Files.readString(dir.resolve("c/seal/public-key")).strip();
        tally("log verify --quick --dir @/b").says(key + " (the seal's own", "1 of 1 checkpoints match, events 1 to");
        tally("log verify --quick --dir @/b --public-key @/c/seal/public-key").says(key + " (yours)");
        tally("seal run --dir @/c/node-0 --seal @/again").done();
        tally("backup create --cluster @/c --seal @/again --to @/forged").done();
        Typed forged = tally("log verify --quick --dir @/forged --public-key @/c/seal/public-key");
        assertTrue(forged.fails(1).toString().contains("(seal-key-changed)"), forged::toString);
        String members = members("c");
        Set<Long> backedUp = ids();
        Set<Long> given = new HashSet<>();

        for (int restore = 0; restore < 2; restore++) {
            delete("c");
            tally("backup restore --from @/b --cluster @/c").says("every client needs a key", "tally cluster open");
            start("c", " --no-feed");
            assertEquals(
                    900, LocalCluster.open(dir.resolve("c")).access().rates().max());
            tally("order buy 1 ABC at 10 --as BOB --members " + members).fails(1, "KEY_REQUIRED");
            tally("order buy 1 ABC at 10 --as BOB --timeout 60 --cluster @/c").fails(1, "closed after a restore");
            tally("cluster open --timeout 60 --dir @/c").done();
            trade("c");
            assertTrue(origins.add(stopAndSeal()), origins::toString);
            Set<Long> ids = ids();
            ids.removeAll(backedUp);
            assertEquals(3, ids.size());
            ids.forEach(id -> assertTrue(given.add(id), () -> "given twice: " + id));
            tally("log verify --quick --dir @/b --checkpoint @/kept").says("1 of 1 checkpoints match");
        }
    }

    @Test
    void shouldTakeSettingsOverTheNetworkAndFollowRestores() throws IOException {
        start("c", NEW);
        open("c");
        String remote = "backup create --to @/b --key @/c/development.key --members " + members("c");
        tally(remote).done();
        tally("backup list --from @/b").says("every client needs a key");
        tally("cluster stop --dir @/c").done();
        start("c", " --no-feed --set maxMessageRate=900");
        trade("c");
        tally(remote).done();
        long early = Backup.open(dir.resolve("b")).manifest().eventSeq();
        trade("c");
        stopAndSeal();
        tally("backup restore --from @/b --cluster @/copy").says("nodes 1", "every client needs a key");
        assertEquals(
                900, LocalCluster.open(dir.resolve("copy")).access().rates().max());
        tally("backup create --cluster @/c --to @/b").done();

        for (int restore = 1; restore <= 2; restore++) {
            long end = Backup.open(dir.resolve("b")).manifest().eventSeq();
            Files.move(dir.resolve("c"), dir.resolve("old" + restore));
            tally("backup restore --from @/b --cluster @/c --keys @/old1 --to-event " + (early + 1))
                    .says("--follow-restores");
            assertEquals(-1, Files.mismatch(dir.resolve("old1/seal/signing.key"), dir.resolve("c/seal/signing.key")));
            start("c", " --no-feed");
            tally("cluster open --timeout 60 --dir @/c").done();
            trade("c");
            stopAndSeal();
            tally("backup create --cluster @/c --to @/b").fails(1, "--follow-restores");
            tally("backup create --cluster @/c --to @/b --follow-restores").fails(0, "after increment 2");
            tally("backup create --cluster @/old" + restore + " --to @/b --follow-restores")
                    .fails(1, "diverged");
            File newest =
                    Collections.max(List.of(dir.resolve("b/superseded").toFile().listFiles()));
            tally("backup verify --from " + newest).says(" to " + end + ",");
            tally("log verify --dir @/b --dir @/c/node-0 --checkpoint @/c/seal/checkpoint")
                    .says("verdict: clean");
            assertEquals(
                    restore + 1,
                    Backup.open(dir.resolve("b")).attachments().seals().size());
        }
    }

    @Test
    void shouldRestoreEachShardIntoItsOwnPlaceOnly() {
        start("s", NEW + " --shards 2");
        tally("participant add BOB --cluster @/s").done();
        tally("cluster stop --dir @/s").done();
        start("c", NEW);
        open("c");
        tally("cluster stop --dir @/c").done();
        tally("backup create --cluster @/c --to @/other").done();
        tally("backup create --cluster @/s --shard 0 --to @/b0").done();
        tally("backup create --cluster @/s --shard 1 --to @/b1").done();

        delete("s/shard-0/node-0");
        tally("backup restore --from @/b1 --cluster @/s/shard-0").fails(1, "a backup of shard 1", "is shard 0");
        tally("backup restore --from @/other --cluster @/s").fails(1, "it last ran cluster");
        delete("s/shard-0");
        tally("backup restore --from @/other --cluster @/s").fails(1, "its other shards have other keys");
        tally("backup restore --from @/b0 --cluster @/s --keys @/c").fails(1, "of another exchange");
        assertFalse(Files.exists(dir.resolve("s/shard-0")));
        tally("backup restore --from @/b0 --cluster @/s").says("tally shards reconcile");

        delete("s");
        tally("backup restore --from @/b1 --cluster @/s/shard-1").says("restore shard 0 too");
        tally("backup restore --from @/b0 --cluster @/s").done();
        start("s", " --no-feed");
        tally("participant add CAROL --cluster @/s").done();
    }

    private void start(String name, String options) {
        started.add(name);
        tally("cluster start --timeout 240 --jvm=-XX:TieredStopAtLevel=1 --dir @/" + name + options)
                .done();
    }

    private void open(String name) {
        Stream.of("instrument add ABC", "participant add ALICE", "participant add BOB")
                .forEach(line ->
                        tally(line + " --timeout 60 --cluster @/" + name).done());
    }

    private void trade(String name) {
        tally("order sell 7 ABC at 10 --as ALICE --timeout 60 --cluster @/" + name)
                .done();
        tally("order buy 7 ABC at 10 --as BOB --timeout 60 --cluster @/" + name).done();
    }

    /** Returns the origin. */
    private String stopAndSeal() {
        tally("cluster stop --dir @/c").done();
        tally("seal run --cluster @/c").done();
        return SealFolder.open(dir.resolve("c/seal")).checkpoint().origin();
    }

    /** Of all orders, and negated of all trades. */
    private Set<Long> ids() {
        Set<Long> ids = new HashSet<>();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (EventReader reader = new EventReader(
                NodeFolder.open(dir.resolve("c/node-0")), (seq, topic, templateId, buffer, offset, length) -> {
                    if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
                        ids.add(new OrderAcceptedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .order()
                                .orderId());
                    } else if (templateId == TradeDecoder.TEMPLATE_ID) {
                        ids.add(-new TradeDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .tradeId());
                    }
                })) {
            while (reader.next()) {
                assertNull(reader.damage());
            }
        }
        return ids;
    }

    private String members(String name) {
        return LocalCluster.open(dir.resolve(name)).members().get(0).toString();
    }

    private void delete(String name) {
        IoUtil.delete(dir.resolve(name).toFile(), false);
    }

    private Typed tally(String line) {
        return Typed.alone(line.replace("@", dir.toString()));
    }
}
