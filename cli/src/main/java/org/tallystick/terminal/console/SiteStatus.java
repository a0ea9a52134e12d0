package org.tallystick.terminal.console;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.NodeStatus;

/** The sites of a cluster, and what is wrong with them, as its status shows them. It shows nothing unless a site is named. */
public final class SiteStatus {
    private final ClusterStatus status;

    /** The ids of nodes, by their site and by their preferred site. The empty name stands for none. */
    private final Map<String, List<Integer>> sites;

    private final Map<String, List<Integer>> preferences;

    public SiteStatus(ClusterStatus status) {
        this.status = status;
        sites = group(status.nodes().stream().filter(SiteStatus::isKnown), NodeStatus.Site::name);
        preferences = group(status.nodes().stream().filter(SiteStatus::hasStarted), NodeStatus.Site::preferred);
    }

    public boolean hasSites() {
        return sites.keySet().stream().anyMatch(name -> !name.isEmpty());
    }

    /** The preferred site, and a line for each warning. */
    public List<String> lines() {
        return Stream.concat(
                        preferred().map(name -> "preferred site: " + name).stream(),
                        warnings().stream().map(warning -> "warning: " + warning))
                .toList();
    }

    /** Adds to the object of the cluster. */
    public void put(ObjectNode json) {
        preferred().ifPresent(name -> {
            json.put("preferredSite", name);
            status.leader()
                    .ifPresent(leader -> json.put(
                            "leaderAtPreferredSite", leader.site().name().equals(name)));
        });
        warnings().forEach(warning -> json.withArrayProperty("siteWarnings").add(warning));
    }

    /** Adds what a node reports to its object. */
    public static void put(ObjectNode json, NodeStatus.Site site) {
        if (!site.name().isEmpty()) {
            json.put("site", site.name());
        }
        if (!site.preferred().isEmpty()) {
            json.put("preferredSite", site.preferred());
        }
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        int members = status.nodes().size();
        sites.forEach((name, ids) -> {
            if (name.isEmpty() && hasSites()) {
                warnings.add("no site is named for " + nodes(ids));
            } else if (!name.isEmpty() && ids.size() > members / 2) {
                warnings.add("site " + name + " holds a majority, " + ids.size() + " of " + members
                        + " members: its loss stops trading, and can lose acknowledged orders");
            }
        });
        if (preferences.size() > 1) {
            warnings.add("the members disagree on the preferred site, so no leader hands over: "
                    + preferences.entrySet().stream()
                            .map(each -> (each.getKey().isEmpty() ? "none" : each.getKey()) + " on "
                                    + nodes(each.getValue()))
                            .collect(Collectors.joining("; ")));
        }
        preferred().flatMap(this::misplacement).ifPresent(warnings::add);
        return warnings;
    }

    private Optional<String> misplacement(String preferred) {
        if (!sites.containsKey(preferred) && status.nodes().stream().allMatch(SiteStatus::isKnown)) {
            return Optional.of("no member is at the preferred site " + preferred);
        }
        return status.leader()
                .filter(leader -> !leader.site().name().equals(preferred))
                .map(leader -> "the leader, node " + leader.id() + ", is not at the preferred site " + preferred
                        + (leader.site().handover().isEmpty()
                                ? ""
                                : ": " + leader.site().handover()));
    }

    /** Empty unless all running nodes name the same. */
    private Optional<String> preferred() {
        return preferences.keySet().stream()
                .filter(name -> preferences.size() == 1 && !name.isEmpty())
                .findFirst();
    }

    private static boolean isKnown(NodeStatus node) {
        return hasStarted(node) || !node.site().name().isEmpty();
    }

    /** Before that, a node may not have noted its settings. */
    private static boolean hasStarted(NodeStatus node) {
        return node.isRunning() && node.role() != NodeStatus.Role.NONE;
    }

    private static Map<String, List<Integer>> group(Stream<NodeStatus> nodes, Function<NodeStatus.Site, String> name) {
        return nodes.collect(Collectors.groupingBy(
                node -> name.apply(node.site()),
                TreeMap::new,
                Collectors.mapping(NodeStatus::id, Collectors.toList())));
    }

    private static String nodes(List<Integer> ids) {
        return ids.stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", ", ids.size() == 1 ? "node " : "nodes ", ""));
    }
}
