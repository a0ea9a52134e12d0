package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.terminal.shell.Typed;

/** The rule that {@code fix order} and {@code fix settings} share. The latter connects to nothing. */
final class FixClientOptionsTest {
    @TempDir
    private Path dir;

    private Typed settings(String options) {
        return Typed.alone("fix settings ALICE --schedule 00:00 --out " + dir + " --connect " + options);
    }

    @Test
    void shouldSendATokenInPlainTextOnlyOnLoopbackOrOnRequest() {
        settings("127.0.0.1:9878,10.0.0.1:9878").fails(2, "in plain text", "--tls-ca", "--allow-plain");
        assertFalse(settings("10.0.0.1:9878 --allow-plain").done().contains("SSL"));
        settings("[::1]:9878").says("SocketConnectHost=::1");
        settings("::1:9878").fails(2, "in brackets");
    }

    @Test
    @Tag("process")
    void shouldTrustOnlyTheNamedCertificate() throws IOException, GeneralSecurityException {
        ServerCertificate.development(dir);
        Path store = dir.resolve("tallystick-trust.jks");
        settings("10.0.0.1:9878 --tls-ca " + dir.resolve(ServerCertificate.DEVELOPMENT_PEM))
                .says("SocketUseSSL=Y", "SocketTrustStore=" + store);
        assertEquals(
                1,
                KeyStore.getInstance(store.toFile(), "tallystick".toCharArray()).size());
    }
}
