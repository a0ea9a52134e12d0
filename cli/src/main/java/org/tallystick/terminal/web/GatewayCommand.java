package org.tallystick.terminal.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.agrona.IoUtil;
import org.tallystick.archive.history.SegmentStore;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.base.OwnerOnly;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Shard;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.Secrets;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.door.Sites;
import org.tallystick.gateway.door.TrustedProxies;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally gateway}: runs one gateway until Ctrl-C. */
@Command(
        name = "gateway",
        subcommands = TokenCommand.class,
        description = {
            "Serves the trading page, the HTTP API and the WebSocket.",
            "Any number of gateways can run side by side, and each may be killed at any moment.",
            "By default it listens on 127.0.0.1:8080. --data holds API tokens, logins and history. Its"
                    + " default is 'gateway'",
            "in the cluster's directory, or a temporary directory for a recorded day."
        },
        footer = {
            "  tally gateway --cluster target/c3",
            "  tally gateway --shard-file shards.properties --key gateway.key --data gateway",
            "  tally gateway token new ALICE --cluster target/c3",
            "  tally gateway --recorded target/c3/node-0"
        },
        exitCodeList = {
            "1:it could not start, or could not continue",
            "3:it ran out of heap, by default 4 GB; -J-Xmx gives it more",
            "130:stopped by Ctrl-C"
        })
public final class GatewayCommand extends ServerCommand {
    private static final int PORT = 8080;

    @Option(
            names = "--recorded",
            paramLabel = "NODE_DIR",
            description = "Or play the day in a node's folder, read-only.")
    private Path recorded;

    @Mixin
    private GatewayOptions server;

    @Option(names = "--url", paramLabel = "URL", description = "The public address, if it differs.")
    private String url;

    @Option(
            names = "--peer",
            paramLabel = "URL",
            split = ",",
            description = "Another gateway that the page may fail over to. Those with the same --data find each other.")
    private List<String> peers = List.of();

    @Option(
            names = "--cookie-domain",
            paramLabel = "DOMAIN",
            description = "Makes a login valid at peers on other hosts of this domain.")
    private String cookieDomain;

    @Option(
            names = "--cookie-secret",
            paramLabel = "FILE",
            description =
                    "32 bytes or more that sign logins, equal at all gateways; default: a file that is made in --data.")
    private Path cookieSecret;

    @Option(
            names = "--trusted-proxy",
            paramLabel = "ADDRESS",
            split = ",",
            description = "IP address or CIDR range of a proxy whose Forwarded or X-Forwarded-For names the client.")
    private List<String> proxies = List.of();

    @Option(
            names = "--proxy-header",
            paramLabel = "NAME",
            description =
                    "The header that the proxies set, Forwarded or X-Forwarded-For; the other is ignored. Default: either, and none where they differ.")
    private String proxyHeader;

