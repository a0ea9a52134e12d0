package org.tallystick.gateway.fix.session;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.common.Turns;
import org.tallystick.gateway.fix.socket.FixSocket;
import org.tallystick.metrics.Metrics;

/** All connections of a gateway, and the capacity limits that they share. For the gateway's thread. */
public final class FixSessions implements AutoCloseable {
    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int MOST_PENDING = 1024;

    /** Half of the sessions are kept for participants that have fewer. It is also the limit on their drop copies. */
    private static final int FEW_SESSIONS = 8;

    /** Of all messages that wait for clients; and as much for those that are kept for resends. */
    private static final long MOST_BYTES =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 6);

    private final FixServices services;
    private final int maxSessions;
    private final List<PendingLogon> pending = new ArrayList<>();
    private final List<FixSession> sessions = new ArrayList<>();
    private final LoginLimits limits = new LoginLimits(Clock.systemUTC(), MOST_PENDING);

    private long tickNs = System.nanoTime();
    private boolean isBusy;

    public FixSessions(FixServices services, int maxSessions) {
        this.services = services;
        this.maxSessions = maxSessions;
    }

    /** Where too many wait, the address with the most loses its oldest: a silent one, if most of them are. */
    public void add(FixSocket socket) {
        pending.add(new PendingLogon(socket, services, limits));
        if (pending.size() > MOST_PENDING) {
            Turns<PendingLogon> groups = new Turns<>();
            pending.forEach(each -> groups.add(List.of(each.origin, each.hasLogon()), each));
            PendingLogon oldest = groups.oldestOfLargestGroup();
            oldest.drop("too many connections wait for their logon");
            pending.remove(oldest);
        }
    }

    public int work(long nowNs) {
        isBusy = false;
        pending.removeIf(connection -> isDone(connection, nowNs));
        boolean isTick = nowNs - tickNs >= TICK_NS;
        int work = 0;
        for (FixSession session : sessions) {
            work += work(session, isTick, nowNs);
            isBusy |= session.isBusy();
        }
        sessions.removeIf(session -> session.isOver(nowNs));
        if (isTick) {
            tickNs = nowNs;
            boundMemory();
            services.log().flush();
        }
        return work;
    }

    /** No message of one client may end the sessions of the others. */
    @SuppressWarnings("PMD.AvoidCatchingGenericException")
    private int work(FixSession session, boolean isTick, long nowNs) {
        try {
            if (isTick) {
                session.onTimer(nowNs);
            }
            return session.work(nowNs);
        } catch (RuntimeException e) {
            services.warnings().accept(session.logon.compId() + " is closed: " + e + " at " + origin(e));
            session.abort("the gateway has failed: " + e);
            return 1;
        }
    }

    private static String origin(RuntimeException failure) {
        return Arrays.stream(failure.getStackTrace()).limit(3).toList().toString();
    }

    @SuppressWarnings("PMD.AvoidCatchingGenericException")
    private boolean isDone(PendingLogon connection, long nowNs) {
        if (connection.socket.isClosed()) {
            connection.onClosed();
            return true;
        }
        try {
            FixLogon logon = connection.work(nowNs);
            isBusy |= connection.isBusy();
            return logon != null && admit(connection, logon);
        } catch (RuntimeException e) {
            connection.drop("the gateway has failed: " + e + " at " + origin(e));
            return true;
        }
    }

    private boolean admit(PendingLogon connection, FixLogon logon) {
        List<FixSession> own = sessions.stream()
                .filter(each -> each.logon
                        .credential()
                        .participant()
                        .equals(logon.credential().participant()))
                .toList();
        for (FixSession other : own) {
            if (other.logon.key().equals(logon.key())) {
                // A client that continues its sequence numbers has lost the other connection, though TCP may not know
                // yet.
                if (!other.isEnding() && logon.number() >= Math.max(2, other.nextIn())) {
                    other.abort("the client has logged on again from " + connection.socket);
                } else if (!other.isEnding() && other.isConnected()) {
                    connection.refuse("the session is logged on already, and expects MsgSeqNum(34) " + other.nextIn());
                }
                return false;
            }
        }
        if (sessions.size() >= (own.size() < FEW_SESSIONS ? maxSessions : maxSessions / 2)) {
            connection.refuse(
                    "the gateway has no capacity for another session of this participant; try another gateway");
        } else if (logon.isDropCopy()
                && own.stream().filter(each -> each.logon.isDropCopy()).count() >= FEW_SESSIONS) {
            connection.refuse("a participant has " + FEW_SESSIONS + " drop copies at a gateway at most");
        } else {
            return sessions.add(new FixSession(services, connection.socket, logon, connection.participantId()));
        }
        return false;
    }

    private void boundMemory() {
        if (sessions.stream().mapToLong(FixSession::backlogBytes).sum() > MOST_BYTES) {
            Collections.max(
                            sessions,
                            Comparator.comparing(FixSession::isStalled).thenComparingLong(FixSession::backlogBytes))
                    .closeSlow();
        }
        // What a session may not keep comes from the history.
        sessions.forEach(session -> session.keepAtMost(MOST_BYTES / sessions.size()));
    }

    /** Whether the exchange is about to respond to somebody. */
    public boolean isBusy() {
        return isBusy;
    }

    public boolean isEmpty() {
        return pending.isEmpty() && sessions.isEmpty();
    }

    public Metrics metrics() {
        Metrics metrics = services.metrics()
                .read(sessions, pending.size(), services.connection().isConnected());
        limits.addTo(metrics);
        return metrics;
    }

    public void logOutAll(String why) {
        pending.forEach(connection -> connection.drop(why));
        pending.clear();
        sessions.forEach(session -> session.logOut(why));
    }

    @Override
    public void close() {
        sessions.forEach(session -> session.abort("the gateway has stopped"));
    }
}
