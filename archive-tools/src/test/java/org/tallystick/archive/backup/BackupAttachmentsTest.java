package org.tallystick.archive.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.base.Sha256;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.TestNode;

/** Settings, seal and tokens in a backup. */
@Timeout(120)
final class BackupAttachmentsTest {
    @TempDir
    private static Path shared;

    @TempDir
    private Path dir;

    private final Map<String, byte[]> settings = new HashMap<>();

    @BeforeAll
    static void record() {
        try (TestNode node = TestNode.start(shared.resolve("late"))) {
            node.open().bid(1, 2000);
        }
        new StoredNode(shared.resolve("late")).copyTo(shared.resolve("early"));
        try (TestNode node = TestNode.start(shared.resolve("late"))) {
            node.join().bid(2001, 300);
        }
    }

    @Test
    void shouldCopyOnlyWhatASealHasSignedSinceAndRestoreAllGenerations() throws IOException {
        seal("early", 0);
        // What a running sealer has written since its checkpoint.
        Files.write(dir.resolve("seal/hashes"), new byte[50], StandardOpenOption.APPEND);
        add("early");
        seal("late", 0);
        assertEquals(1, add("late").all.get(0).extendsRun());
        seal("late", 2);
        Attachments attachments = add("late");

        assertTrue(attachments.restoreSeal(dir.resolve("restored")));
        assertFalse(attachments.restoreSeal(dir.resolve("restored")));
        for (String generation : List.of("", "generation-1/")) {
            for (String name : List.of("state", "checkpoint", "salt", "public-key", "hashes", "paths")) {
                assertEquals(
                        -1,
                        Files.mismatch(
                                dir.resolve("seal/" + generation + name), dir.resolve("restored/" + generation + name)),
                        generation + name);
            }
        }
        assertFalse(Files.exists(dir.resolve("restored/signing.key")));
    }

    @Test
    void shouldKeepASealWhoseDirectoryWasLost() throws IOException {
        seal("early", 0);
        Attachments.Seal first = add("early").seals().get(0);
        IoUtil.delete(dir.resolve("seal").toFile(), false);
        seal("late", 0);

        add("late").restoreSeal(dir.resolve("restored"));

        assertEquals(
                first.origin(),
                SealFolder.open(dir.resolve("restored/generation-1"))
                        .checkpoint()
                        .origin());
        assertEquals(-1, Files.mismatch(dir.resolve("seal/state"), dir.resolve("restored/state")));
    }

    @Test
    void shouldAddAnIncrementForChangedSettingsOrTokensAlone() throws IOException {
        Attachments.addMissing(
                dir.resolve("gateway"),
                Map.of("tokens/aa", new byte[1], "tokens/bb", new byte[2], "revoked-tokens/cc", new byte[3]));
        settings.put("venue.conf", new byte[1]);
        add("early");
        settings.put("venue.conf", new byte[2]);
        add("early");
        Files.move(dir.resolve("gateway/tokens/bb"), dir.resolve("gateway/revoked-tokens/bb"));
        add("early");
        settings.clear();
        Attachments attachments = add("early");

        assertEquals(3, Backup.open(dir.resolve("b")).manifest().run());
        assertEquals(2, attachments.settings().get("venue.conf").length);
        attachments.restoreTokens(dir.resolve("new"));
        assertEquals(Set.of("aa"), Set.of(dir.resolve("new/tokens").toFile().list()));
        assertEquals(
                Set.of("bb", "cc"),
                Set.of(dir.resolve("new/revoked-tokens").toFile().list()));
    }

    @Test
    void shouldRejectAChangedFileAndNamesThatLeaveTheTarget() throws IOException {
        seal("early", 0);
        Attachment seal = add("early").all.get(0);
        BackupFolder folder = new BackupFolder(dir.resolve("b"));
        Path file = folder.dataFile(seal.file());
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("../outside"));
        }
        assertRejected(file.toString());

        Manifest.DataFile changed =
                new Manifest.DataFile(seal.file().name(), 0, Files.size(file), Sha256.of(file, bytes -> {}));
        Files.write(
                folder.manifestFile(1),
                ManifestFile.bytes(
                        folder.manifest(1),
                        List.of(new Attachment(seal.kind(), seal.id(), "", 1, 0, changed, seal.seal()))));
        assertRejected("a name that no backup has");
        Files.write(folder.manifestFile(1), ManifestFile.bytes(folder.manifest(1), List.of(seal.movedTo(".."))));
        assertRejected("an attachment that no backup has");
    }

    private void assertRejected(String why) {
        String message = assertThrows(
                        StorageException.class,
                        () -> Backup.open(dir.resolve("b")).verify(JobProgress.NONE))
                .getMessage();
        assertTrue(message.contains(why), message);
        assertThrows(
                StorageException.class,
                () -> Backup.open(dir.resolve("b")).attachments().restoreSeal(dir.resolve("restored")));
        assertFalse(Files.exists(dir.resolve("outside")));
    }

    private void seal(String node, int generation) throws IOException {
        try (SealWriter writer = SealWriter.open(new SealTerms(dir.resolve("seal"), null, null, generation))) {
            new Sealer(writer, Duration.ofMinutes(1), JobProgress.NONE)
                    .run(List.of(SealSource.of(node, () -> NodeFolder.open(shared.resolve(node)))), List.of(), false);
        }
    }

    private Attachments add(String node) throws IOException {
        try (BackupWriter writer = BackupWriter.open(dir.resolve("b"))) {
            writer.attach(new AttachmentSources(() -> settings, dir.resolve("seal"), dir.resolve("gateway")));
            writer.add(NodeFolder.open(shared.resolve(node)), JobProgress.NONE);
            assertEquals(List.of(), writer.problems());
            writer.backup().verify(JobProgress.NONE);
            return writer.backup().attachments();
        }
    }
}
