package org.tallystick.terminal.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.internal.JoinedSource;
import org.tallystick.archive.restore.LostRange;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.Failures;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.metrics.PageServer;
import org.tallystick.node.status.TakeoverWatch;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally cluster lost} and {@code tally venue lost}. It needs no settings, which may be lost with their machine. */
@Command(
        name = "lost",
        description = {
            "Lists what an old site acknowledged after the restore point of a takeover, with the commands that repeat its payments and revocations at the new site.",
            "It reads the old nodes' directories, running or stopped. See docs/operating/takeover.md."
        },
        exitCodeList = {
            "0:listed",
            "1:there is no record or no restore point, or the list may be incomplete",
            "2:usage error"
        })
public final class LostCommand extends TallyCommand {
    private static final String SHARD = "shard-";

    @Option(
            names = {"--dir", "--cluster"},
            paramLabel = "DIR",
            description =
                    "The old venue, cluster or shard, or one of its nodes; default: TALLY_CLUSTER, else the venue in the current directory.")
    private Path dir;

    @Option(names = "--shard", paramLabel = "N", description = "Only this one of several shards.")
    private Integer shard;

    @Option(
            names = "--backup",
            paramLabel = "DIR",
            description =
                    "A backup with the takeover's mark, or with purged events; can be repeated. Default: that of the venue.")
    private List<Path> backups = List.of();

    @Option(
            names = "--after-event",
            paramLabel = "N",
            description = "The last event that the new site has restored; default: as the retirement or the mark says.")
    private Long afterEvent;

    @Option(names = "--commands", description = "Print only the commands, as a shell script.")
    private boolean isScript;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    private boolean hasPrinted;

