package org.tallystick.node.access;

import java.lang.reflect.Field;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/** Reaches the private fields of Aeron that the guards need. Aeron has no hook that shows a message with its sender. */
final class AeronFields {
    private AeronFields() {}

    /** A field of a class below {@code io.aeron}. */
    static Field of(String className, String name) {
        try {
            Field field = Class.forName("io.aeron." + className).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw unusable(e);
        }
    }

    @SuppressWarnings("unchecked")
    static <T> T get(Field field, Object owner) {
        try {
            return (T) field.get(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    static long getLong(Field field, Object owner) {
        try {
            return field.getLong(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    static boolean getBoolean(Field field, Object owner) {
        try {
            return field.getBoolean(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    /** Shows an agent to {@code install} before its thread starts. {@code threads} may be null. */
    static ThreadFactory beforeStart(ThreadFactory threads, Consumer<Agent> install) {
        return runner -> {
            install.accept(((AgentRunner) runner).agent());
            return threads == null ? new Thread(runner) : threads.newThread(runner);
        };
    }

    private static IllegalStateException unusable(ReflectiveOperationException e) {
        return new IllegalStateException(
                "the senders of messages cannot be checked with the Aeron on the class path; use the one that this release"
                        + " was built with: " + e,
                e);
    }
}
