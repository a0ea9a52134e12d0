package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.terminal.cluster.ClusterViewCommands.ClusterTable;

/** A node is written as its site and its preferred site, or as a question mark if it is unreachable. Node 0 leads. */
class SiteStatusTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/ / /|",
                "a/a a/a b/a b/a c/a|",
                "a/a ? c/a|",
                "a/ a/ b/|site a holds a majority, 2 of 3 members: its loss stops trading, and can lose acknowledged orders",
                "a/ / /|no site is named for nodes 1, 2",
                "a/x b/x c/x|no member is at the preferred site x",
                "/x /x /x|no member is at the preferred site x",
                "a/b ? c/b|the leader, node 0, is not at the preferred site b: it waits",
                "a/b b/b c/b|the leader, node 0, is not at the preferred site b: it waits",
                "a/b b/b c/|the members disagree on the preferred site, so no leader hands over: none on node 2; b on nodes 0, 1"
            })
    void shouldWarnInTextAndJson(String nodes, String warning) {
        ClusterStatus status = cluster(nodes);

        assertEquals(
                warning == null ? List.of() : List.of("warning: " + warning),
                ClusterTable.lines(status).stream()
                        .filter(line -> line.startsWith("warning"))
                        .toList());
        assertEquals(warning, ClusterTable.tree(status).at("/siteWarnings/0").textValue());
    }

    @Test
    void shouldShowSitesAfterTheOtherColumns() {
        ClusterStatus status = cluster("a/a b/a ?");
        JsonNode json = ClusterTable.tree(status);

        assertEquals(
                List.of("site", "a", "b", "-", "a"),
                ClusterTable.lines(status).stream()
                        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                        .toList());
        assertEquals("b", json.at("/nodes/1/site").textValue());
        assertEquals("a", json.get("preferredSite").textValue());
        assertTrue(json.get("leaderAtPreferredSite").booleanValue());
    }

    private static ClusterStatus cluster(String nodes) {
        String[] each = nodes.split(" ");
        return new ClusterStatus(IntStream.range(0, each.length)
                .mapToObj(id -> node(id, each[id]))
                .toList());
    }

    private static NodeStatus node(int id, String sites) {
        if (sites.equals("?")) {
            return node(id, NodeStatus.NONE, NodeStatus.State.UNREACHABLE, NodeStatus.Role.NONE, NodeStatus.Site.NONE);
        }
        String[] names = sites.split("/", -1);
        return node(
                id,
                1,
                NodeStatus.State.UP,
                id == 0 ? NodeStatus.Role.LEADER : NodeStatus.Role.FOLLOWER,
                new NodeStatus.Site(names[0], names[1], "it waits"));
    }

    private static NodeStatus node(
            int id, long pid, NodeStatus.State state, NodeStatus.Role role, NodeStatus.Site site) {
        return new NodeStatus(
                id,
                pid,
                state,
                role,
                0,
                0,
                0,
                0,
                0,
                0,
                NodeStatus.Market.NONE,
                0,
                null,
                null,
                NodeStatus.Clocks.NONE,
                null,
                site);
    }
}
