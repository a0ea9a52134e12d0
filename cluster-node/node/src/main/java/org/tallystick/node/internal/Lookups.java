package org.tallystick.node.internal;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;

/**
 * Resolves the private members that one accessor class needs, in its static initializer. A failed lookup returns null, and
 * {@link #require} reports it. Throwing at once would turn the reason into an {@code ExceptionInInitializerError}.
 */
@SuppressWarnings("PMD.AvoidAccessibilityAlteration") // Aeron has no public hooks for these members.
final class Lookups {
    private final List<Exception> failures = new ArrayList<>();

    /** A field whose declared type is {@code type} or a subtype. */
    Field field(String className, String name, Class<?> type) {
        return resolve(className, name, owner -> {
            Field field = owner.getDeclaredField(name);
            if (!type.isAssignableFrom(field.getType())) {
                throw new NoSuchFieldException("its type is " + field.getType().getTypeName());
            }
            field.setAccessible(true);
            return field;
        });
    }

    Method method(String className, String name, Class<?>... parameters) {
        return resolve(className, name, owner -> {
            Method method = owner.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        });
    }

    /** For a hot path, on which {@link #call} would allocate. */
    MethodHandle handle(String className, String name, Class<?>... parameters) {
        Method method = method(className, name, parameters);
        return method == null
                ? null
                : resolve(className, name, owner -> MethodHandles.lookup().unreflect(method));
    }

    /** Throws what a handle has thrown. It never returns. */
    static RuntimeException rethrow(Throwable thrown) {
        LangUtil.rethrowUnchecked(thrown);
        return new IllegalStateException(thrown);
    }

    Object constant(String className, String name) {
        Field field = field(className, name, Object.class);
        return field == null ? null : get(field, null);
    }

    /** Throws an {@link IllegalStateException} that names every failed lookup, if there is one. */
    void require() {
        if (!failures.isEmpty()) {
            throw unusable(failures);
        }
    }

    private <T> T resolve(String className, String name, Finder<T> finder) {
        try {
            return finder.find(Class.forName(className));
        } catch (ReflectiveOperationException | RuntimeException e) {
            failures.add(new ReflectiveOperationException(className + "." + name + " (" + e + ")", e));
            return null;
        }
    }

    /** Throws what the method throws. */
    static void call(Method method, Object owner, Object... arguments) {
        try {
            method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            LangUtil.rethrowUnchecked(e.getCause());
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    @SuppressWarnings("unchecked")
    static <T> T get(Field field, Object owner) {
        try {
            return (T) field.get(owner);
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    static long getLong(Field field, Object owner) {
        try {
            return field.getLong(owner);
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    static boolean getBoolean(Field field, Object owner) {
        try {
            return field.getBoolean(owner);
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    static void setInt(Field field, Object owner, int value) {
        try {
            field.setInt(owner, value);
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    static void set(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw unusable(List.of(e));
        }
    }

    private static IllegalStateException unusable(List<Exception> causes) {
        return new IllegalStateException(
                "elections and senders cannot be checked with the Aeron on the class path; use the one that this release"
                        + " was built with: "
                        + causes.stream().map(Exception::getMessage).toList(),
                causes.get(0));
    }

    @FunctionalInterface
    private interface Finder<T> {
        T find(Class<?> owner) throws ReflectiveOperationException;
    }
}
