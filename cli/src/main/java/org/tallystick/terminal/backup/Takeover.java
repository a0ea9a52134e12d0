package org.tallystick.terminal.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.archive.restore.Restore;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.status.RemoteCluster;
import org.tallystick.node.storage.StorageException;

/** What a takeover adds to a restore: it checks that the old site is lost, signs the mark, and places it before any data. */
final class Takeover {
    /** The members of several earlier sites. Each costs every new node a thread. */
    private static final int MOST_CALLED = 24;

    private final RestorePlan plan;
    private final RestoreOptions options;
    private final List<SigningKey> keys = new ArrayList<>();
    private final List<Path> backups = new ArrayList<>();
    private final Set<Member> oldMembers = new LinkedHashSet<>();
    private List<TakeoverMark> earlier = List.of();

    /** Those of {@code --node}, who each restore by themselves; else none. */
    private List<Member> separateMembers;

    /** Of an attempt that was interrupted, or of another member; else null. */
    private TakeoverMark begun;

    Takeover(RestorePlan plan) {
        this.plan = plan;
        options = plan.options;
        backups.add(plan.backup.path());
    }

    void alsoMark(Path backup) {
        backups.add(backup);
    }

    /**
     * Throws if the restore must not proceed. Writes nothing.
     *
     * @param atHand keys that the old site may know
     */
    void check(List<Path> nodeFolders, List<Member> members, List<SigningKey> atHand) {
        separateMembers = members;
        begun = marksIn(nodeFolders)
                .filter(this::isOfThisPoint)
                .max(Comparator.comparingLong(TakeoverMark::id))
                .orElse(null);
        if (!options.fences()) {
            checkWithoutFence(nodeFolders);
            return;
        }
        keys.addAll(atHand);
        if (options.signWith != null) {
            keys.add(SigningKey.read(options.signWith));
        }
        if (keys.isEmpty()) {
            plan.progress.onNotice(
                    "no key of the old site is at hand, so it will ignore the mark and CANNOT BE FENCED. If you have one, repeat this with --keys or --sign-with");
        }
        readEarlier();
        findOldMembers();
        if (begun == null && !options.isForced) {
            checkOldSiteLost();
        }
    }

    private void checkWithoutFence(List<Path> nodeFolders) {
        if (!options.isDryRun && marksIn(nodeFolders).findAny().isPresent()) {
            throw new StorageException(
                    "a takeover was begun in " + nodeFolders.get(0)
                            + ". Nothing was written. Repeat it with --take-over and without --drill, or restore into another directory");
        }
        if (options.isDrill) {
            plan.notes.add("drill: the live site is left alone");
            return;
        }
        plan.progress.onNotice("this restore does not fence the old site. If that can return, use --take-over");
        marksIn(backups)
                .filter(mark -> mark.restoredSeq() >= plan.span.eventsTo().eventSeq())
                .distinct()
                .forEach(mark -> plan.progress.onNotice(
                        "the backup has the mark of " + mark + ", which retires this history wherever it is seen"));
    }

    private Stream<TakeoverMark> marksIn(List<Path> owners) {
        return owners.stream()
                .flatMap(owner -> TakeoverMark.readAll(owner, warning -> {}).values().stream())
                .filter(mark -> mark.clusterId() == plan.span.clusterId());
    }

    private boolean isOfThisPoint(TakeoverMark mark) {
        return mark.restoredSeq() == plan.span.eventsTo().eventSeq()
                && mark.restoredHash() == plan.span.eventsTo().runningHash();
    }

    private void readEarlier() {
        Set<String> trusted = new HashSet<>(plan.saved.bootstrapKeys);
        keys.forEach(key -> trusted.add(key.publicKey().hex()));
        List<TakeoverMark> found = new ArrayList<>();
        backups.forEach(backup -> TakeoverMark.readAll(backup, plan.progress::onNotice)
                .forEach((file, mark) -> {
                    if (mark.clusterId() != plan.span.clusterId()) {
                        plan.progress.onNotice(TakeoverMark.ignored(file, Fence.Verdict.OTHER_EXCHANGE.text));
                    } else if (mark.isSignedBy(trusted::contains)) {
                        found.add(mark);
                    } else {
                        plan.progress.onNotice(TakeoverMark.ignored(file, "no key at hand has signed it"));
                    }
                }));
        found.sort(Comparator.comparingLong(TakeoverMark::id).reversed());
        earlier = found;
        if (!earlier.isEmpty() && (begun == null || earlier.get(0).id() > begun.id())) {
            TakeoverMark newest = earlier.get(0);
            begun = !separateMembers.isEmpty()
                            && isOfThisPoint(newest)
                            && newest.newMembers().equals(separateMembers)
                    ? newest
                    : null;
        }
    }

