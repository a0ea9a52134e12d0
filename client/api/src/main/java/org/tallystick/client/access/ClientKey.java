package org.tallystick.client.access;

import java.nio.file.Path;
import org.tallystick.codecs.keys.SigningKey;

/** The Ed25519 key pair of one client. The exchange learns its {@linkplain #publicKey public half} only. */
public final class ClientKey extends SigningKey {
    private ClientKey(SigningKey key, String participant) {
        super(key, participant);
    }

    /** {@return a new key that names no participant} */
    public static ClientKey generate() {
        return generate("");
    }

    /**
     * {@return a new key}
     *
     * @param participant whom its file will name, may be empty
     */
    public static ClientKey generate(String participant) {
        return new ClientKey(SigningKey.generate(), participant);
    }

    /**
     * {@return the key in a file}
     *
     * @param file PEM, from {@code tally keys new} or openssl
     * @throws IllegalArgumentException     where it holds no Ed25519 private key
     * @throws java.io.UncheckedIOException where it cannot be read
     */
    public static ClientKey read(Path file) {
        return of(SigningKey.read(file));
    }

    /**
     * {@return a key as a client's}
     *
     * @param key for example from {@link SigningKey#parse}
     */
    public static ClientKey of(SigningKey key) {
        return new ClientKey(key, key.participant());
    }
}
