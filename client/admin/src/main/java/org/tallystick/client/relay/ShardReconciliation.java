package org.tallystick.client.relay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.tallystick.client.access.Shard;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;

/**
 * Books the transfers that shards have lost in a restore from a backup, using the other shards' events, and then ends
 * the hold on the restored shards' money. Each step follows from the shards' current state, and a shard rejects a
 * repeated step. So a reconciliation may be killed at any moment, and may run beside relays and other reconciliations.
 * The key must be an operator's, with the role {@code money}. The methods block. Not thread-safe.
 */
@InternalApi
public final class ShardReconciliation implements AutoCloseable {
    private final ShardSessions sessions;
    private final Set<Integer> without;
    private final TransferRecord.Source events;
    private final Duration timeout;
    private final NanoClock clock;

    // Of the current run.
    private final Set<Lost> lost = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Integer> released = new ArrayList<>();

    private enum Mode {
        PLAN,
        LIST,
        BOOK
    }

    /**
     * A transfer, or a transfer's outcome, that a shard has lost.
     *
     * @param shard       the shard that has lost the transfer or outcome
     * @param transfer    the transfer as recorded by the other shard
     * @param asset       the transferred asset
     * @param owner       the name of the participant that owns both accounts
     * @param wasInFlight whether the sender has lost only the outcome
     */
    public record Lost(int shard, RecordedTransfer transfer, Asset asset, String owner, boolean wasInFlight) {}

    /**
     * What a reconciliation has found and done.
     *
     * @param lost        the lost transfers, by direction and number
     * @param released    the shards whose hold has been ended
     * @param held        the shards whose money is still held
     * @param differences the amounts that remain to be booked
     * @param notes       messages about other changes that were made
     * @param problems    messages about why the reconciliation could not finish
     */
    public record Result(
            List<Lost> lost,
            List<Integer> released,
            List<Integer> held,
            List<TransferDifference> differences,
            List<String> notes,
            List<String> problems) {}

    /**
     * Creates a reconciliation, which connects to the shards on first use.
     *
     * @param shards      all shards of the exchange
     * @param without     the numbers of the shards to leave out, at the operator's risk
     * @param events      reads each shard's events
     * @param sessionName a session name that no other client uses meanwhile
     * @param timeout     how long a shard may take to connect
     * @param clock       measures the timeouts
     */
    public ShardReconciliation(
            List<Shard> shards,
            Set<Integer> without,
            TransferRecord.Source events,
            String sessionName,
            Duration timeout,
            NanoClock clock) {
        sessions = new ShardSessions(
                shards.stream().filter(each -> !without.contains(each.number())).toList(), () -> sessionName, clock);
        this.without = Set.copyOf(without);
        this.events = events;
        this.timeout = timeout;
        this.clock = clock;
    }

    /** {@return the lost transfers and problems that {@link #book} would find} This dry run changes nothing. */
    public Result plan() {
        return run(views -> forEachPair(views, (from, to) -> align(from, to, Mode.PLAN)));
    }

    /**
     * Books the lost transfers. If no problem arises, also delivers the transfers in flight to or from held shards, and
     * ends the holds.
     *
     * @return what was booked, and what remains
     */
    public Result book() {
        return run(views -> {
            register(views);
            // Lost receipts come first, so that the accounts can pay for their lost transfers one by one.
            BiPredicate<Integer, Integer> lacksReceipts =
                    (from, to) -> views.get(from).endedTo(to) > views.get(to).takenFrom(from);
            for (BiPredicate<Integer, Integer> isDue : List.of(lacksReceipts, lacksReceipts.negate())) {
                forEachPair(views, (from, to) -> {
                    if (isDue.test(from, to)) {
                        align(from, to, Mode.BOOK);
                    }
                });
            }
            if (problems.isEmpty()) {
                forEachPair(views, (from, to) -> deliverInFlight(views.get(from), views.get(to)));
                views.values().forEach(this::collect);
                release(views);
            }
        });
    }

