package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.flow.fault.Faults.Fault;
import org.tallystick.flow.fault.SiteDrill.Outage;
import org.tallystick.flow.fault.SiteDrill.Site;
import org.tallystick.flow.fault.SiteDrill.State;
import org.tallystick.flow.fault.SiteDrill.Step;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.Waiting;

/** The faults of a {@link SiteDrill}. Each measures the states that it leads through, and throws if one is not reached. */
final class SiteOutages {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final SiteDrill drill;
    private final LocalCluster cluster;
    private final VirtualNetwork network;
    private final OrderTimes times;
    private final Consumer<Step> listener;
    private final List<Integer> killed = new ArrayList<>();
    private NodeStatus leader;
    private long reportedTerm;
    private long changedNs;

    SiteOutages(
            SiteDrill drill, LocalCluster cluster, VirtualNetwork network, OrderTimes times, Consumer<Step> listener) {
        this.drill = drill;
        this.cluster = cluster;
        this.network = network;
        this.times = times;
        this.listener = listener;
    }

    /** Moves the hosts to their sites, and returns the faults. The first breaks nothing, and gives the baseline. */
    List<Fault> prepare() {
        network.spread(
                Stream.concat(SiteDrill.LAYOUT.stream(), Stream.of(SiteDrill.PREFERRED))
                        .map(Site::ordinal)
                        .toList(),
                (lower, higher) -> drill.oneWayMs().get(lower + higher - 1));
        List<Fault> plan = new ArrayList<>();
        plan.add(new Fault(FaultKind.DELAY, Duration.ZERO, any -> "all sites up", any -> begin()));
        for (Site site : drill.sites()) {
            for (Outage outage : drill.outages()) {
                FaultKind kind = outage == Outage.CUT ? FaultKind.PARTITION : FaultKind.KILL;
                plan.add(new Fault(kind, Duration.ZERO, any -> fail(site, outage), any -> bringBack(site)));
            }
        }
        return plan;
    }

    private void begin() {
        changedNs = System.nanoTime();
        awaitPreferredLeader();
        awaitTrading();
        times.takePause();
        reportedTerm = leader.term();
        hold(State.ALL_UP, null);
    }

    private String fail(Site site, Outage outage) {
        awaitPreferredLeader();
        if (outage != Outage.KILL) {
            lose(State.CUT_OFF, site, network::isolate);
        }
        if (outage != Outage.CUT) {
            killed.addAll(site.nodes());
            lose(State.KILLED, site, cluster::kill);
        }
        return "site " + site + " lost";
    }

    private void lose(State state, Site site, Consumer<List<Integer>> strike) {
        changedNs = System.nanoTime();
        strike.accept(site.nodes());
        await(TIMEOUT, status -> !leadsAt(site), () -> "no leader was elected without site " + site);
        hold(state, site);
    }

    private void bringBack(Site site) {
        boolean needsHandover = !leadsAt(SiteDrill.PREFERRED);
        changedNs = System.nanoTime();
        network.heal();
        cluster.start(killed);
        killed.clear();
        rejoin(site, needsHandover);
        needsHandover |= !leadsAt(SiteDrill.PREFERRED);
        awaitPreferredLeader();
        hold(needsHandover ? State.HANDED_OVER : State.ALL_UP, site);
        awaitPreferredLeader();
    }

    /** A node that has not noticed its outage still looks like a follower, so it must also have what it missed. */
    private void rejoin(Site site, boolean needsHandover) {
        List<Duration> pauses = new ArrayList<>(List.of(times.takePause()));
        Runnable notePause = () -> {
            // If the handover does not wait for the last node, its pause still belongs to the next step.
            if (!needsHandover || !leadsAt(SiteDrill.PREFERRED)) {
                pauses.add(times.takePause());
            }
        };
        long missedPosition = leader.commitPosition();
        SortedMap<Integer, Duration> rejoined = new TreeMap<>();
        await(
                TIMEOUT,
                status -> {
                    notePause.run();
                    for (int id : site.nodes()) {
                        if (status.takesPart(id) && status.nodes().get(id).commitPosition() > missedPosition) {
                            rejoined.putIfAbsent(id, sinceChange());
                        }
                    }
                    return rejoined.keySet().containsAll(site.nodes());
                },
                () -> "the nodes "
                        + site.nodes().stream()
                                .filter(id -> !rejoined.containsKey(id))
                                .toList() + " of site " + site + " did not rejoin");
        awaitTrading();
        notePause.run();
        report(State.REJOINING, site, Collections.max(rejoined.values()), Collections.max(pauses), rejoined);
    }

    private void hold(State state, Site site) {
        awaitTrading();
        Duration reached = sinceChange();
        // The orders that queued up during the pause are no part of the steady state.
        awaitTrading();
        times.takeRoundTripsNs();
        Waiting.until(drill.hold(), () -> false);
        awaitTrading();
        await(TIMEOUT, status -> true, () -> "no leader was elected");
        report(state, site, reached, times.takePause(), new TreeMap<>());
    }

    private void report(
            State state, Site site, Duration reached, Duration pause, SortedMap<Integer, Duration> rejoined) {
        long terms = leader.term() - reportedTerm;
        reportedTerm = leader.term();
        listener.accept(new Step(state, site, leader.id(), terms, reached, pause, times.takeRoundTripsNs(), rejoined));
    }

    private Duration sinceChange() {
        return Duration.ofNanos(System.nanoTime() - changedNs);
    }

    private boolean leadsAt(Site site) {
        return SiteDrill.LAYOUT.get(leader.id()) == site;
    }

    private void awaitPreferredLeader() {
        await(
                TIMEOUT.plus(drill.handoverWaits(cluster)),
                status -> leadsAt(SiteDrill.PREFERRED),
                () -> "leadership did not return to site " + SiteDrill.PREFERRED);
    }

    private void awaitTrading() {
        if (!times.awaitNextOrder(TIMEOUT)) {
            throw timedOut("no new order was acknowledged", TIMEOUT);
        }
    }

    /** Waits for a leader under which a condition holds, and notes it in {@link #leader}. */
    private void await(Duration timeout, Predicate<ClusterStatus> condition, Supplier<String> failure) {
        boolean isMet = Waiting.until(timeout, () -> {
            ClusterStatus status = cluster.glance();
            for (NodeStatus node : status.nodes()) {
                if (!node.isRunning() && !killed.contains(node.id())) {
                    throw new IllegalStateException(
                            "node " + node.id() + " exited: " + FaultSeries.lastWords(cluster, node.id()));
                }
            }
            leader = status.leader().orElse(leader);
            return status.leader().isPresent() && condition.test(status);
        });
        if (!isMet) {
            throw timedOut(failure.get(), timeout);
        }
    }

    private static IllegalStateException timedOut(String failure, Duration timeout) {
        return new IllegalStateException(failure + " within " + timeout.toSeconds() + " s");
    }
}
