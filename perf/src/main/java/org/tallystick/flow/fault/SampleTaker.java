package org.tallystick.flow.fault;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.flow.CsvFile;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;

/**
 * Takes samples of the nodes and of this process, writes them to a file, and keeps them: as many as the caller takes,
 * however many orders there are.
 */
final class SampleTaker implements AutoCloseable {
    private final LocalCluster cluster;
    private final Path clientFolder;
    private final CsvFile csv;
    private final Map<String, List<Sample>> samples = new LinkedHashMap<>();
    private boolean isClosed;

    SampleTaker(LocalCluster cluster, Path clientFolder, Path file) throws IOException {
        this.cluster = cluster;
        this.clientFolder = clientFolder;
        csv = new CsvFile(
                file,
                "seconds,process,pid,age_seconds,"
                        + Stream.of(Measure.values()).map(Measure::column).collect(Collectors.joining(",")));
    }

    /** Takes a sample of each process that runs. */
    synchronized void take(Duration sinceStart) {
        if (isClosed) {
            return;
        }
        ClusterStatus status = cluster.glance();
        for (LocalNode node : cluster.nodes()) {
            String name = "node " + node.id();
            NodeStatus nodeStatus = status.nodes().get(node.id());
            if (nodeStatus.isRunning() && nodeStatus.uptime() != null) {
                add(name, sinceStart, () -> Sample.of(node, nodeStatus));
            }
        }
        add("client", sinceStart, () -> Sample.ofClient(clientFolder));
        csv.flush();
    }

    private interface Source {
        Sample take() throws IOException;
    }

    private void add(String process, Duration sinceStart, Source source) {
        Sample sample;
        try {
            sample = source.take();
        } catch (IOException | RuntimeException e) {
            // It is just starting or ending.
            return;
        }
        samples.computeIfAbsent(process, name -> new ArrayList<>()).add(sample);
        csv.number(sinceStart.toSeconds())
                .text(process)
                .number(sample.pid())
                .number(sample.age().toSeconds());
        for (long value : sample.values()) {
            csv.text(value == Measure.NONE ? "" : Long.toString(value));
        }
        csv.endRow();
    }

    /** How each measure of each process went. */
    synchronized Map<String, List<Trend>> trends() {
        Map<String, List<Trend>> trends = new LinkedHashMap<>();
        samples.forEach((process, taken) -> trends.put(
                process,
                Stream.of(Measure.values())
                        .flatMap(measure -> Trend.of(measure, taken).stream())
                        .toList()));
        return trends;
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        csv.close();
    }
}
