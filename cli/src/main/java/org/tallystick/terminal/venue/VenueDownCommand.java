package org.tallystick.terminal.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.driver.SharedMemory;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.Waiting;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.HostStart;
import org.tallystick.venue.OtherHosts;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartKind;
import org.tallystick.venue.PartProcess;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueDirectory;
import org.tallystick.venue.VenueWatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tally venue down}. */
@Command(
        name = "down",
        description = {
            "Stops the venue, or some of its parts.",
            "Gateways and relay stop first. Seal and export catch up and stop, then the nodes. A last backup follows.",
            "Data and resting orders stay. It works even if the venue file is wrong. Of several hosts, it stops this one."
        },
        exitCodeList = {
            "0:stopped, now or already",
            "1:a part is still running, or the last backup failed",
            "2:usage error"
        },
        footer = {"  tally venue down", "  tally venue down fix"})
final class VenueDownCommand extends VenueJob {
    private static final Duration TO_CATCH_UP = Duration.ofSeconds(15);

    /** Nodes publish their counters ten times a second. */
    private static final long COUNTERS_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @Parameters(paramLabel = "PART", description = "A part, or a kind of part; default: all.")
    private List<String> names = List.of();

    @Override
    int run() throws IOException {
        if (!Files.exists(directory().folder().resolve(VenueDirectory.LOCK))
                && !Files.exists(directory().folder().resolve(Venue.APPLIED))) {
            report("The venue has never been started.");
            return ExitCodes.DONE;
        }
        return directory().locked(this::warn, this::stop);
    }

    private int stop() throws IOException {
        Venue venue = directory().readApplied();
        List<Part> parts = names.isEmpty() ? venue.parts : venue.partsNamed(names);
        boolean isWhole = parts.equals(venue.parts);
        List<PartProcess> running = PartProcess.all(venue.folder);
        if (running.stream().anyMatch(PartProcess::isUnit)) {
            throw new IllegalStateException("systemd runs this venue: stop its target or a unit with 'systemctl stop'");
        }
        if (venue.isSpread()) {
            HostStart.cancel(venue.folder);
            new OtherHosts(venue)
                    .whyNeeded(parts.stream().filter(Part::isNode).toList())
                    .ifPresent(why -> warn("trading stops: " + why));
        }
        Map<Boolean, List<PartProcess>> byWriting = running.stream()
                .filter(each -> each.kind() != PartKind.NODE
                        && (isWhole
                                || parts.stream().anyMatch(part -> part.name().equals(each.name()))))
                .collect(Collectors.partitioningBy(each -> each.kind().writes()));
        if (names.stream().anyMatch(venue::isViews)) {
            report("The export has no process. Its file can be queried while the venue runs.");
        }
        // An HTTP gateway's history records how the sessions of the others end.
        Map<Boolean, List<PartProcess>> byHttp =
                byWriting.get(true).stream().collect(Collectors.partitioningBy(each -> each.kind() == PartKind.HTTP));
        PartProcess.stop(byHttp.get(false), this::report);
        PartProcess.stop(byHttp.get(true), this::report);
        awaitReaders(venue, parts);
        PartProcess.stop(byWriting.get(false), this::report);
        // The backup then belongs to the new site.
        boolean isRetired = venue.siteState() == SiteState.RETIRED;
        Set<Integer> stopped = stopNodes(venue, parts);
        SharedMemory.removeOrphans();
        int exitCode = ExitCodes.DONE;
        if (isWhole) {
            for (Part backup : venue.parts(PartKind.BACKUP)) {
                if (!isRetired && stopped.contains(backup.shard()) && !backUp(venue, backup)) {
                    exitCode = ExitCodes.FAILED;
                }
            }
            report(venue.isSpread() ? "This host is down." : "The venue is down.");
        }
        return exitCode;
    }

    private void awaitReaders(Venue venue, List<Part> parts) throws IOException {
        LockSupport.parkNanos(COUNTERS_NS);
        VenueWatch watch = new VenueWatch(venue);
        for (Part part : parts) {
            if ((part.kind() == PartKind.SEAL || part.kind() == PartKind.EXPORT)
                    && !Waiting.until(
                            TO_CATCH_UP,
                            () -> Objects.requireNonNullElse(watch.of(part).lagEvents(), 0L) == 0)) {
                warn(part.name() + " has not caught up; it continues at the next start");
            }
        }
    }

    /** Returns the shards in which any ran. */
    private Set<Integer> stopNodes(Venue venue, List<Part> parts) {
        Set<Integer> shards = new HashSet<>();
        parts.stream()
                .filter(Part::isNode)
                .collect(Collectors.groupingBy(Part::shard))
                .forEach((shard, nodes) -> {
                    List<Integer> ran = venue.cluster(shard)
                            .map(cluster ->
                                    cluster.stop(nodes.stream().map(Part::index).toList(), LocalCluster.TIMEOUT))
                            .orElse(List.of());
                    for (Part node : nodes) {
                        if (ran.contains(node.index())) {
                            report(node.name() + " stopped");
                            shards.add(shard);
                        }
                    }
                });
        return shards;
    }

    private boolean backUp(Venue venue, Part backup) {
        try {
            OperatorDesk.run(
                    commands(),
                    "backup",
                    "create",
                    "--follow-restores",
                    "--cluster=" + venue.folder(backup.shard()),
                    "--to=" + venue.backup(backup.shard()));
            // Other hosts may still trade.
            report(backup.name() + (venue.isSpread() ? " has all that this host's node has" : " is complete"));
            return true;
        } catch (IllegalStateException e) {
            warn(backup.name() + " may lack the last events: " + e.getMessage());
            return false;
        }
    }
}
