package org.tallystick.terminal.web;

import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import org.tallystick.base.Addresses;
import org.tallystick.client.transport.TlsClient;
import org.tallystick.terminal.console.SharedOptions;
import picocli.CommandLine.Option;

/** The options that protect the API token of a FIX client on its way to a gateway. */
final class FixClientOptions extends SharedOptions {
    private static final String VARIABLE = "TALLY_TLS_CA";

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description =
                    "Use TLS, and trust the certificates of this PEM file; default beyond loopback: " + VARIABLE + ".")
    private Path certificates;

    @Option(names = "--allow-plain", description = "Connect beyond loopback without TLS, for use inside a tunnel.")
    private boolean allowsPlain;

    boolean needsTls(String host) {
        return certificates != null || !allowsPlain && !Addresses.isLoopback(host);
    }

    /** The PEM file that the option or the variable names. */
    Optional<Path> certificates() {
        return Optional.ofNullable(certificates)
                .or(() -> Optional.ofNullable(System.getenv(VARIABLE))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of));
    }

    /** Trusts those certificates, or without them Java's trust store. */
    TrustManager[] trust() {
        return checked(
                certificates == null ? VARIABLE + ": " : "--tls-ca: ",
                () -> TlsClient.trust(certificates().orElse(null)));
    }
}
