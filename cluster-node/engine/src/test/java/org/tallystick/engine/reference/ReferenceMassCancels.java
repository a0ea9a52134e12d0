package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TraderStatus;

/** Blocks, kills and mass cancels by conditions: sections 4 and 5 of {@code docs/reference/protection.md}. */
final class ReferenceMassCancels {
    private static final int MOST_UNFINISHED = 16;

    /** A mass cancel or a kill that has begun. */
    private static final class Job {
        final int sender;
        final Fields conditions;
        final CancelReason reason;

        /** Null: all participants. */
        final ReferenceOwner owner;

        /** The orders that were live when it began, and have not had their turn. */
        final List<ReferenceOrder> waiting = new ArrayList<>();

        /** The orders that it has visited without ending them. */
        final List<ReferenceOrder> passed = new ArrayList<>();

        /** Whether this step has skipped an order that an uncross needs. */
        boolean hasSkipped;

        /** A freeze does not wait for an uncross. */
        boolean isFreeze;

        long cancelled;
        long tooLate;

        Job(int sender, Fields conditions, CancelReason reason, ReferenceOwner owner) {
            this.sender = sender;
            this.conditions = conditions;
            this.reason = reason;
            this.owner = owner;
        }

        boolean kills(ReferenceOwner whom) {
            return reason == CancelReason.KILLED && whom.equals(owner);
        }

        boolean meets(ReferenceOrder order) {
            return (owner == null || owner.owns(order))
                    && (!conditions.has("instrumentId")
                            || conditions.id("instrumentId") == order.request.instrumentId())
                    && (!conditions.has("side") || conditions.choice("side", Side.class) == order.request.side());
        }
    }

    final Map<ReferenceOwner, TraderStatus> blocked = new HashMap<>();
    final Set<ReferenceOwner> frozen = new HashSet<>();
    private final ReferenceMarket market;
    private final Deque<Job> jobs = new ArrayDeque<>();

    ReferenceMassCancels(ReferenceMarket market) {
        this.market = market;
    }

    /** Rejects an order of a blocked owner, and one that a blocked session sends. */
    void checkNotBlocked(ReferenceOrder order, int sender) {
        refuseIf(isFrozen(order.request.accountId()), RejectReason.FROZEN);
        ReferenceOwner.of(order.request).forEach(this::checkNotBlocked);
        if (blocked.containsKey(ReferenceOwner.ofSession(sender))) {
            market.note(RareCase.BLOCKED_SENDER_OF_REPLACE);
        }
        checkNotBlocked(ReferenceOwner.ofSession(sender));
    }

    private void checkNotBlocked(ReferenceOwner owner) {
        if (blocked.containsKey(owner)) {
            throw new ReferenceChecks.FailedCheck(
                    RejectReason.BLOCKED, null, Fields.of("refusal").with("limitScope", owner.scope()));
        }
    }

    /** Cancels an order that the exchange was about to move, if its owner is killed. Returns whether it did. */
    boolean cancelIfKilled(ReferenceOrder order, RareCase where) {
        boolean isKilled =
                ReferenceOwner.of(order.request).stream().anyMatch(owner -> blocked.get(owner) == TraderStatus.KILLED);
        if (isKilled) {
            market.note(where);
            market.cancel(order, CancelReason.KILLED);
        }
        return isKilled;
    }

    void setStatus(int sender, Fields command, TraderStatus wanted) {
        boolean isOwn = command.id("participantId") == VenueAccess.participantOf(sender);
        refuseIf(!market.customers.isOperator(sender) && !isOwn, RejectReason.NOT_AUTHORIZED);
        ReferenceOwner owner = ReferenceOwner.named(market, command);
        boolean isRunning = isKilling(owner);
        refuseIf(wanted == TraderStatus.ACTIVE && isRunning, RejectReason.WORK_PENDING);
        if (wanted == TraderStatus.ACTIVE) {
            blocked.remove(owner);
        } else if (blocked.get(owner) != TraderStatus.KILLED) {
            blocked.put(owner, wanted);
        }
        market.tell(owner.in("TraderStatusChanged").with("status", blocked.getOrDefault(owner, TraderStatus.ACTIVE)));
        if (wanted == TraderStatus.KILLED && isRunning) {
            market.note(RareCase.KILL_STILL_RUNNING);
        } else if (wanted == TraderStatus.KILLED) {
            begin(new Job(sender, command, CancelReason.KILLED, owner));
        }
    }

