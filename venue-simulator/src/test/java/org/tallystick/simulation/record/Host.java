package org.tallystick.simulation.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.purge.PurgeConsent;
import org.tallystick.archive.purge.PurgeJob;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.base.AtomicFile;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.testing.TestFiles;

/** One machine of a shard, with a real backup and a real sealer on its own disk. */
final class Host {
    static final List<Member> MEMBERS = Member.parse("host-0:20000,host-1:20000,host-2:20000");

    private static final PurgeConsent NO_CONSENT = new PurgeConsent(0, 0, 0, 0);

    private final ShardRecord record;
    private final int id;
    private final String signingKey;
    private final Path disk;
    private PurgeConsent consent = NO_CONSENT;

    Host(ShardRecord record, int id, String signingKey) {
        this.record = record;
        this.id = id;
        this.signingKey = signingKey;
        disk = record.folder("host-" + id);
    }

    boolean hasBackup() {
        return Backup.isOne(disk.resolve("backup"));
    }

    Backup backup() {
        return Backup.open(disk.resolve("backup"));
    }

    SealFolder seal() {
        return SealFolder.open(disk.resolve("seal"));
    }

    /** The sealer and the backup read the node to its end. The backup then renews its consent, as {@link PurgeJob} does. */
    void catchUp() {
        TestFiles.io(this::runSealer);
        TestFiles.io(this::runBackup);
        Backup backup = backup();
        PurgePlan.Reader sealer = new PurgePlan.Reader("the seal", PurgeJob.sealedEvents(seal().state(), backup));
        consent = PurgeConsent.of(
                backup,
                PurgePlan.of(List.of(record.node()), backup, KeptPart.NOTHING, List.of(sealer), JobProgress.NONE));
    }

    private void runSealer() throws IOException {
        Path key = Files.createDirectories(disk).resolve("signing.key");
        AtomicFile.ownerOnly(key).write(signingKey.getBytes(StandardCharsets.US_ASCII));
        try (SealWriter writer = SealWriter.open(new SealTerms(disk.resolve("seal"), key, null, 0))) {
            new Sealer(writer, Duration.ofSeconds(30), JobProgress.NONE)
                    .run(
                            List.of(SealSource.of("node", record::node)),
                            hasBackup() ? List.of(SealSource.of("backup", this::backup)) : List.of(),
                            false);
        }
    }

    private void runBackup() throws IOException {
        try (BackupWriter writer = BackupWriter.open(disk.resolve("backup"))) {
            writer.add(record.node(), JobProgress.NONE);
        }
    }

    Bound purgeBound() {
        return consent.bound(toString(), List.of(record.node()));
    }

    /** A consent is only in memory. */
    void powerOff() {
        consent = NO_CONSENT;
    }

    void loseDisk() {
        Scratch.delete(disk);
    }

    void copyBackup(Backup other) {
        Path own = disk.resolve("backup");
        Scratch.delete(own);
        TestFiles.io(() -> {
            Files.createDirectories(disk);
            try (Stream<Path> files = Files.walk(other.path())) {
                for (Path file : files.toList()) {
                    Files.copy(file, own.resolve(other.path().relativize(file)));
                }
            }
        });
    }

    /** Restores only this host's member, over any earlier restore, and returns the point that the member would report. */
    RestorePoint restore(Backup from, long takeoverId) {
        NodeConfig member =
                NodeConfig.builder(disk.resolve("node")).member(id, MEMBERS).build();
        RecordSpan span = RecordSpan.of(from, Long.MAX_VALUE, KeptPart.NOTHING.of(from), JobProgress.NONE);
        TestFiles.io(() -> Restore.run(List.of(member), span, true, takeoverId, JobProgress.NONE));
        return RestorePoint.unusedIn(member.folder()).orElseThrow();
    }

    void loseMember() {
        Scratch.delete(disk.resolve("node"));
    }

    @Override
    public String toString() {
        return "host " + id + " of " + record.shard;
    }
}
