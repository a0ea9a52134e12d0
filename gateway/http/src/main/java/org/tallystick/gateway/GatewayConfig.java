package org.tallystick.gateway;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.Tls;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.door.TrustedProxies;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.socket.SocketLimits;

/**
 * How a gateway is run.
 *
 * @param exchange       the exchange, with the gateway's own key; null for a recorded day
 * @param principal      participant of that key
 * @param recorded       a node's folder to play; null for a live exchange
 * @param folder         state and stores, and files of tokens; gateways may share it
 * @param host           address to listen on
 * @param port           port to listen on; 0 for any
 * @param url            the address that users call; null where host and port say it
 * @param peers          other gateways, beside those found in the folder
 * @param cookieDomain   domain that has the hosts of all gateways; null for one host
 * @param tls            key and certificate, reloaded every second; null for plain HTTP
 * @param allowPlain     whether plain HTTP may leave the machine
 * @param proxies        those whose headers tell the address of a client
 * @param rateLimit      requests a second of one key or token
 * @param maxConnections connections, WebSockets included
 * @param timeout        how long a request waits for the exchange
 * @param demoUsers      participants, with roles, as whom anybody may log in
 * @param clock          time of signatures, cookies and limits
 * @param log            takes what an operator should know
 * @param window         trades and reports that stay in memory
 * @param socketLimits   bounds of the WebSocket
 * @param keepHistory    how long the store keeps rows, in engine time; null for ever
 * @param historyMemoryMb megabytes of memory that queries of the history may use
 * @param export a DuckDB file that gets views of the history; null for none
 * @param seal           folder of the seal whose proofs are served; null for none
 * @param cookieSecret   file with the secret of cookies; null for one that is made in the folder
 * @param backup         has the events that the nodes have purged; null for none
 * @param fundingIntervals by ticker, for perpetuals that are funded at each multiple of that time since 1970
 */
