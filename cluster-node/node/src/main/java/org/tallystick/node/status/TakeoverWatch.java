package org.tallystick.node.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.log.NodeLog;

/**
 * Brings a node's {@link Fence} the marks from its directory, its venue's backup and its first port. With the mark of this site's own
 * takeover, it calls the old members. Each of these has a thread, because a mount or an address can hang.
 */
public final class TakeoverWatch implements AutoCloseable {
    /** In a local cluster's directory: the path of its backup. */
    public static final String BACKUP_NOTE = "backup.path";

    /** In a node's directory: the id of the takeover that has retired it, for tools that find the node stopped. */
    public static final String RETIRED_NOTE = "retired.id";

    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long VERDICT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CALL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** For an address that has given a final answer. Somebody may yet start an old copy there. */
    private static final long RECALL_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int BACKUP_TIMEOUT_SECONDS = 10;
    private static final int MOST_REMEMBERED = 1024;

    private final NodeConfig config;
    private final Fence fence;
    private final NodeLog log;
    private final Map<TakeoverMark, String> undecided = new HashMap<>();
    private final Set<TakeoverMark> judged = new HashSet<>();
    private final Set<String> warned = new HashSet<>();
    private final Set<Member> called = ConcurrentHashMap.newKeySet();
    private volatile Map<Path, TakeoverMark> ofBackup = Map.of();
    private volatile Map<Path, TakeoverMark> ofNode = Map.of();
    private volatile boolean isClosed;

    public TakeoverWatch(NodeConfig config, Fence fence, NodeLog log) {
        this.config = config;
        this.fence = fence;
        fence.members(config.members());
        this.log = log;
    }

