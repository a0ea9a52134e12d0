package org.tallystick.simulator;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.ElectionState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.node.consensus.GuardRule;

/** One run of a scenario: the faults one after the other, then a quiet time in which the cluster must recover. */
final class Cluster {
    /** How long a fault waits for its state, at most, and while no member changes its state. */
    private static final int PATIENCE_TICKS = 4 * Member.HEARTBEAT_TICKS;

    private static final int CALM_TICKS = Member.HEARTBEAT_TICKS + 4;

    private static final int RECOVERY_LOAD = 20;
    private static final int RECOVERY_TICKS = 100 * Member.HEARTBEAT_TICKS;

    final List<Member> members = new ArrayList<>();
    final RaftProperties properties = new RaftProperties(members);
    final SiteProperties sites = new SiteProperties(this);
    final Map<Integer, LogPublication> publications = new HashMap<>();
    final Scenario scenario;
    final Network network;
    final Coverage coverage;
    final String endpoints;
    final boolean hasBusyReaders;
    final Scenario.Disks disks;

    private final SplittableRandom random;
    private final Queue<Fault> faults;

    /** Without a rule, a run goes on until the harm is done. */
    private final boolean hasAllRules;

    /** Null where nobody reads it. */
    private final List<String> trace;

    private int load;
    private long lastId;

    /** Whom the next fault hits, once its state has come. */
    private Member target;

    /** When the next fault comes, or stops waiting for its state. */
    private long faultTick;

    /** Of the last fault or change of state. */
    private long changeTick;

    /** The end of the leader's log when the last member joined it, after the faults. */
    private long settledAt = Long.MAX_VALUE;

    Cluster(
            Scenario scenario,
            List<MemberFiles> files,
            IntFunction<Set<GuardRule>> rulesOfMember,
            Coverage coverage,
            List<String> trace) {
        this.scenario = scenario;
        this.coverage = coverage;
        this.trace = trace;
        random = new SplittableRandom(~scenario.seed());
        network = new Network(scenario.members(), random.split(), coverage);
        endpoints = IntStream.range(0, scenario.members())
                .mapToObj(Member::endpoints)
                .collect(Collectors.joining("|"));
        hasBusyReaders = scenario.hasBusyReaders();
        disks = scenario.disks();
        hasAllRules = disks == Scenario.Disks.KEPT
                && IntStream.range(0, scenario.members())
                        .allMatch(id -> rulesOfMember.apply(id).size() == GuardRule.values().length);
        load = scenario.load();
        faults = new ArrayDeque<>(scenario.faults());
        for (int id = 0; id < scenario.members(); id++) {
            members.add(new Member(id, this, files.get(id), rulesOfMember.apply(id), random.split()));
        }
    }

    /** Throws a {@link Violation} at the first broken property. */
    void run() {
        awaitNextFault();
        while (!faults.isEmpty()) {
            boolean isCalm = target == null && network.now - changeTick > CALM_TICKS;
            if ((network.now >= faultTick || isCalm) && !awaitsHandover()) {
                inflict();
            }
            tick();
        }
        while (network.now < faultTick && network.now - changeTick <= CALM_TICKS) {
            tick();
        }
        heal();
        load = RECOVERY_LOAD;
        long healed = network.now;
        while (!hasRecovered()) {
            if (network.now - healed > RECOVERY_TICKS) {
                throw new Violation(Violation.Kind.NO_RECOVERY, RECOVERY_TICKS + " ticks after the last fault");
            }
            tick();
        }
        long recoveryTicks = network.now - healed;
        if (scenario.sites() != Scenario.Sites.NONE) {
            sites.checkEnd();
        }
        members.forEach(properties::checkTerms);
        coverage.countRun(properties.committed.end() / Log.ENTRY_LENGTH, recoveryTicks);
    }

    /** Faults would otherwise come too often for any handover. Some hit the hold, and others its election. */
    private boolean awaitsHandover() {
        if (scenario.sites() == Scenario.Sites.NONE
                || target != null
                || faults.element().other() % 4 == 0) {
            return false;
        }
        Member leader = leader();
        if (leader != null && leader.isHolding()) {
            faultTick = network.now + PATIENCE_TICKS;
            changeTick = network.now;
            return faults.element().state() != null && faults.element().other() % 4 > 1;
        }
        return leader != null
                && !sites.isPreferred(leader)
                && network.now - faultTick < 3 * SiteProperties.SHORTEST_WAIT_TICKS;
    }