    /**
     * Records the lost transfers of one direction as {@linkplain TransferDifference differences}, and books none. The
     * hold ends once all directions agree, except for participants that owe money.
     *
     * @param fromShard the sending shard
     * @param toShard   the receiving shard
     * @return what was found
     */
    public Result list(int fromShard, int toShard) {
        return run(views -> {
            register(views);
            align(fromShard, toShard, Mode.LIST);
            int listed = lost.size();
            forEachPair(views, (from, to) -> align(from, to, Mode.PLAN));
            if (problems.isEmpty() && lost.size() == listed) {
                release(views);
            }
        });
    }

    /**
     * Writes off a difference: removes the entry from the shard's list, and moves no money.
     *
     * @param shard the shard that lists the difference
     * @param id    the difference's id on that shard
     * @return the difference that was written off, or null if none with that id is listed
     * @throws IllegalStateException if the shard does not respond, or rejects the command
     */
    public TransferDifference writeOff(int shard, long id) {
        sessions.connect(timeout, clock);
        ShardView view = sessions.read(shard);
        Optional<TransferDifference> difference =
                view.differences().stream().filter(each -> each.id() == id).findFirst();
        sessions.apply(shard, difference.stream().map(each -> resolution(view, each, true)));
        return difference.orElse(null);
    }

    private Result run(Consumer<Map<Integer, ShardView>> work) {
        Stream.of(lost, problems, notes, released).forEach(Collection::clear);
        sessions.connect(timeout, clock);
        Map<Integer, ShardView> views = sessions.readAll();
        checkShards(views);
        if (problems.isEmpty()) {
            try {
                work.accept(views);
            } catch (IllegalStateException e) {
                problems.add(e.getMessage());
            }
            views.putAll(sessions.readAll());
        }
        return new Result(
                List.copyOf(lost),
                List.copyOf(released),
                views.values().stream()
                        .filter(ShardView::isHeld)
                        .map(ShardView::shard)
                        .toList(),
                views.values().stream()
                        .flatMap(each -> each.differences().stream())
                        .toList(),
                List.copyOf(notes),
                List.copyOf(problems));
    }

    private void checkShards(Map<Integer, ShardView> views) {
        sessions.all().stream()
                .filter(each -> !views.containsKey(each.number()))
                .forEach(each -> problems.add(Objects.toString(each.obstacle(), "A shard does not answer.")
                        + (each.isRefused() ? "" : " Start or restore it." + ifGone(each.number()))));
        for (ShardView view : views.values()) {
            view.links().keySet().stream()
                    .filter(other -> sessions.get(other) == null && !without.contains(other))
                    .forEach(other -> problems.add("Shard " + view.shard() + " is linked to shard " + other
                            + ", which the shard file lacks." + ifGone(other)));
            views.values().stream()
                    .filter(other -> view.strangerIn(other) != null)
                    .forEach(other -> problems.add(view.strangerIn(other) + ifGone(other.shard())));
            if (view.shard() > 0 && sessions.all().size() == 1 && without.isEmpty()) {
                problems.add("The shard file has no other shard to compare shard " + view.shard() + " with.");
            }
        }
    }

    private static String ifGone(int shard) {
        return " Only if shard " + shard + " is gone forever, run 'tally shards reconcile --without " + shard + "'.";
    }

    private static void forEachPair(Map<Integer, ShardView> views, BiConsumer<Integer, Integer> work) {
        views.keySet()
                .forEach(from ->
                        views.keySet().stream().filter(to -> !to.equals(from)).forEach(to -> work.accept(from, to)));
    }

    /** It comes before the comparison: from then on, a slow relay's commands about a lost history are rejected. */
    private void register(Map<Integer, ShardView> views) {
        if (views.values().stream().anyMatch(ShardView::isHeld)) {
            views.values().forEach(ShardReconciliation::requireRules);
        }
        forEachPair(views, (shard, otherShard) -> register(sessions, shard, otherShard));
    }

