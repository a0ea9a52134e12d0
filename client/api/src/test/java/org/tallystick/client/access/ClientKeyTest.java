package org.tallystick.client.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;

/** Key files, and names of sessions. */
class ClientKeyTest {
    @TempDir
    private Path dir;

    @Test
    void shouldAgreeWithTheFirstVectorOfRfc8032() {
        byte[] der = HexFormat.of()
                .parseHex("302e020100300506032b657004220420"
                        + "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60");
        String label = "PRIVATE KEY-----\r\n";
        SigningKey key = SigningKey.parse(
                "-----BEGIN " + label + Base64.getEncoder().encodeToString(der) + "\r\n-----END " + label);
        assertEquals(
                "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
                key.publicKey().hex());
        byte[] signature = key.sign(new byte[0]);
        assertEquals("e5564300c360ac72", HexFormat.of().formatHex(signature, 0, 8));
        assertTrue(VerifyingKey.parse(key.publicKey().pem()).verify(new byte[0], signature));
        assertFalse(key.publicKey().verify(new byte[1], signature));
        assertFalse(key.publicKey().verify(new byte[0], Arrays.copyOf(signature, 65)));
    }

    @Test
    void shouldWriteForItsOwnerAloneAndNeverOverwrite() throws IOException {
        Path file = dir.resolve("a.key");
        ClientKey key = ClientKey.generate("FIRM");
        key.write(file);
        assertThrows(UncheckedIOException.class, () -> ClientKey.generate().write(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(key.publicKey(), ClientKey.read(file).publicKey());
        assertEquals("FIRM", ClientKey.read(file).participant());
    }

    @Test
    void shouldNameAFileThatHoldsNoPrivateKey() throws IOException {
        ClientKey key = ClientKey.generate();
        for (String text : List.of("", key.publicKey().pem(), key.pem().replace("MC4C", ""))) {
            Path file = Files.writeString(dir.resolve("bad.key"), text);
            assertTrue(assertThrows(IllegalArgumentException.class, () -> ClientKey.read(file))
                    .getMessage()
                    .startsWith(file + ": "));
        }
    }

    @Test
    void shouldLeaseANameToOneClientAtATime() {
        String first;
        try (SessionLease a = SessionLease.take(dir, "", "tally");
                SessionLease b = SessionLease.take(dir, "", "tally")) {
            first = a.name();
            assertNotEquals(first, b.name());
        }
        try (SessionLease elsewhere = SessionLease.take(dir.resolve("other"), "", "tally");
                SessionLease again = SessionLease.take(dir, "", "tally")) {
            assertEquals(first, again.name());
            assertNotEquals(first, elsewhere.name());
        }
    }
}
