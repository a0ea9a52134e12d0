package org.tallystick.gateway.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.agrona.IoUtil;

/** The key and certificate in a PKCS #12 file, which may be replaced while the server runs. Thread-safe. */
public final class ServerCertificate {
    /** What clients trust, in the directory of a {@link #development} certificate. */
    public static final String DEVELOPMENT_PEM = "development-tls.pem";

    /** Its key, beside it. */
    public static final String DEVELOPMENT_STORE = "development-tls.p12";

    /** keytool insists on one. The file's permissions protect the key. */
    private static final String DEVELOPMENT_PASSWORD = "development";

    private static final int CACHED_SESSIONS = 1024;

    private final Path file;
    private final String password;
    private byte[] content;
    private String lastNotice = "";
    private volatile SSLContext context;
    private volatile X509Certificate certificate;

    public ServerCertificate(Path file, String password) throws IOException {
        this.file = file;
        this.password = password;
        reload();
    }

    /** A self-signed certificate for loopback. The first caller creates it, and all servers of the directory share it. */
    public static synchronized ServerCertificate development(Path folder) throws IOException {
        Path store = Files.createDirectories(folder).resolve(DEVELOPMENT_STORE);
        try (FileChannel lock = FileChannel.open(
                folder.resolve("development-tls.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(store)) {
                generate(store);
            }
            ServerCertificate loaded = new ServerCertificate(store, DEVELOPMENT_PASSWORD);
            Path pem = folder.resolve(DEVELOPMENT_PEM);
            if (!Files.exists(pem) || !Files.readString(pem).equals(loaded.pem())) {
                Files.writeString(pem, loaded.pem());
            }
            return loaded;
        }
    }

    /** The JDK has no public class that signs a certificate. */
    private static void generate(Path store) throws IOException {
        Path hidden = Files.createTempDirectory(store.getParent(), "tls-");
        try {
            Path fresh = hidden.resolve(DEVELOPMENT_STORE);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    fresh.toString()));
            command.addAll(
                    List.of(("-J-XX:TieredStopAtLevel=1 -genkeypair -storetype PKCS12 -keyalg EC -groupname secp256r1"
                                    + " -startdate -1d -validity 3650 -dname CN=localhost -ext san=dns:localhost,ip:127.0.0.1,ip:::1"
                                    + " -storepass " + DEVELOPMENT_PASSWORD)
                            .split(" ")));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.onExit().join().exitValue() != 0) {
                throw new IOException("keytool could not create a certificate: " + output.strip());
            }
            if (Files.getFileStore(fresh).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-------"));
            }
            Files.move(fresh, store, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            IoUtil.delete(hidden.toFile(), true);
        }
    }

    /** Returns whether the file has changed. A bad file is reported once, and the last good one stays in use. */
    public synchronized boolean reload() throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " is missing, or is not a readable file");
        }
        byte[] present = Files.readAllBytes(file);
        if (Arrays.equals(present, content)) {
            return false;
        }
        content = present;
        KeyStore store = Tls.load(file, password);
        SSLContext fresh = Tls.contextOf(store, file, password);
        fresh.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
        X509Certificate leaf = Tls.leafOf(store, file);
        if (certificate != null && leaf.getNotAfter().toInstant().isBefore(Instant.now())) {
            throw new IOException("the certificate in " + file + " has expired");
        }
        certificate = leaf;
        context = fresh;
        return true;
    }

    /**
     * Reloads the file, and notifies the operator once of each renewal, failure or expiry. Call it every second or so.
     */
    public synchronized void watch(Consumer<String> log) {
        String notice = notice();
        if (!notice.isEmpty() && !notice.equals(lastNotice)) {
            log.accept(notice);
        }
        lastNotice = notice;
    }

    private String notice() {
        try {
            boolean isNew = reload();
            Instant expiry = certificate.getNotAfter().toInstant();
            if (expiry.isBefore(Instant.now())) {
                return "the certificate expired at " + expiry + ", so clients reject it";
            }
            return isNew ? "new connections get the new certificate, which expires at " + expiry : "";
        } catch (IOException e) {
            return "cannot reload the key store, so the old certificate stays: " + e.getMessage();
        }
    }

    public SSLContext context() {
        return context;
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** The certificate as clients are given it. */
    public String pem() throws IOException {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (GeneralSecurityException e) {
            throw Tls.unreadable(file, e);
        }
    }
}
