package org.tallystick.node.driver;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/** Reaches the private fields and methods of Aeron that the node's guards need. Aeron has no hooks for them. */
public final class AeronFields {
    private AeronFields() {}

    /** A field of a class below {@code io.aeron}. */
    public static Field of(String className, String name) {
        try {
            return of(Class.forName("io.aeron." + className), name);
        } catch (ClassNotFoundException e) {
            throw unusable(e);
        }
    }

    static Field of(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw unusable(e);
        }
    }

    /** A method of a class below {@code io.aeron}. */
    public static Method method(String className, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName("io.aeron." + className).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw unusable(e);
        }
    }

    /** Throws what the method throws. */
    public static void call(Method method, Object owner, Object... arguments) {
        try {
            method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            LangUtil.rethrowUnchecked(e.getCause());
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    @SuppressWarnings("unchecked")
    public static <T> T get(Field field, Object owner) {
        try {
            return (T) field.get(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    public static long getLong(Field field, Object owner) {
        try {
            return field.getLong(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    public static boolean getBoolean(Field field, Object owner) {
        try {
            return field.getBoolean(owner);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    public static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw unusable(e);
        }
    }

    /** Shows an agent to {@code install} before its thread starts. {@code threads} may be null. */
    public static ThreadFactory beforeStart(ThreadFactory threads, Consumer<Agent> install) {
        return runner -> {
            install.accept(((AgentRunner) runner).agent());
            return threads == null ? new Thread(runner) : threads.newThread(runner);
        };
    }

    private static IllegalStateException unusable(ReflectiveOperationException e) {
        return new IllegalStateException(
                "elections and senders cannot be checked with the Aeron on the class path; use the one that this release"
                        + " was built with: " + e,
                e);
    }
}
