package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.consensus.HandoverBackoff;
import org.tallystick.node.local.LocalCluster;

/**
 * A plan for a {@link ClusterTorture}: five nodes at three sites, which fail in turn. The client has the delays of the
 * preferred site, and no outage cuts it off. So it would see an isolated leader acknowledge an order.
 *
 * @param oneWayMs the delays between a and b, a and c, and b and c
 * @param sites the sites that fail, in this order
 * @param outages the ways in which each of them fails
 * @param hold how long each steady state is measured
 */
public record SiteDrill(List<Integer> oneWayMs, List<Site> sites, List<Outage> outages, Duration hold) {
    /** The site of each node. */
    public static final List<Site> LAYOUT = List.of(Site.A, Site.A, Site.B, Site.B, Site.C);

    public static final Site PREFERRED = Site.A;

    /** A data centre. */
    public enum Site {
        A,
        B,
        C;

        List<Integer> nodes() {
            return IntStream.range(0, LAYOUT.size())
                    .filter(id -> LAYOUT.get(id) == this)
                    .boxed()
                    .toList();
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** How a site fails. */
    public enum Outage {
        /** Its nodes keep running, and reach no other site. */
        CUT,
        /** Its nodes are killed at the same moment. */
        KILL,
        /** It is cut off and then killed, so a leader restarts with entries that were never committed. */
        BOTH
    }

    /** What a step measures. */
    public enum State {
        ALL_UP,
        CUT_OFF,
        KILLED,
        REJOINING,
        /** All are up, and leadership has returned to the preferred site. */
        HANDED_OVER
    }

    /**
     * One state, and the change that led to it.
     *
     * @param site the site that failed or returned; null at the start
     * @param leader the node that led at the end
     * @param terms the number of Raft terms that began
     * @param reached the time until the state was reached; for a returning site, counted from its return
     * @param pause the longest time in which an order was waiting and none was answered
     * @param roundTripsNs measured once the state was reached, or while the nodes rejoined
     * @param rejoined the time that each returning node took to catch up, including its start
     */
    public record Step(
            State state,
            Site site,
            int leader,
            long terms,
            Duration reached,
            Duration pause,
            Histogram roundTripsNs,
            SortedMap<Integer, Duration> rejoined) {}

    /** The sum of the waits before all handovers: one at the start, and one after each outage of the preferred site. */
    Duration handoverWaits(LocalCluster cluster) {
        int timeouts = IntStream.rangeClosed(0, Collections.frequency(sites, PREFERRED) * outages.size())
                .map(HandoverBackoff::waitTimeouts)
                .sum();
        return cluster.nodes().get(0).config().heartbeatTimeout().multipliedBy(timeouts);
    }

    /** The time that the drill spends measuring, in up to three states for each outage, and waiting for handovers. */
    Duration plannedWaits(LocalCluster cluster) {
        return hold.multipliedBy(1 + 3L * sites.size() * outages.size()).plus(handoverWaits(cluster));
    }

    /** The node settings that describe the layout. */
    public static Map<String, String> settings() {
        return Map.of(
                NodeSettings.Key.SITE.text,
                LAYOUT.stream().map(Site::toString).collect(Collectors.joining(",")),
                NodeSettings.Key.PREFERRED_SITE.text,
                PREFERRED.toString());
    }
}
