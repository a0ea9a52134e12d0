package org.tallystick.terminal.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Shard;
import org.tallystick.codecs.internal.ClientTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.binary.BinaryGateway;
import org.tallystick.gateway.common.Probes;
import org.tallystick.gateway.common.ServerCertificate;
import org.tallystick.gateway.common.Tls;
import org.tallystick.node.status.LeaderProbe;
import org.tallystick.terminal.console.ClusterWait;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.MetricsPages;
import org.tallystick.terminal.console.SlowCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tally binary}: runs one binary gateway until Ctrl-C. */
@Command(
        name = "binary",
        description = {
            "Serves binary order entry, the public feed and own views over TLS 1.3. See docs/operating/binary.md.",
            "It has no key and no state. Any gateway takes over any session, so each may be killed at any moment.",
            "By default it listens on 127.0.0.1:9880. There it needs no --tls-keystore: it creates a development",
            "certificate in --data, by default 'gateway' in the cluster's directory. A replaced key store is reloaded."
        },
        footer = {
            "  tally binary --cluster target/c3",
            "  tally binary --members a:9000,b:9000,c:9000 --listen 0.0.0.0:9880 --tls-keystore venue.p12"
        },
        exitCodeList = {
            "1:it could not start, or could not continue",
            "3:it ran out of heap, by default 1 GB; -J-Xmx gives it more",
            "130:stopped by Ctrl-C"
        })
public final class BinaryCommand extends ServerCommand {
    /** The counters of its media driver suffice for so many. */
    private static final int MOST_CLIENTS = 2000;

    @Mixin
    private GatewayOptions server;

    @Option(
            names = "--max-clients",
            paramLabel = "N",
            description = "Connections of each service: orders, public feed, own view. Default: ${DEFAULT-VALUE}.")
    private int maxClients = BinaryConfig.MAX_CLIENTS;

    @Mixin
    private MetricsPages pages;

    private InetSocketAddress address;

    @Override
    public Integer call() throws Exception {
        ServerCertificate given = server.certificate();
        checkOptions(given);
        pages.uses(given == null && !server.allowsPlain() ? server.folder(connection) : null);
        return run(
                pages,
                "Metrics      ",
                STOP_TIMEOUT,
                () -> pages.retryingWrites(stop::isDone, this::log, () -> connect(given)));
    }

    @Override
    public void checkOptions(ServerCertificate certificate) {
        check(
                maxClients >= 1 && maxClients <= MOST_CLIENTS,
                "--max-clients " + maxClients + ": expected 1 to " + MOST_CLIENTS);
        check(
                !connection.words().contains("--key") && !connection.words().contains("--as"),
                "A binary gateway has no key or participant, because each client proves its own: leave out --key and --as");
        address = new InetSocketAddress(server.host(), server.port(BinaryConfig.PORT));
        check(!address.isUnresolved(), "--listen: the host " + server.host() + " is not known");
        checked("", () -> {
            Tls.requireBeyondLoopback(
                    server.host(),
                    address.getAddress().isLoopbackAddress(),
                    certificate != null || server.allowsPlain(),
                    "--allow-plain",
                    "orders");
            return address;
        });
    }

    private int connect(ServerCertificate given) throws IOException, InterruptedException {
        ClusterWait wait = new ClusterWait(stop::isDone, pages::notReady, this::log);
        if (connection.isSharded()) {
            try (RemoteShards shards =
                    connection.openShards(way -> way.key(null).driven())) {
                serve(shards.all().stream().map(Shard::exchange).toList(), orDevelopment(given));
            }
        } else {
            // Somebody who names a stopped cluster of this machine has forgotten to start it. A supervisor has not.
            RemoteExchange.Builder way = pages.isGiven() ? connection.patientBuilder() : connection.builder();
            ServerCertificate certificate = orDevelopment(given);
            try (RemoteExchange exchange = wait.untilRouted(way.key(null).driven()::open)) {
                AccessRefusedException refusal = wait.awaitLeader(exchange, ClientTerms.LEADER_PROBE);
                if (refusal != null && refusal.reason() == RejectReason.WRONG_SHARD) {
                    throw refusal;
                }
                serve(List.of(exchange), certificate);
            }
        }
        say("The gateway has stopped. Its sessions can continue at any other.");
        return ExitCodes.DONE;
    }

    private ServerCertificate orDevelopment(ServerCertificate given) throws IOException {
        if (given != null || server.allowsPlain()) {
            return given;
        }
        Path folder = server.folder(connection);
        check(
                folder != null,
                "Which certificate? Give --tls-keystore, or --data for a development certificate, or --allow-plain");
        ServerCertificate certificate = ServerCertificate.development(folder);
        say(
                "Certificate  %s  for development; clients must trust it, as with --tls-ca",
                folder.resolve(ServerCertificate.DEVELOPMENT_PEM));
        return certificate;
    }

    private void serve(List<ExchangeEndpoint> exchanges, ServerCertificate certificate) throws InterruptedException {
        Path folder = server.folder(connection);
        if (folder != null) {
            exchanges.forEach(exchange -> exchange.takeovers().keepIn(folder, this::log));
        }
        try (BinaryGateway gateway = BinaryGateway.launch(
                new BinaryConfig(exchanges, address, certificate, maxClients, BinaryConfig.TIMEOUT, this::log))) {
            pages.metrics(gateway::metrics);
            SlowCheck<Boolean> lacksLeaders = leaderCheck(exchanges, gateway);
            pages.shows(certificate).readiness(() -> lacksLeaders.get() ? Probes.NO_LEADER : gateway.obstacle());
            pages.liveness(gateway::stall);
            say("Binary       %s", gateway.url());
            say("Ctrl-C stops the gateway.");
            awaitEnd(gateway.ended(), () -> {
                // It must see a takeover even if nobody logs on, or asks whether it is ready.
                lacksLeaders.get();
                watch(certificate);
            });
            pages.notReady("it is stopping");
        }
    }

    /** Whether all shards lack a leader. */
    private static SlowCheck<Boolean> leaderCheck(List<ExchangeEndpoint> exchanges, BinaryGateway gateway) {
        List<LeaderProbe> probes = IntStream.range(0, exchanges.size())
                .mapToObj(i ->
                        new LeaderProbe(((RemoteExchange) exchanges.get(i)).members(), site -> gateway.onSite(i, site)))
                .toList();
        SlowCheck<Boolean> check = new SlowCheck<>(
                false,
                () -> probes.stream().filter(LeaderProbe::isLeaderMissing).count() == probes.size());
        // A probe trusts silence only after it has reached a member.
        check.get();
        return check;
    }
}
