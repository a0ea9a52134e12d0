package org.tallystick.venue;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.NativeLibraries;
import org.tallystick.base.SourceAddress;
import org.tallystick.node.Member;
import org.tallystick.node.local.DetachedJvm;

/**
 * One process of a venue.
 *
 * @param host      as the venue file names it; null in a venue on one machine
 * @param shard     {@link #ALL_SHARDS} if it serves all of them
 * @param index     among those of its kind in its shard
 * @param address   where clients reach it, unresolved; null if they do not
 * @param metrics   where it serves metrics and probes, unresolved
 * @param key       null for a node or a binary gateway
 * @param arguments of {@code tally}
 */
public record Part(
        String name,
        String host,
        PartKind kind,
        int shard,
        int index,
        InetSocketAddress address,
        InetSocketAddress metrics,
        PartKey key,
        List<String> arguments,
        Path log) {
    public static final int ALL_SHARDS = -1;
    public static final String LOOPBACK = "127.0.0.1";
    public static final String MESSAGE_LOG = "--message-log";

    /** Binding a lower one takes a privilege. */
    public static final int FIRST_USER_PORT = 1024;

    /** Begins the JVM flag that marks its process. */
    static final String FLAG = "-Dtally.venue=";

    /** The option of an HTTP gateway that keeps the export's file. */
    public static final String VIEWS = "--export";

    private static final long FIRST_HEAP_MB = 32;
    private static final long GATEWAY_FIRST_HEAP_MB = 192;

    static String text(InetSocketAddress address) {
        return address == null ? null : address.getHostString() + ":" + address.getPort();
    }

    /** Lets DuckDB and zstd unpack their libraries into the venue's directory, if the temporary directory is mounted noexec. */
    public List<String> nativeFlags(Path venueFolder) {
        Path usual = NativeLibraries.folder();
        return (kind == PartKind.HTTP || kind == PartKind.EXPORT)
                        && NativeLibraries.isNoexec(usual)
                        && !NativeLibraries.isNoexec(venueFolder)
                ? List.of("-Djava.io.tmpdir=" + venueFolder, "-Dtally.sessions=" + usual)
                : List.of();
    }

    /** Flags for the JVM of any part but a node. */
    public List<String> jvmFlags(String heap) {
        // A gateway's clients wait during each full collection, and a heap or metaspace that must grow takes one.
        long firstMb = isGateway() ? Math.min(GATEWAY_FIRST_HEAP_MB, HeapNeed.megabytesOf(heap)) : FIRST_HEAP_MB;
        List<String> flags = new ArrayList<>(List.of(
                "-Xms" + firstMb + "m",
                "-XX:+ExitOnOutOfMemoryError",
                isGateway() ? "-XX:+UseParallelGC" : "-XX:+UseSerialGC"));
        if (host != null) {
            flags.add("-D" + SourceAddress.PROPERTY + "=" + host);
        }
        if (isGateway()) {
            flags.add("-XX:MetaspaceSize=128m");
            // A collection that takes every core delays the nodes.
            flags.add(
                    "-XX:ParallelGCThreads=" + Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
        }
        // The launcher's add_gateway_heap has the same flags, with their reasons. VenueUnitsTest compares the two.
        if (isGateway() && HeapNeed.megabytesOf(heap) > 1 << 10) {
            flags.addAll(List.of("-XX:MaxNewSize=340m", "-XX:MinHeapFreeRatio=50"));
            if (kind == PartKind.HTTP) {
                flags.addAll(List.of("-Xms512m", "-XX:NewSize=64m", "-XX:NewRatio=1", "-XX:MaxTenuringThreshold=1"));
            }
        }
        return flags;
    }

    /** Where others reach the part, with its host in place of a wildcard; null if they do not. */
    public String reachedAt() {
        return host != null && address != null && VenueFile.isWildcard(address.getHostString())
                ? host + ":" + address.getPort()
                : text(address);
    }

    /** The name, with the host if the venue has several. */
    String title() {
        return host == null ? name : name + " on " + host;
    }

    public int metricsPort() {
        return metrics.getPort();
    }

    public boolean isGateway() {
        return kind == PartKind.HTTP || kind == PartKind.FIX || kind == PartKind.BINARY;
    }

    public boolean isNode() {
        return kind == PartKind.NODE;
    }

    public boolean hasOption(String prefix) {
        return arguments.stream().anyMatch(word -> word.startsWith(prefix));
    }

    /** The values of an option, written with or without an equals sign. */
    public Stream<String> values(String option) {
        List<String> words = arguments.stream()
                .flatMap(word -> Stream.of(word.split("=", word.startsWith("-") ? 2 : 1)))
                .toList();
        return IntStream.range(1, words.size())
                .filter(i -> option.equals(words.get(i - 1)))
                .mapToObj(words::get);
    }

    /** All that it binds, beginning with its metrics. */
    List<InetSocketAddress> sockets() {
        List<InetSocketAddress> all = new ArrayList<>(List.of(metrics));
        for (int i = 0; address != null && i < (isNode() ? Member.PORTS : 1); i++) {
            all.add(InetSocketAddress.createUnresolved(address.getHostString(), address.getPort() + i));
        }
        return all;
    }

    public List<Integer> ports() {
        return sockets().stream().map(InetSocketAddress::getPort).toList();
    }

    List<String> lastLines(int count) {
        return new DetachedJvm(log.getParent(), log).lastLines(count);
    }
}
