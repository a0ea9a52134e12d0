package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import quickfix.InvalidMessage;

/** A QuickFIX/J client with the published dictionary quotes 20 instruments, and is swept while leaders are killed. */
@Tag("process")
class MakerSweepTest {
    private static final List<String> SYMBOLS =
            IntStream.range(0, 20).mapToObj(i -> "S" + i).toList();
    private static final String QUOTES = "117=q|293=10|294=10|296=1|302=1|304=20|295=20"
            + SYMBOLS.stream()
                    .map(symbol -> "|299=e|55=" + symbol + "|132=9|133=11")
                    .collect(Collectors.joining());
    private static final String FROZEN = "35=b|297=5|300=9|58=S0 bid MMP_FROZEN*";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldTradeAtMostTheLimitPlusOneOrder() throws Exception {
        try (LocalCluster cluster = LocalCluster.start(LocalClusterConfig.builder(folder)
                        .nodes(3)
                        .durability(Durability.MEMORY)
                        .heap("1g")
                        .setting("heartbeatTimeout", "2s")
                        .setting("warmUp", "0")
                        .jvmFlag("-XX:TieredStopAtLevel=1")
                        .build());
                RemoteExchange exchange = RemoteExchange.at(cluster).open()) {
            try (MarketSetup market = MarketSetup.on(exchange)) {
                SYMBOLS.forEach(market::instrument);
                market.participant("MAKER").participant("TAKER");
            }
            Path tokens = folder.resolve("tokens");
            String token = FixFixture.token(new TokenStore(tokens), "MAKER");
            Path dictionary = Files.writeString(folder.resolve("dictionary.xml"), FixDictionary.xml());
            int port = TestPorts.free();
            try (FixGateway gateway = FixGateway.launch(FixConfig.of(
                            exchange, FixFixture.OPERATOR, tokens, port, folder.resolve("fix.log"), line -> {}));
                    QuickFixClient maker =
                            new QuickFixClient(gateway, "MAKER", token, dictionary.toString(), "35006=Y")) {
                sweepThroughKills(cluster, exchange, maker);
            }
        }
    }

    private static void sweepThroughKills(LocalCluster cluster, RemoteExchange exchange, QuickFixClient maker)
            throws InterruptedException, InvalidMessage {
        maker.send("MM", "35011=set|6901=25|6903=3600000").expect("35=MR");
        maker.send("i", QUOTES).expect("35=b|297=0|35010=40");
        sweep(exchange, SYMBOLS.subList(0, 1));
        maker.expect("150=F|55=S0|32=10");

        // Whichever node leads next has the window's sum from the snapshot.
        cluster.snapshot(Polling.TIMEOUT);
        cluster.kill(List.of(0, 1, 2));
        cluster.startMissing();
        cluster.awaitReady(Polling.TIMEOUT);
        maker.send("i", QUOTES).expect("35=b|297=0|35010=40");
        sweep(exchange, SYMBOLS);
        maker.send("i", QUOTES);
        maker.expect("150=F|55=S0|32=10");
        maker.expect("150=F|55=S1|32=10");
        assertNull(field(maker.expect("35=MT|6905=0|6906=30|6908=1"), 6907));
        for (int i = 0; i < 38; i++) {
            maker.expect("150=4|14=0|58=MMP_TRIGGERED*");
        }
        maker.expect(FROZEN);

        cluster.kill(cluster.awaitLeader(Polling.TIMEOUT));
        maker.send("i", QUOTES).expect(FROZEN);
        maker.send("MZ", "35011=reset").send("i", QUOTES).expect("35=MR|35011=reset");
        maker.expect("35=b|297=0|35010=40");
    }

    /** Lifts the offers in one bundle. */
    private static void sweep(RemoteExchange exchange, List<String> symbols) {
        try (MarketSetup market = MarketSetup.on(exchange)) {
            Trader taker = market.trader("TAKER");
            List<CompletableFuture<?>> orders = new ArrayList<>();
            taker.together(() -> symbols.forEach(symbol -> orders.add(
                    taker.execute(taker.order(symbol).buy(10).limit(1100).immediateOrCancel()))));
            orders.forEach(taker::await);
        }
    }
}
