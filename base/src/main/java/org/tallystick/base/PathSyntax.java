package org.tallystick.base;

import java.io.File;
import java.util.regex.Pattern;

/** Recognizes what other tools take for a remote or special place. To Java, {@code s3://bucket} is a relative path. */
public final class PathSyntax {
    private static final Pattern URL = Pattern.compile("([A-Za-z][\\w+.-]*:)+//");
    private static final Pattern WINDOWS = Pattern.compile("[A-Za-z]:[\\\\/]|\\\\\\\\");
    private static final Pattern HOME = Pattern.compile("~([\\w.-]*/|$)");
    private static final Pattern SCP = Pattern.compile("[\\w.-]+:[/~]|[\\w.-]+@[\\w.-]+:(?!\\d\\d)");

    /** Any name before a colon, but not the hour of a time such as {@code 2027-01-01T09:30}. */
    private static final Pattern REMOTE = Pattern.compile("[\\w.@\\[\\]-]*(?:(?<!\\d):|:(?!\\d\\d))");

    private PathSyntax() {}

    /** Why a text does not name a local file, or null. */
    public static String problemOfFile(String text) {
        return problem(text, SCP);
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
}
