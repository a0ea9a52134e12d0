package org.tallystick.gateway.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server's certificate, and the rule on when it needs one. */
public final class Tls {
    private Tls() {}

    /** {@return a context with the key and certificate of a PKCS #12 file} */
    public static SSLContext readKeyStore(Path keyStore, String secret) throws IOException {
        byte[] bytes = Files.readAllBytes(keyStore);
        char[] password = secret.toCharArray();
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), password);
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, password);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(keyStore + " is not a PKCS #12 file, or the password is wrong", e);
        }
    }

    /** Rejects a listener beyond loopback, unless it has TLS or the operator has waived that with {@code waiver}. */
    public static void requireBeyondLoopback(String host, boolean isLoopback, boolean hasTlsOrWaiver, String waiver) {
        if (!isLoopback && !hasTlsOrWaiver) {
            throw new IllegalArgumentException(host + " is not loopback, so API tokens would cross the network in plain"
                    + " text: give --tls-keystore, or " + waiver + " behind a proxy or tunnel that encrypts");
        }
    }
}