    private void findOldMembers() {
        oldMembers.addAll(options.oldMembers());
        if (!plan.saved.members.isEmpty()) {
            List<Member> last = Member.parse(plan.saved.members);
            checkApart(last);
            oldMembers.addAll(last);
        }
        for (TakeoverMark mark : earlier) {
            if (begun == null || mark.id() != begun.id()) {
                oldMembers.addAll(mark.newMembers());
            }
            oldMembers.addAll(mark.oldMembers());
        }
        if (oldMembers.isEmpty()) {
            plan.progress.onNotice(
                    "the backup does not name the old members, so nobody will call them. Name them with --old-members");
        }
        separateMembers.forEach(oldMembers::remove);
    }

    /** Raft's messages name no cluster. If all addresses are reused, no old member has one to return at. */
    private void checkApart(List<Member> last) {
        List<Member> reused = last.stream().filter(separateMembers::contains).toList();
        if (!reused.isEmpty() && reused.size() < last.size()) {
            throw new StorageException(
                    "the old cluster also had the member " + reused.get(0)
                            + ", so its lost members would draw that node into their elections when they return. Nothing was written. Give the new members other ports");
        }
    }

    private void checkOldSiteLost() {
        List<SigningKey> tried = keys.isEmpty() ? Collections.singletonList(null) : keys;
        askAll(old -> tried.stream().anyMatch(key -> RemoteCluster.isServing(old, plan.span.clusterId(), key)))
                .forEach((old, isServing) -> {
                    if (isServing) {
                        throw new StorageException("the exchange is running at " + old
                                + ", and has a leader. Nothing was written. To practise, add --drill."
                                + " To retire that site forever, and lose what the backup lacks, add --force");
                    }
                });
    }

    /** All at once, because those of a lost site time out. */
    private <T> Map<Member, T> askAll(Function<Member, T> question) {
        Map<Member, CompletableFuture<T>> asked = new LinkedHashMap<>();
        called().forEach(old -> asked.put(
                old,
                CompletableFuture.supplyAsync(
                        () -> question.apply(old),
                        task -> Daemons.named("old-member").newThread(task).start())));
        Map<Member, T> answers = new LinkedHashMap<>();
        asked.forEach((old, answer) -> answers.put(old, answer.join()));
        return answers;
    }

    private List<Member> called() {
        return oldMembers.stream().limit(MOST_CALLED).toList();
    }

    /** Fills the nodes' directories, also without a takeover. */
    void restore(List<NodeConfig> nodes, boolean isShard) throws IOException {
        if (!options.fences()) {
            Restore.run(nodes, plan.span, isShard, plan.progress);
            return;
        }
        Restore.checkEmpty(nodes.stream().map(NodeConfig::folder).toList(), plan.span);
        TakeoverMark mark = sign(nodes.get(0));
        for (NodeConfig node : nodes) {
            Restore.reserve(node.folder());
            mark.write(node.folder());
        }
        fence(mark);
        Restore.run(nodes, plan.span, isShard, mark.id(), plan.progress);
    }

    private TakeoverMark sign(NodeConfig node) {
        // The id goes into the log, so members that restore separately must not take it from their clocks.
        boolean keepsAddresses = node.members().size() > 1
                && (plan.saved.members.isEmpty() || node.members().equals(Member.parse(plan.saved.members)));
        long id = Math.max(
                Restore.leastTakeoverId(plan.backup, keepsAddresses),
                separateMembers.isEmpty() ? System.currentTimeMillis() : 1);
        id = Math.max(id, earlier.isEmpty() ? 0 : earlier.get(0).id() + 1);
        Stream.ofNullable(node.access().nodeKey()).forEach(keys::add);
        return new TakeoverMark(
                        plan.span.clusterId(),
                        begun == null ? id : begun.id(),
                        plan.span.eventsTo().eventSeq(),
                        plan.span.eventsTo().runningHash(),
                        called(),
                        node.members(),
                        Map.of())
                .signedWith(keys);
    }

    private void fence(TakeoverMark mark) {
        plan.notes.add("takeover " + mark.id() + ": it fences the old site");
        for (Path backup : backups) {
            try {
                plan.notes.add("  its mark is " + mark.write(backup));
            } catch (IOException e) {
                plan.progress.onNotice("cannot write the mark into " + backup + " (" + e + "). Copy '"
                        + TakeoverMark.FOLDER + "' from a new node's directory into the old site's backup");
            }
        }
        askAll(old -> RemoteCluster.present(old, mark))
                .forEach((old, verdict) -> plan.notes.add("  the old member at " + old + ": "
                        + verdict.map(given -> given.text)
                                .orElse(
                                        mark.newMembers().contains(old)
                                                ? "that is a new member's address too, so only the backup can fence it"
                                                : "no answer. The new nodes will keep calling it")));
    }
}
