package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestCertificate;

/** An nginx on loopback that ends TLS, and forwards with the manual's configuration. */
final class ReverseProxy implements AutoCloseable {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final String CONFIGURATION = """
        daemon off;
        master_process off;
        pid nginx.pid;
        events {}
        http {
            access_log off;
            client_body_temp_path temp;
            proxy_temp_path temp;
            fastcgi_temp_path temp;
            uwsgi_temp_path temp;
            scgi_temp_path temp;
            server {
                listen %s ssl;
                ssl_certificate server.pem;
                ssl_certificate_key server.pem;
                %s
            }
        }
        """;

    private final URI address;
    private final Process process;

    ReverseProxy(Path folder, URI address, int gatewayPort) throws IOException, GeneralSecurityException {
        this.address = address;
        TestCertificate certificate = TestCertificate.valid(folder, -1, 1);
        Files.writeString(
                folder.resolve("server.pem"),
                pem("CERTIFICATE", certificate.leaf().getEncoded())
                        + pem("PRIVATE KEY", certificate.key().getEncoded()));
        Path configuration = Files.writeString(
                folder.resolve("nginx.conf"),
                CONFIGURATION.formatted(
                        address.getAuthority(), locationOfTheManual().replace(":8080", ":" + gatewayPort)));
        process = new ProcessBuilder(
                        NGINX.toString(), "-p", folder.toString(), "-c", configuration.toString(), "-e", "stderr")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("nginx.log").toFile())
                .start();
        // It writes this file once it listens.
        Polling.await(
                () -> "nginx did not start",
                () -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive(),
                Thread::yield);
        assertTrue(process.isAlive(), Files.readString(folder.resolve("nginx.log")));
    }

    URI address() {
        return address;
    }

    static void assumeInstalled() {
        assumeTrue(Files.isExecutable(NGINX), "the test behind a reverse proxy needs " + NGINX);
    }

    private static String locationOfTheManual() throws IOException {
        Path page = Path.of(System.getProperty("tallystick.root"), "docs/operating/http-gateway.md");
        Matcher block = Pattern.compile("(?s)```nginx\n(.*?)```").matcher(Files.readString(page));
        assertTrue(block.find(), page + " has no configuration for nginx");
        return block.group(1);
    }

    private static String pem(String label, byte[] content) {
        return String.join(
                "\n",
                "-----BEGIN " + label + "-----",
                Base64.getMimeEncoder().encodeToString(content),
                "-----END " + label + "-----\n");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
