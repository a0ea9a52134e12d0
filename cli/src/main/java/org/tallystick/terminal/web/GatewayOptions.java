package org.tallystick.terminal.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Option;

/** The options of the gateways that accept orders over TCP, with or without TLS. */
final class GatewayOptions extends ServerOptions {
    private static final String PASSWORD = "TALLY_TLS_PASSWORD";

    @Option(names = "--bind", paramLabel = "HOST", description = "Sets only the host of --listen.")
    private String host;

    @Option(names = "--port", paramLabel = "PORT", description = "Sets only the port of --listen; 0 for any free one.")
    private Integer port;

    @Option(
            names = "--tls-keystore",
            paramLabel = "FILE",
            description = "Key and certificate as PKCS #12; the password is in " + PASSWORD + ".")
    private Path keyStore;

    @Option(
            names = {"--allow-plain", "--allow-plain-http"},
            description = "Listen beyond loopback without TLS, for use behind a proxy or tunnel.")
    private boolean allowsPlain;

    String host() {
        String listed = listen() == null ? null : listen().replaceAll("^\\[|]?:\\d+$", "");
        return Objects.requireNonNullElse(either("--listen " + listen(), listed, "--bind", host), "127.0.0.1");
    }

    int port(int byDefault) {
        check(port == null || port >= 0 && port <= MAX_PORT, "--port " + port + ": expected 0 to " + MAX_PORT);
        Integer listed = listen() == null ? null : portOf(listen());
        return Objects.requireNonNullElse(either("--listen " + listen(), listed, "--port", port), byDefault);
    }

    /** Null without a key store. */
    ServerCertificate certificate() throws IOException {
        try {
            return keyStore == null
                    ? null
                    : new ServerCertificate(keyStore, System.getenv().getOrDefault(PASSWORD, ""));
        } catch (IOException e) {
            throw new IOException(
                    e.getMessage()
                            + (e.getCause() == null ? "" : "; it is read from " + PASSWORD + ", and must be ASCII"),
                    e);
        }
    }

    boolean allowsPlain() {
        return allowsPlain;
    }

    /** The data directory, by default in the cluster's. Null if neither is given. */
    Path folder(ConnectionOptions connection) {
        return data() != null || connection.folder() == null
                ? data()
                : connection.folder().resolve(VenueFolder.GATEWAYS);
    }
}