    /** Returns when the fence knows the marks that exist now. */
    public void start() {
        CompletableFuture<Boolean> firstLook = new CompletableFuture<>();
        repeat("backup", () -> {
            readBackup();
            firstLook.complete(true);
            return LOOK_NS;
        });
        if (!firstLook
                .completeOnTimeout(false, BACKUP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join()) {
            warn(
                    "the backup's directory does not respond, so the node starts without knowing whether another site has taken over");
        }
        look();
        repeat("marks", () -> {
            look();
            return fence.isHolding() ? VERDICT_NS : LOOK_NS;
        });
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }

    /** The step returns its pause, or 0 to end. */
    private void repeat(String name, LongSupplier step) {
        Daemons.named("takeover-" + name)
                .newThread(() -> {
                    long pauseNs = 1;
                    while (pauseNs > 0 && !isClosed) {
                        pauseNs = step.getAsLong();
                        LockSupport.parkNanos(pauseNs);
                    }
                })
                .start();
    }

    private void readBackup() {
        Path note = config.folder().toAbsolutePath().resolveSibling(BACKUP_NOTE);
        try {
            ofBackup = Files.exists(note)
                    ? TakeoverMark.readAll(note.resolveSibling(Files.readString(note)), this::warn)
                    : Map.of();
            consider(ofBackup);
            markFirstStart(ofBackup);
        } catch (IOException | InvalidPathException e) {
            warn("cannot read " + note + ": " + e);
        }
    }

    private void look() {
        ofNode = TakeoverMark.readAll(config.folder(), this::warn);
        consider(ofNode);
        markFirstStart(ofNode);
    }

    /** Writes the mark of this site's first start beside that of its takeover, unless a member has done so. */
    private void markFirstStart(Map<Path, TakeoverMark> marks) {
        SigningKey key = config.access().nodeKey();
        marks.forEach((file, mark) -> fence.firstStartOf(mark)
                .filter(started -> marks.values().stream().noneMatch(other -> other.id() == started.id()))
                .filter(started -> key != null && !isClosed && fence.isTrusted(mark))
                .ifPresent(started -> {
                    try {
                        started.signedWith(List.of(key)).write(file.getParent().getParent());
                    } catch (IOException e) {
                        warn("cannot write the mark of this site's first start into " + file.getParent());
                    }
                }));
    }

    private synchronized void consider(Map<Path, TakeoverMark> marks) {
        Map.copyOf(undecided).forEach(this::judge);
        marks.forEach((file, mark) -> {
            if (!judged.contains(mark)) {
                judge(mark, file.toString());
            }
            if (fence.isOwn(mark) && !called.containsAll(mark.oldMembers()) && fence.isTrusted(mark)) {
                mark.oldMembers().stream()
                        .filter(called::add)
                        .filter(old -> !config.members().contains(old))
                        .forEach(this::keepCalling);
            }
        });
    }

    Fence.Verdict receive(String line, String sender) {
        String source = "a retirement from " + sender;
        try {
            return receive(TakeoverMark.parse(line), source);
        } catch (IllegalArgumentException e) {
            warn(TakeoverMark.ignored(source, Fence.Verdict.UNSIGNED.text));
            return Fence.Verdict.UNSIGNED;
        }
    }

    /** Anybody can send one, so it holds nothing up unless a key that is known by now has signed it. */
    private synchronized Fence.Verdict receive(TakeoverMark mark, String source) {
        Fence.Verdict verdict = fence.judge(mark);
        if (verdict.isInvalid()) {
            warn(TakeoverMark.ignored(source, verdict.text));
        } else if (verdict != Fence.Verdict.NOT_NEWER) {
            // Without the signatures of others, nobody can make new files from a mark that they have seen.
            TakeoverMark trusted = mark.withSignaturesOf(fence::trusts);
            if (trusted.signatures().isEmpty()) {
                return Fence.Verdict.UNSIGNED;
            }
            if (undecided.size() < MOST_REMEMBERED) {
                judge(trusted, source);
                keep(trusted, false);
            }
        }
        return verdict;
    }

    private void judge(TakeoverMark mark, String source) {
        Fence.Verdict verdict = fence.judge(mark);
        if (verdict == Fence.Verdict.UNDECIDED) {
            undecided.put(mark, source);
        } else {
            undecided.remove(mark);
            judged.add(mark);
        }
        fence.awaitVerdict(
                undecided.keySet().stream().mapToLong(TakeoverMark::id).max().orElse(0));
        if (verdict.isInvalid()) {
            warn(TakeoverMark.ignored(source, verdict.text));
        } else if (verdict.retires()) {
            warn("this site is retired by " + mark + ". It takes no orders, and pays nothing out");
            keep(mark, true);
        }
    }

    private void keep(TakeoverMark mark, boolean retires) {
        try {
            if (!isClosed) {
                mark.write(config.folder());
                if (retires) {
                    Files.writeString(config.folder().resolve(RETIRED_NOTE), Long.toString(mark.id()));
                }
            }
        } catch (IOException e) {
            warn("cannot keep the mark of " + mark + " in " + config.folder());
        }
    }

    private void keepCalling(Member old) {
        AtomicReference<String> last = new AtomicReference<>();
        repeat("call", () -> {
            // A takeover that was repeated with more keys has several marks.
            List<TakeoverMark> own = Stream.concat(ofNode.values().stream(), ofBackup.values().stream())
                    .filter(fence::isOwn)
                    .distinct()
                    .toList();
            if (own.isEmpty()) {
                called.remove(old);
                return 0;
            }
            Optional<Fence.Verdict> verdict = own.stream()
                    .flatMap(each -> RemoteCluster.present(old, each).stream())
                    .min(Comparator.naturalOrder());
            String answer = verdict.map(given -> given.text)
                    .orElse("no answer. It is not fenced unless it was before, and this node keeps calling");
            if (!answer.equals(last.getAndSet(answer)) && !isClosed) {
                log.info("the old member at " + old + ": " + answer);
            }
            return verdict.filter(given -> given == Fence.Verdict.RETIRED
                                    || given == Fence.Verdict.NOT_NEWER
                                    || given == Fence.Verdict.OTHER_EXCHANGE)
                            .isPresent()
                    ? RECALL_NS
                    : CALL_NS;
        });
    }

    /** Each warning is logged once. */
    private synchronized void warn(String text) {
        if (warned.size() == MOST_REMEMBERED) {
            warned.clear();
        }
        if (warned.add(text) && !isClosed) {
            log.warn(text);
        }
    }
}
