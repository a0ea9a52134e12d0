package org.tallystick.node.service;

import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import java.util.Comparator;
import java.util.List;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Connections;

/**
 * Closes connections that the engine has rejected. Aeron counts them against the node's connection limit, so one
 * participant could exhaust it with them. The newest stay open, so that their clients can read the rejection.
 */
final class RejectedConnections {
    static final int MOST_OPEN = 8;

    private RejectedConnections() {}

    /** Closes all that the engine does not know, as after a restore. Returns whether any is still open. */
    static boolean closeAll(Cluster cluster, ExchangeEngine engine) {
        List<ClientSession> unknown = cluster.clientSessions().stream()
                .filter(connection -> !engine.connections().isKnown(connection.id()))
                .toList();
        if (cluster.role() == Cluster.Role.LEADER) {
            unknown.forEach(connection -> cluster.closeClientSession(connection.id()));
        }
        return !unknown.isEmpty();
    }

    /** Only a leader acts; its closes reach the others through the log. A close that fails is tried with the next call. */
    static void closeOldest(Cluster cluster, ExchangeEngine engine) {
        Connections known = engine.connections();
        if (cluster.clientSessions().size() - known.count() <= MOST_OPEN
                || cluster.role() != Cluster.Role.LEADER
                || !engine.venue().exchange().quotas().isInForce()) {
            return;
        }
        List<ClientSession> newestFirst = cluster.clientSessions().stream()
                .filter(connection -> !known.isKnown(connection.id()) && !connection.isClosing())
                .sorted(Comparator.comparingLong(ClientSession::id).reversed())
                .toList();
        newestFirst.stream().skip(MOST_OPEN).forEach(connection -> cluster.closeClientSession(connection.id()));
    }
}
