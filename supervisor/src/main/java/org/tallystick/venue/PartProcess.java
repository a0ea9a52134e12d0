package org.tallystick.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.local.Waiting;

/**
 * A running process of a venue. It is found by a flag in its command line, and not by a file. So no process id can be
 * stale, and it does not matter who started the process.
 *
 * @param name     of its part; just {@code node} for a node, because nodes share their flags
 * @param settings digest of what it was started with
 * @param ports    that it binds, beginning with its metrics; none for a node
 */
public record PartProcess(
        ProcessHandle handle, PartKind kind, String name, String settings, List<Integer> ports, boolean isUnit) {
    public static final String UNIT_SUFFIX = ":systemd";

    private static final Duration TO_STOP = Duration.ofSeconds(35);

    /** The JVM flag that marks a part's process. */
    public static String flag(Venue venue, Part part) {
        return Part.FLAG
                + String.join(
                        ":",
                        digest(venue.folder.toString()),
                        part.kind().name(),
                        part.isNode() ? "node" : part.name(),
                        digest(venue.settings(part)),
                        part.isNode()
                                ? ""
                                : part.ports().stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    static String digest(String text) {
        return Long.toHexString(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits());
    }

    /** The processes of the venue in this directory, whatever its file says now. */
    public static List<PartProcess> all(Path folder) throws IOException {
        String user = Files.getOwner(PartKey.ownerFile(folder)).getName();
        String kinds = Stream.of(PartKind.values()).map(PartKind::name).collect(Collectors.joining("|"));
        Pattern mark = Pattern.compile(" " + Part.FLAG + digest(folder.toString()) + ":(" + kinds
                + "):([\\w-]+):(\\w+):([\\d,]*)(" + UNIT_SUFFIX + ")? ");
        List<PartProcess> all = new ArrayList<>();
        ProcessHandle.allProcesses().forEach(handle -> {
            ProcessHandle.Info info = handle.info();
            Matcher found = mark.matcher(info.commandLine().orElse(""));
            if (found.find()
                    && info.command().orElse("/java").contains("/java")
                    && info.user().map(user::equals).orElse(user.matches("\\d+"))) {
                List<Integer> ports = Stream.of(found.group(4).split(","))
                        .filter(port -> !port.isEmpty())
                        .map(Integer::valueOf)
                        .toList();
                all.add(new PartProcess(
                        handle,
                        PartKind.valueOf(found.group(1)),
                        found.group(2),
                        found.group(3),
                        ports,
                        found.group(5) != null));
            }
        });
        return all;
    }

    /** Whether it runs as the venue file now says. */
    boolean isCurrent(Venue venue, Part part) {
        return settings.equals(digest(venue.settings(part))) && (!part.isNode() || venue.hasCurrentThreading(part));
    }

    /** A process that has ended has no command line, even before its parent notices. */
    boolean isRunning() {
        return handle.isAlive()
                && handle.info()
                        .commandLine()
                        .filter(line -> line.contains(Part.FLAG))
                        .isPresent();
    }

    /** Stops some at once, and reports each. Not for nodes: every other part can be killed without loss. */
    public static void stop(List<PartProcess> some, Consumer<String> say) {
        some.forEach(each -> each.handle.destroy());
        Waiting.until(TO_STOP, () -> some.stream().noneMatch(PartProcess::isRunning));
        for (PartProcess each : some) {
            boolean isKilled = each.isRunning() && each.handle.destroyForcibly();
            if (!Waiting.until(TO_STOP, () -> !each.isRunning())) {
                throw new IllegalStateException(each.name + " does not stop; its process id is " + each.handle.pid());
            }
            say.accept(each.name
                    + (isKilled ? " did not stop within " + TO_STOP.toSeconds() + " s, and was killed" : " stopped"));
        }
        // Its ports and locks are released a moment later.
        Waiting.until(Duration.ofMillis(300), () -> some.stream().noneMatch(each -> each.handle.isAlive()));
    }
}
