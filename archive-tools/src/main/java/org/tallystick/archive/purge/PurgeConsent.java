package org.tallystick.archive.purge;

import java.io.IOException;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.metrics.PageClient;
import org.tallystick.node.storage.StorageException;

/**
 * How far one of a cluster's several backups lets the nodes be purged. A purge stays within the consent of every backup, so
 * each backup alone suffices for a restore, and none is left with a gap.
 *
 * @param eventSeq the backup's last event, which with the running hash identifies the backup's history
 */
public record PurgeConsent(long log, long events, long eventSeq, long runningHash) {
    /** The page of a running backup that has its consent, or is empty. */
    public static final String PAGE = "/purge";

    /** The consent to all that a backup holds. */
    public static PurgeConsent of(Backup backup) {
        return new PurgeConsent(
                backup.committed(),
                backup.mark().eventPosition() - 1,
                backup.mark().eventSeq(),
                backup.mark().runningHash());
    }

    /** The consent to a plan, for which the backup's files were verified. */
    public static PurgeConsent of(Backup backup, PurgePlan plan) {
        PurgeConsent held = of(backup);
        return new PurgeConsent(plan.log().log(), plan.events().events(), held.eventSeq, held.runningHash);
    }

    /** Asks a running backup at its metrics address. A backup that has not consented yet consents to nothing. */
    static PurgeConsent ask(String address) {
        try {
            String text = new PageClient(address).read(PAGE).strip();
            String[] words = (text.isEmpty() ? "0 0 0 0" : text).split(" ");
            return new PurgeConsent(
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new StorageException(
                    "nothing is purged: the backup at " + address
                            + " does not answer, and may need the record. Start it",
                    e);
        }
    }

    /** The consent as a bound for these members, which is 0 unless the backup is of their history. */
    public Bound bound(String backup, List<? extends NodeSource> members) {
        return members.stream().anyMatch(this::isOfHistoryOf)
                ? new Bound(backup, log, events)
                : new Bound(backup + ", which has not confirmed this record yet", 0, 0);
    }

    private boolean isOfHistoryOf(NodeSource member) {
        EventReader.Point next = EventReader.atSeq(member, eventSeq + 1);
        return eventSeq > 0 && next.nextSeq() == eventSeq + 1 && next.runningHash() == runningHash;
    }

    /** The content of the {@link #PAGE}. */
    public String text() {
        return log + " " + events + " " + eventSeq + " " + runningHash + "\n";
    }
}
