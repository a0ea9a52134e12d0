package org.tallystick.terminal.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.binary.BinaryConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.session.SessionSchedule;
import org.tallystick.node.Durability;
import org.tallystick.terminal.console.ExitCodes;

/** {@code tally demo --web}: an exchange, a gateway and a crowd of traders in this process, in a temporary folder. */
public final class WebDemo implements Callable<Integer> {
    private static final int USUAL_PORT = 8080;
    private static final int FIX_OFFSET = 11;
    private static final int BINARY_OFFSET = 12;
    private static final long STEP_MS = 100;

    /** Then the demo starts afresh, which bounds its disk. The crowd alone needs some ten hours for them. */
    private static final long MAX_EVENTS = 2_000_000;

    // Only the session of the printed settings has a schedule, so other clients need none.
    private static final String FIX_SESSION = "ALICE.daily";
    private static final String FIX_SCHEDULE = "00:00";

    private static final List<String> TRADER = List.of("trade");

    private final long seed;
    private final Consumer<List<String>> out;
    private final Consumer<String> log;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final long maxEvents;
    private final int binaryPort;
    private int port;
    private int fixPort;

    /** The ports of the gateways; 0 is any free one. */
    record Ports(int http, int fix, int binary) {
        /** The ten ports after that of HTTP stay free for other demos. */
        static Ports after(int http) {
            return http == 0 || http + BINARY_OFFSET > Character.MAX_VALUE
                    ? new Ports(http, 0, 0)
                    : new Ports(http, http + FIX_OFFSET, http + BINARY_OFFSET);
        }
    }

    /** Without a port, it takes the usual ones. Any free port replaces a taken one, except for the given port. */
    public WebDemo(Integer port, long seed, Consumer<List<String>> out, Consumer<String> log) {
        this(
                port == null ? new Ports(freePort(USUAL_PORT), FixConfig.PORT, BinaryConfig.PORT) : Ports.after(port),
                seed,
                MAX_EVENTS,
                out,
                log);
    }

    WebDemo(Ports ports, long seed, long maxEvents, Consumer<List<String>> out, Consumer<String> log) {
        port = ports.http;
        fixPort = freePort(ports.fix);
        binaryPort = ports.binary;
        this.seed = seed;
        this.maxEvents = maxEvents;
        this.out = out;
        this.log = log;
    }

    private static int freePort(int usual) {
        try (ServerSocket socket = new ServerSocket(usual, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            return 0;
        }
    }

    private void tell(String news) {
        if (stopped.getCount() > 0) {
            log.accept(news);
        }
    }

    public void stop() {
        stopped.countDown();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("tally-demo-");
        try {
            DemoBinary binary = new DemoBinary(folder, binaryPort, this::tell);
            String token = new TokenStore(folder).create("ALICE", TRADER, "demo");
            while (stopped.getCount() > 0) {
                run(folder, token, binary);
            }
        } catch (RuntimeException e) {
            // At Ctrl-C the embedded exchange stops by itself, under the feet of its clients.
            if (!stopped.await(STEP_MS, TimeUnit.MILLISECONDS)) {
                throw e;
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        out.accept(List.of("The demo has ended, and its data is deleted."));
        return ExitCodes.DONE;
    }

    private static List<String> withFix(List<String> lines, FixGateway fix, String token, Path folder)
            throws IOException {
        List<String> settings = FixSettingsCommand.settings(
                FixSettingsCommand.hosts(List.of(fix.address().getAddress().getHostAddress() + ":"
                        + fix.address().getPort())),
                FIX_SESSION,
                SessionSchedule.parse(FIX_SCHEDULE),
                token,
                folder);
        Path file = Files.write(folder.resolve("quickfix.cfg"), settings);
        List<String> all = new ArrayList<>(lines);
        all.addAll(
                List.of("", "To trade as ALICE over FIX 4.4, give QuickFIX these settings. They are in " + file, ""));
        all.addAll(settings);
        all.addAll(List.of("", "Ctrl-C ends the demo."));
        return all;
    }

    private void run(Path folder, String token, DemoBinary binary) throws IOException, InterruptedException {
        Map<String, List<String>> users =
                new TreeMap<>(Map.of("ALICE", TRADER, "BOB", TRADER, DemoCrowd.OPERATOR, TokenStore.ROLES));
        try (EmbeddedExchange exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY))) {
            ExchangeEndpoint admin = exchange.withKey(exchange.developmentKey());
            try (DemoCrowd crowd = new DemoCrowd(admin, seed);
                    DemoSeal seal = new DemoSeal(admin, folder.resolve(SealFolder.NAME), this::tell);
                    Gateway gateway = Gateway.launch(GatewayConfig.of(admin, DemoCrowd.OPERATOR, folder)
                            .port(port)
                            .demoUsers(users)
                            .seal(seal.folder())
                            .log(this::tell)
                            .build());
                    FixGateway fix =
                            FixGateway.launch(FixConfig.of(admin, DemoCrowd.OPERATOR, folder, fixPort, null, this::tell)
                                    .withSchedules(FIX_SESSION + "=" + FIX_SCHEDULE))) {
                port = gateway.address().getPort();
                fixPort = fix.address().getPort();
                crowd.register(binary.key);
                List<String> welcome = new ArrayList<>(List.of(
                        "Trading page  " + gateway.address() + "/",
                        "",
                        "Open it, and log in with one click as ALICE, BOB or OPERATOR. Or trade as ALICE from a shell:",
                        "",
                        "  curl " + gateway.address()
                                + "/api/v1/assets/ABC/orders/makeOrder -d '{\"side\":\"buy\",\"type\":\"market\",\"qty\":10,\"api_key\":\""
                                + token + "\"}'",
                        "",
                        "Token         " + token + "  of ALICE; for others: tally gateway token new BOB --data "
                                + folder,
                        "For Python    export TALLY_URL=" + gateway.address() + " TALLY_TOKEN=" + token,
                        "Cluster       " + exchange.folder()
                                + "  for 'tally log', as --dir; it runs inside this process",
                        "",
                        "ALICE and BOB have limits. A market order for 8,000 ABC reaches the price band, and starts a volatility auction.",
                        "AUCT has an auction every minute, and XYZ closes and opens every hour.",
                        "ETH-USD and the perpetual ETH-PERP move money. Each user has 10,000 USD and 5 ETH, and OPERATOR can deposit more.",
                        "The record is sealed every second. 'Why' beside a fill offers its proof.",
                        ""));
                welcome.addAll(binary.start(admin));
                out.accept(withFix(welcome, fix, token, folder));
                CompletableFuture<Void> ended = gateway.ended();
                while (!stopped.await(STEP_MS, TimeUnit.MILLISECONDS)) {
                    // Throws what has stopped the gateway.
                    ended.getNow(null);
                    fix.ended().getNow(null);
                    binary.check();
                    crowd.step();
                    if (crowd.events() >= maxEvents) {
                        out.accept(List.of(
                                "", "The demo has reached its limit of " + maxEvents + " events, and starts over."));
                        return;
                    }
                }
            } finally {
                binary.stop();
            }
        }
    }
}
