package org.tallystick.terminal.console;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.gateway.common.Probes;
import org.tallystick.node.metrics.MetricsServer;
import org.tallystick.node.metrics.PageServer;
import picocli.CommandLine.Option;

/**
 * The option {@code --metrics HOST:PORT} of a long-running command, and its pages. Any thread may set what they return.
 */
public final class MetricsPages extends SharedOptions implements AutoCloseable {
    @Option(
            names = "--metrics",
            paramLabel = "HOST:PORT",
            description = "Serve /metrics for Prometheus, and the probes /live and /ready.")
    private String address;

    @Option(
            names = "--open-network",
            description = "Let --metrics be another address than loopback, such as 0.0.0.0:9100.")
    private boolean isOpenNetwork;

    private volatile Supplier<String> metrics = () -> "";
    private final Probes probes = new Probes("it is starting");
    private PageServer server;
    private String url;

    public boolean isGiven() {
        return address != null;
    }

    /** Starts serving, as live and not ready. Without the option it does nothing. */
    public MetricsPages open() {
        if (address == null) {
            return this;
        }
        InetSocketAddress socket = checked("--metrics ", this::socketAddress);
        try {
            server = new PageServer(socket, "metrics")
                    .metrics(() -> metrics.get() + probes.metrics())
                    .probe(Probes.LIVE, () -> probes.ask(Probes.LIVE).join())
                    .probe(Probes.READY, () -> probes.ask(Probes.READY).join())
                    .start();
        } catch (IOException e) {
            throw new IllegalStateException("--metrics cannot bind " + address + ": " + e.getMessage(), e);
        }
        url = "http://" + socket.getHostString() + ":" + server.port() + "/metrics";
        return this;
    }

    private InetSocketAddress socketAddress() {
        InetSocketAddress socket;
        try {
            socket = MetricsServer.socketAddress(address, true);
        } catch (IllegalStateException e) {
            throw new IllegalArgumentException(e.getMessage().replaceFirst("^metrics=", ""), e);
        }
        if (!isOpenNetwork && !socket.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException(address
                    + " is not a loopback address: anyone who can reach it can read it. On a"
                    + " private network, add --open-network");
        }
        return socket;
    }

    /** Address of the metrics, once the pages are open; null without the option. */
    public String url() {
        return url;
    }

    /** Sets the command's own metrics, in Prometheus' text format. */
    public void metrics(Supplier<String> text) {
        metrics = text;
    }

    /** Sets why the process cannot do its job now, or null if it can. The supplier may wait 2 s at most. */
    public void readiness(Supplier<String> why) {
        probes.readiness(() -> CompletableFuture.completedFuture(why.get()));
    }

    /** Not ready, for a reason that holds until the next is set. */
    public void notReady(String why) {
        probes.notReady(why);
    }

    /** Sets why only a restart can help the process, or null. An unavailable cluster is no such reason. */
    public void liveness(Supplier<String> why) {
        probes.liveness(why);
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
