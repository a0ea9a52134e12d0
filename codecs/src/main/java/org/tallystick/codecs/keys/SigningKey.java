package org.tallystick.codecs.keys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.MessageLimits;

/**
 * An Ed25519 key pair, of a client or of the nodes. Its file is PKCS #8 in PEM, as {@code openssl genpkey -algorithm
 * ed25519} writes it; a line {@code Participant: NAME} may precede the block. Immutable.
 */
public class SigningKey {
    /** Bytes of a signature. */
    public static final int SIGNATURE_LENGTH = 64;

    private static final Pattern PARTICIPANT = Pattern.compile("^Participant: *(\\S+)", Pattern.MULTILINE);

    private final KeyPair pair;
    private final VerifyingKey publicKey;
    private final String participant;

    private SigningKey(KeyPair pair, String participant) {
        if (!participant.matches("[!-~]{0," + MessageLimits.MAX_NAME_LENGTH + "}")) {
            throw new IllegalArgumentException("no participant can have the name '" + participant + "'");
        }
        this.pair = pair;
        this.publicKey = VerifyingKey.ofX509(pair.getPublic().getEncoded());
        this.participant = participant;
    }

    /**
     * The same pair for a participant.
     *
     * @param key         whose pair it takes
     * @param participant name, may be empty
     */
    protected SigningKey(SigningKey key, String participant) {
        this(key.pair, participant);
    }

    /** {@return a new key that names no participant} */
    public static SigningKey generate() {
        return new SigningKey(pairFrom(new SecureRandom()), "");
    }

    /**
     * {@return the key in a file}
     *
     * @param file PEM
     * @throws IllegalArgumentException where it holds no such key
     * @throws UncheckedIOException     where it cannot be read
     */
    public static SigningKey read(Path file) {
        return Pem.read(file, SigningKey::parse);
    }

    /**
     * {@return the key in a file, which is made if it is missing}
     *
     * @param file PEM
     */
    public static SigningKey readOrCreate(Path file) {
        if (Files.exists(file)) {
            return read(file);
        }
        SigningKey key = generate();
        key.write(file);
        return key;
    }

    /**
     * {@return the key in a text}
     *
     * @param pem as in a key's file
     * @throws IllegalArgumentException where it holds no such key
     */
    public static SigningKey parse(String pem) {
        byte[] der = Pem.decode(Pem.PRIVATE, pem);
        if (der == null) {
            throw new IllegalArgumentException(
                    pem.contains(Pem.PUBLIC)
                            ? "holds a public key; the private one is needed"
                            : "expected an Ed25519 private key in PEM without a passphrase, as 'tally keys new' writes it");
        }
        try {
            PrivateKey key =
                    KeyFactory.getInstance(VerifyingKey.ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(der));
            KeyPair pair = pairFrom(new Seed(((EdECPrivateKey) key).getBytes().orElseThrow()));
            Matcher named = PARTICIPANT.matcher(pem);
            return new SigningKey(new KeyPair(pair.getPublic(), key), named.find() ? named.group(1) : "");
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the private key is damaged, or no Ed25519 key", e);
        }
    }

    private static KeyPair pairFrom(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(VerifyingKey.ALGORITHM);
            generator.initialize(NamedParameterSpec.ED25519, random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no Ed25519", e);
        }
    }

    /**
     * Writes a new file that only its owner can read.
     *
     * @param file which must not exist
     * @throws UncheckedIOException where it exists, or cannot be written
     */
    public final void write(Path file) {
        FileAttribute<?>[] mode =
                file.getFileSystem().supportedFileAttributeViews().contains("posix")
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0];
        try (FileChannel out =
                FileChannel.open(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode)) {
            out.write(StandardCharsets.US_ASCII.encode(pem()));
            out.force(true);
            AtomicFile.force(file.toAbsolutePath().getParent());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the text of its file, which is secret} */
    public final String pem() {
        return (participant.isEmpty() ? "" : "Participant: " + participant + "\n")
                + Pem.encode(Pem.PRIVATE, pair.getPrivate().getEncoded());
    }

    /**
     * {@return the 64 bytes of a message's signature}
     *
     * @param message any bytes
     */
    public final byte[] sign(byte[] message) {
        try {
            Signature signer = Signature.getInstance(VerifyingKey.ALGORITHM);
            signer.initSign(pair.getPrivate());
            signer.update(message);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with " + this, e);
        }
    }

    /** {@return the public half, which verifies signatures} */
    public final VerifyingKey publicKey() {
        return publicKey;
    }

    /** {@return the short name of the public half} */
    public final String fingerprint() {
        return publicKey.fingerprint();
    }

    /** {@return the participant that the file names, or an empty text; a default for tools, which proves nothing} */
    public final String participant() {
        return participant;
    }

    @Override
    public final String toString() {
        return "key " + fingerprint();
    }

    /** The JDK derives a public key only while it generates a pair; this hands it the private key as its random bytes. */
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1;

        private final byte[] bytes;

        Seed(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public void nextBytes(byte[] into) {
            System.arraycopy(bytes, 0, into, 0, into.length);
        }
    }
}
