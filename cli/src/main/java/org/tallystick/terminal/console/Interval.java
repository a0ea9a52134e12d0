package org.tallystick.terminal.console;

import java.time.Duration;
import org.tallystick.node.NodeSettings;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A length of time: a whole number and its unit. */
public final class Interval implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        if (!text.matches("[1-9][0-9]{0,8}(ms|s|m|h|d)")) {
            throw new TypeConversionException("'" + text + "' is not an interval: expected 100ms, 1s, 5m, 1h or 1d");
        }
        return NodeSettings.parseDuration(text);
    }
}
