package org.tallystick.node.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.memory.MemoryAdvice;
import org.tallystick.node.storage.DiskRoom;

/** Answers {@code /metrics}, {@code /health} and {@code /ready} on a thread of its own, from counters alone. */
public final class MetricsServer implements AutoCloseable {
    /** Requests that wait to be answered; more are dropped. */
    private static final int MAX_WAITING = 64;

    private static final int OK = 200;

    private final int memberId;
    private final Health health;
    private final DiskRoom room;
    private final MetricsPage page;
    private final HttpServer server;
    private final ThreadPoolExecutor executor;

    /** Null until the media driver runs. */
    private volatile CountersReader counters;

    private MetricsServer(InetSocketAddress address, int memberId, DiskRoom room, Health health) throws IOException {
        this.memberId = memberId;
        this.health = health;
        this.room = room;
        this.page = new MetricsPage(memberId, room);
        // Seconds that a request and an answer may take: without, a client that stops would hold the one thread for
        // ever.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "5");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "10");
        server = HttpServer.create(address, 8);
        executor = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), daemon("metrics-" + memberId));
        server.setExecutor(executor);
        server.createContext("/", only("/", exchange -> answer(exchange, OK, "/metrics /health /ready\n")));
        server.createContext("/metrics", only("/metrics", this::metrics));
        server.createContext("/health", only("/health", exchange -> answer(exchange, health.problem())));
        server.createContext("/ready", only("/ready", this::ready));
    }

    /** Starts it at {@code host:port}; port 0 is any free one. Throws where that is no address or taken. */
    public static MetricsServer launch(
            String address, boolean isOpenNetwork, int memberId, DiskRoom room, Health health) {
        InetSocketAddress socket = socketAddress(address, isOpenNetwork);
        try {
            MetricsServer server = new MetricsServer(socket, memberId, room, health);
            server.start();
            return server;
        } catch (IOException e) {
            throw new IllegalStateException("the metrics page cannot bind " + address + ": " + e.getMessage(), e);
        }
    }

    public void onDriverStarted(Path aeronFolder) {
        counters = CountersFile.open(aeronFolder);
    }

    public int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }

    /** The server's own thread becomes a daemon only if a daemon starts it. */
    private void start() {
        try {
            executor.submit(server::start).get();
        } catch (InterruptedException | ExecutionException e) {
            close();
            throw new IllegalStateException("the metrics page does not start", e);
        }
    }

    private static ThreadFactory daemon(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    private CounterValues values() {
        CountersReader reader = counters;
        return reader == null ? null : CounterValues.read(reader, memberId);
    }

    private void metrics(HttpExchange exchange) throws IOException {
        CounterValues values = values();
        String problem = health.problem();
        String text = page.render(values, problem == null, obstacle(problem, values) == null);
        exchange.getResponseHeaders().set("Content-Type", PrometheusText.CONTENT_TYPE);
        answer(exchange, OK, text);
    }

    /** A node that is short of disk or memory is ready as long as it runs; a further line warns of each shortage. */
    private void ready(HttpExchange exchange) throws IOException {
        CounterValues values = values();
        String obstacle = obstacle(health.problem(), values);
        if (obstacle == null) {
            answer(exchange, OK, "ok\n" + warning(room.shortage()) + warning(MemoryAdvice.shortage(values)));
        } else {
            answer(exchange, obstacle);
        }
    }

    private static String warning(String shortage) {
        return shortage == null ? "" : "warning: " + shortage + "\n";
    }

    private static String obstacle(String problem, CounterValues values) {
        return problem != null ? problem : Health.obstacle(values, System.nanoTime());
    }

    private static void answer(HttpExchange exchange, String problem) throws IOException {
        answer(exchange, problem == null ? OK : 503, problem == null ? "ok\n" : problem + "\n");
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : bytes.length);
        if (!isHead) {
            exchange.getResponseBody().write(bytes);
        }
    }

    /** The JDK's server gives a handler all that begins with its path, and lets a client wait when one throws. */
    private static HttpHandler only(String path, HttpHandler handler) {
        return exchange -> {
            try (exchange) {
                if (!exchange.getRequestURI().getPath().equals(path)) {
                    answer(exchange, 404, "there are /metrics, /health and /ready\n");
                } else if (!exchange.getRequestMethod().matches("GET|HEAD")) {
                    answer(exchange, 405, "only GET\n");
                } else {
                    handler.handle(exchange);
                }
            }
        };
    }

    /** Reads {@code host:port}, of loopback unless the network is open; throws what was expected. */
    static InetSocketAddress socketAddress(String text, boolean isOpenNetwork) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalStateException("metrics=" + text + ", expected host:port with a port of 0 to 65535");
        }
        InetAddress host = resolve(text, text.substring(0, colon));
        if (!isOpenNetwork && !host.isLoopbackAddress()) {
            throw new IllegalStateException("metrics=" + text + " is no loopback address: whoever reaches it can read"
                    + " it. On a private network, set openNetwork=true");
        }
        return new InetSocketAddress(host, Integer.parseInt(port));
    }

    private static InetAddress resolve(String text, String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("metrics=" + text + ": host '" + host + "' is not known", e);
        }
    }
}