    /** Null if there is none whose election is over. */
    Member leader() {
        return members.stream()
                .filter(Member::leads)
                .max(Comparator.comparingLong(Member::leaderTerm))
                .orElse(null);
    }

    void runFor(int ticks) {
        runUntil(() -> false, ticks);
    }

    /** Returns whether the condition came true within so many ticks. */
    boolean runUntil(BooleanSupplier condition, int ticks) {
        for (int tick = 0; tick < ticks; tick++) {
            tick();
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private void tick() {
        network.tick();
        if (random.nextInt(100) < load) {
            members.forEach(Member::offerEntry);
        }
        int first = random.nextInt(members.size());
        for (int i = 0; i < members.size(); i++) {
            members.get((first + i) % members.size()).tick();
        }
    }

    /** Whether all follow one leader, and have applied an entry that it has appended since they do. */
    boolean hasRecovered() {
        List<Member> leaders = members.stream().filter(Member::isLeader).toList();
        if (leaders.size() != 1 || members.stream().anyMatch(member -> member.state() != ElectionState.CLOSED)) {
            settledAt = Long.MAX_VALUE;
        } else if (settledAt == Long.MAX_VALUE) {
            settledAt = leaders.get(0).driver.publication.position();
        }
        return members.stream().allMatch(member -> member.applied > settledAt);
    }

    void heal() {
        network.heal();
        for (Member member : members) {
            member.downUntil = 0;
            member.pausedUntil = 0;
            member.diskHeldUntil = 0;
        }
    }

    void afterRound(Member member, boolean hasNewState) {
        if (hasNewState) {
            changeTick = network.now;
            coverage.count(member.state());
            trace(member, member::toString);
        }
        properties.afterRound(member);
        sites.afterRound(member);
        if (member.isLeader() && member.state() == ElectionState.CLOSED && scenario.clockErrorNs(member.id) != 0) {
            throw new Violation(Violation.Kind.WRONG_CLOCK_LEADS, "member " + member.id);
        }
        if (hasNewState && hasAllRules) {
            properties.checkPossibleWinners();
        }
        Fault next = faults.peek();
        if (hasNewState && target == null && next != null && next.state() == member.state()) {
            target = member;
            faultTick = network.now + next.delay();
            if (next.delay() == 0) {
                inflict();
            }
        }
    }

    void mayLoseDisk(Member member) {
        if (disks != Scenario.Disks.KEPT && members.stream().allMatch(other -> other == member || !other.hasLostDisk)) {
            trace(member, () -> "loses its disk");
            member.loseDisk();
            properties.onDiskLost(member);
        }
    }

    void onCut(Member member, long position) {
        coverage.count(Coverage.Event.LOG_CUT);
        properties.onCut(member, position);
    }

    private void inflict() {
        Fault fault = faults.remove();
        Member member = target != null ? target : members.get(fault.other() / 3 % members.size());
        if (fault.hitsLeader() || target == null && fault.other() % 3 > 0) {
            member = members.stream()
                    .filter(Member::isLeader)
                    .max(Comparator.comparingLong(Member::leaderTerm))
                    .orElse(member);
        }
        fault.inflict(this, member);
        awaitNextFault();
    }

    private void awaitNextFault() {
        Fault next = faults.peek();
        target = null;
        changeTick = network.now;
        faultTick = network.now + (next == null || next.state() != null ? PATIENCE_TICKS : next.delay());
    }

    /** The member that an address in a channel belongs to. */
    Member memberAt(ChannelUri channel) {
        String endpoint = channel.get(CommonContext.ENDPOINT_PARAM_NAME);
        return members.get(Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1)) - Member.FIRST_PORT);
    }

    long nextId() {
        return ++lastId;
    }

    void trace(Member member, Supplier<String> text) {
        if (trace != null) {
            trace.add("  tick " + network.now + " " + "    ".repeat(member.id) + member.id + ": " + text.get());
        }
    }
}