    @Option(
            names = "--rate-limit",
            paramLabel = "N",
            description = "Requests per second of one key or token; default: ${DEFAULT-VALUE}.")
    private int rateLimit = 2500;

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            description = "Further ones wait; default: ${DEFAULT-VALUE}.")
    private int maxConnections = 4096;

    @Option(
            names = "--answer-timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            description = "How long a request waits for the exchange; default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(
            names = "--keep-history",
            paramLabel = "TIME",
            description =
                    "Deletes older trades, orders and statements from the history, such as 30d; default: keeps all.")
    private Duration keepHistory;

    @Option(
            names = "--export",
            paramLabel = "FILE",
            description =
                    "Keeps a DuckDB file with the tables and views of 'log export', as views of the history. It can"
                            + " be queried at any time. An export's file of that name is converted.")
    private Path export;

    @Option(
            names = "--funding-every",
            paramLabel = "SYMBOL=TIME",
            split = ",",
            description =
                    "The page counts down to this funding, such as BTC-PERP=8h. Only for a perpetual that the exchange does not fund by itself.")
    private Map<String, Duration> fundingIntervals = new TreeMap<>();

    @Option(
            names = "--history-memory",
            paramLabel = "MB",
            description = "Memory for queries of the history, beside the heap; default: ${DEFAULT-VALUE}.")
    private int historyMemoryMb = SegmentStore.MEMORY_MB;

    @Option(
            names = "--seal",
            paramLabel = "DIR",
            description = "Serve the checkpoints and proofs of this seal; default: 'seal' in the cluster's folder."
                    + " With shards, DIR has a folder shard-N for each.")
    private Path seal;

    @Mixin
    private SealerOptions sealers;

    @Mixin
    private PurgedEventsOption backup;

    @Option(
            names = "--restored-at",
            paramLabel = "TIME",
            converter = EngineTimeConverter.class,
            description = "When the exchange was last restored from a backup, such as 2026-03-01T09:30:00Z."
                    + " Only a restore by an earlier release needs it: later ones are in the log.")
    private long restoredAtNs;

    @Option(
            names = "--wait",
            description = "Wait for a cluster that is not up yet, in place of exit code 1. A shard file implies it.")
    private boolean waits;

    @Mixin
    private MetricsPages pages;

    private ServerCertificate tls;
    private Path data;

    @Override
    public Integer call() throws Exception {
        data = server.data();
        // Wrong options are told before anything is reached.
        checkOptions(server.certificate());
        if (cookieSecret != null) {
            Secrets.readCookieSecret(cookieSecret);
        }
        check(
                seal == null || recorded == null,
                "--seal is for a live exchange; 'tally seal prove' reads a recorded day");
        check(
                !backup.isGiven() || recorded == null,
                "--backup is for a live exchange; --recorded plays a backup by itself");
        Instant restoredAt = Instant.EPOCH.plusNanos(restoredAtNs);
        // Clients that had learned a future time would miss the next restore.
        check(
                restoredAtNs >= 0 && restoredAt.isBefore(Instant.now()),
                "--restored-at " + restoredAt + ": expected a time between 1970 and now");
        pages.needs(recorded == null ? server.folder(connection) : data)
                .shows(tls)
                .warning(sealers::warning);
        Callable<Integer> live = () -> pages.retryingWrites(
                stop::isDone, this::log, connection.isSharded() ? this::serveShards : this::serveLive);
        try {
            return run(pages, "Metrics       ", timeout.plusSeconds(10), recorded == null ? live : this::serveRecorded);
        } finally {
            sealers.close();
        }
    }

    @Override
    public void checkOptions(ServerCertificate certificate) {
        tls = certificate;
        sealers.checkOptions(seal == null && recorded == null);
        webServerConfig();
    }

    private GatewayConfig webServerConfig() {
        return configure(GatewayConfig.ofRecorded(recorded, server.data()));
    }

    private int serveLive() throws IOException, InterruptedException {
        RemoteExchange.Builder way = waits ? connection.patientBuilder() : connection.builder();
        boolean isPatient = waits || connection.shardFile() != null;
        check(data != null || connection.folder() != null, "--members needs --data, a folder for tokens and history");
        try (Gateway gateway = listen()) {
            ClusterWait wait = new ClusterWait(stop::isDone, gateway::notReady, this::log);
            try (RemoteExchange exchange = isPatient ? wait.untilRouted(way::open) : way.open()) {
                exchange.takeovers().keepIn(server.folder(connection), this::log);
                if (isPatient) {
                    wait.awaitLeader(exchange);
                }
                return serveLive(gateway, exchange);
            }
        }
    }

    private int serveShards() throws IOException, InterruptedException {
        check(
                data != null || connection.folder() != null,
                "--shard-file needs --data, a folder for the history of each shard");
        Path folder = server.folder(connection);
        try (Gateway gateway = listen();
                RemoteShards shards = new ClusterWait(stop::isDone, gateway::notReady, this::log)
                        .untilRouted(connection::openShards)) {
            sealers.checkShards(number -> number < shards.all().size());
            shards.all().forEach(shard -> backup.verify(shard.exchange(), this::log));
            OwnerOnly.claimDirectory(folder);
            return serve(
                    gateway,
                    () -> gateway.start(
                            configure(GatewayConfig.ofShards(folder)),
                            shards.all(),
                            shard -> join(shard, shards.file(), folder)),
                    "with a key file, or with a token from: tally gateway token new PARTICIPANT "
                            + (connection.folder() == null
                                    ? "--shard-file FILE --key FILE"
                                    : "--cluster " + connection.folder()));
        }
    }

    /** One shard at a time, because the options remember what the last one has said. */
    private synchronized GatewayConfig.Builder join(Shard shard, ShardFile file, Path folder) {
        if (connection.ensureGenesis(shard.exchange())) {
            log(shard + " was empty, and has its genesis now");
        }
        Path cluster = file.entry(shard.number()).cluster();
        Path ownSeal = seal != null
                ? seal.resolve("shard-" + shard.number())
                : cluster == null ? null : cluster.resolve(SealFolder.NAME);
        return withOptions(GatewayConfig.of(shard.exchange(), connection.participant(shard.exchange()), folder)
                .seal(orCopy(shard.exchange(), ownSeal))
                .backup(backup.folder(cluster, shard.number())));
    }

    private Gateway listen() {
        Gateway gateway = Gateway.listen(webServerConfig());
        gateway.restoredAt(Instant.EPOCH.plusNanos(restoredAtNs));
        pages.metrics(gateway::metrics);
        pages.readiness(gateway::obstacle);
        pages.liveness(gateway::stall);
        return gateway;
    }

    private int serveLive(Gateway gateway, RemoteExchange exchange) throws IOException, InterruptedException {
        sealers.checkShards(number -> number == Math.max(0, exchange.shard()));
        backup.verify(exchange, this::log);
        OwnerOnly.claimDirectory(server.folder(connection));
        if (connection.ensureGenesis(exchange)) {
            say("The exchange was empty, and has its genesis now. 'tally instrument add' gives it something to trade.");
        }
        String principal = connection.participant(exchange);
        return serve(
                gateway,
                GatewayConfig.of(exchange, principal, server.folder(connection))
                        .seal(orCopy(exchange, sealFolder()))
                        .backup(backup.folder(connection.folder(), exchange.shard())),
                "with a key file, or with a token from: tally gateway token new PARTICIPANT"
                        + (data != null ? " --data " + data : " --cluster " + connection.folder()));
    }

    private Path orCopy(ExchangeEndpoint exchange, Path local) {
        Path copy = sealers.mirror(exchange, server.folder(connection), this::log);
        return copy == null ? local : copy;
    }

    private Path sealFolder() {
        if (seal != null && !SealFolder.exists(seal)) {
            warn(seal + " has no checkpoint yet; proofs are served once 'tally seal run' has signed one");
        }
        return seal != null || connection.folder() == null
                ? seal
                : connection.folder().resolve(SealFolder.NAME);
    }

    private int serveRecorded() throws IOException, InterruptedException {
        check(!connection.isGiven(), "--recorded needs no cluster and no key");
        Path folder = data != null ? OwnerOnly.claimDirectory(data) : Files.createTempDirectory("tally-gateway-");
        try {
            return serve(
                    listen(),
                    GatewayConfig.ofRecorded(recorded, folder),
                    "to see a participant's orders: tally gateway token new PARTICIPANT --data " + folder);
        } finally {
            if (data == null) {
                IoUtil.delete(folder.toFile(), true);
            }
        }
    }

    private int serve(Gateway gateway, GatewayConfig.Builder config, String logIn) throws InterruptedException {
        return serve(gateway, () -> gateway.start(configure(config)), logIn);
    }

    private int serve(Gateway gateway, Runnable start, String logIn) throws InterruptedException {
        try (gateway) {
            start.run();
            say(
                    "Trading page  %s/%nHTTP API      %1$s/api/v1/openapi.json%nLog in        %s%nCtrl-C stops the gateway.",
                    gateway.address(), logIn);
            awaitEnd(gateway.ended(), () -> {});
            pages.notReady("it is stopping");
        }
        say("The gateway has stopped.%s", recorded == null ? " Orders stay in the market." : "");
        return ExitCodes.DONE;
    }

    private GatewayConfig configure(GatewayConfig.Builder config) {
        return checked("", withOptions(config)::build);
    }

    private GatewayConfig.Builder withOptions(GatewayConfig.Builder config) {
        return config.host(server.host())
                .port(server.port(PORT))
                .url(url == null ? null : checked("--url: ", () -> Sites.origin(url)))
                .peers(checked(
                        "--peer: ", () -> peers.stream().map(Sites::origin).toList()))
                .cookieDomain(cookieDomain)
                .cookieSecret(cookieSecret)
                .tls(tls)
                .allowPlain(server.allowsPlain())
                .proxies(checked("", () -> TrustedProxies.of(proxies, proxyHeader)))
                .rateLimit(rateLimit)
                .maxConnections(maxConnections)
                .timeout(timeout)
                .keepHistory(keepHistory)
                .export(export)
                .fundingIntervals(fundingIntervals)
                .historyMemoryMb(historyMemoryMb)
                .log(this::log);
    }
}
