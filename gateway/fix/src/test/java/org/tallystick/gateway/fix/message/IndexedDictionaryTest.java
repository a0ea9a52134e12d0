package org.tallystick.gateway.fix.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import quickfix.ConfigError;
import quickfix.DataDictionary;

final class IndexedDictionaryTest {
    @Test
    void shouldAgreeWithThePlainDictionaryOnEveryTag() throws ConfigError {
        DataDictionary plain =
                new DataDictionary(new ByteArrayInputStream(FixDictionary.xml().getBytes(StandardCharsets.UTF_8)));
        DataDictionary indexed = FixDictionary.load();

        for (int tag = -1; tag < 40_000; tag++) {
            assertEquals(plain.getFieldType(tag), indexed.getFieldType(tag), "tag " + tag);
            assertEquals(plain.isDataField(tag), indexed.isDataField(tag), "tag " + tag);
            assertEquals(plain.hasFieldValue(tag), indexed.hasFieldValue(tag), "tag " + tag);
        }
    }
}
