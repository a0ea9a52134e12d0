package org.tallystick.archive.purge;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealState;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.market.ReaderState;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.Member;

/**
 * Asks all members and readers of a cluster what they need, and purges the rest.
 *
 * @param seal the folder of a seal, or null
 */
public record PurgeJob(RemoteExchange exchange, Path seal, KeptPart keep) {
    /** A member deletes a snapshot when it has two newer ones, also while that is being read. */
    private static final int ATTEMPTS = 3;

    /** The seal that was named, else the one in the folder of a local cluster, else null. */
    public static Path sealOf(Path named, Path cluster) {
        return named == null && cluster != null && Files.isDirectory(cluster.resolve(SealFolder.NAME))
                ? cluster.resolve(SealFolder.NAME)
                : named;
    }

    /**
     * The same for a cluster with several backups.
     *
     * @param otherBackups the metrics address of each other running backup
     * @param onConsent receives what this backup would allow
     */
    public PurgePlan run(
            Backup backup,
            List<String> otherBackups,
            Consumer<PurgeConsent> onConsent,
            boolean isDryRun,
            JobProgress progress) {
        // A backup that is down must not cost a verification at each attempt.
        otherBackups.forEach(PurgeConsent::ask);
        List<PurgePlan.Reader> readers = readers(backup);
        for (int attempt = 1; ; attempt++) {
            List<NodeArchive> members = new ArrayList<>();
            try {
                exchange.members().forEach(member -> members.add(connect(members.size(), member)));
                PurgePlan own = PurgePlan.of(members, backup, keep, readers, progress);
                onConsent.accept(PurgeConsent.of(backup, own));
                PurgePlan plan = own.within(otherBackups.stream()
                        .map(address -> PurgeConsent.ask(address).bound("the backup at " + address, members))
                        .toList());
                if (!isDryRun) {
                    plan.run(members);
                }
                return plan;
            } catch (NodeLostException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            } finally {
                CloseHelper.quietCloseAll(members);
            }
        }
    }

    private NodeArchive connect(int id, Member member) {
        try {
            return NodeArchive.administer(ArchiveAddress.of(member, exchange.key()));
        } catch (NodeLostException e) {
            throw new IllegalStateException(
                    "nothing is purged: member " + id + " at " + member
                            + " does not answer, and may need the log to catch up. Start it, or reseed it",
                    e);
        }
    }

    private List<PurgePlan.Reader> readers(Backup backup) {
        List<PurgePlan.Reader> readers = new ArrayList<>();
        OptionalLong oldest = ReaderState.oldestSeq(exchange.eventStreamConfig());
        readers.add(new PurgePlan.Reader(
                oldest.isPresent()
                        ? "the oldest snapshot of a feed process"
                        : "new readers, because no feed process offers them a snapshot",
                oldest.orElse(0)));
        if (seal != null) {
            readers.add(new PurgePlan.Reader(
                    "the seal in " + seal,
                    SealFolder.exists(seal) ? sealedEvents(SealFolder.open(seal).state(), backup) : 0));
        }
        return readers;
    }

    /** The events that a seal no longer needs. Until it has followed a restore, it counts lost ones, so none may go. */
    public static long sealedEvents(SealState state, NodeSource backup) {
        state.origin().requireCluster(EventReader.clusterId(backup));
        EventReader.Point next = EventReader.atSeq(backup, state.size() + 1);
        boolean isSameHistory = next.nextSeq() > state.size()
                ? next.runningHash() == state.place().runningHash()
                : next.logTimeNs() <= state.logTimeNs();
        return isSameHistory ? state.size() : 0;
    }
}
