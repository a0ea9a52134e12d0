package org.tallystick.gateway.fix.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import quickfix.InvalidMessage;
import quickfix.Message;

final class FixBodyTest {
    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldWriteEveryKindOfValueAndReadItFromANote() {
        long timeMs = Instant.parse("2028-02-29T03:04:05.006Z").toEpochMilli();
        FixBody body = new FixBody("8")
                .add(1, 0)
                .add(2, Long.MAX_VALUE)
                .add(3, -12)
                .add(4, true)
                .add(5, "")
                .add(6, "a\u0001\u00e9\u20ac")
                .decimal(7, -105, 2)
                .decimal(11, 100, 0)
                .decimal(12, Long.MIN_VALUE, 0)
                .time(60, timeMs)
                .dateAndTime(272, 273, timeMs);

        String note = text(FixBody.ofNote(text(body.toNote()) + "\0\0").toNote());

        assertEquals(
                "8;1=0;2=9223372036854775807;3=-12;4=Y;6=a|\u00e9?;7=-1.05;11=100;60=20280229-03:04:05.006;"
                        + "272=20280229;273=03:04:05.006;",
                note.replace(FixBody.SOH, ';'));
    }

    @Test
    void shouldFrameMessagesOfAnyLengthAsQuickFixDoes() throws InvalidMessage {
        for (int length = 1; length < 1100; length++) {
            String frame = text(new FixBody("B").add(58, "x".repeat(length)).frame(new FixBody("").add(34, 7)));

            assertEquals(new Message(frame).toString(), frame);
        }
    }
}
