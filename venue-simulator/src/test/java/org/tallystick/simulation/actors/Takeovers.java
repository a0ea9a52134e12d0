package org.tallystick.simulation.actors;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.OpenRequestEncoder;
import org.tallystick.codecs.entry.RetirementEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.session.Generations;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.simulation.checks.ClosedSite;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** The loss of a site, from the takeover to the opening in one step, while the other actors keep trying at both sites. */
public final class Takeovers implements Part {
    static final String ONLY_MARKS = "only the mark of a later takeover retires a site";

    private static final int ATTEMPTS = 8;
    private static final int MOST_FIRINGS = 5_000;

    private final Venue venue;
    private final Clients clients;
    private final Nodes nodes;
    private final Reconciler reconciler;
    private final List<Action> attempts;
    private final List<LostWork> lostWork = List.of(new LostWork(), new LostWork());
    private final List<ClosedSite> watches;

    /** The references of the withdrawals that the bank has paid. */
    private final Set<Long> paid = new HashSet<>();

    /** Of each shard's last takeover, whose mark is in the backup. */
    private final long[] takeoverIds = new long[2];

    /** Of references and request keys. It begins above the references of the {@link Bank}. */
    private long lastId = 1_000_000;

    /** What can happen to a shard's nodes. */
    public interface Nodes {
        void restart(Shard shard, Dice dice);

        /** False in a run without restores. */
        boolean restore(Shard shard, Dice dice, long takeoverId);
    }

    private record Withdrawal(long reference, OperatorCommand command) {}

    /** The withdrawal is the last before the loss. The unused point is that of a restore that never ran, or null. */
    private record Loss(
            Shard shard, OldSite old, List<LostWork.Item> work, Withdrawal withdrawal, RestorePoint unused) {}

    public Takeovers(Venue venue, Clients clients, Nodes nodes, Reconciler reconciler, List<Part> actors) {
        this.venue = venue;
        this.clients = clients;
        this.nodes = nodes;
        this.reconciler = reconciler;
        attempts = actors.stream().flatMap(each -> each.actions().stream()).toList();
        watches = venue.shards().stream().map(ClosedSite::new).toList();
        for (Shard shard : venue.shards()) {
            shard.listen(lostWork.get(shard.number()));
            shard.listen(watches.get(shard.number()));
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("take-over", Action.Rate.YEARLY, this::play),
                new Action("OpenRequest", Action.Rate.YEARLY, (shard, dice) -> {
                    long orders = shard.exchange().openOrders();
                    // Orders that are due expire when the connection closes.
                    long connection = send(shard, Venue.OPERATOR, openRequest());
                    Violation.require(
                            shard.site() == SiteState.OPEN && shard.exchange().openOrders() == orders,
                            "opening an open site changes nothing",
                            shard::toString);
                    shard.disconnect(connection);
                }),
                new Action("Retirement", Action.Rate.YEARLY, Takeovers::sendBadRetirement));
    }

    private void play(Shard first, Dice dice) {
        if (!venue.has(Fix.FREED_PLACES) || !venue.has(Fix.RESTORE_EVENT)) {
            return;
        }
        List<Shard> shards = dice.oneIn(3) ? venue.shards() : List.of(first);
        List<Loss> losses = shards.stream().map(shard -> takeOver(shard, dice)).toList();
        shards.forEach(shard -> disturb(shard, dice));
        // Older rules cannot reconcile, and their upgrade waits for the opening.
        if (shards.stream().allMatch(shard -> shard.rules().has(Rules.Feature.SOLVENCY))) {
            reconciler.reconcile();
        }
        for (Loss loss : losses) {
            Shard shard = loss.shard;
            // The payment program misses its booking, and tries again.
            pay(shard, loss.withdrawal);
            boolean isRepeated = repeat(loss);
            attempt(shard, dice);
            open(shard, dice);
            if (isRepeated) {
                pay(shard, loss.withdrawal);
            }
            if (loss.unused != null) {
                OldSite.showUnusedMark(venue, shard, loss.unused);
            }
            bringBack(loss, dice);
        }
        // No later step may restore a closed site, which none opens, or the old one, which the clients now refuse.
        shards.forEach(Shard::backUp);
    }

