package org.tallystick.flow.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeHost;
import org.tallystick.node.local.Waiting;
import org.tallystick.node.storage.WholeFile;

/** Makes the faults of each kind, and what they need of this machine: a network, a disk, files of names. */
final class Faults implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration A_WHILE = Duration.ofSeconds(10);
    private static final int LOST_PERCENT = 10;
    private static final int DELAY_MS = 30;
    private static final Set<FaultKind> OF_NETWORK =
            EnumSet.of(FaultKind.PARTITION, FaultKind.ONE_WAY, FaultKind.LOSS, FaultKind.DELAY);

    private final String name = "tally" + ProcessHandle.current().pid();
    private final int nodes;
    private final HostsFiles names;
    private VirtualNetwork network;
    private SystemProgram.RefusedException noNetwork;
    private SmallDisk disk;

    /** Prepares the kinds of faults for a cluster of so many nodes; the client is one host more. */
    Faults(Set<FaultKind> kinds, int nodes, Path clusterFolder) throws IOException {
        this.nodes = nodes;
        if (!Collections.disjoint(kinds, OF_NETWORK)) {
            try {
                network = VirtualNetwork.create(name, nodes);
            } catch (SystemProgram.RefusedException e) {
                noNetwork = e;
            }
        }
        names = new HostsFiles(
                clusterFolder, IntStream.range(0, nodes).mapToObj(this::address).toList());
    }

    boolean hasNetwork() {
        return network != null;
    }

    /** A {@link SystemProgram.RefusedException} if this machine cannot make one. */
    VirtualNetwork network() {
        if (noNetwork != null) {
            throw noNetwork;
        }
        return network;
    }

    String address(int host) {
        return network == null ? "127.0.0.1" : VirtualNetwork.address(host);
    }

    NodeHost host(int host) {
        return new NodeHost(
                HostsFiles.of(host), network == null ? List.of() : network.launcher(host), HostsFiles.flags(host));
    }

    /** The faults of a kind; a {@link SystemProgram.RefusedException} if this machine cannot make them. */
    List<Fault> of(FaultKind kind, LocalCluster cluster) throws IOException {
        if (noNetwork != null && OF_NETWORK.contains(kind)) {
            throw noNetwork;
        }
        return switch (kind) {
            case KILL ->
                List.of(kill(cluster, 1, Duration.ofSeconds(4)), kill(cluster, nodes / 2 + 1, Duration.ofSeconds(4)));
            case STOP -> List.of(pause(cluster));
            case PARTITION -> partitions();
            case ONE_WAY ->
                List.of(ofNetwork(kind, leader -> {
                    network.silence(leader);
                    return "leader " + leader + " unable to reach the others";
                }));
            case LOSS ->
                List.of(ofNetwork(kind, leader -> {
                    network.lose(LOST_PERCENT);
                    return LOST_PERCENT + " % of all packets lost";
                }));
            case DELAY -> {
                network.checkDelay();
                yield List.of(ofNetwork(kind, leader -> {
                    network.delay(DELAY_MS);
                    return "every packet " + DELAY_MS + " ms late";
                }));
            }
            case DNS -> List.of(nameOfTheDead(cluster), nameOfTheLiving(cluster));
            case DISK_FULL -> List.of(fullDisk(cluster));
        };
    }

    /** {@code kill -9} of so many nodes at the same moment, the leader among them. */
    static Fault kill(LocalCluster cluster, int count, Duration lasts) {
        int nodes = cluster.nodes().size();
        return new Fault(
                FaultKind.KILL,
                lasts,
                leader -> {
                    long killedNs = System.nanoTime();
                    cluster.kill(from(leader, count, nodes));
                    if (count > 1) {
                        return count + " of " + nodes + " nodes killed at once";
                    }
                    int next = cluster.awaitLeader(TIMEOUT);
                    return String.format(
                            Locale.ROOT,
                            "leader %d killed, node %d led after %.2f s",
                            leader,
                            next,
                            (System.nanoTime() - killedNs) / 1e9);
                },
                leader -> cluster.start(from(leader, count, nodes)));
    }

    private static List<Integer> from(int first, int count, int nodes) {
        return IntStream.range(first, first + count)
                .map(id -> id % nodes)
                .boxed()
                .toList();
    }

    /** The leader's process is held (SIGSTOP), and finds out later that the others have gone on. */
    private static Fault pause(LocalCluster cluster) {
        Duration lasts = Duration.ofSeconds(5);
        return new Fault(
                FaultKind.STOP,
                lasts,
                leader -> {
                    cluster.pause(leader);
                    return "leader " + leader + " held for " + lasts.toSeconds() + " s";
                },
                cluster::resume);
    }

    private Fault ofNetwork(FaultKind kind, IntFunction<String> strike) {
        return new Fault(kind, A_WHILE, strike, leader -> network.heal());
    }

    private List<Fault> partitions() {
        return List.of(
                ofNetwork(FaultKind.PARTITION, leader -> {
                    network.cutOff(List.of(leader));
                    return "leader " + leader + " cut off";
                }),
                ofNetwork(FaultKind.PARTITION, leader -> {
                    int follower = (leader + 1) % nodes;
                    network.cutOff(List.of(follower));
                    return "follower " + follower + " cut off";
                }),
                ofNetwork(FaultKind.PARTITION, leader -> {
                    network.cutOff(from(0, nodes, nodes));
                    return "all nodes apart";
                }));
    }

    /** A dead leader's name does not resolve, as where a container and its name go together. */
    private Fault nameOfTheDead(LocalCluster cluster) {
        return new Fault(
                FaultKind.DNS,
                A_WHILE,
                leader -> {
                    names.hide(leader);
                    cluster.kill(leader);
                    return "leader " + leader + " killed, and its name gone";
                },
                leader -> {
                    names.heal();
                    cluster.start(List.of(leader));
                });
    }

    /** The name of a healthy node does not resolve for another one that starts. */
    private Fault nameOfTheLiving(LocalCluster cluster) {
        return new Fault(
                FaultKind.DNS,
                A_WHILE,
                leader -> {
                    int follower = (leader + 1) % nodes;
                    int other = (leader + 2) % nodes;
                    names.hide(other, follower);
                    cluster.restart(follower);
                    return "follower " + follower + " restarted without the name of node " + other;
                },
                leader -> names.heal());
    }

    /** The disk of the last node is full: the node has to stop by itself and say why. */
    private Fault fullDisk(LocalCluster cluster) throws IOException {
        int node = nodes - 1;
        disk = SmallDisk.mount(name, cluster.nodes().get(node).folder());
        return new Fault(
                FaultKind.DISK_FULL,
                Duration.ofSeconds(2),
                leader -> {
                    disk.fill();
                    if (!Waiting.until(
                            TIMEOUT, () -> !cluster.glance().nodes().get(node).isRunning())) {
                        throw new IllegalStateException("node " + node + " continues with a full disk");
                    }
                    String last = FaultSeries.lastWords(cluster, node);
                    if (!last.toLowerCase(Locale.ROOT).contains("no space left")) {
                        throw new IllegalStateException(
                                "node " + node + " does not say that its disk is full: " + last);
                    }
                    return "disk of node " + node + " full: it stopped and said so";
                },
                leader -> {
                    disk.makeRoom();
                    cluster.start(List.of(node));
                });
    }

    @Override
    public void close() {
        CloseHelper.closeAll(disk, network);
    }

    /**
     * Something that goes wrong in a cluster for a while. To strike gets the leader and answers what it broke, or
     * throws; to heal repairs it on the same node and starts what was killed. The nodes do all else themselves.
     */
    record Fault(FaultKind kind, Duration lasts, IntFunction<String> strike, IntConsumer heal) {}

    /** A disk of its own for the folder of one node, in memory, which can be as small as what is on it. Needs root. */
    private record SmallDisk(Path folder) implements AutoCloseable {
        /** Half of the machine's memory, of which only what is used is taken. */
        private static final String LARGE = "size=50%";

        /** What is left free when it is full: a few seconds of orders. */
        private static final long SPARE_BYTES = 2L << 20;

        static SmallDisk mount(String name, Path folder) throws IOException {
            Files.createDirectories(folder);
            SystemProgram.run("mount", "-t", "tmpfs", "-o", LARGE, name, folder.toString());
            return new SmallDisk(folder);
        }

        void fill() {
            try {
                FileStore store = Files.getFileStore(folder);
                long used = store.getTotalSpace() - store.getUnallocatedSpace();
                resize("size=" + (used + SPARE_BYTES));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void makeRoom() {
            resize(LARGE);
        }

        private void resize(String size) {
            SystemProgram.run("mount", "-o", "remount," + size, folder.toString());
        }

        /** Unmounts it; what is on it is put where it was mounted. */
        @Override
        public void close() {
            Path kept = folder.resolveSibling(folder.getFileName() + ".kept");
            SystemProgram.run("cp", "-a", folder.toString(), kept.toString());
            SystemProgram.run("umount", folder.toString());
            try {
                Files.delete(folder);
                Files.move(kept, folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * What the names of the nodes resolve to: each process has a file of its own, which its JVM reads at every look-up in
     * place of asking the system.
     */
    static final class HostsFiles {
        private static final int NOBODY = -1;

        private final Path folder;
        private final List<String> addresses;

        HostsFiles(Path folder, List<String> addresses) {
            this.folder = folder;
            this.addresses = addresses;
            heal();
        }

        static String of(int node) {
            return "node-" + node;
        }

        /** Flags for the JVM of a process; without the second, it would know a name for 30 seconds after it is gone. */
        static List<String> flags(int host) {
            return List.of("-Djdk.net.hosts.file=" + file(host), "-Dsun.net.inetaddr.ttl=0");
        }

        private static String file(int host) {
            return "hosts-" + host;
        }

        void hide(int node) {
            IntStream.rangeClosed(0, addresses.size()).forEach(host -> hide(node, host));
        }

        void hide(int node, int host) {
            StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
            for (int named = 0; named < addresses.size(); named++) {
                if (named != node) {
                    lines.append(addresses.get(named))
                            .append(' ')
                            .append(of(named))
                            .append('\n');
                }
            }
            try {
                WholeFile.write(folder.resolve(file(host)), lines);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void heal() {
            hide(NOBODY);
        }
    }
}
