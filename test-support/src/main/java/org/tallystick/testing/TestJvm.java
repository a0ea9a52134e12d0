package org.tallystick.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.base.JvmFlags;

/** Describes a process that runs on the JDK and the class path of this test. */
public final class TestJvm {
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    private TestJvm() {}

    /** Runs a main class with these flags, and with those that Tallystick needs. */
    public static ProcessBuilder of(List<String> flags, Class<?> main, String... arguments) {
        List<String> all = new ArrayList<>(JvmFlags.REQUIRED);
        all.addAll(flags);
        ProcessBuilder builder = bare(all, CLASS_PATH, main.getName());
        builder.command().addAll(List.of(arguments));
        return builder;
    }

    /** Runs a class or a source file, followed by its arguments, with exactly these flags. */
    public static ProcessBuilder bare(List<String> flags, String classPath, String... program) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath));
        command.addAll(List.of(program));
        return new ProcessBuilder(command);
    }
}
