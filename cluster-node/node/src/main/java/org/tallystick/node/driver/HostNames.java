package org.tallystick.node.driver;

import io.aeron.driver.NameResolverAgent;
import java.net.InetAddress;
import java.security.Security;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.tallystick.base.Addresses;
import org.tallystick.base.Daemons;

/**
 * Finds the addresses of hosts on other threads, waiting only a moment: a name server that does not answer would hold
 * up a media driver for seconds. A name keeps its last address while it has no other, so that a leader can change while
 * the name server is down. Safe to use from any thread.
 */
public final class HostNames implements NameResolverAgent {
    private static final int THREADS = 16;
    private static final long THREAD_IDLE_S = 10;
    private static final int MAX_HOSTS = 1_000;
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    /** An answer that is younger is used without another lookup. */
    private static final long FRESH_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Function<String, List<InetAddress>> lookup;
    private final Consumer<String> warnings;
    private final long longestWaitNs;

    /** The one that was asked for longest ago comes first. */
    private final Map<String, Host> hosts = new LinkedHashMap<>(THREADS, 1, true);

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            THREAD_IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_HOSTS),
            Daemons.named("host-names"));

    private volatile Own own = new Own("", null);

    private record Own(String name, InetAddress address) {}

    private static final class Host {
        private InetAddress address;
        private boolean isMissing;
        private boolean isSlow;
        private long answeredNs = System.nanoTime() - FRESH_NS;

        /** Null where none is under way. */
        private CountDownLatch lookup;
    }

    /** {@code warnings} hears of a name that has lost or changed its address. */
    public HostNames(Duration longestWait, Consumer<String> warnings) {
        this(longestWait, warnings, Addresses::of);
    }

    /** {@code lookup} gives the addresses of a name, if it has any. */
    HostNames(Duration longestWait, Consumer<String> warnings, Function<String, List<InetAddress>> lookup) {
        this.lookup = lookup;
        this.warnings = warnings;
        this.longestWaitNs = longestWait.toNanos();
        threads.allowCoreThreadTimeOut(true);
    }

    /** Whether a host is written as a number, which needs no lookup. */
    public static boolean isAddress(String host) {
        return ADDRESS.matcher(host).matches();
    }

    /**
     * Lets the JVM keep an answer of the name server for a second, where it would keep an address for 30 s and the
     * lack of one for 10 s. It has an effect only before the JVM's first lookup, and leaves a user's own times alone.
     */
    public static void shortenJvmCache() {
        shorten("networkaddress.cache.ttl", "sun.net.inetaddr.ttl", null);
        shorten("networkaddress.cache.negative.ttl", "sun.net.inetaddr.negative.ttl", "10");
    }

    private static void shorten(String securityProperty, String flag, String shipped) {
        if (Objects.equals(Security.getProperty(securityProperty), shipped)) {
            Security.setProperty(securityProperty, System.getProperty(flag, "1"));
        }
    }

    /** Gives a node's own name one address for good: its sockets are bound to that. */
    public HostNames withOwn(String name, InetAddress address) {
        own = new Own(name, address);
        return this;
    }

    @Override
    public InetAddress resolve(String name, String parameter, boolean isAgain) {
        if (name.equals(own.name)) {
            return own.address;
        }
        if (isAddress(name)) {
            return lookup.apply(name).stream().findFirst().orElse(null);
        }
        CountDownLatch begun = lookUp(name);
        try {
            if (begun != null) {
                // Whoever asks next finds a late answer.
                begun.await(longestWaitNs, TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return known(name);
    }

    /** The last address of a name, or null. It never waits: a later call has the answer of the lookup that it begins. */
    InetAddress poll(String name) {
        if (name.equals(own.name)) {
            return own.address;
        }
        lookUp(name);
        return known(name);
    }

    private synchronized InetAddress known(String name) {
        Host host = hosts.get(name);
        return host == null ? null : host.address;
    }

    /** Begins a lookup where one is due. Returns it if it is worth a wait, since all earlier ones were quick; else null. */
    private synchronized CountDownLatch lookUp(String name) {
        Host host = hosts.computeIfAbsent(name, any -> new Host());
        if (hosts.size() > MAX_HOSTS) {
            hosts.remove(hosts.keySet().iterator().next());
        }
        long beganNs = System.nanoTime();
        if (host.lookup != null || beganNs - host.answeredNs < FRESH_NS) {
            return null;
        }
        try {
            threads.execute(() -> onAnswer(name, host, lookup.apply(name), beganNs));
        } catch (RejectedExecutionException e) {
            return null;
        }
        host.lookup = new CountDownLatch(1);
        // The JVM's cache answers at once between two slow lookups, so one quick answer proves nothing.
        return host.isSlow ? null : host.lookup;
    }

    private synchronized void onAnswer(String name, Host host, List<InetAddress> found, long beganNs) {
        host.answeredNs = System.nanoTime();
        host.isSlow |= host.answeredNs - beganNs > longestWaitNs;
        InetAddress before = host.address;
        if (!found.isEmpty() && (before == null || !found.contains(before))) {
            host.address = found.get(0);
            if (before != null) {
                warnings.accept("the name " + name + " has the new address " + host.address.getHostAddress());
            }
        } else if (found.isEmpty() && before != null && !host.isMissing) {
            warnings.accept("the name " + name + " does not resolve; its last address is " + before.getHostAddress());
        }
        host.isMissing = found.isEmpty();
        host.lookup.countDown();
        host.lookup = null;
    }

    @Override
    public void onClose() {
        threads.shutdownNow();
    }
}
