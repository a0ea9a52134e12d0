package org.tallystick.gateway.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.metrics.Metrics;
import org.tallystick.testing.TestCertificate;

@Tag("process")
final class ServerCertificateTest {
    private static TestCertificate current;
    private static TestCertificate future;

    private final List<String> log = new ArrayList<>();
    private int day;
    private Path file;

    @BeforeAll
    static void create(@TempDir Path scratch) throws Exception {
        current = TestCertificate.valid(scratch, -1, 30);
        future = current.issue(scratch, 5, 90);
    }

    @BeforeEach
    void nameFile(@TempDir Path folder) {
        file = folder.resolve("server.p12");
    }

    private ServerCertificate serve(TestCertificate first) throws Exception {
        return new ServerCertificate(
                first.write(file), TestCertificate.PASSWORD, () -> Instant.now().plus(Duration.ofDays(day)));
    }

    private static void assertHas(String part, String text) {
        assertTrue(String.valueOf(text).contains(part), text);
    }

    @Test
    void shouldBeReadyByItsOwnDatesAndOnlyWarnOfTheChain() throws Exception {
        ServerCertificate served = serve(future);
        assertHas("the certificate is not valid before", served.obstacle());
        day = 15;
        assertNull(served.warning());
        day = 16;
        assertHas("the chain's certificate CN=localhost expires", served.warning());
        assertNull(served.obstacle());
        day = 30;
        assertNull(served.obstacle());
        assertHas("the chain's certificate CN=localhost expired", served.warning());
        String metrics = ServerCertificate.addTo(new Metrics("fix"), served).text();
        assertHas("fix_own_certificate_expiry_timestamp_seconds " + expiryOf(future), metrics);
        assertHas("fix_certificate_expiry_timestamp_seconds " + expiryOf(current), metrics);
        day = 76;
        assertHas("the certificate expires", served.warning());
        day = 90;
        assertHas("the certificate expired", served.obstacle());
    }

    private static long expiryOf(TestCertificate certificate) {
        return certificate.leaf().getNotAfter().toInstant().getEpochSecond();
    }

    @Test
    void shouldRenewWithAnExpiredCertificateInTheChain() throws Exception {
        ServerCertificate served = serve(current);
        day = 30;
        future.write(file);

        served.watch(log::add);
        served.watch(log::add);

        assertEquals(future.leaf(), served.certificate());
        assertNull(served.obstacle());
        assertHas("expires at " + future.leaf().getNotAfter().toInstant(), log.get(0));
        assertHas("the chain's certificate CN=localhost expired", log.get(1));
    }

    @Test
    void shouldKeepTheOldOneAndWarnUntilTheFileIsValid() throws Exception {
        ServerCertificate served = serve(current);
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 500));
        assertRejected(served, "not a PKCS #12 file");
        Files.delete(file);
        assertRejected(served, "is missing");
        new TestCertificate(future.key(), current.chain()).write(file);
        assertRejected(served, "does not belong");
        future.write(file);
        assertRejected(served, "not valid before");

        day = 5;
        served.watch(log::add);
        assertEquals(future.leaf(), served.certificate());
        assertNull(served.warning());
    }

    private void assertRejected(ServerCertificate served, String why) {
        log.clear();
        served.watch(log::add);
        served.watch(log::add);
        assertHas(why, served.warning());
        assertEquals(List.of(served.warning()), log);
        assertEquals(current.leaf(), served.certificate());
    }
}
