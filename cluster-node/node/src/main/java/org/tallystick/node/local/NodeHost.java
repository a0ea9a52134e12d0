package org.tallystick.node.local;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Where a node runs that is not on loopback as the others are: for example in a network namespace of this machine.
 *
 * @param name     name or address by which the members and the clients reach it
 * @param launcher words in front of the command that starts a process there, such as {@code ip netns exec lab-0}; none
 *                 where it needs none
 * @param jvmFlags more flags for the JVM of a process there, after those of the cluster
 */
public record NodeHost(String name, List<String> launcher, List<String> jvmFlags) {
    /** Heap of a program that keeps nothing. */
    private static final String SMALL_HEAP = "256m";

    /**
     * Keeps copies.
     *
     * @throws IllegalArgumentException where a word is empty or has a blank in it
     */
    public NodeHost {
        Objects.requireNonNull(name, "name");
        launcher = List.copyOf(launcher);
        jvmFlags = List.copyOf(jvmFlags);
        Stream.of(Stream.of(name), launcher.stream(), jvmFlags.stream())
                .flatMap(words -> words)
                .filter(word -> word.isEmpty() || word.chars().anyMatch(Character::isWhitespace))
                .findFirst()
                .ifPresent(word -> {
                    throw new IllegalArgumentException(
                            "'" + word + "' of a node's host, expected a word without spaces");
                });
    }

    /**
     * The command that runs a small program there, in a JVM like this one's.
     *
     * @param program   class whose {@code main} is run
     * @param arguments that it is given
     * @return for a {@link ProcessBuilder}
     */
    public List<String> command(Class<?> program, String... arguments) {
        return Stream.concat(
                        launcher.stream(),
                        NodeCommandLine.java(program.getName(), SMALL_HEAP, jvmFlags, List.of(arguments)).stream())
                .toList();
    }
}
