package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.terminal.shell.Typed;
import org.tallystick.terminal.web.StockFixClient;
import org.tallystick.testing.Polling;
import org.tallystick.venue.OtherHosts;
import quickfix.ConfigError;
import quickfix.field.Side;

/**
 * A TLS, a FIX and an HTTP customer that trade with each other, and know the gateways of all hosts. Each waits for an order's
 * acknowledgement before it sends the next, and an order's quantity is its number.
 */
final class Customers {
    private static final long PAUSE_NS = 50_000_000;

    final List<Flow> flows;

    private final List<String> hosts;
    private final String token;
    private final HttpClient http;
    private final Trader trader;
    private final StockFixClient fix;
    private int httpHost;
    private volatile boolean isStopped;

    private record Wait(Instant start, long millis) {
        static final Wait NONE = new Wait(Instant.EPOCH, 0);
    }

    /** The orders of one participant. */
    final class Flow {
        final String participant;
        final AtomicInteger acknowledged = new AtomicInteger();

        private final AtomicReference<Wait> longest = new AtomicReference<>(Wait.NONE);
        private final CompletableFuture<Void> sending;

        private Flow(String participant, IntConsumer order) {
            this.participant = participant;
            sending = OtherHosts.ask(() -> {
                while (!isStopped) {
                    Instant start = Instant.now();
                    order.accept(acknowledged.get() + 1);
                    longest.accumulateAndGet(
                            new Wait(
                                    start,
                                    Duration.between(start, Instant.now()).toMillis()),
                            BinaryOperator.maxBy(Comparator.comparingLong(Wait::millis)));
                    acknowledged.incrementAndGet();
                    LockSupport.parkNanos(PAUSE_NS);
                }
                return null;
            });
        }

        private String awaitOrders() {
            int wanted = acknowledged.get() + 10;
            Polling.await(participant + "'s orders", () -> sending.isDone() || acknowledged.get() > wanted);
            sending.getNow(null);
            Wait wait = longest.getAndSet(Wait.NONE);
            return participant + " " + wait.millis + " ms from " + wait.start.truncatedTo(ChronoUnit.MILLIS);
        }
    }

    /** Adds the customers on the first host. */
    Customers(Machines machines, List<String> hosts) throws IOException, GeneralSecurityException, ConfigError {
        this.hosts = hosts;
        Path home = machines.home(hosts.get(0));
        token = machines.quietly(hosts.get(0), "tally venue customer HTTP")
                .done()
                .strip();
        String fixToken = machines.quietly(hosts.get(0), "tally venue customer FIX")
                .done()
                .strip();
        ClientKey key = ClientKey.generate("TLS");
        key.write(home.resolve("tls.key"));
        machines.quietly(hosts.get(0), "tally venue customer TLS && tally keys register tls.key --participant TLS")
                .done();

        Path pem = home.resolve("venue/self-signed.pem");
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(pem)) {
            trusted.setCertificateEntry(
                    "venue", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(2))
                .build();
        trader = Trader.connect(
                GatewayEndpoint.at(hosts.stream().collect(Collectors.joining(":9880,", "tls://", ":9880")))
                        .trust(pem)
                        .withKey(key)
                        .idle(SleepingMillisIdleStrategy::new),
                TraderConfig.of("TLS", "desk").timeout(Polling.TIMEOUT));
        Path store = home.resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(store)) {
            trusted.store(out, "trusted".toCharArray());
        }
        fix = StockFixClient.overTls("FIX", fixToken, hosts, store, "trusted");
        flows = List.of(
                new Flow("TLS", this::overTls), new Flow("FIX", this::overFix), new Flow("HTTP", this::overHttp));
    }

    private void overTls(int number) {
        Polling.await(trader::isReady, () -> trader.idle(trader.poll()));
        trader.place(trader.order("ABC").buy(number).limit(10_05)).join();
    }

    private void overFix(int number) {
        fix.order("order-" + number, number % 2 == 0 ? Side.BUY : Side.SELL, number, "10.05");
        Polling.await(fix::toString, () -> fix.accepted.get() == number, () -> LockSupport.parkNanos(1_000_000));
    }

    /** A request without a clear outcome is repeated at the next gateway. */
    private void overHttp(int number) {
        String order =
                "{\"side\":\"sell\",\"type\":\"limit\",\"qty\":%d,\"limit\":10.05,\"clientOrderID\":\"order-%1$d\"}";
        Polling.await(() -> {
            Typed answer = ask(hosts.get(httpHost), "/assets/ABC/orders/makeOrder", order.formatted(number));
            if (answer.exitCode() < 500) {
                assertEquals(200, answer.exitCode(), answer::toString);
                return true;
            }
            httpHost = (httpHost + 1) % hosts.size();
            return false;
        });
    }

    /** Asks as the HTTP customer; a POST if there is a body. The exit code is the status, or 599 without a response. */
    Typed ask(String host, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("https://" + host + ":8080/api/v1" + path))
                .header("Authorization", "Bearer " + token)
                .timeout(Duration.ofSeconds(5));
        return http.sendAsync(
                        (body == null ? request : request.POST(HttpRequest.BodyPublishers.ofString(body))).build(),
                        HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure == null
                        ? new Typed(response.statusCode(), response.body(), "")
                        : new Typed(599, "", failure.toString()))
                .join();
    }

    /** The event number of one of the HTTP customer's latest fills. */
    long recentFill(String host) {
        JsonNode fills = Polling.until(
                        () -> ask(host, "/fills?limit=1", null),
                        answer -> answer.out().contains("\"side\""))
                .json();
        return fills.findPath("fills").get(0).path("seq").asLong();
    }

    /** Waits until all trade, and returns their longest waits since the last call. */
    String longestWaits() {
        return flows.stream().map(Flow::awaitOrders).collect(Collectors.joining(", "));
    }

    void stop() {
        isStopped = true;
        flows.forEach(flow -> flow.sending.join());
        trader.close();
        fix.close();
    }
}
