package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.restore.LostEvents;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.Figures;

/** What is restored from one backup, what is lost, and the report of both. Making it writes nothing. */
public final class RestorePlan {
    public final Backup backup;
    public final RecordSpan span;
    public final SavedSettings saved;
    public final int shard;

    final RestoreOptions options;
    final JobProgress progress;
    final Takeover takeover;

    /** Lines of the report about settings, keys and seal. */
    final List<String> notes = new ArrayList<>();

    private final List<LostEvents> records = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private boolean isMarkedAsShard;

    public RestorePlan(Backup backup, RestoreOptions options, JobProgress progress) throws IOException {
        this.backup = backup;
        this.options = options;
        this.progress = progress;
        span = options.span(backup, progress);
        saved = new SavedSettings(backup);
        shard = span.shard();
        takeover = new Takeover(this);
        records.add(LostEvents.of(backup, span, progress));
    }

    /** Learns what is lost from a node's old folder or another backup. */
    public void readLater(Path folder) {
        try (NodeSource record = Backup.orNode(folder)) {
            records.add(LostEvents.of(record, span, progress));
        }
    }

    /** A takeover also marks this backup, which the old site may write to. */
    public void alsoMark(Path other) {
        takeover.alsoMark(other);
    }

    boolean isShard() {
        return isMarkedAsShard || shard > 0 || saved.isShard();
    }

    /** For shard 0, whose backup may not say that there are others. */
    public void markAsShard() {
        isMarkedAsShard = true;
    }

    public static String reconcileAdvice(String shards) {
        return "then: tally shards reconcile " + shards + "   # until then, a restored shard holds its money";
    }

    /** Throws unless the backup is of the shard that a target is. */
    public void checkShard(int expected, Object target) {
        if (expected != shard) {
            throw new StorageException(backup.name() + " is a backup of shard " + shard + ", and " + target
                    + " is shard " + expected + ". Nothing was written");
        }
    }

    /** The shards of a venue share their bootstrap key. */
    public void checkSameExchangeAs(RestorePlan other) {
        if (!saved.bootstrapKeys.isEmpty()
                && !other.saved.bootstrapKeys.isEmpty()
                && Collections.disjoint(saved.bootstrapKeys, other.saved.bootstrapKeys)) {
            rejectForeign(other.backup.path(), "its shard has other keys");
        }
    }

    void rejectForeign(Path target, String evidence) {
        if (!options.reusesTarget) {
            throw new StorageException(backup.name() + " is a backup of cluster " + span.clusterId() + ", and " + target
                    + " belongs to another exchange: " + evidence
                    + ". Nothing was written. If you do mean both, add --reuse-target");
        }
    }

    /** Throws if settings, in the keys of {@code cluster.properties}, ask for less than those of the backup. */
    public void checkNotWeaker(Path target, Map<String, String> settings) {
        List<String> weaker = saved.weakerIn(settings);
        if (!weaker.isEmpty() && !options.allowsWeaker) {
            throw new StorageException("the settings of " + target + " are weaker than those of the backup: "
                    + String.join("; ", weaker) + ". Nothing was written. Correct them, or add --allow-weaker");
        }
        weaker.forEach(each -> progress.onNotice("weaker than before: " + each));
    }

    public List<String> report() {
        lines.clear();
        sayRestored();
        lines.addAll(notes);
        sayLost();
        return lines;
    }

    private void say(String format, Object... values) {
        lines.add(String.format(Locale.ROOT, format, values));
    }

    private void sayRestored() {
        say(
                "%s cluster %d up to event %d of %s: log position %d, %s for each node",
                options.isDryRun ? "would restore" : "restored",
                span.clusterId(),
                span.eventsTo().eventSeq(),
                EngineTime.text(span.lastTimeNs()),
                span.logTo(),
                Figures.bytes(span.bytes()));
        if (options.toEvent != null && span.eventsTo().eventSeq() < options.toEvent) {
            say("event %d is left out, because its log entry also caused later events", options.toEvent);
        }
    }

    private void sayLost() {
        long next = span.eventsTo().eventSeq() + 1;
        LostEvents longest = Collections.max(records, Comparator.comparingLong(LostEvents::lastSeq));
        say("lost: whatever the exchange acknowledged from event %d on", next);
        if (longest.lastSeq() > 0) {
            say(
                    "  known: events %d to %d, the last of %s",
                    longest.firstSeq(), longest.lastSeq(), EngineTime.text(longest.lastTimeNs()));
            longest.counts().forEach((kind, count) -> say("  %s: %,d", kind, count));
        }
        records.stream()
                .map(LostEvents::damage)
                .filter(Objects::nonNull)
                .forEach(damage -> progress.onNotice("a later record is damaged, and may have had more: " + damage));
        if (records.size() == 1) {
            say(
                    "  a key that was revoked after the backup works again. --later FOLDER finds such keys in a node's old data");
        }
        List<LostEvents.RevokedKey> keys = records.stream()
                .flatMap(record -> record.revokedKeys().stream())
                .distinct()
                .toList();
        if (!keys.isEmpty()) {
            say("keys that were revoked later. Revoke them again before you let traders in:");
            keys.forEach(key ->
                    say("  tally keys revoke %s --unregistered   # %s %s", key.publicKey(), key.owner(), key.client()));
        }
        List<TokenTable.Entry> tokens = records.stream()
                .flatMap(lost -> lost.revokedTokens().stream())
                .distinct()
                .toList();
        if (!tokens.isEmpty()) {
            say("tokens that were revoked later. Revoke them again before you start a gateway:");
            tokens.forEach(token ->
                    say("  tally gateway token revoke %s   # %s %s", token.id(), token.participant(), token.label()));
        }
    }
}
