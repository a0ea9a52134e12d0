package org.tallystick.gateway.common;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.agrona.IoUtil;
import org.tallystick.base.AtomicFile;
import org.tallystick.base.OwnerOnly;
import org.tallystick.codecs.InternalApi;
import org.tallystick.metrics.Metrics;

/** The key and certificate in a PKCS #12 file, which may be replaced while the server runs. Thread-safe. */
public final class ServerCertificate {
    /** What clients trust, in the directory of a {@link #development} certificate. */
    public static final String DEVELOPMENT_PEM = "development-tls.pem";

    /** Its key, beside it. */
    public static final String DEVELOPMENT_STORE = "development-tls.p12";

    /** keytool insists on one. The file's permissions protect the key. */
    private static final String DEVELOPMENT_PASSWORD = "development";

    private static final int CACHED_SESSIONS = 1024;
    private static final Duration WARNING_TIME = Duration.ofDays(14);

    private final Path file;
    private final String password;
    private final InstantSource clock;
    private byte[] content;
    private String lastNotice = "";

    /** The file's content while it is rejected only for its dates, which may yet become valid. */
    private Loaded pending;

    /** Why the file is not what is served, or null. */
    private volatile String rejection;

    private volatile Loaded served;

    /**
     * Only the server's own certificates, one for each key, decide validity. A chain may hold spare certificates that a
     * client does not use (RFC 8446, 4.4.2), and the server cannot know which.
     */
    private record Loaded(SSLContext context, List<List<X509Certificate>> chains) {
        X509Certificate leaf() {
            return chains.get(0).get(0);
        }

        Stream<X509Certificate> own() {
            return chains.stream().map(chain -> chain.get(0));
        }

        Stream<X509Certificate> issuers() {
            return chains.stream().flatMap(chain -> chain.stream().skip(1)).distinct();
        }

        Instant expiry() {
            return firstExpiry(own());
        }

        Instant chainExpiry() {
            return firstExpiry(chains.stream().flatMap(List::stream));
        }

        private Instant firstExpiry(Stream<X509Certificate> certificates) {
            return certificates
                    .map(X509Certificate::getNotAfter)
                    .min(Comparator.naturalOrder())
                    .orElseThrow()
                    .toInstant();
        }

        String whyInvalid(Instant now) {
            return own().map(each -> dateProblem(each, now))
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse(null);
        }

        Stream<String> warnings(Instant now) {
            return Stream.concat(
                    own().map(each -> nearExpiry(each, now)), issuers().map(each -> {
                        String problem = dateProblem(each, now);
                        return problem == null ? nearExpiry(each, now) : problem + ", so clients that need it fail";
                    }));
        }

        private String dateProblem(X509Certificate one, Instant now) {
            Instant begin = one.getNotBefore().toInstant();
            Instant end = one.getNotAfter().toInstant();
            if (now.isAfter(end)) {
                return nameOf(one) + " expired at " + end;
            }
            return now.isBefore(begin) ? nameOf(one) + " is not valid before " + begin : null;
        }

        private String nearExpiry(X509Certificate one, Instant now) {
            Instant end = one.getNotAfter().toInstant();
            return now.isAfter(end) || now.plus(WARNING_TIME).isBefore(end)
                    ? null
                    : nameOf(one) + " expires at " + end + ", within " + WARNING_TIME.toDays() + " days";
        }

        private String nameOf(X509Certificate one) {
            return one.equals(leaf()) ? "the certificate" : "the chain's certificate " + one.getSubjectX500Principal();
        }
    }

    public ServerCertificate(Path file, String password) throws IOException {
        this(file, password, InstantSource.system());
    }

    ServerCertificate(Path file, String password, InstantSource clock) throws IOException {
        this.file = file;
        this.password = password;
        this.clock = clock;
        reload();
    }