    private boolean isKilling(ReferenceOwner owner) {
        return jobs.stream().anyMatch(job -> job.kills(owner));
    }

    boolean concern(int participantId) {
        return jobs.stream().anyMatch(job -> job.owner != null && job.owner.participantId() == participantId);
    }

    boolean isSender(int sessionId) {
        return jobs.stream().anyMatch(job -> job.sender == sessionId);
    }

    boolean isFrozen(int accountId) {
        ReferenceOwner account = ReferenceOwner.ofAccount(accountId);
        return frozen.contains(account) || frozen.contains(account.participant());
    }

    void freeze(int sender, Fields command) {
        ReferenceOwner owner = ReferenceOwner.named(market, command);
        frozen.add(owner);
        market.tell(owner.in("FreezeChanged").with("frozen", 1));
        if (!isKilling(owner)) {
            begin(new Job(sender, command, CancelReason.KILLED, owner));
        }
        for (Job job : List.copyOf(jobs)) {
            if (market.noteIf(job.kills(owner), RareCase.FREEZE_BEYOND_A_STEP)) {
                jobs.remove(job);
                job.isFreeze = true;
                run(job, Long.MAX_VALUE);
            }
        }
    }

    void unfreeze(Fields command) {
        ReferenceOwner owner = ReferenceOwner.named(market, command);
        refuseIf(isKilling(owner), RejectReason.WORK_PENDING);
        blameIf(
                owner.accountId() != null && frozen.contains(owner.participant()),
                RejectReason.FROZEN,
                "participantId");
        frozen.remove(owner);
        market.tell(owner.in("FreezeChanged").with("frozen", 0));
    }

    List<Fields> list() {
        List<Fields> entries = new ArrayList<>();
        blocked.forEach((owner, status) -> entries.add(owner.in("ListedBlock").with("status", status)));
        return entries;
    }

    void massCancel(int sender, Fields command) {

        ReferenceOwner owner = ownerOf(sender, command);
        if (command.has("instrumentId")) {
            ReferenceChecks.instrument(market, command);
        }
        OrderIdKind idKind = command.choice("idKind", OrderIdKind.class);
        blameIf(idKind == null && !command.group("ids").isEmpty(), RejectReason.MISSING_FIELD, "idKind");
        blameIf(idKind == OrderIdKind.CL_ORD_ID && !command.has("accountId"), RejectReason.MISSING_FIELD, "accountId");
        Job job = new Job(sender, command, CancelReason.MASS_CANCEL, owner);
        if (idKind == null) {
            long unfinished = jobs.stream()
                    .filter(other -> other.reason == CancelReason.MASS_CANCEL
                            && VenueAccess.participantOf(other.sender) == VenueAccess.participantOf(sender))
                    .count();
            refuseIf(unfinished >= MOST_UNFINISHED, RejectReason.WORK_PENDING);
            begin(job);
        } else {
            cancelListed(job, idKind);
        }
    }

    private ReferenceOwner ownerOf(int sender, Fields command) {
        Integer account = command.id("accountId");
        Integer session = command.id("targetSessionId");
        boolean isOperator = market.customers.isOperator(sender);
        int participant = VenueAccess.participantOf(sender);
        boolean asksForAll = command.number("allParticipants", 0) == 1
                && !command.has("participantId")
                && account == null
                && session == null;
        refuseIf(
                !isOperator && (asksForAll || command.number("participantId", participant) != participant),
                RejectReason.NOT_AUTHORIZED);
        if (command.has("participantId")) {
            participant = command.id("participantId");
        } else if (isOperator && account != null && market.customers.accounts.containsKey(account)) {
            participant = VenueAccess.sessionOf(account);
        } else if (isOperator && account == null && session != null && market.customers.sessions.contains(session)) {
            participant = VenueAccess.participantOf(session);
        } else if (asksForAll) {
            return null;
        }
        ReferenceOwner owner = new ReferenceOwner(participant, account, session);
        owner.check(market);
        return owner;
    }

