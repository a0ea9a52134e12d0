package org.tallystick.gateway;

import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.CloseHelper;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.tallystick.gateway.common.Probes;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.http.Dispatcher;
import org.tallystick.metrics.Metrics;

/** Jetty, with a bound on threads, connections and silence. It answers the probes itself. */
final class WebServer implements AutoCloseable {
    private static final int MAX_THREADS = 64;
    private static final long IDLE_TIMEOUT_MS = 120_000;
    private static final long START_POLL_MS = 50;

    final Probes probes = new Probes("the gateway is starting");

    private final Server server;
    private final ServerConnector connector;
    private final GracefulHandler requests = new GracefulHandler();
    private final GatewayConfig config;
    private final SslContextFactory.Server tls;

    /** Null for plain HTTP. */
    private final ServerCertificate certificate;

    /** By the first digit of the status. */
    private final AtomicLongArray responses = new AtomicLongArray(6);

    private final AtomicLong responseNs = new AtomicLong();

    private volatile Request.Handler handler;

    WebServer(GatewayConfig config) {
        certificate = config.tls();
        this.config = config;
        QueuedThreadPool threads = new QueuedThreadPool(MAX_THREADS, 4);
        threads.setName("gateway-http");
        threads.setDaemon(true);
        server = new Server(threads);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        // Tickers and client ids may have any printable character. Routes split the path before they decode it.
        http.setUriCompliance(UriCompliance.DEFAULT.with(
                "ids",
                UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
                UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
                UriCompliance.Violation.AMBIGUOUS_PATH_SEGMENT,
                UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
        // Else a token could be taken for the last one of its connection that differs only in case.
        http.setHeaderCacheCaseSensitive(true);
        tls = certificate == null ? null : new SslContextFactory.Server();
        if (tls != null) {
            tls.setSslContext(certificate.context());
            http.addCustomizer(new SecureRequestCustomizer(false));
        }
        http.addCustomizer(config.proxies());
        connector = new ServerConnector(
                server, 1, 1, AbstractConnectionFactory.getFactories(tls, new HttpConnectionFactory(http)));
        connector.setHost(config.host());
        connector.setPort(config.port());
        connector.setIdleTimeout(IDLE_TIMEOUT_MS);
        connector.setAcceptQueueSize(1024);
        server.addConnector(connector);
        NetworkConnectionLimit limit = new NetworkConnectionLimit(config.maxConnections(), server);
        // At the bound, silent connections make room sooner.
        limit.setEndPointIdleTimeout(2 * config.timeout().toMillis());
        server.addBean(limit);
        server.setErrorHandler(Dispatcher::handleError);
        server.setRequestLog(this::count);
        try {
            connector.open();
        } catch (IOException e) {
            String why = e.getCause() instanceof BindException cause ? cause.getMessage() : "no such address";
            throw new IllegalStateException(
                    "cannot listen on " + config.host() + ":" + config.port() + ": " + why
                            + ". Choose another port with --listen or --port, or any free one with --port 0",
                    e);
        }
    }

    Server jetty() {
        return server;
    }

    URI address() {
        String host = config.host().matches("[^\\[]*:.*") ? "[" + config.host() + "]" : config.host();
        return config.url() != null
                ? config.url()
                : Sites.origin((tls == null ? "http://" : "https://") + host + ":" + connector.getLocalPort());
    }

    /** Half of the threads may wait for one store, and each shard has its own. */
    void allowFor(int shards) {
        ((QueuedThreadPool) server.getThreadPool()).setMaxThreads(MAX_THREADS / 2 * (1 + shards));
    }

    /** Gives all later requests to this handler. */
    void serve(Request.Handler next) {
        handler = next;
    }

    private void count(Request request, Response response) {
        if (!Probes.isProbe(request.getHttpURI().getPath())) {
            responses.incrementAndGet(response.getStatus() / 100);
            responseNs.addAndGet(Math.max(0, System.nanoTime() - request.getBeginNanoTime()));
        }
    }

    void addTo(Metrics metrics) {
        ServerCertificate.addTo(metrics, certificate);
        for (int digit = 1; digit < responses.length(); digit++) {
            metrics.add(
                    "requests_total", "HTTP requests, without probes.", responses.get(digit), "status", digit + "xx");
        }
        int connections = connector.getConnectedEndPoints().size();
        metrics.add("request_seconds_total", "Total duration of those requests.", responseNs.get() / 1e9)
                .add("connections", "Open connections, including WebSockets.", connections)
                .add("max_connections", "The limit on open connections.", config.maxConnections());
    }

    /** A probe names the address of a pod as its host, so it passes no check of the site. */
    private boolean answerProbe(Request request, Response response, Callback callback) {
        String path = request.getHttpURI().getPath();
        if (!Probes.isProbe(path) || !request.getMethod().matches("GET|HEAD")) {
            return false;
        }
        probes.ask(path).thenAccept(why -> {
            response.setStatus(why == null ? 200 : 503);
            response.getHeaders()
                    .put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8")
                    .put(HttpHeader.CACHE_CONTROL, "no-store");
            Content.Sink.write(response, true, (why == null ? "ok" : why) + "\n", callback);
        });
        return true;
    }

    /** A request that comes during the start waits for it, as long as it would wait for the exchange. */
    private boolean handleLater(Request request, Response response, Callback callback) {
        long deadlineNs = request.getBeginNanoTime() + config.timeout().toNanos();
        if (handler != null || System.nanoTime() - deadlineNs >= 0) {
            Request.Handler next =
                    handler != null ? handler : Dispatcher.unavailable("the gateway is starting; nothing was done");
            try {
                next.handle(request, response, callback);
            } catch (Exception e) {
                callback.failed(e);
            }
        } else {
            server.getScheduler()
                    .schedule(
                            () -> request.getContext().execute(() -> handleLater(request, response, callback)),
                            START_POLL_MS,
                            TimeUnit.MILLISECONDS);
        }
        return true;
    }

    void start() throws Exception {
        requests.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                return answerProbe(request, response, callback)
                        || (handler == null
                                ? handleLater(request, response, callback)
                                : handler.handle(request, response, callback));
            }
        });
        server.setHandler(requests);
        server.start();
        if (certificate != null) {
            probes.require(certificate::obstacle);
            watchCertificate();
        }
    }

    private void watchCertificate() {
        server.getScheduler().schedule(this::watchCertificate, 1, TimeUnit.SECONDS);
        certificate.watch(config.log());
        try {
            if (!certificate.context().equals(tls.getSslContext())) {
                tls.reload(factory -> factory.setSslContext(certificate.context()));
            }
        } catch (Exception e) {
            config.log().accept("cannot serve the new certificate: " + e);
        }
    }

    /** Refuses new requests, and waits for the answers to those under way. */
    void drain() {
        if (server.isStarted()) {
            requests.shutdown()
                    .copy()
                    .completeOnTimeout(null, config.timeout().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(server::stop, connector);
    }
}
