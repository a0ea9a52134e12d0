package org.tallystick.codecs.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OrderNumberTest {
    @Test
    void shouldReadOrderIdsAsTheyAreWritten() {
        assertEquals(17, OrderNumber.parse("17"));
        assertEquals(17, OrderNumber.parse("#17"));
        assertEquals(3L << 51 | 17, OrderNumber.parse("3-17"));
        assertEquals(3L << 51 | 17, OrderNumber.parse(Long.toString(3L << 51 | 17)));
        assertEquals("#3-17", OrderNumber.text(3L << 51 | 17));
        for (String wrong : new String[] {"", "#", "x", "0", "-4", "4096-1", "1-0", "1-2-3"}) {
            assertTrue(
                    assertThrows(IllegalArgumentException.class, () -> OrderNumber.parse(wrong))
                            .getMessage()
                            .contains("is not an order id"),
                    wrong);
        }
    }
}
