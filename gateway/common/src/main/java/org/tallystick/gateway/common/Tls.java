package org.tallystick.gateway.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A server's certificate, and the rule on when it needs one. */
public final class Tls {
    private Tls() {}

    /**
     * The chain of each key, which begins with the server's own certificate. Throws if there is no key, or a key does not
     * belong to its certificate: a server would start, and every handshake would fail.
     */
    static List<List<X509Certificate>> chainsOf(KeyStore store, Path file, String secret)
            throws IOException, GeneralSecurityException {
        List<List<X509Certificate>> all = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            Certificate[] chain = store.getCertificateChain(alias);
            if (chain != null && store.getKey(alias, secret.toCharArray()) instanceof PrivateKey key) {
                if (!isPair(key, chain[0])) {
                    throw new IOException("the key in " + file + " does not belong to its certificate");
                }
                all.add(Stream.of(chain).map(X509Certificate.class::cast).toList());
            }
        }
        if (all.isEmpty()) {
            throw new IOException(file + " has no encrypted private key with a certificate");
        }
        return all;
    }

    private static boolean isPair(PrivateKey key, Certificate leaf) throws GeneralSecurityException {
        if (key instanceof RSAKey own) {
            return leaf.getPublicKey() instanceof RSAKey shown
                    && own.getModulus().equals(shown.getModulus());
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(leaf.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(leaf.getPublicKey());
        signature.update(leaf.getEncoded());
        return signature.verify(signed);
    }

    static KeyStore load(byte[] bytes, Path keyStore, String secret) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), secret.toCharArray());
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw unreadable(keyStore, e);
        }
    }

    static SSLContext contextOf(KeyStore store, String secret) throws GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, secret.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    static IOException unreadable(Path keyStore, Exception cause) {
        return new IOException(keyStore + " is not a PKCS #12 file, or the password is wrong", cause);
    }

    /** Rejects a listener beyond loopback, unless it has TLS or the operator has waived that with {@code waiver}. */
    public static void requireBeyondLoopback(
            String host, boolean isLoopback, boolean hasTlsOrWaiver, String waiver, String secrets) {
        if (!isLoopback && !hasTlsOrWaiver) {
            throw new IllegalArgumentException(
                    host + " is not loopback, so " + secrets + " would cross the network in plain"
                            + " text: give --tls-keystore, or " + waiver + " behind a proxy or tunnel that encrypts");
        }
    }
}
