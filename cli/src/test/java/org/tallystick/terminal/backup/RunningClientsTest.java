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
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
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
            Trader alice = market.instrument("ABC").participant("ALICE").trader("ALICE");
            run("backup create --cluster @/c --to @/b");
            for (int i = 0; i < 5; i++) {
                run("order buy 1 ABC at 10 --as ALICE --cluster @/c");
            }
            Polling.await(() -> feed.seq() > 5, feed::poll);
            run("cluster stop --dir @/c");
            IoUtil.delete(dir.resolve("c/node-0").toFile(), false);
            run("backup restore --from @/b --cluster @/c");
            run("cluster start --dir @/c");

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
            run("log verify --dir @/c/node-0 --dir @/b");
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
