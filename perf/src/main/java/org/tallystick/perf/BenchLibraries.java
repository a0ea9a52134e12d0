package org.tallystick.perf;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.perf.rig.Benchmark;

/**
 * Runs the benchmarks that need exchange-core or JMH. Those libraries are in the folder {@code bench} next to this module's jar,
 * and on no class path, so that servers do not carry them. A class sees only what its own loader sees, so this loader also
 * defines the classes of this package again.
 */
public final class BenchLibraries extends URLClassLoader {
    private static final String CLASS_PATH = "java.class.path";

    private final List<String> jars = new ArrayList<>();

    @FunctionalInterface
    private interface Task {
        void run(BenchLibraries libraries) throws IOException, ReflectiveOperationException;
    }

    @SuppressWarnings("PMD.UseProperClassLoader") // The shared types must be the ones that this class sees.
    private BenchLibraries(URL module, File folder) throws IOException {
        super(new URL[] {module}, BenchLibraries.class.getClassLoader());
        File[] found = folder.listFiles((parent, name) -> name.endsWith(".jar"));
        if (found == null || found.length == 0) {
            throw new IOException("this benchmark needs the libraries in " + folder
                    + ", which are missing: unpack the whole archive, or run 'mvn package -DskipTests' in a checkout");
        }
        for (File jar : found) {
            addURL(jar.toURI().toURL());
            jars.add(jar.getPath());
        }
    }

    /** {@return the same benchmark, with access to exchange-core} */
    public static Benchmark withPeer(EngineBenchmark benchmark) {
        return (folder, notes, listener) -> run(libraries -> {
            List<Object> values = new ArrayList<>();
            for (RecordComponent component : EngineBenchmark.class.getRecordComponents()) {
                values.add(component.getAccessor().invoke(benchmark));
            }
            Class<?> copy = libraries.loadClass(EngineBenchmark.class.getName());
            ((Benchmark) copy.getConstructors()[0].newInstance(values.toArray())).run(folder, notes, listener);
        });
    }

    /** Calls {@link MarketMicrobenchmarks#run}. */
    public static void runJmh(String pattern) throws IOException {
        run(libraries -> {
            // JMH gives this property to the JVMs that it forks.
            String before = System.getProperty(CLASS_PATH);
            System.setProperty(
                    CLASS_PATH, before + File.pathSeparator + String.join(File.pathSeparator, libraries.jars));
            try {
                libraries
                        .loadClass(MarketMicrobenchmarks.class.getName())
                        .getMethod("run", String.class)
                        .invoke(null, pattern);
            } finally {
                System.setProperty(CLASS_PATH, before);
            }
        });
    }

    private static void run(Task task) throws IOException {
        URL module = BenchLibraries.class.getProtectionDomain().getCodeSource().getLocation();
        File folder = new File(new File(URI.create(module.toString())).getParentFile(), "bench");
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (BenchLibraries libraries = new BenchLibraries(module, folder)) {
            // Eclipse Collections finds its factories through this loader.
            Thread.currentThread().setContextClassLoader(libraries);
            task.run(libraries);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the benchmark: " + e, e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.substring(0, name.lastIndexOf('.') + 1).equals(getClass().getPackageName() + ".")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
