package org.tallystick.perf.venue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.node.local.LocalShards;
import org.tallystick.perf.rig.ThisMachine;

/** A venue that a launcher starts in a new folder. Closing it kills its parts and deletes its data. */
final class RunningVenue implements AutoCloseable {
    /** Begins the JVM flag that marks a process as a part of a venue. */
    static final String PART_FLAG = "-Dtally.venue=";

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int PORTS = 100;

    // Offsets that a venue leaves unused among its ports.
    private static final int HTTP_PORT = 80;
    private static final int FIX_PORT = 81;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long EXIT_NS = TimeUnit.SECONDS.toNanos(30);

    final Path folder;
    final List<Part> parts = new ArrayList<>();
    private final Launcher launcher;
    private final Runnable pause;

    /** {@code checkNotStopped} throws once the user has interrupted the run. */
    RunningVenue(Path script, Path scratch, Runnable checkNotStopped) throws IOException {
        launcher = new Launcher(script, Files.createDirectories(scratch).toRealPath());
        folder = launcher.folder().resolve("venue");
        pause = () -> {
            checkNotStopped.run();
            pause();
        };
    }

    private static void pause() {
        LockSupport.parkNanos(PAUSE_NS);
    }

    /** Writes the venue file with these keys and free ports, and starts all parts. */
    void start(Map<String, String> settings) throws IOException {
        int ports = LocalShards.freePorts(folder, PORTS);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("ports", Integer.toString(ports));
        all.put("http", "127.0.0.1:" + (ports + HTTP_PORT));
        all.put("fix", "127.0.0.1:" + (ports + FIX_PORT));
        all.putAll(settings);
        List<String> init = new ArrayList<>(List.of("init"));
        all.forEach((key, value) -> init.add("--set=" + key + "=" + value));
        venue(pause, init.toArray(String[]::new)).orThrow();
        venue(pause, "up", "--timeout=300").orThrow();
        for (JsonNode row : status(pause)) {
            String name = row.path("name").asText();
            ProcessHandle process = ProcessHandle.of(row.path("pid").asLong(-1))
                    .orElseThrow(() -> new IOException(name + " died after its start: " + row.path("note")));
            parts.add(new Part(
                    name,
                    row.path("kind").asText(),
                    process,
                    row.path("address").asText(),
                    row.path("metrics").asText()));
        }
    }

    private Launcher.Outcome venue(Runnable meanwhile, String... words) throws IOException {
        return launcher.run(
                Stream.of(new String[] {"venue"}, words, new String[] {"--dir=" + folder})
                        .flatMap(Stream::of)
                        .toList(),
                "",
                meanwhile);
    }

    /** The rows of {@code venue status --json}, whatever its exit code says about them. */
    JsonNode status(Runnable meanwhile) throws IOException {
        Launcher.Outcome outcome = venue(meanwhile, "status", "--json");
        if (!outcome.out().startsWith("{")) {
            throw outcome.failure();
        }
        return JSON.readTree(outcome.out()).path("parts");
    }

    /** Adds a trader, and returns its API token. */
    String addCustomer(String name) throws IOException {
        return venue(pause, "customer", name).orThrow().strip();
    }

    /** Runs terminal commands as the operator. */
    void administer(List<String> commands) throws IOException {
        launcher.run(List.of("shell", "--cluster=" + folder, "--timeout=60"), String.join("\n", commands) + "\n", pause)
                .orThrow();
    }

    Optional<Part> first(String kind) {
        return parts.stream().filter(part -> part.kind().equals(kind)).findFirst();
    }

    boolean isIntact() {
        return parts.stream().allMatch(Part::isAlive);
    }

    /** An interrupted start has reported no process ids, so the parts are found by their flag and this venue's folder. */
    private boolean isPart(ProcessHandle process) {
        List<String> arguments = ThisMachine.argumentsOf(process.pid());
        return arguments.stream().anyMatch(word -> word.startsWith(PART_FLAG))
                && arguments.stream().anyMatch(word -> (word + "/").contains(folder + "/"));
    }

    /** An orderly stop would complete a backup that nobody needs. {@code down} frees the shared memory. */
    @Override
    public void close() throws IOException {
        List<ProcessHandle> running =
                ProcessHandle.allProcesses().filter(this::isPart).toList();
        running.forEach(ProcessHandle::destroyForcibly);
        long deadlineNs = System.nanoTime() + EXIT_NS;
        while (running.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - deadlineNs < 0) {
            pause();
        }
        try {
            if (Files.exists(folder)) {
                venue(RunningVenue::pause, "down");
            }
        } finally {
            IoUtil.delete(launcher.folder().toFile(), true);
        }
    }
}
