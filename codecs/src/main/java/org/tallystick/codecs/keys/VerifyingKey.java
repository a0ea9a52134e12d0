package org.tallystick.codecs.keys;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.tallystick.base.Sha256;

/**
 * The public half of an Ed25519 key.
 *
 * @param hex its 32 bytes of RFC 8032 as 64 small hexadecimal digits, as messages and settings hold them
 */
public record VerifyingKey(String hex) {
    /** Bytes of a public key. */
    public static final int LENGTH = 32;

    static final String ALGORITHM = "Ed25519";

    /** What precedes the key in its X.509 form (RFC 8410). */
    private static final String X509_PREFIX = "302a300506032b6570032100";

    private static final Pattern FORM = Pattern.compile("[0-9a-f]{64}");

    /** The points of small order, with either sign: anybody can sign for them. */
    private static final Pattern WEAK = Pattern.compile("0[01]0{60}[08]0|e[cde]f{60}[7f]f"
            + "|26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc[08]5"
            + "|c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac03[7f]a");

    /** Throws an {@link IllegalArgumentException} for what is no key. */
    public VerifyingKey {
        if (!isKey(hex)) {
            throw new IllegalArgumentException("expected an Ed25519 public key: 64 hexadecimal digits, or PEM");
        }
    }

    /**
     * {@return whether a text has the form of a key, and is none of the few for which anybody can sign}
     *
     * @param hex any text
     */
    public static boolean isKey(String hex) {
        return FORM.matcher(hex).matches() && !WEAK.matcher(hex).matches();
    }

    /**
     * {@return the key with these bytes}
     *
     * @param raw 32 bytes
     */
    public static VerifyingKey of(byte[] raw) {
        return new VerifyingKey(HexFormat.of().formatHex(raw));
    }

    static VerifyingKey ofX509(byte[] der) {
        String hex = HexFormat.of().formatHex(der);
        return new VerifyingKey(hex.startsWith(X509_PREFIX) ? hex.substring(X509_PREFIX.length()) : "");
    }

    /**
     * {@return the key in a text}
     *
     * @param text 64 hexadecimal digits, or the PEM of a public or a private key
     * @throws IllegalArgumentException for any other
     */
    public static VerifyingKey parse(String text) {
        if (text.contains(Pem.PRIVATE)) {
            return SigningKey.parse(text).publicKey();
        }
        byte[] der = Pem.decode(Pem.PUBLIC, text);
        return der == null ? new VerifyingKey(text.strip().toLowerCase(Locale.ROOT)) : ofX509(der);
    }

    /**
     * {@return the key in a file}
     *
     * @param file with a text that {@link #parse} takes
     */
    public static VerifyingKey read(Path file) {
        return Pem.read(file, VerifyingKey::parse);
    }

    /** {@return its 32 bytes} */
    public byte[] raw() {
        return HexFormat.of().parseHex(hex);
    }

    /** {@return the key as {@code openssl pkey -pubout} writes it} */
    public String pem() {
        return Pem.encode(Pem.PUBLIC, x509());
    }

    /** {@return its short name: the first 16 hexadecimal digits of the SHA-256 of its 32 bytes} */
    public String fingerprint() {
        return Sha256.of(raw(), 0).substring(0, 2 * Long.BYTES);
    }

    /**
     * {@return whether the private half signed a message}
     *
     * @param message   what was signed
     * @param signature any bytes
     */
    public boolean verify(byte[] message, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(x509())));
            verifier.update(message);
            return signature.length == SigningKey.SIGNATURE_LENGTH && verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            // The key or the signature is no point of the curve.
            return false;
        }
    }

    private byte[] x509() {
        return HexFormat.of().parseHex(X509_PREFIX + hex);
    }

    @Override
    public String toString() {
        return hex;
    }
}
