package org.tallystick.flow.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are not, or not yet, NASDAQ TotalView-ITCH 5.0 are refused by their name, whatever they begin with. */
final class ItchVersionTest {
    private static final LocalDate DATE = LocalDate.of(2019, 1, 30);
    private static final ZoneId ZONE = ZoneId.of("America/New_York");
    private static final String LATER = "use the file of a later day, or convert it to 5.0";
    private static final String EXTRACT = "write its ITCH messages to a file, each after its length in two bytes";

    @TempDir
    private Path folder;

    private Imported imported(final String name, final byte[] bytes) throws IOException {
        return Imported.verified(folder, name, bytes, path -> new ItchImporter(path, Set.of(), DATE, ZONE));
    }

    private void assertRefused(final String what, final String advice, final byte[] bytes) {
        for (final String name : new String[] {"itch", "itch.gz"}) {
            final IOException fault = assertThrows(IOException.class, () -> imported(name, bytes));
            assertEquals(
                    folder.resolve(name) + ": is " + what + ", but only files of NASDAQ TotalView-ITCH 5.0 are read; "
                            + advice,
                    fault.getMessage());
            assertFalse(Files.exists(folder.resolve("flow.csv")));
        }
    }

    /** Messages of a type and a length, each behind that length. */
    private static byte[] messages(final String... messages) {
        final ItchFile file = new ItchFile();
        for (final String message : messages) {
            final byte[] bytes = new byte[Integer.parseInt(message.substring(1))];
            bytes[0] = (byte) message.charAt(0);
            file.raw(bytes, bytes.length);
        }
        return file.bytes();
    }

    @ParameterizedTest
    @CsvSource({
        "T5 S6 R20 A30, 4.1",
        "T5 S6 R18 A28, 4.0",
        "T5 S6 L20 L20 T5 F34, 4.1",
        "A28 T5, 4.0",
        "E25 X17 D13 P38, 4.1",
        "S6 T5 T5, 4.0 or 4.1",
        "T5, 4.0 or 4.1"
    })
    void shouldNameVersion4(final String messages, final String version) {
        assertRefused("NASDAQ TotalView-ITCH " + version, LATER, messages(messages.split(" ")));
    }

    @Test
    void shouldNameTheVersionsInText() {
        assertRefused(
                "NASDAQ TotalView-ITCH 3, which is text", LATER, ascii("T25200\r\nM  7\r\nSO\r\nRAAPL  QN   100N\r\n"));
        assertRefused("NASDAQ ITCH 2, which is text", LATER, ascii("25200007SO\r\n25200010A        1B   100AAPL  "));
        assertRefused("text", "use the --format that it has", ascii("34200.004241176,1,11,100,5853300,1\n"));
    }

    @Test
    void shouldNameCaptures() {
        final byte[] day = new ItchFile().system('O').directory(1, "AAPL").bytes();
        final ItchFile soup = new ItchFile();
        final byte[] login = ascii("A0000000001                   1");
        soup.raw(login, login.length);
        assertRefused("a capture of SoupBinTCP packets", EXTRACT, soup.bytes());
        final ItchFile data = new ItchFile();
        final byte[] packet = new byte[13];
        packet[0] = 'S';
        System.arraycopy(day, 2, packet, 1, 12);
        assertRefused(
                "a capture of SoupBinTCP packets", EXTRACT, data.raw(packet, 13).bytes());
        assertRefused("a capture of SoupBinTCP packets", EXTRACT, messages("H1", "H1"));
        assertRefused(
                "a capture of MoldUDP64 packets",
                EXTRACT,
                join(ascii("000012345A"), new byte[] {0, 0, 0, 0, 0, 0, 0, 1, 0, 2}, day));
        for (final int magic : new int[] {0xA1B2C3D4, 0xD4C3B2A1, 0xA1B23C4D, 0x4D3CB2A1, 0x0A0D0D0A}) {
            final byte[] head = {(byte) (magic >>> 24), (byte) (magic >>> 16), (byte) (magic >>> 8), (byte) magic};
            assertRefused("a network capture (pcap)", EXTRACT, join(head, new byte[20], day));
        }
    }

    /** The messages are the same, only the names of the files differ. */
    @ParameterizedTest
    @ValueSource(strings = {"20190130.BX_ITCH_50.gz", "20190130.PSX_ITCH_50"})
    void shouldReadTheOtherExchangesOfNasdaq(final String name) throws IOException {
        final Imported imported =
                imported(name, new ItchFile().add(1, 1, 'B', 100, "A", 10_000).bytes());

        assertEquals(1, imported.summary().counts().mapped());
        assertEquals(Optional.of(DATE), Importer.dateOf(Path.of(name)));
        assertEquals(Optional.of(DATE), Importer.dateOf(Path.of("01302019.NASDAQ_ITCH50")));
        assertEquals(Optional.empty(), Importer.dateOf(Path.of("20191330.BX_ITCH_50")));
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] join(final byte[]... parts) {
        final ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (final byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }
}
