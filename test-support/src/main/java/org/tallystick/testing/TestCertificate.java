package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A key with its certificate chain, for loopback. */
public record TestCertificate(Key key, List<Certificate> chain) {
    public static final String PASSWORD = "secret";
    private static final String ALIAS = "server";

    /** {@return a self-signed one} Its validity is in days from now. */
    public static TestCertificate valid(Path scratch, int fromDay, int untilDay)
            throws IOException, GeneralSecurityException {
        return generate(newFile(scratch), ALIAS, "-dname CN=localhost", fromDay, untilDay);
    }

    /** {@return one that this has signed} */
    public TestCertificate issue(Path scratch, int fromDay, int untilDay) throws IOException, GeneralSecurityException {
        return generate(write(newFile(scratch)), "issued", "-dname CN=issued -signer " + ALIAS, fromDay, untilDay);
    }

    private static Path newFile(Path scratch) throws IOException {
        return Files.createTempDirectory(scratch, "tls").resolve("new.p12");
    }

    private static TestCertificate generate(Path file, String alias, String options, int fromDay, int untilDay)
            throws IOException, GeneralSecurityException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", file.toString()));
        command.addAll(List.of(String.format(
                        Locale.ROOT,
                        "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC %s -ext san=ip:127.0.0.1"
                                + " -alias %s -storepass %s -startdate %+dd -validity %d",
                        options,
                        alias,
                        PASSWORD,
                        fromDay,
                        untilDay - fromDay)
                .split(" ")));
        assertEquals(0, new ProcessBuilder(command).start().onExit().join().exitValue());
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        return new TestCertificate(
                store.getKey(alias, PASSWORD.toCharArray()), List.of(store.getCertificateChain(alias)));
    }

    public X509Certificate leaf() {
        return (X509Certificate) chain.get(0);
    }

    /** {@return the file} It is overwritten in place, as PKCS #12. */
    public Path write(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(ALIAS, key, PASSWORD.toCharArray(), chain.toArray(Certificate[]::new));
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }
}
