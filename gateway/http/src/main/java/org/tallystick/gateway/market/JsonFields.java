package org.tallystick.gateway.market;

import org.tallystick.codecs.DecimalText;
import org.tallystick.gateway.http.ApiText;

/** Receives the fields of a JSON object. */
@FunctionalInterface
public interface JsonFields {
    /** Adds a string, an integer, a boolean or a JSON node, and skips null. */
    void put(String name, Object value);

    /** Adds a price, a quantity or an id as a string, and skips {@link Long#MIN_VALUE}. */
    default void putDecimal(String name, long units, int decimals) {
        put(name, units == Long.MIN_VALUE ? null : DecimalText.toString(units, decimals));
    }

    default void putTime(String name, long timeNs) {
        put(name, ApiText.time(timeNs));
    }
}
