package org.tallystick.node.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.tallystick.base.Daemons;

/** Serves a few pages of text over HTTP, on its own thread. */
public final class PageServer implements AutoCloseable {
    /** The page on which every part of a venue with several hosts shows its {@link #HOST_NOTE}. */
    public static final String HOST_PAGE = "/host";

    /** In the working directory of such a part: what its host has applied of the venue file. */
    public static final String HOST_NOTE = "host.properties";

    static final int OK = 200;

    /** The limit on queued requests; more are dropped. */
    private static final int MAX_WAITING = 64;

    private final HttpServer server;
    private final ThreadPoolExecutor executor;
    private final List<String> paths = new ArrayList<>();

    /** Binds the address. Requests are served only after the start. */
    public PageServer(InetSocketAddress address, String threadName) throws IOException {
        // Timeouts of a request and a response, in seconds. A stalled client would otherwise hold the one thread
        // forever.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "5");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "10");
        server = HttpServer.create(address, 8);
        executor = new ThreadPoolExecutor(
                1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), Daemons.named(threadName));
        server.setExecutor(executor);
    }

    /** Serves {@code /metrics} in Prometheus' text format. */
    public PageServer metrics(Supplier<String> text) {
        return page("/metrics", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", PrometheusText.CONTENT_TYPE);
            answer(exchange, OK, text.get());
        });
    }

    /** Serves a path with 200 while the supplier returns null, and otherwise with 503 and that reason. */
    public PageServer probe(String path, Supplier<String> obstacle) {
        return page(path, exchange -> {
            String why = obstacle.get();
            answer(exchange, why == null ? OK : 503, (why == null ? "ok" : why) + "\n");
        });
    }

    /** Serves a path with 200 and a text. */
    public PageServer text(String path, Supplier<String> text) {
        return page(path, exchange -> answer(exchange, OK, text.get()));
    }

    PageServer page(String path, HttpHandler handler) {
        paths.add(path);
        server.createContext(path, only(path, handler));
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
            page(HOST_PAGE, exchange -> answer(exchange, OK, Files.readString(Path.of(HOST_NOTE))));
        }
        server.createContext("/", only("/", exchange -> answer(exchange, OK, String.join(" ", paths) + "\n")));
        try {
            executor.submit(server::start).get();
            return this;
        } catch (InterruptedException | ExecutionException e) {
            close();
            throw new IllegalStateException("the metrics page does not start", e);
        }
    }

    static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : bytes.length);
        if (!isHead) {
            exchange.getResponseBody().write(bytes);
        }
    }

    /** The JDK's server gives a handler all that begins with its path, and lets a client wait when one throws. */
    private HttpHandler only(String path, HttpHandler handler) {
        return exchange -> {
            try (exchange) {
                if (!exchange.getRequestURI().getPath().equals(path)) {
                    answer(exchange, 404, known() + "\n");
                } else if (!exchange.getRequestMethod().matches("GET|HEAD")) {
                    answer(exchange, 405, "only GET\n");
                } else {
                    handler.handle(exchange);
                }
            }
        };
    }

    private String known() {
        int last = paths.size() - 1;
        return (last == 0 ? "there is " : "there are " + String.join(", ", paths.subList(0, last)) + " and ")
                + paths.get(last);
    }
}
