package org.tallystick.gateway.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collections;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server's certificate, and the rule on when it needs one. */
public final class Tls {
    private Tls() {}

    /** {@return a context with the key and certificate of a PKCS #12 file} */
    public static SSLContext readKeyStore(Path keyStore, String secret) throws IOException {
        KeyStore store = load(keyStore, secret);
        leafOf(store, keyStore);
        return contextOf(store, keyStore, secret);
    }

    /** The certificate of the private key. Without one, a server would start, and every handshake would fail. */
    static X509Certificate leafOf(KeyStore store, Path file) throws IOException {
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate leaf) {
                    return leaf;
                }
            }
        } catch (GeneralSecurityException e) {
            throw unreadable(file, e);
        }
        throw new IOException(file + " has no encrypted private key with a certificate");
    }

    static KeyStore load(Path keyStore, String secret) throws IOException {
        byte[] bytes = Files.readAllBytes(keyStore);
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), secret.toCharArray());
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw unreadable(keyStore, e);
        }
    }

    static SSLContext contextOf(KeyStore store, Path keyStore, String secret) throws IOException {
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, secret.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw unreadable(keyStore, e);
        }
    }

    static IOException unreadable(Path keyStore, Exception cause) {
        return new IOException(keyStore + " is not a PKCS #12 file, or the password is wrong", cause);
    }

    /** Rejects a listener beyond loopback, unless it has TLS or the operator has waived that with {@code waiver}. */
    public static void requireBeyondLoopback(String host, boolean isLoopback, boolean hasTlsOrWaiver, String waiver) {
        requireBeyondLoopback(host, isLoopback, hasTlsOrWaiver, waiver, "API tokens");
    }

    /** The same for a server that has other secrets than API tokens. */
    public static void requireBeyondLoopback(
            String host, boolean isLoopback, boolean hasTlsOrWaiver, String waiver, String secrets) {
        if (!isLoopback && !hasTlsOrWaiver) {
            throw new IllegalArgumentException(
                    host + " is not loopback, so " + secrets + " would cross the network in plain"
                            + " text: give --tls-keystore, or " + waiver + " behind a proxy or tunnel that encrypts");
        }
    }
}
