package org.tallystick.terminal.console;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.Failures;
import org.tallystick.gateway.common.DiskSpace;
import org.tallystick.gateway.common.Probes;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.WriteFailures;
import org.tallystick.metrics.Metrics;
import org.tallystick.node.metrics.PageServer;
import picocli.CommandLine.Option;

/**
 * The option {@code --metrics HOST:PORT} of a long-running command, and its pages. Any thread may set what they return.
 */
public final class MetricsPages extends SharedOptions implements AutoCloseable {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(3);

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
    private volatile ServerCertificate certificate;

    /** Null if the process has no files. It then reports the disk of its working directory. */
    private volatile Path folder;

    private final SlowCheck<DiskSpace> disk = new SlowCheck<>(
            new DiskSpace(0, 0, true), () -> DiskSpace.of(Objects.requireNonNullElse(folder, Path.of(""))));
    private final Map<String, Supplier<String>> ownPages = new TreeMap<>();
    private final List<Supplier<String>> ownWarnings = new CopyOnWriteArrayList<>();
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
        InetSocketAddress socket =
                checked("--metrics ", () -> PageServer.address(address, isOpenNetwork, "add --open-network"));
        try {
            server = new PageServer(socket, "metrics")
                    .metrics(() -> metrics.get() + probes.metrics() + diskMetrics())
                    .probe(Probes.LIVE, () -> probes.ask(Probes.LIVE).join())
                    .probe(Probes.READY, () -> probes.ask(Probes.READY).join())
                    .text(Probes.WARNINGS, this::warnings);
            ownPages.forEach(server::text);
            server.start();
        } catch (IOException e) {
            throw new IllegalStateException("--metrics cannot bind " + address + ": " + e.getMessage(), e);
        }
        url = "http://" + socket.getHostString() + ":" + server.port() + "/metrics";
        return this;
    }

    /** Adds a page of the command's own, before the pages are opened. */
    public MetricsPages page(String path, Supplier<String> text) {
        ownPages.put(path, text);
        return this;
    }

    /** Adds a line to the {@link Probes#WARNINGS} while the supplier returns one. */
    public void warning(Supplier<String> line) {
        ownWarnings.add(line);
    }

    /** Names the directory of a process that can serve without writing to it; null for none. */
    public MetricsPages uses(Path directory) {
        folder = directory;
        return this;
    }

    /** Names the directory of a process that is ready only while it can write there; null for none. */
    public MetricsPages needs(Path directory) {
        probes.require(this::diskObstacle);
        return uses(directory);
    }

    /** Names the certificate that clients must accept; null without TLS. */
    public MetricsPages shows(ServerCertificate shown) {
        certificate = shown;
        if (shown != null) {
            probes.require(shown::obstacle);
        }
        return this;
    }

    private String diskObstacle() {
        if (folder == null) {
            return null;
        }
        return disk.hangs() ? "its disk does not respond" : disk.get().obstacle();
    }

    private String diskMetrics() {
        DiskSpace space = disk.get();
        return Metrics.unnamed()
                .addDisk(space.isKnown() ? space.freeBytes() : -1, space.warningBytes())
                .text();
    }

    private String warnings() {
        String unwritable = diskObstacle();
        return Stream.concat(
                        Stream.of(
                                unwritable == null ? disk.get().shortage() : unwritable,
                                certificate == null ? null : certificate.warning()),
                        ownWarnings.stream().map(Supplier::get))
                .filter(Objects::nonNull)
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Runs a job that can resume from its files, and repeats it whenever the disk has rejected a write. Meanwhile the
     * process is live, and not ready. A stop during the wait throws the failure.
     */
    @SuppressWarnings("PMD.AvoidCatchingGenericException") // Each library wraps the system's error in its own way.
    public <T> T retryingWrites(BooleanSupplier isStopped, Consumer<String> log, Callable<T> job) throws Exception {
        long quietUntilNs = System.nanoTime();
        while (true) {
            try {
                return job.call();
            } catch (IOException | RuntimeException e) {
                String reason = WriteFailures.reasonOf(e, folder);
                if (reason == null) {
                    throw e;
                }
                liveness(() -> null);
                notReady("it cannot write to its disk: " + reason);
                if (System.nanoTime() - quietUntilNs >= 0) {
                    quietUntilNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
                    log.accept("it keeps its data, and continues once it can write: " + Failures.messageOf(e));
                }
                if (!awaitDisk(isStopped)) {
                    throw e;
                }
            }
        }
    }

    /** Returns false if it is stopped first. */
    private boolean awaitDisk(BooleanSupplier isStopped) {
        long beganNs = System.nanoTime();
        while (!isStopped.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            if (System.nanoTime() - beganNs >= RETRY_NS && diskObstacle() == null) {
                return true;
            }
            LockSupport.parkNanos(RETRY_NS / 10);
        }
        return false;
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
