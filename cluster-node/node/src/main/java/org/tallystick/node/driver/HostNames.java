package org.tallystick.node.driver;

import io.aeron.driver.NameResolverAgent;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Finds the addresses of hosts on other threads, waiting only a moment: a name server that does not answer would hold
 * up the node's thread for seconds. Behind that a name has its earlier address, or none.
 */
public final class HostNames implements NameResolverAgent {
    private static final int THREADS = 4;
    private static final long THREAD_IDLE_S = 10;
    private static final int MAX_HOSTS = 1_000;
    private static final String ADDRESS = "[0-9.]+|.*:.*";

    private final String ownName;
    private final InetAddress ownAddress;
    private final Function<String, InetAddress> lookup;
    private final long longestWaitMs;
    private final Map<String, Host> hosts = new HashMap<>();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS, THREADS, THREAD_IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), HostNames::newThread);

    private static final class Host {
        private InetAddress address;

        /** Null where none is under way. */
        private CompletableFuture<InetAddress> lookup;
    }

    /** Looks up the node's own host, however long that takes: without it, the node cannot start. */
    public HostNames(String ownName, Duration longestWait) {
        this(ownName, longestWait, HostNames::addressOf);
    }

    /** {@code lookup} gives the address of a name, null where it has none. */
    public HostNames(String ownName, Duration longestWait, Function<String, InetAddress> lookup) {
        this.ownName = ownName;
        this.ownAddress = lookup.apply(ownName);
        this.lookup = lookup;
        this.longestWaitMs = longestWait.toMillis();
        threads.allowCoreThreadTimeOut(true);
    }

    /** Whether a host is written as a number, which needs no lookup. */
    public static boolean isAddress(String host) {
        return host.matches(ADDRESS);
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

    @Override
    public InetAddress resolve(String name, String parameter, boolean isAgain) {
        if (name.equals(ownName)) {
            return ownAddress;
        }
        if (isAddress(name)) {
            return lookup.apply(name);
        }
        if (hosts.size() >= MAX_HOSTS) {
            hosts.values().removeIf(host -> host.lookup == null || host.lookup.isDone());
        }
        Host host = hosts.computeIfAbsent(name, any -> new Host());
        boolean isFirst = host.lookup == null;
        if (isFirst) {
            host.lookup = CompletableFuture.supplyAsync(() -> lookup.apply(name), threads);
        }
        try {
            host.address = host.lookup.get(isFirst ? longestWaitMs : 0, TimeUnit.MILLISECONDS);
            host.lookup = null;
        } catch (TimeoutException e) {
            // Whoever asks next finds the answer.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot look up " + name, e);
        }
        return host.address;
    }

    @Override
    public void onClose() {
        threads.shutdownNow();
    }

    private static InetAddress addressOf(String name) {
        try {
            return InetAddress.getByName(name);
        } catch (UnknownHostException e) {
            return null;
        }
    }

    private static Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "host-names");
        thread.setDaemon(true);
        return thread;
    }
}