    @Override
    public Integer call() {
        check(afterEvent == null || afterEvent >= 0, "--after-event " + afterEvent + ": expected 0 or more");
        check(!isScript || !isJson, "Give --commands or --json, not both");
        backups.forEach(backup -> check(Files.isDirectory(backup), "--backup " + backup + " is not a directory"));
        Map<Integer, Path> clusters = clusters();
        check(
                afterEvent == null || clusters.size() == 1,
                "Each shard numbers its own events: give --shard N with --after-event");
        PrintWriter out = out();
        out.print(isJson ? "{\"clusters\":[" : "");
        boolean isComplete = true;
        for (Map.Entry<Integer, Path> each : clusters.entrySet()) {
            try {
                isComplete &= list(each.getKey(), each.getValue(), out);
            } catch (StorageException | UncheckedIOException e) {
                warn(Failures.messageOf(e));
                isComplete = false;
            }
        }
        if (isJson) {
            out.println("],\"complete\":" + isComplete + "}");
        }
        out.flush();
        return isComplete ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    /** By shard, which is negative for a single cluster. */
    private Map<Integer, Path> clusters() {
        Path named = dir == null
                ? Objects.requireNonNullElse(ConnectionOptions.folderOfVariable(), VenueFolder.DEFAULT)
                : dir;
        check(Files.isDirectory(named), named + " is not a directory. Name the old site's with --dir");
        Path home = named.toAbsolutePath().normalize();
        Map<Integer, Path> found = new TreeMap<>();
        children(home, SHARD).forEach(each -> found.put(shardOf(each), each));
        checked("", () -> ShardFile.in(home))
                .ifPresent(file -> file.entries()
                        .forEach(entry -> found.putIfAbsent(
                                entry.number(),
                                Objects.requireNonNullElse(entry.cluster(), home.resolve(SHARD + entry.number())))));
        if (found.isEmpty()) {
            int number = shardOf(isRecord(home) && shardOf(home) < 0 ? home.getParent() : home);
            found.put(number < 0 && shard != null ? shard : number, home);
        }
        check(shard == null || shard >= 0 && found.containsKey(shard), named + " has no shard " + shard);
        return shard == null ? found : Map.of(shard, found.get(shard));
    }

    private static int shardOf(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return name.matches(SHARD + "\\d{1,9}") ? Integer.parseInt(name.substring(SHARD.length())) : -1;
    }

    private static boolean isRecord(Path folder) {
        return Files.isDirectory(NodeFolder.archive(folder)) || Backup.isOne(folder);
    }

    private static List<Path> children(Path folder, String prefix) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> each.getFileName().toString().matches(prefix + "\\d{1,9}"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the list is complete. */
    private boolean list(int number, Path home, PrintWriter out) {
        List<Path> nodes = isRecord(home) ? List.of(home) : children(home, "node-");
        try (NodeSource longest = longest(home, nodes).get()) {
            List<Path> copies = backupsOf(number, nodes.isEmpty() ? home.resolve("node") : nodes.get(0));
            Map<Path, TakeoverMark> marks = new TreeMap<>();
            Stream.concat(nodes.stream(), copies.stream())
                    .forEach(each -> marks.putAll(TakeoverMark.readAll(each, this::warn)));
            NodeSource node = withPurgedEvents(longest, copies);
            LostReport report = new LostReport(node, LostRange.of(node, marks, afterEvent, this::warn), number, out);
            if (hasPrinted) {
                out.println(isJson ? "," : "");
            }
            hasPrinted = true;
            if (isJson) {
                report.printJson();
            } else if (isScript) {
                report.printCommands();
            } else {
                report.printText();
            }
            out.flush();
            report.gaps.forEach(gap -> warn("the list of " + node.name() + " may be incomplete: " + gap));
            return report.gaps.isEmpty();
        }
    }

    /** The directories here, and the running nodes of a venue's other hosts. */
    private static Map<String, Supplier<NodeSource>> records(Path home, List<Path> nodes) {
        Map<String, Supplier<NodeSource>> records = new LinkedHashMap<>();
        nodes.forEach(folder -> records.put(folder.toString(), () -> Backup.orNode(folder)));
        if (Files.exists(home.resolve(PageServer.HOST_NOTE))) {
            LocalCluster cluster = LocalCluster.open(home);
            ClientKey key = cluster.key().map(ClientKey::of).orElse(null);
            cluster.nodes().stream()
                    .filter(node -> !cluster.nodesHere().contains(node))
                    .forEach(node -> records.put(
                            "node " + node.id() + " on " + node.member().host(),
                            () -> NodeArchive.connect(ArchiveAddress.of(node.member(), key))));
        }
        return records;
    }

    private Supplier<NodeSource> longest(Path home, List<Path> nodes) {
        NavigableMap<Long, Supplier<NodeSource>> byEvents = new TreeMap<>();
        records(home, nodes).forEach((name, record) -> {
            try (NodeSource node = record.get()) {
                byEvents.putIfAbsent(EventReader.end(node).nextSeq(), record);
            } catch (StorageException | UncheckedIOException | NodeLostException | AccessRefusedException e) {
                warn("skipping " + name + ": " + Failures.messageOf(e));
            }
        });
        if (byEvents.isEmpty()) {
            throw new StorageException(home + " has no node whose record can be read");
        }
        return byEvents.lastEntry().getValue();
    }

    /** The backups that are named, or else the venue's own. */
    private List<Path> backupsOf(int number, Path node) {
        List<Path> all = new ArrayList<>();
        for (Path backup : backups) {
            Path own = backup.resolve(SHARD + number);
            all.add(Files.isDirectory(own) ? own : backup);
        }
        Path note = node.resolveSibling(TakeoverWatch.BACKUP_NOTE);
        try {
            if (all.isEmpty() && Files.exists(note)) {
                all.add(note.resolveSibling(Files.readString(note)));
            }
        } catch (IOException | InvalidPathException e) {
            warn("cannot read " + note + ": " + e);
        }
        return all;
    }

    private static NodeSource withPurgedEvents(NodeSource node, List<Path> copies) {
        for (Path copy : node.events().startPosition() == 0 ? List.<Path>of() : copies) {
            try {
                NodeSource older = Backup.orNode(copy);
                if (JoinedSource.compare(older, node) == null) {
                    return new JoinedSource(older, node);
                }
            } catch (StorageException ignored) {
                // The new site may continue that backup. If purged events are needed, the report has a gap.
            }
        }
        return node;
    }
}
