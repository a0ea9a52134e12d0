package org.tallystick.gateway.binary.foreign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Builds and runs the client in {@code src/test/go}, with codecs from the manual's own command. */
final class GoClient {
    /** Go's build cache holds only for the same directory. */
    private static final Path FOLDER = ProtocolPage.ROOT.resolve("gateway/binary/target/go-client");

    private GoClient() {}

    static boolean hasCompiler() {
        return Stream.of(System.getenv("PATH").split(":")).anyMatch(dir -> Files.isExecutable(Path.of(dir, "go")));
    }

    static void build() throws Exception {
        IoUtil.delete(FOLDER.toFile(), false);
        Files.createDirectories(FOLDER.resolve("codecs/src/main"));
        run("cp", "-R", ProtocolPage.ROOT + "/codecs/src/main/resources", "codecs/src/main");
        run("bash", "-ec", generation());
        run("cp", "-R", ProtocolPage.ROOT + "/gateway/binary/src/test/go/.", "target/sbe/go");
        // Optimizing 120,000 generated lines would take most of the time.
        run(
                "bash",
                "-ec",
                "cd target/sbe/go; go build -buildvcs=false -gcflags='-N -l -dwarf=false' -ldflags=-w -o ../../.. ./...");
    }

    /** Uses the build's own generator in place of sbe-all, so that the test needs no download. */
    private static String generation() throws Exception {
        String version = Files.readString(ProtocolPage.ROOT.resolve("pom.xml")).split("</?sbe.version>")[1];
        String commands = ProtocolPage.block("mvn ");
        Path agrona = Path.of(
                IoUtil.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path tool = agrona.resolveSibling(
                "../../../../uk/co/real-logic/sbe-tool/%1$s/sbe-tool-%1$s.jar".formatted(version));
        return commands.replaceAll("(?m)^(mvn |sbe (?!.*/go$)).*", "")
                .replaceAll(
                        "target/sbe-all-\\S+",
                        Matcher.quoteReplacement("'" + tool + ":" + agrona + "' -XX:TieredStopAtLevel=1"));
    }

    static String trade(int port, Path certificate, Path key) throws Exception {
        return run(FOLDER + "/client", "127.0.0.1:" + port, certificate.toString(), key.toString());
    }

    private static String run(String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(FOLDER.toFile()).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of("GO111MODULE", "on", "GOPROXY", "off", "GOTRACEBACK", "all", "GOGC", "300"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }
}
