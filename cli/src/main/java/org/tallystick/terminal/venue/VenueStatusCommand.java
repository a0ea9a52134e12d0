package org.tallystick.terminal.venue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.terminal.cluster.ProtectionStatus;
import org.tallystick.terminal.console.CatchUpStatus;
import org.tallystick.terminal.console.ClockStatus;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.SiteStatus;
import org.tallystick.venue.HostNote;
import org.tallystick.venue.HostStart;
import org.tallystick.venue.OtherHosts;
import org.tallystick.venue.Part;
import org.tallystick.venue.PartStatus;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueWatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue status}. */
@Command(
        name = "status",
        description = {
            "Shows each part, its lag and free space, and the age of backup and seal.",
            "It needs no key and no leader, and also sees the parts that systemd runs, and those of the other hosts.",
            "If every part is up, it also asks which instruments lack a protection, except with --json. That needs a key."
        },
        exitCodeList = {
            "0:every part is up",
            "1:a part is down, unknown, not ready, lagging or retired",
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
        Venue venue = directory().readApplied();
        CompletableFuture<Map<String, HostNote>> notes = OtherHosts.ask(new OtherHosts(venue)::notes);
        VenueWatch watch = new VenueWatch(venue);
        List<PartStatus> parts = watch.all();
        boolean isDown = parts.stream().noneMatch(PartStatus::isRunning);
        List<String> warnings =
                venue.isSpread() ? hostWarnings(venue, notes.join(), watch.sealWarnings(parts)) : List.of();
        List<String> troubled = parts.stream()
                .filter(each -> !each.isUp())
                .map(each -> venue.isSpread() ? each.part().host() : each.part().name())
                .distinct()
                .toList();
        String state = isDown
                ? PartStatus.DOWN
                : watch.site == SiteState.RETIRED
                        ? PartStatus.RETIRED
                        : troubled.isEmpty() ? PartStatus.UP : "degraded";
        if (isJson) {
            ObjectNode json = json(venue, watch, state, parts);
            if (venue.isSpread()) {
                warnings.forEach(json.putArray("warnings")::add);
            }
            report(json.toString());
        } else {
            sayAll(table(venue, parts));
            sayAll(warnings);
            for (int shard = 0; shard < venue.file.shards; shard++) {
                String name = venue.isSharded() ? "shard " + shard + " " : "";
                watch.cluster(shard).flatMap(ClockStatus::line).ifPresent(line -> say("%s%s", name, line));
                watch.cluster(shard)
                        .map(SiteStatus::new)
                        .ifPresent(sites -> sites.lines().forEach(line -> say("%s%s", name, line)));
            }
            if (PartStatus.UP.equals(state)) {
                sayAll(ProtectionStatus.lines(commands(), List.of("--cluster=" + venue.folder), this::warn));
            }
            if (watch.site != SiteState.RETIRED) {
                say(
                        "The venue is %s%s.",
                        state, isDown || troubled.isEmpty() ? "" : ": " + String.join(", ", troubled));
            }
            Stream.ofNullable(directory().adviceOn(watch.site)).forEach(this::report);
        }
        try {
            directory()
                    .read()
                    .file
                    .changesSince(venue.file)
                    .forEach(change -> warn(change + "; " + directory().command("up") + " applies that"));
        } catch (IllegalArgumentException e) {
            warn(e.getMessage());
        }
        return isDown ? NOTHING_RUNS : troubled.isEmpty() ? ExitCodes.DONE : ExitCodes.FAILED;
    }

    private static List<String> table(Venue venue, List<PartStatus> parts) {
        int first = venue.isSpread() ? 0 : 1;
        TextTable table = new TextTable(
                Stream.of("host", "part", "state", "pid", "address", "events behind", "lag", "age", "free", "note")
                        .skip(first)
                        .toArray(String[]::new));
        parts.stream()
                .sorted(Comparator.comparingInt(each -> venue.isSpread()
                        ? venue.file.hosts.all().indexOf(each.part().host())
                        : 0))
                .forEach(each -> table.row(Stream.of(
                                each.part().host(),
                                each.part().name(),
                                each.state(),
                                Objects.toString(each.pid(), "-"),
                                Objects.toString(each.part().reachedAt(), "-"),
                                Objects.requireNonNullElse(each.lagEvents(), -1L),
                                time(each.lagSeconds()),
                                time(each.ageSeconds()),
                                size(each.freeBytes()),
                                Objects.toString(each.note(), ""))
                        .skip(first)
                        .toArray()));
        return table.lines("host", "part", "state", "address", "note");
    }

    private static List<String> hostWarnings(Venue venue, Map<String, HostNote> notes, List<String> ofSeal)
            throws IOException {
        List<String> warnings = new ArrayList<>(ofSeal);
        HostNote own = HostNote.of(venue);
        notes.forEach((host, theirs) -> {
            if (!own.hasSameFile(theirs)) {
                warnings.add(host + " runs another venue file: " + own.differenceTo(theirs));
            }
            own.keysUnlike(theirs).forEach(file -> warnings.add(host + " has another " + file));
        });
        if (!HostStart.inBackground(venue.folder).isEmpty()) {
            warnings.add("this host's parts start once the exchange has a leader, and knows their keys");
        }
        return warnings;
    }

    private static ObjectNode json(Venue venue, VenueWatch watch, String state, List<PartStatus> parts) {
        ObjectNode all =
                JsonNodeFactory.instance.objectNode().put("state", state).put("directory", venue.folder.toString());
        all.put("siteState", PartStatus.DOWN.equals(state) ? null : Phrases.word(watch.site));
        ArrayNode rows = all.putArray("parts");
        for (PartStatus each : parts) {
            Part part = each.part();
            ObjectNode row = rows.addObject()
                    .put("name", part.name())
                    .put("kind", part.kind().toString())
                    .put("shard", part.shard() == Part.ALL_SHARDS ? null : part.shard())
                    .put("state", each.state())
                    .put("pid", each.pid())
                    .put("address", part.reachedAt())
                    .put("lagEvents", each.lagEvents())
                    .put("lagSeconds", each.lagSeconds())
                    .put("ageSeconds", each.ageSeconds())
                    .put("freeBytes", each.freeBytes())
                    .put("certificateExpiry", Objects.toString(each.certificateExpiry(), null))
                    .put("note", each.note())
                    .put("metrics", venue.probe(part).host() + ":" + part.metricsPort())
                    .put("log", part.log().toString());
            if (venue.isSpread()) {
                row.put("host", part.host());
            }
            if (part.isNode()) {
                watch.node(part).ifPresent(node -> {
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
