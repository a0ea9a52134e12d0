package org.tallystick.node.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.base.Addresses;
import org.tallystick.base.Daemons;
import org.tallystick.metrics.Metrics;

/**
 * Serves the metrics, the probes and a few pages of text over HTTP. Prometheus' own server is no substitute: it writes
 * 2 as {@code 2.0}, and the bounds of buckets with exponents, which would break scripts and rename series.
 */
public final class PageServer implements AutoCloseable {
    /** The page on which every part of a venue with several hosts shows its {@link #HOST_NOTE}. */
    public static final String HOST_PAGE = "/host";

    /** In the working directory of such a part: what its host has applied of the venue file. */
    public static final String HOST_NOTE = "host.properties";

    static final int OK = 200;

    private static final String METRICS = "/metrics";

    /** A client that stalls holds one thread until its request times out. */
    private static final int THREADS = 8;

    /** The limit on queued requests; more are dropped. */
    private static final int MAX_WAITING = 64;

    private final HttpServer server;
    private final ThreadPoolExecutor executor;
    private final Map<String, Page> pages = new LinkedHashMap<>();

    record Response(int status, String text) {
        /** 200 with further lines if the obstacle is null, and otherwise 503 with the obstacle. */
        static Response ofProbe(String obstacle, String lines) {
            return obstacle == null ? new Response(OK, "ok\n" + lines) : new Response(503, obstacle + "\n");
        }
    }

    @FunctionalInterface
    interface Page {
        Response get() throws IOException;
    }

    /** Binds the address. Requests are served only after the start. */
    public PageServer(InetSocketAddress address, String threadName) throws IOException {
        // Timeouts of a request and a response, in seconds.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "5");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "10");
        server = HttpServer.create(address, THREADS);
        executor = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                1,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING),
                Daemons.named(threadName));
        executor.allowCoreThreadTimeOut(true);
        server.setExecutor(executor);
    }

    /**
     * Reads {@code host:port}, which must be of loopback unless the network is open.
     *
     * @param remedy how the user opens the network
     * @throws IllegalArgumentException with a message that begins with the text
     */
    public static InetSocketAddress address(String text, boolean isOpenNetwork, String remedy) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException(text + ", expected host:port with a port of 0 to 65535");
        }
        InetSocketAddress address = new InetSocketAddress(text.substring(0, colon), Integer.parseInt(port));
        if (address.isUnresolved()) {
            throw new IllegalArgumentException(
                    text + ": host '" + address.getHostString() + "' is not known" + Addresses.bracketHint(text));
        }
        if (!isOpenNetwork && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException(
                    text + " is not a loopback address: anyone who can reach it can read it. On a private network, "
                            + remedy);
        }
        return address;
    }

    /** Serves {@code /metrics} in Prometheus' text format. */
    public PageServer metrics(Supplier<String> text) {
        return text(METRICS, text);
    }

    /** Serves a path with 200 while the supplier returns null, and otherwise with 503 and that reason. */
    public PageServer probe(String path, Supplier<String> obstacle) {
        return page(path, () -> Response.ofProbe(obstacle.get(), ""));
    }

    /** Serves a path with 200 and a text. */
    public PageServer text(String path, Supplier<String> text) {
        return page(path, () -> new Response(OK, text.get()));
    }

    PageServer page(String path, Page page) {
        pages.put(path, page);
        return this;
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
    public PageServer start() {
        if (System.getProperty("tally.venue") != null && Files.exists(Path.of(HOST_NOTE))) {
            page(HOST_PAGE, () -> new Response(OK, Files.readString(Path.of(HOST_NOTE))));
        }
        server.createContext("/", this::serve);
        CompletableFuture.runAsync(server::start, executor).join();
        return this;
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            Response response = respond(exchange.getRequestMethod(), path);
            byte[] bytes = response.text.getBytes(StandardCharsets.UTF_8);
            boolean isHead = "HEAD".equals(exchange.getRequestMethod());
            if (METRICS.equals(path)) {
                exchange.getResponseHeaders().set("Content-Type", Metrics.CONTENT_TYPE);
            }
            exchange.sendResponseHeaders(response.status, isHead ? -1 : bytes.length);
            if (!isHead) {
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    /** Pages are made one at a time, so they need not be thread-safe. */
    private synchronized Response respond(String method, String path) throws IOException {
        if (!method.matches("GET|HEAD")) {
            return new Response(405, "only GET\n");
        }
        return pages.containsKey(path)
                ? pages.get(path).get()
                : new Response("/".equals(path) ? OK : 404, String.join(" ", pages.keySet()) + "\n");
    }
}
