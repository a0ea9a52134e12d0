package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFields;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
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

    @Test
    void shouldFindTheSameFieldsAsQuickFixDoes() throws InvalidMessage {
        String text =
                "8=FIX.4.4|9=0|35=D|34=2|49=A|52=20280102-03:04:05.678|56=B|11=x|453=1|448=p|55=S|9999=own|10=000|"
                        .replace('|', FixBody.SOH);
        DataDictionary dictionary = FixDictionary.load();
        Message plain = new Message();
        plain.fromString(text, dictionary, true, false);

        Message indexed = IncomingMessage.of(text, dictionary);

        assertEquals("own", FixFields.get(indexed, 9999));
        for (int tag = 0; tag < 10_000; tag++) {
            assertSameField(plain, indexed, tag);
            assertSameField(plain.getHeader(), indexed.getHeader(), tag);
        }
    }

    private static void assertSameField(FieldMap expected, FieldMap actual, int tag) {
        assertEquals(expected.isSetField(tag), actual.isSetField(tag), "tag " + tag);
        assertEquals(expected.getOptionalString(tag), actual.getOptionalString(tag), "tag " + tag);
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
