package org.tallystick.terminal.console;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a path, and rejects what other tools take for another place. {@code s3://bucket} is a valid relative path. */
public final class LocalPath implements ITypeConverter<Path> {
    private static final Pattern URL = Pattern.compile("([A-Za-z][\\w+.-]*:)+//");
    private static final Pattern WINDOWS = Pattern.compile("[A-Za-z]:[\\\\/]|\\\\\\\\");
    private static final Pattern HOME = Pattern.compile("~([\\w.-]*/|$)");
    private static final Pattern SCP = Pattern.compile("[\\w.-]+:[/~]|[\\w.-]+@[\\w.-]+:(?!\\d\\d)");

    /** Any name before a colon, but not the hour of a time such as {@code 2027-01-01T09:30}. */
    private static final Pattern REMOTE = Pattern.compile("[\\w.@\\[\\]-]*(?:(?<!\\d):|:(?!\\d\\d))");

    /** A file that exists can be named in any way. */
    @Override
    public Path convert(String text) {
        Path path = Path.of(text);
        String problem = problem(text, SCP);
        if (problem != null && !Files.exists(path)) {
            throw new TypeConversionException(problem);
        }
        return path;
    }

    /** Why a text does not name the local place for a copy of the record, or null. It does not repeat a URL's password. */
    public static String problemOfTarget(String text) {
        return problem(text, REMOTE);
    }

    private static String problem(String text, Pattern remote) {
        String problem;
        if (WINDOWS.matcher(text).lookingAt()) {
            problem = File.separatorChar == '/' ? "a Windows path. Write one such as /mnt/data" : null;
        } else if (text.startsWith("file:")) {
            problem = "a URL. Leave out file://";
        } else if (URL.matcher(text).lookingAt() || remote.matcher(text).lookingAt()) {
            problem = "a URL or a remote address. Mount that storage, or use a local directory and copy it with a tool"
                    + " such as rclone";
        } else {
            problem = HOME.matcher(text).lookingAt() ? "~, which is not expanded here. Write the path in full" : null;
        }
        return problem == null
                ? null
                : "expected a local path, but found " + problem + ". If a local name is meant, begin it with ./";
    }

    /** For the place that a backup is written to. A URL is wrong even if an earlier run has created such a directory. */
    public static final class Target implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            String problem = problemOfTarget(text);
            if (problem != null) {
                throw new TypeConversionException(problem);
            }
            return Path.of(text);
        }
    }
}