    /** A self-signed certificate for loopback. The first caller creates it, and all servers of the directory share it. */
    public static synchronized ServerCertificate development(Path folder) throws IOException {
        Path store = OwnerOnly.createDirectory(folder).resolve(DEVELOPMENT_STORE);
        try (FileChannel lock = FileChannel.open(
                folder.resolve("development-tls.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (!Files.exists(store)) {
                generate(store, DEVELOPMENT_PASSWORD, List.of("localhost", "127.0.0.1", "::1"));
            }
            ServerCertificate loaded = new ServerCertificate(store, DEVELOPMENT_PASSWORD);
            Path pem = folder.resolve(DEVELOPMENT_PEM);
            if (!Files.exists(pem) || !Files.readString(pem).equals(loaded.pem())) {
                Files.writeString(pem, loaded.pem());
            }
            return loaded;
        }
    }

    /** Creates a key store with a self-signed certificate for some names or addresses. The JDK has no public class for that. */
    @InternalApi
    public static void generate(Path store, String password, List<String> hosts) throws IOException {
        Path hidden = Files.createTempDirectory(store.getParent(), "tls-");
        try {
            Path fresh = hidden.resolve(DEVELOPMENT_STORE);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-keystore",
                    fresh.toString()));
            String names = hosts.stream()
                    .map(host -> (host.matches("[\\d.]+|.*:.*") ? "ip:" : "dns:") + host.replaceAll("[\\[\\]]", ""))
                    .collect(Collectors.joining(","));
            command.addAll(
                    List.of(("-J-XX:TieredStopAtLevel=1 -genkeypair -storetype PKCS12 -keyalg EC -groupname secp256r1"
                                    + " -startdate -1d -validity 3650 -dname CN=" + hosts.get(0) + " -ext san=" + names
                                    + " -storepass:env STORE_PASSWORD")
                            .split(" ")));
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().put("STORE_PASSWORD", password);
            Process keytool = builder.start();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.onExit().join().exitValue() != 0) {
                throw new IOException("keytool could not create a certificate: " + output.strip());
            }
            if (Files.getFileStore(fresh).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString("rw-------"));
            }
            AtomicFile.renameForced(fresh, store);
        } finally {
            IoUtil.delete(hidden.toFile(), true);
        }
    }

    /** Returns whether it has taken a new certificate. Bad content is thrown once, and the last good one stays in use. */
    public synchronized boolean reload() throws IOException {
        try {
            boolean isChanged = read();
            if (pending == null) {
                return false;
            }
            String invalid = served == null ? null : pending.whyInvalid(clock.instant());
            if (invalid == null) {
                served = pending;
                pending = null;
                rejection = null;
            } else if (isChanged) {
                throw new IOException("in " + file + ", " + invalid);
            }
            return invalid == null;
        } catch (IOException e) {
            rejection = "cannot reload the key store, so the old certificate stays: " + e.getMessage();
            throw e;
        }
    }

    /** Returns whether the file has changed. */
    private boolean read() throws IOException {
        byte[] before = content;
        content = null;
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " is missing, or is not a readable file");
        }
        content = Files.readAllBytes(file);
        if (Arrays.equals(before, content)) {
            return false;
        }
        pending = null;
        KeyStore store = Tls.load(content, file, password);
        try {
            pending = new Loaded(Tls.contextOf(store, password), Tls.chainsOf(store, file, password));
        } catch (GeneralSecurityException e) {
            throw Tls.unreadable(file, e);
        }
        pending.context.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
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
            if (reload()) {
                return "new connections get the new certificate, which expires at " + served.expiry();
            }
        } catch (IOException ignored) {
            // The warning has it.
        }
        return joined(Stream.of(obstacle(), warning()));
    }

    private static String joined(Stream<String> notes) {
        return notes.filter(Objects::nonNull).collect(Collectors.joining("; "));
    }

    /** {@return why verifying clients cannot connect now, or null} */
    public String obstacle() {
        String invalid = served.whyInvalid(clock.instant());
        return invalid == null ? null : invalid + ", so clients reject it";
    }

    /** {@return a warning of an expiry within 14 days, of an invalid issuer in the chain, and of a rejected file; or null} */
    public String warning() {
        String text = joined(Stream.concat(served.warnings(clock.instant()), Stream.of(rejection)));
        return text.isEmpty() ? null : text;
    }

    /** Adds the expiry times to a gateway's metrics, and returns the metrics. The certificate is null without TLS. */
    public static Metrics addTo(Metrics metrics, ServerCertificate certificate) {
        List<ServerCertificate> shown = Stream.ofNullable(certificate).toList();
        return metrics.addEach(
                        "own_certificate_expiry_timestamp_seconds",
                        "When the server's own certificate expires.",
                        shown,
                        each -> each.served.expiry().getEpochSecond(),
                        each -> List.of())
                .addEach(
                        "certificate_expiry_timestamp_seconds",
                        "When the first certificate of the served chain expires.",
                        shown,
                        each -> each.served.chainExpiry().getEpochSecond(),
                        each -> List.of());
    }

    public SSLContext context() {
        return served.context;
    }

    public X509Certificate certificate() {
        return served.leaf();
    }

    /** The certificate as clients are given it. */
    public String pem() throws IOException {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'})
                            .encodeToString(certificate().getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (GeneralSecurityException e) {
            throw Tls.unreadable(file, e);
        }
    }
}
