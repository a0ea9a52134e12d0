package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.JvmFlags;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Release;
import org.tallystick.testing.TestJvm;

/** A program of {@code src/test/resources/released}, compiled and run with the client's jars of one release. */
final class ReleasedProgram implements AutoCloseable {
    private final Process process;
    private final PrintStream input;
    private final List<String> output = Collections.synchronizedList(new ArrayList<>());
    private final List<String> expected = new ArrayList<>();

    ReleasedProgram(String classPath, String name, String... arguments) throws IOException {
        List<String> flags = new ArrayList<>(JvmFlags.REQUIRED);
        flags.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        ProcessBuilder builder = TestJvm.bare(flags, classPath, "src/test/resources/released/" + name + ".java");
        builder.command().addAll(List.of(arguments));
        process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        input = new PrintStream(process.getOutputStream(), true, StandardCharsets.US_ASCII);
        new Thread(() -> process.inputReader().lines().forEach(output::add), name).start();
    }

    /** The class path of a release's client. */
    static String classPath() throws IOException, InterruptedException {
        Stream<String> aeron = Stream.of(TestJvm.CLASS_PATH.split(File.pathSeparator))
                .filter(jar -> jar.matches(".*(aeron-\\w+|agrona)-[\\d.]+jar"));
        return Stream.concat(Release.last().clientJars().stream(), aeron)
                .collect(Collectors.joining(File.pathSeparator));
    }

    ReleasedProgram send(String line) {
        input.println(line);
        return this;
    }

    /** Waits until it has printed exactly these lines since the last call. */
    void expect(String... lines) {
        expected.addAll(List.of(lines));
        Polling.within(Polling.TIMEOUT, () -> output.size() >= expected.size(), Polling::pause);
        assertEquals(expected, List.copyOf(output));
    }

    /** All that it has printed, as words. */
    String printed() {
        return String.join(" ", List.copyOf(output));
    }

    @Override
    public void close() {
        // Unlike the process's own method, this lets its output be read to the end.
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
