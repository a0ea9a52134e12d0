package org.tallystick.node.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TextInputTest {
    private static final String ASCII = "ABC,2,0.01,Plain Works\n".repeat(20_000);

    private static String read(byte[] bytes) throws IOException {
        try (InputStream in = new TextInput(new ByteArrayInputStream(bytes))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertRejected(String cause, byte[] bytes) {
        String message =
                assertThrows(CharConversionException.class, () -> read(bytes)).getMessage();
        assertTrue(message.contains(cause) && message.endsWith("save it as UTF-8"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, Zürich, 1",
        "UTF-8, Telefónica, 50",
        "UTF-8, a\uD83D\uDE00, 30000",
        "windows-1252, Zürich, 1",
        "windows-1252, Société Générale, 50",
        "windows-1252, 1\u00A0810, 1",
        "windows-1252, Straße, 50",
        "windows-1252, größe, 5",
        "windows-1252, Ação, 5",
        "windows-1252, ±5 %, 50",
        "windows-1251, Газпром, 1",
        "Shift_JIS, トヨタ自動車, 5",
        "GBK, 贵州茅台, 5"
    })
    void shouldDecodeAnEarlyOrLateWord(String charset, String word, int count) throws IOException {
        String rows = ("XYZ,2,0.05," + word + "\n").repeat(count);
        for (String text : new String[] {"symbol,name\n" + rows, ASCII + rows + ASCII}) {
            assertEquals(text, read(text.getBytes(charset)));
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldFollowAndDropAByteOrderMark(String charset) throws IOException {
        assertEquals("Zürich\n" + ASCII, read(("\uFEFFZürich\n" + ASCII).getBytes(charset)));
        assertEquals("", read("\uFEFF".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldRejectWhatItCannotDecode() throws IOException {
        assertRejected("UTF-16 without a byte-order mark", ASCII.getBytes(StandardCharsets.UTF_16LE));
        assertRejected("UTF-16 without a byte-order mark", ASCII.getBytes(StandardCharsets.UTF_16BE));
        assertRejected("cannot be told", "ABC,平安\n".getBytes("GBK"));
        assertRejected("cannot be told", "ABC,台積電\n".repeat(5).getBytes("Big5"));
        assertRejected("cannot be told", "ABC,平安银行\n".getBytes("GBK"));

        byte[] mixed = ("Zürich\n" + ASCII).getBytes(StandardCharsets.UTF_8);
        mixed[mixed.length - 2] = (byte) 0xFC;
        assertRejected("mixes encodings", mixed);
    }
}