    private void cancelListed(Job job, OrderIdKind idKind) {
        Set<ReferenceOrder> found = new LinkedHashSet<>();
        for (Fields entry : job.conditions.group("ids")) {
            Long id = entry.number("listedId");
            ReferenceOrder order =
                    idKind == OrderIdKind.ORDER_ID ? market.live.get(id) : market.named(job.owner.accountId(), id);
            if (order == null
                    || found.contains(order)
                    || job.owner != null && order.participantId() != job.owner.participantId()) {
                job.tooLate++;
            } else if (job.meets(order)) {
                found.add(order);
            }
        }
        for (ReferenceOrder order : List.copyOf(found)) {
            if (market.waits.defersCancel(order, job.reason, RareCase.LISTED_CANCEL_WAITS)) {
                found.remove(order);
                job.tooLate++;
            }
        }
        job.cancelled = found.size();
        for (ReferenceOrder order : found) {
            if (order.open > 0) {
                market.cancel(order, job.reason);
            }
        }
        end(job);
    }

    private void begin(Job job) {
        ReferenceOwner owner = job.owner;
        if (owner != null && owner.sessionId() != null) {
            job.waiting.addAll(those(market.live.values(), ReferenceOwner.ofSession(owner.sessionId())::owns));
        } else {
            job.waiting.addAll(those(market.live.values(), order -> owner == null || owner.owns(order)));
            job.waiting.sort(Comparator.comparing(order -> order.request.accountId()));
        }
        market.budget.firstStep(VenueAccess.participantOf(job.sender), limit -> run(job, limit));
    }

    /** The jobs' part of a timer event. Returns how many orders they visited. */
    long step(boolean isOtherWorkPending) {
        long budget = market.terms.maxWorkPerStep();
        if (isOtherWorkPending && !jobs.isEmpty()) {
            market.note(RareCase.MASS_CANCEL_SHARES_STEP);
            budget = (budget + 1) / 2;
        }
        long visits = 0;
        for (int left = jobs.size(); visits < budget && left > 0; left--) {
            visits += run(jobs.remove(), budget - visits);
        }
        return visits;
    }

    private long run(Job job, long budget) {
        long late = dropEnded(job);
        if (late > 0) {
            market.note(RareCase.MASS_CANCEL_TOO_LATE);
            job.tooLate += late;
        }
        job.hasSkipped = false;
        long visits = 0;
        while (visits < budget && !job.waiting.isEmpty()) {
            visits++;
            ReferenceOrder order = job.waiting.remove(0);
            if (!job.meets(order)) {
                job.passed.add(order);
            } else if (!job.isFreeze && market.waits.isNeeded(order)) {
                market.note(
                        job.reason == CancelReason.KILLED ? RareCase.KILL_SKIPS_ORDER : RareCase.FILTER_SKIPS_ORDER);
                job.passed.add(order);
                job.hasSkipped = true;
            } else {
                market.cancel(order, job.reason);
                long linked = dropEnded(job);
                if (linked > 0) {
                    market.note(RareCase.MASS_CANCEL_OF_LINKED_ORDER);
                }
                job.cancelled += 1 + linked;
            }
        }
        if (job.hasSkipped) {
            job.waiting.addAll(0, job.passed);
            job.passed.clear();
        }
        if (job.waiting.isEmpty()) {
            end(job);
        } else {
            jobs.add(job);
        }
        return visits;
    }

    /** Returns how many of the orders that have ended meet the conditions. */
    private static long dropEnded(Job job) {
        long count =
                those(job.waiting, order -> order.open == 0 && job.meets(order)).size();
        job.waiting.removeIf(order -> order.open == 0);
        return count;
    }

    private void end(Job job) {
        Fields report = job.conditions
                .as("MassCancelReport", "massCancelId", "accountId", "targetSessionId", "instrumentId", "side")
                .with("participantId", job.owner == null ? null : job.owner.participantId())
                .with("found", job.cancelled + job.tooLate)
                .with("cancelled", job.cancelled)
                .with("tooLate", job.tooLate);
        market.tell(
                report.renamed("MassCancelEnded").with("sessionId", job.sender).with("reason", job.reason));
        if (job.reason == CancelReason.MASS_CANCEL) {
            market.report(job.sender, report);
        }
    }
}
