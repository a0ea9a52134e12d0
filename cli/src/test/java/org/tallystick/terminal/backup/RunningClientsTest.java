package org.tallystick.terminal.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.RestartException;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;

/** Programs that keep running while their exchange is lost and restored. */
@Timeout(300)
@Tag("process")
final class RunningClientsTest {
    @TempDir
    private Path dir;

    @Test
    void shouldTellATraderAndAPublicFeedOfTheRestore() {
        run("cluster start --dir @/c --nodes 1");
        try (LocalCluster cluster = LocalCluster.open(dir.resolve("c"));
                RemoteExchange exchange = RemoteExchange.at(cluster)
                        .timeout(Duration.ofMinutes(4))
                        .open();
                MarketSetup market = MarketSetup.on(exchange);
                MarketFeed feed = new MarketFeed().connect(exchange.publicFeedConfig())) {
            Trader alice = market.instrument("ABC").participant("BOB").trader("ALICE");
            TraderConfig desk = TraderConfig.of("ALICE", "desk");
            RestartPoint inBackup = bid(exchange, desk);
            run("order sell 1 ABC at 11 --as BOB --cluster @/c");
            run("backup create --cluster @/c --to @/b");
            RestartPoint lost = bid(exchange, desk);
            for (int i = 0; i < 5; i++) {
                run("order buy 1 ABC at 10 --as ALICE --cluster @/c");
            }
            Polling.await(() -> feed.seq() > 5, feed::poll);
            run("cluster stop --dir @/c");
            IoUtil.delete(dir.resolve("c/node-0").toFile(), false);
            run("backup restore --from @/b --cluster @/c");
            run("cluster start --dir @/c");
            run("cluster open --dir @/c --keep-orders --timeout 60");

            try (MarketFeed fresh = new MarketFeed().connect(exchange.publicFeedConfig())) {
                Polling.await(() -> fresh.generation() > 0, fresh::poll);
                String named = "generation " + fresh.generation();
                String ofFeed = assertThrows(
                                ContradictingNodesException.class, () -> Polling.await(() -> false, feed::poll))
                        .getMessage();
                assertTrue(ofFeed.contains(named), ofFeed);
                Polling.await(() -> !alice.isReady(), alice::poll);
                String ofTrader = assertThrows(TradingException.class, () -> alice.await(alice.refresh()))
                        .getMessage();
                assertTrue(ofTrader.contains(named), ofTrader);
            }
            assertEquals(
                    RestartException.Reason.LOST_IN_RESTORE,
                    assertThrows(RestartException.class, () -> Trader.connect(exchange, desk.restartFrom(lost)))
                            .reason());
            List<Long> fills = new ArrayList<>();
            TraderListener listener = new TraderListener() {
                @Override
                public void onFill(Dialog order, long price, long quantity) {
                    fills.add(price);
                }
            };
            Trader.connect(exchange, desk.restartFrom(inBackup), listener).close();
            assertEquals(List.of(11_00L), fills);
            // Lists now push the lost point's last report out of the ring, and no history has a list.
            try (Trader later = Trader.connect(exchange, desk)) {
                for (int i = 0; i < 400; i++) {
                    later.refresh().join();
                }
            }
            assertEquals(
                    RestartException.Reason.LOST_IN_RESTORE,
                    assertThrows(RestartException.class, () -> Trader.connect(exchange, desk.restartFrom(lost)))
                            .reason());
            run("log verify --dir @/c/node-0 --dir @/b");
        }
    }

    private static RestartPoint bid(RemoteExchange exchange, TraderConfig config) {
        try (Trader trader = Trader.connect(exchange, config)) {
            trader.place(trader.order("ABC").buy(1).limit(11_00)).join();
            return trader.restartPoint();
        }
    }

    private void run(String line) {
        StringWriter said = new StringWriter();
        List<String> words =
                new ArrayList<>(List.of(line.replace("@", dir.toString()).split(" ")));
        PrintWriter both = new PrintWriter(said, true);
        assertEquals(
                0,
                Tally.COMMANDS.take(words).setOut(both).setErr(both).execute(words.toArray(String[]::new)),
                said::toString);
    }
}
