package org.tallystick.flow.fault;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.node.local.DiskUse;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.perf.rig.ChildProcess;
import org.tallystick.perf.web.GatewayProcess;

/**
 * The part of a soak that backs up and purges. It runs the commands that an operator would, watches the nodes' disks, and at the
 * end tries what a purge could have broken.
 */
final class SoakRetention implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    /** The greatest size of the last third may be so many times that of the middle third. */
    private static final double FLAT = 1.5;

    private static final int THIRDS = 3;

    private final LocalCluster cluster;
    private final Path folder;
    private final Path backup;
    private final ClusterSoak.Purging terms;
    private final ChildProcess follower;
    private final List<Long> greatestDisks = new CopyOnWriteArrayList<>();

    SoakRetention(LocalCluster cluster, Path folder, ClusterSoak.Purging terms) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        this.terms = terms;
        backup = folder.resolve("backup");
        cluster.feed().want(null, null);
        cluster.feed().startMissing(terms.mainClass());
        follower = start(
                "backup",
                "create",
                "--cluster=" + cluster.folder(),
                "--to=" + backup,
                "--follow",
                "--interval=1s",
                "--retention=" + terms.retention().text());
    }

    /** Notes what the fullest node takes. To be called while orders flow. */
    void sample() {
        greatestDisks.add(cluster.nodes().stream()
                .mapToLong(node -> DiskUse.of(node.folder()))
                .max()
                .orElseThrow());
    }

    /** Returns a line for each thing that it has seen; what is wrong goes to the doubts. */
    List<String> check(Consumer<String> doubts) throws IOException {
        List<String> seen = new ArrayList<>();
        if (!follower.process().isAlive()) {
            doubts.accept("the backup has ended: see " + log("backup", "create", "--follow"));
        }
        close();
        seen.add(disks(doubts));
        String dir = "--dir=" + cluster.folder();
        run("cluster", "start", dir);
        int id = (cluster.awaitLeader(LocalCluster.TIMEOUT) + 1)
                % cluster.nodes().size();
        if (cluster.nodes().size() > 1) {
            cluster.stop(id);
            run("cluster", "reseed", dir, "--node=" + id, "--delete");
            run("cluster", "start", dir);
            seen.add("node " + id + " was reseeded from a peer, and takes part");
        }
        try (GatewayProcess gateway = new GatewayProcess(
                terms.mainClass(), cluster.folder(), Files.createDirectories(folder.resolve("gateway")))) {
            seen.add(String.format(Locale.ROOT, "a new gateway serves at event %,d", gateway.seq()));
        }
        run("backup", "create", "--cluster=" + cluster.folder(), "--to=" + backup);
        List<String> verify = new ArrayList<>(List.of("log", "verify", "--dir=" + backup));
        cluster.nodes().forEach(node -> verify.add("--dir=" + node.folder()));
        List<String> report = run(verify.toArray(String[]::new));
        seen.add("log verify over the backup and all nodes: " + report.get(report.size() - 1));
        return seen;
    }

    private String disks(Consumer<String> doubts) {
        NodeFolder node = NodeFolder.open(cluster.nodes().get(0).folder());
        long recorded;
        try (EventReader reader = new EventReader(node)) {
            reader.seekEnd();
            recorded = reader.position() + reader.logPositionBefore();
        }
        long[] thirds = new long[THIRDS];
        for (int i = 0; i < greatestDisks.size(); i++) {
            int third = i * THIRDS / greatestDisks.size();
            thirds[third] = Math.max(thirds[third], greatestDisks.get(i));
        }
        if (node.log().startPosition() == 0 || node.events().startPosition() == 0) {
            doubts.accept(
                    "log or events were never purged: trade for longer, or set a smaller snapshotLogLength and segmentLength");
        } else if (thirds[2] > FLAT * thirds[1]) {
            doubts.accept("the nodes' disks grew, although they were purged");
        }
        return String.format(
                Locale.ROOT,
                "each node recorded %,d MiB and keeps %s; the fullest took at most %,d, %,d and %,d MiB in the thirds of the run",
                recorded >> 20,
                terms.retention().text(),
                thirds[0] >> 20,
                thirds[1] >> 20,
                thirds[2] >> 20);
    }

    private Path log(String... words) {
        return folder.resolve(
                words[0] + "-" + words[1] + (List.of(words).contains("--follow") ? "-follow.log" : ".log"));
    }

    private ChildProcess start(String... words) throws IOException {
        return ChildProcess.start(terms.mainClass(), List.of("-XX:+UseSerialGC"), List.of(words), log(words));
    }

    /** Returns what a command has printed. */
    private List<String> run(String... words) throws IOException {
        return start(words)
                .finish("tally " + words[0] + " " + words[1], TIMEOUT)
                .lines()
                .toList();
    }

    @Override
    public void close() {
        follower.close();
    }
}
