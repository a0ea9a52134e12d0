package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerOnlyTest {
    @TempDir
    private Path folder;

    @Test
    void shouldCreateForTheOwnerAlone() throws IOException {
        assertEquals("700", mode(OwnerOnly.createDirectory(folder.resolve("a/b"))));
        assertEquals("600", mode(OwnerOnly.claimFile(folder.resolve("orders.csv"))));
        assertEquals(mode(Files.createDirectory(folder.resolve("usual"))), mode(folder.resolve("a")));
    }

    @ParameterizedTest
    @CsvSource({"755,700", "775,700", "711,700", "750,750", "2770,2770", "1777,1777"})
    void shouldTightenADirectoryUnlessItIsForAGroupOrShared(String before, String after) throws IOException {
        assertEquals(after, mode(OwnerOnly.claimDirectory(withMode(folder, before))));
    }

    @ParameterizedTest
    @CsvSource({"644,600", "640,640"})
    void shouldKeepOnlyAGroupsAccessToAFileAndItsReplacement(String before, String after) throws IOException {
        Path file = withMode(Files.writeString(folder.resolve("orders.csv"), "rows"), before);
        Path replacement = OwnerOnly.claimFile(folder.resolve("draft"));

        OwnerOnly.keepGroupAccess(file, replacement);

        assertEquals(after, mode(replacement));
        assertEquals(after, mode(OwnerOnly.claimFile(file)));
        assertEquals("rows", Files.readString(file));
    }

    @Test
    void shouldLeaveTheModeOfAnExportsExistingDirectory() throws IOException {
        assertEquals("755", mode(OwnerOnly.createDirectory(withMode(folder, "755"))));
    }

    private static Path withMode(Path path, String octal) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(octal, 8));
    }

    private static String mode(Path path) throws IOException {
        return Integer.toOctalString((int) Files.getAttribute(path, "unix:mode") & 0xfff);
    }
}
