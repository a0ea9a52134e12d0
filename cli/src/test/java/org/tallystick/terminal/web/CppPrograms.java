package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.testing.Polling;

/** The programs of {@code client/cpp}, built with the sanitizers. */
final class CppPrograms {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    static final String TESTS =
            ROOT.resolve("target/cpp/client/tests/tallystick-tests").toString();
    static final String EXAMPLE =
            ROOT.resolve("target/cpp/example/market-maker").toString();

    private CppPrograms() {}

    /** A compiler that the user has named must do. Without one, missing tools skip the tests. */
    static void build() throws IOException, InterruptedException {
        String probe = "hash cmake make flock && g++ -E -x c++ -include openssl/ssl.h /dev/null >/dev/null";
        assumeTrue(
                System.getenv("TALLYSTICK_CXX") != null
                        || new ProcessBuilder("bash", "-c", probe).start().waitFor() == 0,
                "needs g++, cmake, make and OpenSSL's headers; Debian has those as libssl-dev");
        finish(start(Map.of(), ROOT.resolve("scripts/build-cpp.sh").toString()), 0);
    }

    static Process start(Map<String, String> variables, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(variables);
        return builder.start();
    }

    /** Returns its output. */
    static String finish(Process process, int exitCode) throws IOException, InterruptedException {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exitCode, process.waitFor(), output);
        return output;
    }

    /** Registers a key with the role trade, and returns its file. */
    static Path newKey(ExchangeEndpoint admin, String participant, Path folder) {
        ClientKey key = ClientKey.generate(participant);
        operate(admin, session -> session.registerKey(participant, "main", key.publicKey(), Set.of(KeyRole.TRADE)));
        Path file = folder.resolve(participant + ".key");
        key.write(file);
        return file;
    }

    static RequestOutcome operate(ExchangeEndpoint admin, ToLongFunction<ExchangeSession> command) {
        try (BlockingClient<IllegalStateException> operator = new BlockingClient<>(
                admin.connect("OPERATOR", new ConnectionListener() {}),
                admin.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            ExchangeSession session = operator.attach(SessionConfig.of("OPERATOR", "test"), new SessionListener() {});
            session.transactTimeNs(0);
            RequestOutcome outcome = operator.request(() -> command.applyAsLong(session));
            assertEquals(RejectReason.NONE, outcome.reason());
            return outcome;
        }
    }
}
