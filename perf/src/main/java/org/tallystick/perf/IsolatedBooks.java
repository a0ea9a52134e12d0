package org.tallystick.perf;

import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives each contender its own copy of the classes that it runs, and so its own compiled code. The JIT compiler
 * optimizes a method for all its callers together, so a market and an engine that shared code would slow each other
 * down, as they never do in a node.
 */
final class IsolatedBooks {
    private static final List<String> COPIED = List.of("org.tallystick.", "org.agrona.", "exchange.core2.");

    /** The types that pass between the benchmark and a contender. */
    private static final List<String> SHARED = Stream.of(
                    BenchedBook.class, BookOperations.class, BookTerms.class, Contender.class, TradeDigest.class)
            .map(Class::getName)
            .toList();

    private final Map<Contender, ClassLoader> loaders = new EnumMap<>(Contender.class);

    /** Calls the contender's copy of {@link BookFactory#of}. */
    Supplier<BenchedBook> factory(Contender contender, BookOperations operations, BookTerms terms) {
        try {
            Supplier<?> books = (Supplier<?>) loaders.computeIfAbsent(contender, CopyingLoader::new)
                    .loadClass(BookFactory.class.getName())
                    .getMethod("of", Contender.class, BookOperations.class, BookTerms.class)
                    .invoke(null, contender, operations, terms);
            return () -> (BenchedBook) books.get();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot set up " + contender.title + ": " + e.getCause(), e);
        }
    }

    /** Defines classes again, from the bytes that its parent has. */
    private static final class CopyingLoader extends ClassLoader {
        @SuppressWarnings("PMD.UseProperClassLoader") // The shared types must be the ones that this class sees.
        CopyingLoader(Contender contender) {
            super(contender.label, IsolatedBooks.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (SHARED.contains(name) || COPIED.stream().noneMatch(name::startsWith)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
