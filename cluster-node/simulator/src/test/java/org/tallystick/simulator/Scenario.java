package org.tallystick.simulator;

import io.aeron.cluster.ElectionState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.tallystick.node.consensus.Placement;

/**
 * All that a seed decides before a run. Each seed uses only a few states and kinds of fault, so that it repeats them often enough
 * to line up the three or four that a hole needs.
 *
 * @param load entries that a leader is offered in a hundred ticks
 * @param hasBusyReaders whether a reader replays each member's log all the time
 * @param disks what becomes of the disk of a member that is killed
 * @param hasWrongClocks whether the members compare clocks, and a minority of those is days ahead or behind
 */
record Scenario(
        long seed,
        int members,
        int load,
        boolean hasBusyReaders,
        List<Fault> faults,
        Disks disks,
        boolean hasWrongClocks,
        Sites sites) {
    /** Members are placed 1+1+1 or 2+2+1, and prefer the site of member 0. */
    enum Sites {
        /** All members are as silent as an older build. */
        NONE,
        /** No site is named, and a member that a fault would kill is told to stop instead. */
        ORDERLY_STOPS,
        AGREED,
        /** The members at that site, or the last member, prefer the second one. */
        DISPUTED,
        /** One member prefers no site, and so is as silent as an older build. */
        PARTLY_NAMED
    }

    /** A disk is lost only while all other members have caught up since they lost theirs. */
    enum Disks {
        KEPT,
        LOST,
        LOST_WITHOUT_GUARD
    }

    private static final int[] LOADS = {3, 10, 30, 60, 100};

    /** States in which a member's log, term or commit position changes. Every seed has one of them. */
    private static final List<ElectionState> TURNING_POINTS = List.of(
            ElectionState.LEADER_LOG_REPLICATION,
            ElectionState.LEADER_INIT,
            ElectionState.LEADER_READY,
            ElectionState.FOLLOWER_LOG_REPLICATION,
            ElectionState.FOLLOWER_REPLAY,
            ElectionState.FOLLOWER_CATCHUP,
            ElectionState.CLOSED);

    /** Faults that cause elections. Every seed has one of them. */
    private static final List<Fault.Kind> PARTING = List.of(
            Fault.Kind.ISOLATE,
            Fault.Kind.SPLIT,
            Fault.Kind.DEAFEN,
            Fault.Kind.DELAY,
            Fault.Kind.NO_MESSAGES,
            Fault.Kind.RESTART);

    static Scenario of(long seed) {
        // Neighbouring seeds would give similar first numbers.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<ElectionState> states = some(List.of(ElectionState.values()), random.nextInt(3), random);
        states.addAll(some(TURNING_POINTS, 1 + random.nextInt(2), random));
        List<Fault.Kind> kinds = some(List.of(Fault.Kind.values()), random.nextInt(4), random);
        kinds.addAll(some(PARTING, 1 + random.nextInt(2), random));
        if (states.contains(ElectionState.FOLLOWER_CATCHUP)
                || states.contains(ElectionState.FOLLOWER_LOG_REPLICATION)) {
            kinds.add(Fault.Kind.BREAK_STREAM);
        }
        int healing = random.nextInt(120);
        int onLeader = random.nextInt(3) * 25;
        int shortest = random.nextInt(2) * 4 * Member.HEARTBEAT_TICKS;
        List<Fault> faults = new ArrayList<>();
        for (int count = 6 + random.nextInt(20); count > 0; count--) {
            boolean isTimed = faults.isEmpty() || random.nextInt(8) == 0;
            faults.add(new Fault(
                    isTimed ? null : pick(states, random),
                    isTimed ? random.nextInt(2 * Member.HEARTBEAT_TICKS) : Math.max(0, random.nextInt(8) - 4),
                    random.nextInt(100) < onLeader,
                    pick(kinds, random),
                    random.nextInt(60),
                    1 + shortest + random.nextInt(Member.HEARTBEAT_TICKS << random.nextInt(5)),
                    random.nextInt(100) < healing));
        }
        return new Scenario(
                seed,
                random.nextInt(3) == 0 ? 5 : 3,
                LOADS[random.nextInt(LOADS.length)],
                random.nextInt(4) == 0,
                faults,
                Disks.KEPT,
                false,
                Sites.NONE);
    }

    /** The same, with every third fault turned into a kill. */
    Scenario with(Disks fate) {
        List<Fault> more = new ArrayList<>(faults);
        for (int i = 1; i < more.size(); i += 3) {
            Fault was = more.get(i);
            more.set(
                    i,
                    new Fault(
                            was.state(),
                            was.delay(),
                            was.hitsLeader(),
                            Fault.Kind.RESTART,
                            was.other(),
                            was.ticks(),
                            was.healsFirst()));
        }
        return new Scenario(seed, members, load, hasBusyReaders, more, fate, hasWrongClocks, sites);
    }

    Scenario withWrongClocks() {
        return new Scenario(seed, members, load, hasBusyReaders, faults, disks, true, sites);
    }

    Scenario with(Sites named) {
        return new Scenario(seed, members, load, hasBusyReaders, faults, disks, hasWrongClocks, named);
    }

    boolean isSilent(int member) {
        return sites == Sites.NONE || sites == Sites.PARTLY_NAMED && member == Math.floorMod(seed, members);
    }

    Placement placement(int member) {
        if (isSilent(member) || sites == Sites.ORDERLY_STOPS) {
            return Placement.NONE;
        }
        int site = member / (members / 2);
        boolean dissents = sites == Sites.DISPUTED && (seed % 2 == 0 ? site == 0 : member == members - 1);
        return new Placement("site" + site, dissents ? "site1" : "site0");
    }

    long clockErrorNs(int member) {
        boolean isWrong = hasWrongClocks && Math.floorMod(seed + member, members) < members / 2;
        return isWrong ? TimeUnit.DAYS.toNanos(seed % 2 == 0 ? 5 : -5) : 0;
    }

    private static <T> List<T> some(List<T> all, int count, Random random) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return new ArrayList<>(shuffled.subList(0, count));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The same without the faults from one index up to another. */
    Scenario without(int from, int to) {
        List<Fault> rest = new ArrayList<>(faults);
        rest.subList(from, to).clear();
        return new Scenario(seed, members, load, hasBusyReaders, rest, disks, hasWrongClocks, sites);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("seed " + seed + ", " + members + " members, " + load
                + " entries in 100 ticks" + (hasBusyReaders ? ", busy readers" : ""));
        for (int i = 0; i < faults.size(); i++) {
            text.append(System.lineSeparator())
                    .append("  ")
                    .append(i + 1)
                    .append(". ")
                    .append(faults.get(i));
        }
        return text.toString();
    }
}
