package org.tallystick.engine;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.UnsafeApi;

/** Adds up all objects that one reaches, as a JVM with references of eight bytes lays them out. No collector is asked. */
final class HeapSize {
    private static final int HEADER_BYTES = 16;
    private static final Map<Class<?>, Integer> SHORT_TYPES =
            Map.of(boolean.class, 1, byte.class, 1, short.class, 2, char.class, 2, int.class, 4, float.class, 4);

    private record Layout(long bytes, long[] references) {}

    private final Map<Class<?>, Layout> layouts = new IdentityHashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> waiting = new ArrayDeque<>();

    private HeapSize() {}

    static long of(Object root) {
        HeapSize walk = new HeapSize();
        long bytes = 0;
        for (walk.add(root); !walk.waiting.isEmpty(); ) {
            bytes += walk.visit(walk.waiting.pop()) + 7 & -8;
        }
        return bytes;
    }

    private void add(Object object) {
        if (object != null && !(object instanceof Class) && !(object instanceof Enum) && seen.add(object)) {
            waiting.push(object);
        }
    }

    private long visit(Object object) {
        Class<?> type = object.getClass();
        if (object instanceof Object[] elements) {
            Arrays.stream(elements).forEach(this::add);
        }
        if (type.isArray()) {
            return HEADER_BYTES + Array.getLength(object) * bytesOf(type.getComponentType());
        }
        Layout layout = layouts.computeIfAbsent(type, HeapSize::layoutOf);
        for (long offset : layout.references) {
            add(UnsafeApi.getReference(object, offset));
        }
        return layout.bytes;
    }

    private static Layout layoutOf(Class<?> type) {
        List<Field> fields = Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
        return new Layout(
                HEADER_BYTES
                        + fields.stream()
                                .mapToLong(field -> bytesOf(field.getType()))
                                .sum(),
                fields.stream()
                        .filter(field -> !field.getType().isPrimitive())
                        .mapToLong(UnsafeApi::objectFieldOffset)
                        .toArray());
    }

    private static long bytesOf(Class<?> type) {
        return SHORT_TYPES.getOrDefault(type, Long.BYTES);
    }
}