    private Loss takeOver(Shard shard, Dice dice) {
        if (shard.backup() == null || dice.oneIn(3)) {
            shard.backUp();
        }
        RestorePoint unused = dice.oneIn(3) ? restoreUnevenly(shard, dice) : null;
        Withdrawal last = withdrawal(dice);
        pay(shard, last);
        long id = newTakeoverId(shard);
        OldSite old = new OldSite(venue, shard, id);
        List<LostWork.Item> work = lostWork.get(shard.number()).items();
        nodes.restore(shard, dice, venue.has(Fix.CLOSED_START) ? id : Generations.PLAIN_RESTORE);
        Violation.require(
                shard.site() == SiteState.CLOSED || !venue.has(Fix.CLOSED_START),
                "a takeover starts closed",
                shard::toString);
        venue.counts().fault("takeover under rules " + shard.rules().version());
        // The fence recognises an unused mark by its time, which fails after a wrong clock.
        long nowMs = TimeUnit.NANOSECONDS.toMillis(shard.logTimeNs());
        boolean isDatedAhead = unused != null
                && unused.takeoverId() > id
                && Math.max(unused.takeoverId() + 1, shard.engine().venue().generation()) > nowMs;
        return new Loss(shard, old, work, last, isDatedAhead ? null : unused);
    }

    /** Lets the members choose between the backup and a copy with one more increment. Returns the point that never runs. */
    private RestorePoint restoreUnevenly(Shard shard, Dice dice) {
        venue.pass(Duration.ofMillis(dice.between(1, 2_000)));
        RestorePoint older = pointOf(shard, shard.backup());
        RestorePoint newer = pointOf(shard, shard.save());
        if (older.equals(new NewMembers(venue, dice, older, newer).start())) {
            return newer;
        }
        shard.backUp();
        return older;
    }

    private RestorePoint pointOf(Shard shard, SavedShard copy) {
        return new RestorePoint(
                shard.engine().venue().genesis().clusterId(),
                copy.eventSeq(),
                copy.runningHash(),
                copy.position(),
                takeoverIdOf(shard, copy),
                true);
    }

    /** As the restore command chooses for members that restore separately: the copy's time, but above its generation and all earlier marks. */
    private long takeoverIdOf(Shard shard, SavedShard copy) {
        return Math.max(
                TimeUnit.NANOSECONDS.toMillis(copy.timeNs()),
                Math.max(copy.generation(), takeoverIds[shard.number()]) + 1);
    }

    private long newTakeoverId(Shard shard) {
        takeoverIds[shard.number()] = takeoverIdOf(shard, shard.backup());
        return takeoverIds[shard.number()];
    }

    private void disturb(Shard shard, Dice dice) {
        SiteState state = shard.site();
        String fault = dice.of("crash", "plain restore", "second takeover", "pause", "pause", "pause");
        if (state == SiteState.OPEN) {
            return;
        }
        switch (fault) {
            case "crash" -> nodes.restart(shard, dice);
            case "pause" -> venue.pass(Duration.ofSeconds(dice.between(1, 20_000)));
            default -> {
                if (dice.oneIn(2)) {
                    shard.takeSnapshot();
                }
                shard.backUp();

                nodes.restore(
                        shard, dice, fault.equals("plain restore") ? Generations.PLAIN_RESTORE : newTakeoverId(shard));
            }
        }
        venue.counts().fault(fault + " while " + state);
    }

    private void attempt(Shard shard, Dice dice) {
        for (int i = 0; i < ATTEMPTS; i++) {
            dice.pick(attempts, each -> each.name().hashCode()).body().accept(shard, new Dice(dice.nextLong()));
            shard.fireTimer();
        }
    }

    /** Returns whether the last withdrawal is booked again. If not, as when a lost trade had funded it, it is settled by hand. */
    private boolean repeat(Loss loss) {
        boolean isBooked = false;
        ClosedSite watch = watches.get(loss.shard.number());
        for (LostWork.Item item : loss.work) {
            long key = newId();
            watch.isRepeating = item.isPayment();
            RejectReason reason = item.isPayment()
                    ? clients.ask(
                            loss.shard,
                            session -> session.once(
                                    MessageLimits.REPEATED_PAYMENT_KEY,
                                    key,
                                    0,
                                    () -> item.writer().applyAsLong(session)))
                    : clients.of(loss.shard, Venue.OPERATOR, Clients.KEYS)
                            .ask(item.writer())
                            .reason();
            watch.isRepeating = false;
            // A closed site takes no prices, so the operator could do nothing about stale ones.
            Violation.require(
                    loss.shard.site() == SiteState.OPEN
                            || reason != RejectReason.SITE_CLOSED && reason != RejectReason.STALE_PRICE,
                    "a closed site lets the operator repeat what was lost",
                    reason::name);
            if (reason == RejectReason.NONE) {
                venue.counts().outcome(item.isPayment() ? "lost payment repeated" : "lost revocation repeated");
                isBooked |= Objects.equals(item.reference(), loss.withdrawal.reference);
            }
        }
        return isBooked;
    }

