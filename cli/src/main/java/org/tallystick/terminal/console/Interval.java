package org.tallystick.terminal.console;

import java.time.Duration;
import java.util.List;
import org.tallystick.node.NodeSettings;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A length of time: a whole number and its unit. */
public final class Interval implements ITypeConverter<Duration> {
    /** In the largest unit that divides it, such as {@code 8h} or {@code 90s}. */
    public static String text(long millis) {
        for (String unit : List.of("d", "h", "m", "s")) {
            long unitMs = NodeSettings.parseDuration("1" + unit).toMillis();
            if (millis != 0 && millis % unitMs == 0) {
                return millis / unitMs + unit;
            }
        }
        return millis + "ms";
    }

    @Override
    public Duration convert(String text) {
        if (!text.matches("[1-9][0-9]{0,8}(ms|s|m|h|d)")) {
            throw new TypeConversionException("'" + text + "' is not an interval: expected 100ms, 1s, 5m, 1h or 1d");
        }
        return NodeSettings.parseDuration(text);
    }
}
