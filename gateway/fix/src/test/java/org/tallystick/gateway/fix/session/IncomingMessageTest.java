package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.SendingTime;

final class IncomingMessageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "20281231-23:59:58.987",
                "20280229-00:00:00.000",
                "20280102-03:04:05",
                "20280102-03:04:05.678901",
                "20270230-03:04:05.678",
                "20281301-03:04:05.678",
                "20280102-25:04:05.678",
                "20280102 03:04:05.678",
                "20280102-03:04:+5.678",
                "x"
            })
    void shouldReadASendingTimeAsQuickFixDoes(String text) throws FieldNotFound {
        assertEquals(read(new Message(), text), read(new IncomingMessage(), text));
    }

    private static String read(Message message, String text) throws FieldNotFound {
        message.getHeader().setString(SendingTime.FIELD, text);
        try {
            return message.getHeader().getUtcTimeStamp(SendingTime.FIELD).toString();
        } catch (FieldException e) {
            return e.getMessage();
        }
    }
}
