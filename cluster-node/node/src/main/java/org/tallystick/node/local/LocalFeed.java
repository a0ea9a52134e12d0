package org.tallystick.node.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import org.tallystick.node.Member;
import org.tallystick.node.PropertyFile;
import org.tallystick.node.driver.SharedMemory;

/**
 * The market data feed process of a local cluster. It is enabled while the cluster's folder has
 * {@code feed.properties}. Like a node, the process outlives whoever starts it.
 */
public final class LocalFeed {
    /** Greatest heap of the process, unless another is set. */
    public static final String DEFAULT_HEAP = "2g";

    /** The option by which the process learns that it is a cluster's own. Its value is the file of the settings. */
    public static final String OWN_OPTION = "--cluster-feed";

    private static final String SETTINGS = "feed.properties";
    private static final String HEAP = "heap";
    private static final String KEEP = "keep";

    /** The arrays of a snapshot die young. In the old generation, they would cause a full collection every few snapshots. */
    private static final List<String> FLAGS = List.of("-XX:PretenureSizeThreshold=0", "-XX:+ExitOnOutOfMemoryError");

    private static final Duration WITHOUT_NODES = Duration.ofMinutes(1);

    /** All that it has follows from the events, so a kill after this time loses nothing. */
    private static final Duration TO_STOP = Duration.ofSeconds(10);

    private static final int CONNECT_MS = 1000;

    private final Path cluster;
    private final Member member;
    private final BooleanSupplier hasNodes;
    private final Path settings;
    private final NodeProcess process;

    LocalFeed(Path cluster, Member member, BooleanSupplier hasNodes) {
        this.cluster = cluster;
        this.member = member;
        this.hasNodes = hasNodes;
        settings = cluster.resolve(SETTINGS);
        process = new NodeProcess("the feed", cluster, settings, log(), cluster.resolve("feed.pid"));
    }

    /** Its {@code host:port}. */
    public String address() {
        return member.feed();
    }

    /** The folder of its snapshots and its history. */
    public Path folder() {
        return cluster.resolve("feed");
    }

    /** The file to which it says what it does. */
    public Path log() {
        return cluster.resolve("feed.log");
    }

    /** Whether the cluster is to have one. */
    public boolean isWanted() {
        return Files.exists(settings);
    }

    /** Whether the cluster is to have a feed process, or one has left its history in the cluster's folder. */
    public boolean hasHistory() {
        return isWanted() || Files.isDirectory(folder());
    }

    /** Its process id, where it runs. */
    public Optional<Long> pid() {
        return process.find().map(ProcessHandle::pid);
    }

    /** Whether it was started, and has exited without a request to stop. */
    public boolean hasFailed() {
        return process.wasStarted() && !process.isRunning();
    }

    /**
     * Enables the process for this cluster. Its heap size and history retention apply from its next start. Null keeps
     * the current value.
     */
    public void want(String heap, String keep) {
        LocalCluster.locking(cluster, LocalCluster.TIMEOUT, () -> {
            Properties properties = isWanted() ? read() : new Properties();
            properties.setProperty(HEAP, heap == null ? properties.getProperty(HEAP, DEFAULT_HEAP) : heap);
            if (keep != null) {
                properties.setProperty(KEEP, keep);
            }
            ClusterFile.store(properties, settings, "The cluster has a feed process while this file exists");
            return null;
        });
    }

    /** Stops it, and notes that the cluster is to have none. Its folder stays. */
    public void leaveOut() {
        stop();
        try {
            Files.deleteIfExists(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code tally feed} by its main class, if it is wanted and does not run. Returns whether it did, without waiting. */
    public boolean startMissing(String program) {
        return startMissing(program, List.of());
    }

    /** The same with more options of {@code tally feed}. */
    public boolean startMissing(String program, List<String> options) {
        return isWanted()
                && LocalCluster.locking(cluster, LocalCluster.TIMEOUT, () -> {
                    if (process.isRunning()) {
                        return false;
                    }
                    List<String> command = new ArrayList<>(NodeCommandLine.detached());
                    Properties properties = read();
                    List<String> arguments = new ArrayList<>(
                            List.of("feed", "--cluster", cluster.toString(), OWN_OPTION, settings.toString()));
                    arguments.addAll(options);
                    if (properties.containsKey(KEEP)) {
                        arguments.add("--keep=" + properties.getProperty(KEEP).strip());
                    }
                    command.addAll(NodeCommandLine.java(
                            program, properties.getProperty(HEAP, DEFAULT_HEAP).strip(), FLAGS, arguments));
                    process.start(command);
                    return true;
                });
    }

    private Properties read() throws IOException {
        PropertyFile file = PropertyFile.read(settings);
        file.values().forEach((key, value) -> PropertyFile.checkPlain(settings.toString(), key, value));
        return file.toProperties();
    }

    /** Waits until its port takes connections. Returns false if it has ended, or is not that far in time. */
    public boolean awaitListening(Duration timeout) {
        return Waiting.until(timeout, () -> !process.isRunning() || isListening()) && process.isRunning();
    }

    private boolean isListening() {
        String address = address();
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(
                            member.host(), Integer.parseInt(address.substring(address.lastIndexOf(':') + 1))),
                    CONNECT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The last line of its log; empty if there is none. */
    public String lastLine() {
        return String.join("", ClusterWatch.lastLines(log(), 1));
    }

    /** Asks it to stop, and waits until it has. Returns whether it was running. */
    public boolean stop() {
        return process.wasStarted()
                && LocalCluster.locking(cluster, LocalCluster.TIMEOUT, () -> {
                    boolean ran = process.isRunning();
                    process.terminate();
                    if (!Waiting.until(TO_STOP, () -> !process.isRunning())) {
                        process.kill();
                        Waiting.until(TO_STOP, () -> !process.isRunning());
                    }
                    process.clean();
                    SharedMemory.removeOrphans();
                    return ran;
                });
    }

    /** For the process itself, which must not outlive its cluster. */
    public Lifetime lifetime() {
        // Its starter writes the id down a moment after the start.
        Waiting.until(TO_STOP, this::isThisProcess);
        return new Lifetime(this::isThisProcess, hasNodes);
    }

    private boolean isThisProcess() {
        return isWanted() && pid().equals(Optional.of(ProcessHandle.current().pid()));
    }

    /** Decides when the feed process exits by itself. */
    public static final class Lifetime {
        private final BooleanSupplier isNamed;
        private final BooleanSupplier hasNodes;
        private long nodeSeenNs = System.nanoTime();

        Lifetime(BooleanSupplier isNamed, BooleanSupplier hasNodes) {
            this.isNamed = isNamed;
            this.hasNodes = hasNodes;
        }

        /** Why it should end at this {@link System#nanoTime}; empty while it is needed. To be asked again and again. */
        public Optional<String> reasonToEnd(long nowNs) {
            if (!isNamed.getAsBoolean()) {
                return Optional.of("the cluster's folder is gone, or names another feed process");
            }
            nodeSeenNs = hasNodes.getAsBoolean() ? nowNs : nodeSeenNs;
            return nowNs - nodeSeenNs < WITHOUT_NODES.toNanos()
                    ? Optional.empty()
                    : Optional.of("no node has run for a minute");
        }
    }

    static List<String> warnings(Path cluster) {
        List<String> keys = List.of(HEAP, KEEP);
        return PropertyFile.warnings(cluster.resolve(SETTINGS), keys::contains, keys);
    }
}
