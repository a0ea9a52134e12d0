package org.tallystick.terminal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.terminal.console.ExitCodes.DONE;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.testing.Polling;

/** BOB buys one coin after the other from ALICE, for a dollar each, and counts the fills that were acknowledged. */
final class SteadyTrading {
    private static final long SUPPLY = 1_000_000;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final FolderOfNodes nodes;
    private final AtomicLong fills = new AtomicLong();
    private volatile boolean isStopping;

    /** Something that happens to the cluster. */
    @FunctionalInterface
    interface Change {
        void run() throws Exception;
    }

    SteadyTrading(FolderOfNodes nodes) {
        this.nodes = nodes;
        Stream.of(
                        "money asset USD 0",
                        "money asset COIN 0",
                        "instrument add ABC --base COIN --quote USD --tick 1 --lot 1",
                        "participant add ALICE",
                        "participant add BOB",
                        "money deposit COIN ALICE " + SUPPLY + " --reference 1",
                        "money deposit USD BOB " + SUPPLY + " --reference 2",
                        "order sell " + SUPPLY + " ABC at 1 gtc --as ALICE")
                .forEach(line -> nodes.expect(DONE, line + " ALL ADMIN --timeout 60"));
    }

    /** Trades before, during and after a change, with the member list from before it. Prints the longest pause. */
    void through(String name, Change change) throws Exception {
        isStopping = false;
        CompletableFuture<Long> trading = CompletableFuture.supplyAsync(this::trade, task -> new Thread(task).start());
        try {
            awaitFills(trading);
            change.run();
            awaitFills(trading);
        } finally {
            isStopping = true;
        }
        System.out.println(name + ": the longest pause was " + TimeUnit.NANOSECONDS.toMillis(trading.join()) + " ms");
    }

    private void awaitFills(CompletableFuture<Long> trading) {
        long wanted = fills.get() + 20;
        Polling.await("more fills", () -> fills.get() >= wanted || trading.getNow(null) != null);
    }

    private long trade() {
        long longestNs = 0;
        TraderConfig config = TraderConfig.of("BOB", "from-" + fills).timeout(Polling.TIMEOUT.multipliedBy(3));
        try (RemoteExchange exchange = nodes.exchange();
                Trader bob = Trader.connect(exchange, config)) {
            while (!isStopping) {
                long sentNs = System.nanoTime();
                assertEquals(
                        1, bob.execute(bob.order("ABC").buy(1).limit(1)).join().filled());
                longestNs = Math.max(longestNs, System.nanoTime() - sentNs);
                fills.incrementAndGet();
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
        return longestNs;
    }

    /** Each acknowledged fill has moved money and reduced the resting order, exactly once. */
    void assertNothingLost() {
        String left = " " + (SUPPLY - fills.get()) + " ";
        for (String query : new String[] {"account balances --as BOB", "order open --as ALICE"}) {
            nodes.expect(DONE, query + " ALL ADMIN --timeout 60", left, " " + fills + " ");
        }
    }
}
