package org.tallystick.base;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A garbage collector that the environment selects for all Java programs. A JVM that is given two does not start. */
public final class InheritedCollector {
    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern FLAG =
            Pattern.compile("(?<!\\S)([\"']?)(-XX:\\+Use(?:Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC)\\1(?!\\S)");

    private InheritedCollector() {}

    /**
     * {@return whether a flag selects a collector}
     *
     * @param flag of a JVM
     */
    public static boolean isCollector(String flag) {
        return FLAG.matcher(flag).matches();
    }

    /**
     * {@return the flag of the collector that an environment selects}
     *
     * @param environment its variables by name
     */
    public static Optional<String> in(Map<String, String> environment) {
        return VARIABLES.stream()
                .flatMap(
                        name -> FLAG.matcher(environment.getOrDefault(name, "")).results())
                .map(found -> found.group(2))
                .findFirst();
    }

    /**
     * {@return the builder, without a collector in its environment} All other flags stay.
     *
     * @param builder of a JVM whose command line decides the collector
     */
    public static ProcessBuilder removeFrom(ProcessBuilder builder) {
        for (String name : VARIABLES) {
            builder.environment().computeIfPresent(name, (any, flags) -> {
                String rest = FLAG.matcher(flags).replaceAll("");
                return rest.isBlank() ? null : rest;
            });
        }
        return builder;
    }
}