    private void open(Shard shard, Dice dice) {
        if (shard.site() == SiteState.OPEN) {
            return;
        }
        sendAs(shard, Cast.name(Cast.OPENER), openRequest());
        Violation.require(shard.site() == SiteState.CLOSED, "only an operator opens", shard::toString);
        boolean keepsOrders = dice.oneIn(3);
        long firstNewId = shard.exchange().nextOrderId();
        for (int firings = 0; shard.site() != SiteState.OPEN; firings++) {
            Violation.require(firings < MOST_FIRINGS, "an opening ends", shard::toString);
            Client operator = clients.of(shard, Venue.OPERATOR, Clients.MAIN);
            operator.connection.sendOpenRequest(keepsOrders || !venue.has(Fix.OPENING_CANCELS));
            operator.poll();
            if (firings == 0 && shard.site() == SiteState.OPENING) {
                disturb(shard, dice);
                attempt(shard, dice);
            }
            venue.pass(Duration.ofMillis(100));
        }
        long left = Live.instruments(shard).stream()
                .flatMap(each -> Live.orders(shard, each).stream())
                .filter(order -> shard.engine().orders().orderId(order) < firstNewId)
                .count();
        Violation.require(
                keepsOrders || left == 0, "no restored order survives the opening", () -> left + " on " + shard);
        venue.counts().outcome(left > 0 ? "opening with restored orders" : "opening without restored orders");
    }

    /** The payment program sends one withdrawal to both sites. */
    private void bringBack(Loss loss, Dice dice) {
        Shard old = loss.old.shard;
        Withdrawal next = withdrawal(dice);
        pay(loss.shard, next);
        loss.old.showBadMark(dice);
        if (venue.has(Fix.RETIREMENT)) {
            Client program = clients.of(old, Venue.OPERATOR, Clients.MAIN);
            loss.old.retire(
                    dice,
                    () -> watchBank(old, next, () -> {
                        program.session.command(next.command);
                        program.poll();
                    }));
            attempt(old, dice);
            sendAs(old, Venue.OPERATOR, openRequest());
            loss.old.restart(dice);
            attempt(old, dice);
            loss.old.check();
        }
        pay(old, next);
        clients.leave(old);
    }

    private Withdrawal withdrawal(Dice dice) {
        long reference = newId();
        return new Withdrawal(
                reference,
                Clients.command(
                        "WithdrawalRequest",
                        Cast.USD,
                        dice.between(Cast.FIRST_REGULAR, Cast.LAST_REGULAR),
                        dice.between(1, 1_000),
                        reference));
    }

    private void pay(Shard shard, Withdrawal withdrawal) {
        watchBank(shard, withdrawal, () -> clients.ask(shard, session -> session.command(withdrawal.command)));
    }

    /** The bank pays whenever a site books the program's withdrawal. */
    private void watchBank(Shard shard, Withdrawal withdrawal, Runnable sending) {
        Asset asset = shard.ledger().assets().get(Cast.USD);
        if (asset != null) {
            long before = asset.total();
            sending.run();
            Violation.require(
                    asset.total() == before || paid.add(withdrawal.reference),
                    "no payment goes out twice",
                    () -> "reference " + withdrawal.reference + " on " + shard);
        }
    }

    private long newId() {
        lastId++;
        return lastId;
    }

    /** From a client, for another cluster, or of a takeover that is not newer. */
    private static void sendBadRetirement(Shard shard, Dice dice) {
        int flaw = dice.below(3);
        TradingVenue state = shard.engine().venue();
        sendAs(
                shard,
                flaw == 0 ? Venue.OPERATOR : NodePrincipal.of(0),
                new RetirementEncoder()
                        .wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder())
                        .clusterId(state.genesis().clusterId() + (flaw == 1 ? 1 : 0))
                        .takeoverId(state.sessions().generations().takeoverId() + (flaw == 2 ? 0 : 1))
                        .restoredSeq(1));
        Violation.require(shard.site() == SiteState.OPEN, ONLY_MARKS, shard::toString);
    }

    private static OpenRequestEncoder openRequest() {
        return new OpenRequestEncoder().wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder());
    }

    private static UnsafeBuffer buffer() {
        return new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    }

    private static void sendAs(Shard shard, String principal, MessageEncoderFlyweight message) {
        shard.disconnect(send(shard, principal, message));
    }

    /** Returns its connection, which stays open. */
    private static long send(Shard shard, String principal, MessageEncoderFlyweight message) {
        long id = shard.connect(principal.getBytes(StandardCharsets.US_ASCII), reply -> {});
        shard.send(id, Shard.copy(message.buffer(), 0, message.limit()));
        return id;
    }
}