    static void register(ShardSessions sessions, int shard, int otherShard) {
        ShardView own = sessions.read(shard);
        ShardView other = sessions.read(otherShard);
        if (!own.links().containsKey(otherShard)) {
            sessions.apply(shard, Stream.of(TransferRoute.link(other)));
        }
        if (!TransferRoute.isRegistered(own, other)) {
            try {
                sessions.apply(shard, Stream.of(TransferRoute.registration(own, other)));
            } catch (IllegalStateException e) {
                // Somebody else may have been first.
                if (!TransferRoute.isRegistered(sessions.read(shard), other)) {
                    throw e;
                }
            }
        }
    }

    private static void requireRules(ShardView view) {
        if (!view.canReconcile()) {
            throw new IllegalStateException("The rules of shard " + view.shard()
                    + " are too old for a reconciliation. Run 'tally cluster upgrade', then repeat the command.");
        }
    }

    /** Totals and numbers are read at different moments, so a mismatch counts only if nothing has moved meanwhile. */
    private void align(int from, int to, Mode mode) {
        List<Long> numbers = List.of();
        TransferPair pair = sessions.readPair(from, to);
        while (pair.conflict() != null || !pair.wrongSums().isEmpty()) {
            if (pair.numbers().equals(numbers)) {
                problems.add("The recorded transfers from shard " + from + " to shard " + to
                        + " do not explain the totals. Is a backup older than a reset, or from an abandoned history?"
                        + " See 'tally shards transfers', and 'After a restore' in docs/operating/shard-transfers.md.");
                return;
            }
            numbers = pair.numbers();
            if (pair.conflict() != null && !recover(pair, mode)) {
                return;
            }
            pair = sessions.readPair(from, to);
        }
    }

    /** Returns whether to compare again. */
    private boolean recover(TransferPair pair, Mode mode) {
        TransferRecord record = new TransferRecord(pair.after(), pair.receiver());
        events.read(record);
        if (!record.isComplete()) {
            problems.add(record.gap());
            return false;
        }
        if (!pair.sums().stream().allMatch(record::explains)) {
            return true;
        }
        int shard = record.losingShard();
        boolean isReceiver = shard == pair.to();
        LostNames names = new LostNames(sessions, shard, record.shard(), notes::add);
        List<Lost> found = record.transfers().stream()
                .map(each -> new Lost(
                        shard,
                        each,
                        names.asset(each.assetId()),
                        names.ownerOf(each.toAccountId(), record.closedAccounts()),
                        !isReceiver && each.number() <= pair.after().sentTo(pair.to())))
                .toList();
        lost.addAll(found);
        if (mode == Mode.PLAN) {
            return false;
        }
        requireRules(isReceiver ? pair.receiver() : pair.after());
        List<RecordedTransfer> arrived =
                record.transfers().stream().filter(RecordedTransfer::hasArrived).toList();
        arrived.forEach(each -> names.add(each.assetId(), isReceiver ? each.toAccountId() : each.accountId()));
        names.requireAssets(arrived.stream().mapToInt(RecordedTransfer::assetId));
        sessions.apply(
                shard, found.stream().map(each -> booking(pair, each).set("listOnly", mode == Mode.LIST ? 1 : 0)));
        return true;
    }

    private static OperatorCommand booking(TransferPair pair, Lost one) {
        OperatorCommand command = one.shard == pair.to()
                ? one.transfer.receipt(pair.after(), pair.receiver())
                : one.transfer.outcome(pair.after(), pair.receiver());
        return command.set("ownerName", one.owner);
    }

