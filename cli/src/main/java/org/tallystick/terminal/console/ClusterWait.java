package org.tallystick.terminal.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.ExchangeFullException;

/** Lets a long-running command start before its cluster. If it is stopped meanwhile, its methods throw. */
public final class ClusterWait {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A running cluster responds sooner, so the wait is not reported. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(2);

    private final BooleanSupplier isStopped;
    private final Consumer<String> onObstacle;
    private final Consumer<String> log;
    private String told = "";

    /** Both consumers receive each new reason to wait. */
    public ClusterWait(BooleanSupplier isStopped, Consumer<String> onObstacle, Consumer<String> log) {
        this.isStopped = isStopped;
        this.onObstacle = onObstacle;
        this.log = log;
    }

    /** Repeats a step, such as {@code RemoteExchange.Builder::open}, for as long as no member's host has a route. */
    public <T> T untilRouted(Supplier<T> step) {
        while (true) {
            try {
                return step.get();
            } catch (NodeLostException e) {
                tell(e.getMessage());
            } catch (IllegalStateException e) {
                if (!(e.getCause() instanceof IOException || e.getCause() instanceof UncheckedIOException)) {
                    throw e;
                }
                tell(e.getMessage());
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /**
     * Returns when a leader has responded. A rejection counts as a response and is returned; otherwise the result is
     * null.
     */
    public AccessRefusedException awaitLeader(ExchangeEndpoint exchange) {
        return awaitLeader(exchange, "");
    }

    /** The same, with a name to connect under. */
    public AccessRefusedException awaitLeader(ExchangeEndpoint exchange, String name) {
        IdleStrategy idle = exchange.idleStrategy();
        long beganNs = System.nanoTime();
        try (ExchangeConnection connection = exchange.open(name, new ConnectionListener() {})) {
            while (connection.isOpen() && !connection.isConnected() && connection.refusal() == null) {
                idle.idle(connection.poll());
                if (connection.lastFailure() instanceof ExchangeFullException) {
                    return null;
                }
                if (connection.outdatedSite() != null) {
                    tell(connection.siteObstacle());
                } else if (System.nanoTime() - beganNs >= SILENT_NS) {
                    tell("no leader answers: is the cluster running, and can it reach this machine?");
                }
            }
            return connection.refusal();
        }
    }

    private void tell(String why) {
        if (isStopped.getAsBoolean()) {
            throw new IllegalStateException("stopped while it waited for the cluster");
        }
        if (!why.equals(told)) {
            told = why;
            onObstacle.accept("waiting for the cluster: " + why);
            log.accept("waiting for the cluster: " + why);
        }
    }
}
