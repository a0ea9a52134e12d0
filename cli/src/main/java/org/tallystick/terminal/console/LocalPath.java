package org.tallystick.terminal.console;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.base.PathSyntax;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a path, and rejects what other tools take for another place. */
public final class LocalPath implements ITypeConverter<Path> {
    /** A file that exists can be named in any way. */
    @Override
    public Path convert(String text) {
        Path path = Path.of(text);
        String problem = PathSyntax.problemOfFile(text);
        if (problem != null && !Files.exists(path)) {
            throw new TypeConversionException(problem);
        }
        return path;
    }

    /** For the place that a backup is written to. A URL is wrong even if an earlier run has created such a directory. */
    public static final class Target implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            String problem = PathSyntax.problemOfTarget(text);
            if (problem != null) {
                throw new TypeConversionException(problem);
            }
            return Path.of(text);
        }
    }
}
