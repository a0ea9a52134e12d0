package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.Addresses;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.Part;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue targets}. */
@Command(
        name = "targets",
        description = {
            "Prints the address of each part's metrics, as a file for Prometheus' file_sd_configs.",
            "The key 'metrics' of the venue file lets another machine scrape them."
        },
        exitCodeList = {"0:done", "2:usage error, or the venue file is wrong"},
        footer = {"  tally venue targets > tallystick.json", "  tally venue targets --host venue.example.com"})
final class VenueTargetsCommand extends VenueJob {
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    @Option(
            names = "--host",
            paramLabel = "HOST",
            description =
                    "How Prometheus reaches this machine; default: the key 'metrics', or the host name for 0.0.0.0.")
    private String host;

    @Option(names = "--name", paramLabel = "NAME", description = "The label 'exchange'; default: ${DEFAULT-VALUE}.")
    private String name = "tallystick";

    @Override
    int run() throws IOException {
        host = host == null ? null : Addresses.bracketed(host);
        check(
                host == null || host.matches(VenueFile.HOST),
                "--host " + host + ": expected a name or an address, without a port");
        Venue venue = directory().readApplied();
        check(host == null || !venue.isSpread(), "--host: the venue file names its hosts");
        String reached = host != null || venue.isSpread() ? host : ownHost(venue.file);
        ArrayNode groups = JsonNodeFactory.instance.arrayNode();
        for (Part part : venue.allParts) {
            ObjectNode group = groups.addObject();
            group.putArray("targets").add((venue.isSpread() ? part.host() : reached) + ":" + part.metricsPort());
            ObjectNode labels = group.putObject("labels").put("exchange", name).put("part", part.name());
            if (venue.isSpread()) {
                labels.put("host", part.host());
            }
            if (venue.isSharded() && part.shard() != Part.ALL_SHARDS) {
                labels.put("shard", Integer.toString(part.shard()));
            }
        }
        sayAll(groups.toPrettyString().lines().toList());
        if (!venue.file.hasOpenMetrics()) {
            warn("only this machine can scrape these. For another, set 'metrics' in the venue file, and run "
                    + directory().command("up"));
        }
        return ExitCodes.DONE;
    }

    private String ownHost(VenueFile file) throws IOException {
        if (file.metrics.equals(file.probeHost())) {
            return file.metrics;
        }
        check(Files.isReadable(HOST_NAME), "Name this machine with --host");
        return Files.readAllLines(HOST_NAME).get(0);
    }
}
