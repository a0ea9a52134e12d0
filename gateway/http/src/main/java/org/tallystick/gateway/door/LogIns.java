package org.tallystick.gateway.door;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.tallystick.client.access.LogOuts;
import org.tallystick.gateway.common.Secrets;

/** Signed cookies, which hold at all gateways with the same secret. Only a log-out leaves a file in the folder. */
final class LogIns {
    static final Duration LIFE = LogOuts.LOG_IN_LIFE;
    private static final String ALGORITHM = "HmacSHA256";
    private static final int SECRET_BYTES = 32;

    record LogIn(String id, long expiresMs, String credential) {
        /** Names it in the log. */
        long number() {
            return HexFormat.fromHexDigitsToLong(id, 0, 2 * Long.BYTES) & Long.MAX_VALUE;
        }
    }

    private final SecretKeySpec secret;
    private final Path ended;
    private final Clock clock;
    private final String name;

    /** Without a file of the secret, it makes one in the folder. */
    LogIns(Path folder, Path secretFile, Clock clock) throws IOException {
        this.clock = clock;
        ended = folder.resolve("logged-out");
        byte[] bytes =
                secretFile == null ? ownSecret(folder.resolve("cookie.secret")) : Secrets.readCookieSecret(secretFile);
        secret = new SecretKeySpec(bytes, ALGORITHM);
        name = "tally-" + sign("name").substring(0, 8);
    }

    private static byte[] ownSecret(Path file) throws IOException {
        Secrets.create(file, Secrets.random(SECRET_BYTES));
        byte[] bytes = Files.readAllBytes(file);
        if (bytes.length < SECRET_BYTES) {
            throw new IOException(file + " is damaged; delete it, and users log in again");
        }
        return bytes;
    }

    /** A browser sends a cookie to all ports of a host, so each cluster has a name of its own. */
    String cookieName() {
        return name;
    }

    String begin(String credential) {
        String text = Secrets.random(12) + "." + (clock.millis() + LIFE.toMillis()) + "."
                + HexFormat.of().formatHex(credential.getBytes(StandardCharsets.UTF_8));
        return text + "." + sign(text);
    }

    /** {@return null where the cookie is not ours, or has ended} */
    LogIn read(String cookie) {
        int last = cookie.lastIndexOf('.');
        if (last < 0 || !Secrets.areEqual(sign(cookie.substring(0, last)), cookie.substring(last + 1))) {
            return null;
        }
        String[] parts = cookie.split("\\.");
        LogIn logIn = new LogIn(
                parts[0],
                Long.parseLong(parts[1]),
                new String(HexFormat.of().parseHex(parts[2]), StandardCharsets.UTF_8));
        return holds(logIn) ? logIn : null;
    }

    boolean holds(LogIn logIn) {
        return clock.millis() < logIn.expiresMs()
                && !ended.resolve(logIn.id()).toFile().exists();
    }

    void end(LogIn logIn) {
        Secrets.create(ended.resolve(logIn.id()), "");
        for (File file : Secrets.files(ended)) {
            if (System.currentTimeMillis() - file.lastModified() > LIFE.toMillis()) {
                file.delete();
            }
        }
    }

    private String sign(String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(secret);
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
