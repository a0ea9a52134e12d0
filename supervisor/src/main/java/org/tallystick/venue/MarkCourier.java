package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.tallystick.base.Daemons;
import org.tallystick.node.Member;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.status.TakeoverWatch;
import org.tallystick.node.storage.StorageException;

/** Shows the marks of takeovers in a backup to a cluster's members, who alone can judge them. */
public final class MarkCourier implements AutoCloseable {
    private final Path backup;
    private final List<Member> members;
    private final Consumer<String> warnings;
    private final Set<TakeoverMark> dismissed = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("takeover-marks"));
    private volatile TakeoverMark retiring;

    public MarkCourier(Path backup, List<Member> members, Consumer<String> warnings) {
        this.backup = backup;
        this.members = members;
        this.warnings = warnings;
    }

    /** Returns whether a mark retires the cluster. */
    public boolean deliver() {
        TakeoverMark.readAll(backup, this::warn).forEach((file, mark) -> {
            if (!dismissed.contains(mark)) {
                members.forEach(member ->
                        RemoteCluster.present(member, mark).ifPresent(verdict -> onVerdict(file, mark, verdict)));
            }
        });
        return retiring != null;
    }

    /** A node that is stopped cannot answer, but has noted its verdict. */
    public void readVerdict(Path nodeFolder) throws IOException {
        Path note = nodeFolder.resolve(TakeoverWatch.RETIRED_NOTE);
        String id = Files.exists(note) ? Files.readString(note) : "";
        for (TakeoverMark mark : TakeoverMark.readAll(backup, this::warn).values()) {
            if (Long.toString(mark.id()).equals(id)) {
                retiring = mark;
            }
        }
    }

    private void onVerdict(Path file, TakeoverMark mark, Fence.Verdict verdict) {
        if (verdict.retires()) {
            retiring = mark;
        } else if (verdict.isInvalid()) {
            warn(TakeoverMark.ignored(file, verdict.text));
        }
        // A member that is still starting does not know all keys.
        if (verdict == Fence.Verdict.NOT_NEWER || verdict == Fence.Verdict.OTHER_EXCHANGE) {
            dismissed.add(mark);
        }
    }

    /** Delivers every second, until it is closed. */
    public void follow(Runnable onRetired) {
        timer.scheduleWithFixedDelay(
                () -> {
                    if (deliver()) {
                        onRetired.run();
                    }
                },
                1,
                1,
                TimeUnit.SECONDS);
    }

    /** Throws if the backup now belongs to another site. */
    public void checkNotRetired() {
        if (retiring != null) {
            throw new StorageException("this site is retired by " + retiring + ", so it adds nothing to " + backup
                    + ". To keep its record, name a new directory");
        }
    }

    private void warn(String text) {
        if (warned.add(text)) {
            warnings.accept(text);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
