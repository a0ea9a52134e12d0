package org.tallystick.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JVM flags that {@code scripts/tally} chooses, for comparison with those of a process that starts without the script. */
public final class LauncherFlags {
    private LauncherFlags() {}

    /** Runs the launcher in an empty directory, with a {@code java} that only prints its arguments. */
    public static Map<String, String> of(Path home, String javaOptions, String... arguments) throws IOException {
        return effective(launch(home, Map.of("TALLY_JAVA_OPTS", javaOptions), arguments));
    }

    /** The words that {@code java} gets from the launcher and from its variables, in the order in which it reads them. */
    public static List<String> launch(Path home, Map<String, String> variables, String... arguments)
            throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.copy(Path.of(System.getProperty("tallystick.root"), "scripts/tally"), bin.resolve("tally"));
        Files.createFile(home.resolve("tally.jar"));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17\"");
        Files.writeString(
                bin.resolve("java"), "#!/bin/sh\necho $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS \"$@\" $_JAVA_OPTIONS\n");
        Files.setPosixFilePermissions(bin.resolve("java"), PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder launcher = new ProcessBuilder("bash", bin + "/tally");
        launcher.command().addAll(List.of(arguments));
        launcher.environment().keySet().retainAll(List.of("PATH"));
        launcher.environment().put("JAVA_HOME", home.toString());
        launcher.environment().putAll(variables);
        String launched = new String(launcher.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return List.of(launched.strip().split(" "));
    }

    /** The last value of each -X flag, by the flag's name. The jar's manifest opens packages for the launcher. */
    public static Map<String, String> effective(List<String> command) {
        Map<String, String> flags = new TreeMap<>();
        command.stream()
                .filter(word -> word.startsWith("-X"))
                .forEach(flag -> flags.put(flag.replaceAll("=.*|(?<=-Xm[sx]).*", ""), flag));
        return flags;
    }
}
