package org.tallystick.terminal.console;

import org.tallystick.codecs.EngineTime;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the engine times that a user writes, see {@link EngineTime}. */
public final class EngineTimeConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
        try {
            return EngineTime.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