    /** This money may have paid for a lost transfer. What is sent meanwhile is left to the relay, so no trader can delay the release. */
    private void deliverInFlight(ShardView from, ShardView to) {
        if (!from.isHeld() && !to.isHeld() || from.oldestTo(to.shard()) == null) {
            return;
        }
        LostNames names = to.isHeld() ? new LostNames(sessions, to.shard(), from.shard(), notes::add) : null;
        for (long left = from.sentTo(to.shard()) - from.endedTo(to.shard()); left > 0; left--) {
            ShardView sender = sessions.await(sessions.get(from.shard()).refresh());
            ShardTransferReportDecoder oldest = sender.oldestTo(to.shard());
            if (oldest == null) {
                return;
            }
            if (names != null) {
                names.add(oldest.assetId(), oldest.toAccountId());
            }
            sessions.apply(to.shard(), Stream.of(TransferRoute.delivery(oldest, sender, to)));
            ShardView receiver = sessions.await(sessions.get(to.shard()).refresh());
            if (receiver.takenFrom(from.shard()) == oldest.transferNumber()
                    && ShardView.conflict(sender, receiver, sender) == null) {
                sessions.apply(from.shard(), Stream.of(TransferRoute.confirmation(oldest, sender, receiver)));
            }
        }
    }

    /** Credits come first, since they may pay for debts. */
    private void collect(ShardView view) {
        List<TransferDifference> open = sessions.read(view.shard()).differences();
        sessions.apply(
                view.shard(),
                open.stream()
                        .filter(each -> each.accountId() > 0)
                        .sorted(Comparator.comparingInt(each -> each.excess().signum()))
                        .map(each -> resolution(view, each, false)));
        Set<Long> left = sessions.read(view.shard()).differences().stream()
                .map(TransferDifference::id)
                .collect(Collectors.toSet());
        view.differences().stream()
                .filter(each -> !left.contains(each.id()))
                .forEach(each -> notes.add(
                        "Booked the difference " + each.shard() + ":" + each.id() + " of " + each.owner() + "."));
    }

    private static OperatorCommand resolution(ShardView view, TransferDifference difference, boolean isWrittenOff) {
        return view.command("ShardDifferenceRequest")
                .set("assetId", difference.asset().id())
                .set("differenceId", difference.id())
                .set("writeOff", isWrittenOff ? 1 : 0);
    }

    /** The views are from before the comparison, so a shard that was restored again meanwhile stays held. */
    private void release(Map<Integer, ShardView> views) {
        List<ShardView> held = views.values().stream().filter(ShardView::isHeld).toList();
        if (views.size() > 2) {
            held.forEach(view -> held.stream()
                    .filter(other -> !other.equals(view))
                    .forEach(other -> freezeDebtors(view.shard(), other.shard())));
        }
        for (ShardView view : held) {
            sessions.apply(
                    view.shard(), Stream.of(view.command("ShardReleaseRequest").set("ofShard", view.shard())));
            released.add(view.shard());
        }
    }

    /**
     * Two restored shards may both have lost a transfer whose money moved on to a third. The debt is then on one, and
     * the money on the other.
     */
    private void freezeDebtors(int shard, int otherShard) {
        Set<String> debtors = debtorsOf(otherShard);
        debtors.removeAll(debtorsOf(shard));
        if (debtors.isEmpty()) {
            return;
        }
        for (ListedParticipantDecoder each :
                sessions.await(sessions.get(shard).readNames()).participants().values()) {
            if (debtors.contains(each.name())) {
                sessions.apply(
                        shard,
                        Stream.of(OperatorCommand.of("FreezeRequest").set("participantId", each.participantId())));
                notes.add("Froze the money of " + each.name() + " on shard " + shard
                        + ", which may have what is owed on shard " + otherShard
                        + ". 'tally money unfreeze' releases it.");
            }
        }
    }

    private Set<String> debtorsOf(int shard) {
        return sessions.read(shard).differences().stream()
                .filter(each -> each.accountId() > 0 && each.excess().signum() > 0)
                .map(TransferDifference::owner)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void close() {
        sessions.close();
    }
}
