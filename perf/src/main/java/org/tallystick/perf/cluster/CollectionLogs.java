package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.NodeStatus;

/** Reads the pauses of the garbage collector from the logs of a cluster's JVMs. */
final class CollectionLogs {
    /** Each JVM logs into the cluster's folder, on another thread than the one that collects. */
    static final List<String> FLAGS = List.of("-Xlog:async", "-Xlog:gc,gc+phases:file=gc-%p.log::filecount=0");

    private static final Pattern PAUSE = Pattern.compile("(?m) Pause .* (\\d+)[.,](\\d+)ms$");

    private final List<Path> files;
    private final int[] seen;

    /** Skips the collections of the start, when the nodes did not serve yet. */
    CollectionLogs(LocalCluster cluster, Path folder) throws IOException {
        files = cluster.glance().nodes().stream()
                .map(NodeStatus::pid)
                .map(pid -> folder.resolve("gc-" + pid + ".log"))
                .toList();
        seen = new int[files.size()];
        longestMs();
    }

    /** The longest pause of any node since the last call; 0 without one. */
    double longestMs() throws IOException {
        double longest = 0;
        for (int i = 0; i < seen.length; i++) {
            String log = Files.readString(files.get(i));
            int end = log.lastIndexOf('\n') + 1;
            longest = PAUSE.matcher(log.substring(seen[i], end))
                    .results()
                    .mapToDouble(pause -> Double.parseDouble(pause.group(1) + "." + pause.group(2)))
                    .reduce(longest, Math::max);
            seen[i] = end;
        }
        return longest;
    }
}
