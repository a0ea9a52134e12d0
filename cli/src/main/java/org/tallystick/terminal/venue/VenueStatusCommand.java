package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.terminal.console.CatchUpStatus;
import org.tallystick.terminal.console.ClockStatus;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.SiteStatus;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue status}. */
@Command(
        name = "status",
        description = {
            "Shows each part, its lag and free space, and the age of backup and seal.",
            "It needs no key and no leader, and also sees the parts that systemd runs."
        },
        exitCodeList = {
            "0:every part is up",
            "1:a part is down, not ready, lagging or retired",
            "2:usage error",
            "3:no part is running"
        },
        footer = {"  tally venue status", "  tally venue status --json"})
final class VenueStatusCommand extends VenueJob {
    private static final int NOTHING_RUNS = 3;

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJson;

    @Override
    int run() throws IOException {
        Venue venue = readApplied();
        VenueWatch watch = new VenueWatch(venue);
        List<PartStatus> parts = watch.all();
        boolean isDown = parts.stream().allMatch(each -> each.pid() == null);
        List<String> troubled = parts.stream()
                .filter(each -> !each.isUp())
                .map(each -> each.part().name())
                .toList();
        String state = isDown
                ? PartStatus.DOWN
                : watch.site == SiteState.RETIRED
                        ? PartStatus.RETIRED
                        : troubled.isEmpty() ? PartStatus.UP : "degraded";
        if (isJson) {
            report(json(venue, watch, state, parts).toString());
        } else {
            TextTable table =
                    new TextTable("part", "state", "pid", "address", "events behind", "lag", "age", "free", "note");
            parts.forEach(each -> table.row(
                    each.part().name(),
                    each.state(),
                    Objects.toString(each.pid(), "-"),
                    Objects.toString(Part.text(each.part().address()), "-"),
                    Objects.requireNonNullElse(each.lagEvents(), -1L),
                    time(each.lagSeconds()),
                    time(each.ageSeconds()),
                    size(each.freeBytes()),
                    Objects.toString(each.note(), "")));
            sayAll(table.lines("part", "state", "address", "note"));
            for (int shard = 0; shard < venue.file.shards; shard++) {
                String name = venue.isSharded() ? "shard " + shard + " " : "";
                watch.cluster(shard).flatMap(ClockStatus::line).ifPresent(line -> say("%s%s", name, line));
                watch.cluster(shard)
                        .map(SiteStatus::new)
                        .ifPresent(sites -> sites.lines().forEach(line -> say("%s%s", name, line)));
            }
            if (watch.site != SiteState.RETIRED) {
                say(
                        "The venue is %s%s.",
                        state, isDown || troubled.isEmpty() ? "" : ": " + String.join(", ", troubled));
            }
            Stream.ofNullable(adviceOn(watch.site)).forEach(this::report);
        }
        try {
            read().file
                    .changesSince(venue.file)
                    .forEach(change -> warn(change + "; " + command("up") + " applies that"));
        } catch (IllegalArgumentException e) {
            warn(e.getMessage());
        }
        return isDown ? NOTHING_RUNS : troubled.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private static ObjectNode json(Venue venue, VenueWatch watch, String state, List<PartStatus> parts) {
        ObjectNode all =
                JsonNodeFactory.instance.objectNode().put("state", state).put("directory", venue.folder.toString());
        all.put("siteState", PartStatus.DOWN.equals(state) ? null : Wording.word(watch.site));
        ArrayNode rows = all.putArray("parts");
        for (PartStatus each : parts) {
            Part part = each.part();
            ObjectNode row = rows.addObject()
                    .put("name", part.name())
                    .put("kind", part.kind().toString())
                    .put("shard", part.shard() == Part.ALL_SHARDS ? null : part.shard())
                    .put("state", each.state())
                    .put("pid", each.pid())
                    .put("address", Part.text(part.address()))
                    .put("lagEvents", each.lagEvents())
                    .put("lagSeconds", each.lagSeconds())
                    .put("ageSeconds", each.ageSeconds())
                    .put("freeBytes", each.freeBytes())
                    .put("certificateExpiry", Objects.toString(each.certificateExpiry(), null))
                    .put("note", each.note())
                    .put("metrics", venue.file.probeHost() + ":" + part.metricsPort())
                    .put("log", part.log().toString());
            if (part.isNode()) {
                watch.cluster(part.shard())
                        .map(cluster -> cluster.nodes().get(part.index()))
                        .ifPresent(node -> {
                            ClockStatus.put(row, node.clocks());
                            SiteStatus.put(row, node.site());
                            CatchUpStatus.put(row, node);
                        });
            }
        }
        return all;
    }

    private static String size(Long bytes) {
        if (bytes == null) {
            return "-";
        }
        return bytes < 10L << 30 ? (bytes >> 20) + " MiB" : (bytes >> 30) + " GiB";
    }

    private static String time(Double seconds) {
        if (seconds == null) {
            return "-";
        }
        return seconds < 120
                ? String.format(Locale.ROOT, "%.1f s", seconds)
                : seconds < 7200 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3600) + " h";
    }
}