public record GatewayConfig(
        ExchangeEndpoint exchange,
        String principal,
        Path recorded,
        Path folder,
        String host,
        int port,
        URI url,
        List<URI> peers,
        String cookieDomain,
        ServerCertificate tls,
        boolean allowPlain,
        TrustedProxies proxies,
        int rateLimit,
        int maxConnections,
        Duration timeout,
        Map<String, List<String>> demoUsers,
        Clock clock,
        Consumer<String> log,
        int window,
        SocketLimits socketLimits,
        Duration keepHistory,
        int historyMemoryMb,
        Path export,
        Path seal,
        Path cookieSecret,
        Path backup,
        Map<String, Duration> fundingIntervals) {
    private static final int MIN_HISTORY_MB = 128;

    /** Refuses what would open the exchange wider than was asked for. */
    public GatewayConfig {
        require(port >= 0 && port <= 65_535, "--port " + port + ": expected 0 to 65535");
        require(
                keepHistory == null || keepHistory.toSeconds() > 0 && keepHistory.toDays() <= 36_500,
                "--keep-history: expected 1s to 36500d");
        require(
                historyMemoryMb >= MIN_HISTORY_MB,
                "--history-memory " + historyMemoryMb + ": expected " + MIN_HISTORY_MB + " or more");
        require(
                export == null || keepHistory == null,
                "--export has all events, so it does not go with --keep-history");
        require(
                seal == null || recorded == null,
                "--seal is for a live exchange; 'tally seal prove' reads a recorded day");
        fundingIntervals.forEach((ticker, interval) -> require(
                interval.toSeconds() > 0 && interval.toDays() <= 365,
                "the funding interval of " + ticker + ": expected 1s to 365d"));
        require(rateLimit > 0, "--rate-limit " + rateLimit + ": expected 1 or more");
        require(maxConnections > 0, "--max-connections " + maxConnections + ": expected 1 or more");
        require(timeout.toMillis() > 0 && timeout.toSeconds() <= 60, "--answer-timeout: expected 1ms to 60s");
        Tls.requireBeyondLoopback(
                host, Sites.isLoopback(host), tls != null || allowPlain, "--allow-plain-http", "API tokens");
        require(
                url != null || !host.matches("[0.:\\[\\]]*"),
                "listening on " + host + " needs --url, the gateway's public address");
        require(
                demoUsers.isEmpty() || Sites.isLoopback(host) && url == null,
                "demo users need no secret, so they are for loopback only");
        require(
                cookieDomain == null || url != null && ("." + url.getHost()).endsWith("." + cookieDomain),
                "--cookie-domain " + cookieDomain + " must be the end of the host in --url");
    }

    public static Builder of(ExchangeEndpoint exchange, String principal, Path folder) {
        return new Builder(exchange, principal, null, folder);
    }

    /** For what the shards of an exchange have in common; each has its own configuration besides. */
    public static Builder ofShards(Path folder) {
        return new Builder(null, null, null, folder);
    }

    /** Plays a node's folder. */
    public static Builder ofRecorded(Path node, Path folder) {
        return new Builder(null, null, node, folder);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Has the defaults. */
    public static final class Builder {
        private final ExchangeEndpoint exchange;
        private final String principal;
        private final Path recorded;
        private final Path folder;
        private String host = "127.0.0.1";
        private int port = 8080;
        private URI url;
        private List<URI> peers = List.of();
        private String cookieDomain;
        private ServerCertificate tls;
        private boolean allowPlain;
        private TrustedProxies proxies = TrustedProxies.NONE;
        private int rateLimit = 2500;
        private int maxConnections = 4096;
        private Duration timeout = Duration.ofSeconds(5);
        private Map<String, List<String>> demoUsers = Map.of();
        private Clock clock = Clock.systemUTC();
        private Consumer<String> log = System.err::println;
        private int window = MarketState.WINDOW;
        private Duration keepHistory;
        private int historyMemoryMb = SegmentStore.MEMORY_MB;
        private Path export;
        private Path seal;
        private Path cookieSecret;
        private Path backup;
        private Map<String, Duration> fundingIntervals = Map.of();

        private Builder(ExchangeEndpoint exchange, String principal, Path recorded, Path folder) {
            this.exchange = exchange;
            this.principal = principal;
            this.recorded = recorded;
            this.folder = folder;
        }

        public Builder host(String value) {
            host = value;
            return this;
        }

        public Builder port(int value) {
            port = value;
            return this;
        }

        public Builder url(URI value) {
            url = value;
            return this;
        }

        public Builder peers(List<URI> value) {
            peers = value;
            return this;
        }

        public Builder cookieDomain(String value) {
            cookieDomain = value;
            return this;
        }

        public Builder tls(ServerCertificate value) {
            tls = value;
            return this;
        }

        public Builder allowPlain(boolean value) {
            allowPlain = value;
            return this;
        }

        public Builder proxies(TrustedProxies value) {
            proxies = value;
            return this;
        }

        public Builder rateLimit(int value) {
            rateLimit = value;
            return this;
        }

        public Builder maxConnections(int value) {
            maxConnections = value;
            return this;
        }

        public Builder timeout(Duration value) {
            timeout = value;
            return this;
        }

        public Builder demoUsers(Map<String, List<String>> value) {
            demoUsers = value;
            return this;
        }

        public Builder clock(Clock value) {
            clock = value;
            return this;
        }

        public Builder log(Consumer<String> value) {
            log = value;
            return this;
        }

        public Builder window(int value) {
            window = value;
            return this;
        }

        public Builder keepHistory(Duration value) {
            keepHistory = value;
            return this;
        }

        public Builder historyMemoryMb(int value) {
            historyMemoryMb = value;
            return this;
        }

        public Builder export(Path value) {
            export = value;
            return this;
        }

        public Builder seal(Path value) {
            seal = value;
            return this;
        }

        public Builder cookieSecret(Path value) {
            cookieSecret = value;
            return this;
        }

        public Builder backup(Path value) {
            backup = value;
            return this;
        }

        public Builder fundingIntervals(Map<String, Duration> value) {
            fundingIntervals = value;
            return this;
        }

        public GatewayConfig build() {
            return new GatewayConfig(
                    exchange,
                    principal,
                    recorded,
                    folder,
                    host,
                    port,
                    url,
                    peers,
                    cookieDomain,
                    tls,
                    allowPlain,
                    proxies,
                    rateLimit,
                    maxConnections,
                    timeout,
                    demoUsers,
                    clock,
                    log,
                    window,
                    SocketLimits.DEFAULT,
                    keepHistory,
                    historyMemoryMb,
                    export,
                    seal,
                    cookieSecret,
                    backup,
                    fundingIntervals);
        }
    }
}
