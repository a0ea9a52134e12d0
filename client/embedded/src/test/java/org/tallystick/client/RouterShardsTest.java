package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.MmpLimits;
import org.tallystick.client.trading.QuoteBatch;
import org.tallystick.client.trading.Router;
import org.tallystick.client.trading.ShardCancels;
import org.tallystick.client.trading.Tradable;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.testing.Seeded;

/** A router over shards that are embedded exchanges. */
@Timeout(120)
class RouterShardsTest {
    private static final EmbeddedConfig CONFIG = EmbeddedConfig.defaults().durability(Durability.MEMORY);
    private static final TraderConfig DESK = TraderConfig.of("FIRM", "desk");

    private static void define(Shard shard, String... symbols) {
        try (MarketSetup setup = MarketSetup.on(shard.exchange()).participant("FIRM", "a", "b")) {
            Stream.of(symbols).forEach(setup::instrument);
        }
    }

    private static Dialog bid(Router router, String symbol) {
        return router.place(router.order(symbol).buy(5).limit(100)).join();
    }

    private static TradingException refusal(Executable call, String... parts) {
        TradingException refusal = assertThrows(TradingException.class, call);
        Stream.of(parts).forEach(part -> assertTrue(refusal.getMessage().contains(part), refusal::getMessage));
        return refusal;
    }

    @Test
    void shouldGiveNoListThatLacksAShardUnlessAsked() {
        List<SteppedShard> both = new SteppedShards(2).shards;
        both.get(1).stop();
        try (Router router = new Router(new TraderListener() {})) {
            router.addShards(
                    List.of(new Shard(0, both.get(0)), new Shard(1, both.get(1))), TraderConfig.of("ANN", "desk"));
            router.await(() -> router.isReady("shard-0"));

            for (Executable list : List.<Executable>of(
                    router::liveOrders, router::alerts, router::instruments, () -> router.await(router.refresh()))) {
                refusal(list, "incomplete", "shard-1", "allowPartialLists()");
            }
            assertEquals(List.of("shard-1"), router.cancelAll().venuesAway());
            router.allowPartialLists().refresh().join();
            assertEquals(List.of(), router.liveOrders());
        }
    }

    @Test
    void shouldFollowAnInstrumentToAnotherShard() {
        try (var first = EmbeddedExchange.launch(CONFIG);
                var second = EmbeddedExchange.launch(CONFIG)) {
            List<Shard> shards = List.of(new Shard(0, first), new Shard(1, second));
            define(shards.get(0), "ABC");
            define(shards.get(1));
            try (Router router = new Router(new TraderListener() {}).addShards(shards, DESK);
                    var operator = new BlockingClient<>(
                            first.connect("OPERATOR", new ConnectionListener() {}),
                            first.idleStrategy()::idle,
                            Duration.ofSeconds(30),
                            IllegalStateException::new)) {
                router.await(router::isReady);
                ExchangeSession session =
                        operator.attach(SessionConfig.of("OPERATOR", "move"), new SessionListener() {});
                operator.request(() ->
                        session.command(OperatorCommand.of("DelistRequest").set("instrumentId", 1)));
                define(shards.get(1), "ABC");

                Dialog stale = router.ended(
                                router.order("ABC").buy(5).limit(100).send())
                        .join();
                router.catchUp();

                assertEquals(RejectReason.UNKNOWN_INSTRUMENT, stale.rejectReason());
                assertEquals(1, OrderNumber.shardOf(bid(router, "ABC").orderId()));
            }
        }
    }

    @Test
    void shouldFindTheShardOfEachSymbolAndOrder() {
        List<String> heard = new ArrayList<>();
        TraderListener listener = new TraderListener() {
            @Override
            public void onInstrument(Tradable instrument) {
                heard.add(instrument.symbol());
            }
        };
        try (var first = EmbeddedExchange.launch(CONFIG);
                var second = EmbeddedExchange.launch(CONFIG.threading(EmbeddedConfig.Threading.CALLER))) {
            List<Shard> shards = List.of(new Shard(0, first), new Shard(3, second));
            define(shards.get(0), "ABC", "TWICE");
            define(shards.get(1), "BRK.B", "TWICE");
            try (Router router = new Router(listener).addShards(shards, DESK)) {
                router.await(router::isReady);
                Dialog onFirst = bid(router, "ABC");
                Dialog onSecond = bid(router, "BRK.B");
                assertEquals("BRK.B", onSecond.symbol());
                assertEquals("#3-1", OrderNumber.text(onSecond.orderId()));
                assertEquals(
                        onSecond.id(), router.dialogOfOrder(onSecond.orderId()).id());
                router.execute(router.order("BRK.B")
                                .account(router.accountId("b"))
                                .sell(2)
                                .market())
                        .join();
                router.await(() -> router.book("BRK.B") != null);
                router.catchUp();
                assertEquals(3, router.book("BRK.B").bestBid().quantity());

                assertEquals(
                        RejectReason.DUPLICATE_ID,
                        refusal(() -> router.order("TWICE"), "shard-0 and shard-3")
                                .reason());
                assertThrows(IllegalArgumentException.class, () -> router.order("LATE"));
                define(shards.get(1), "LATE");
                assertEquals("LATE", bid(router, "LATE").symbol());
                assertEquals(3, router.shardOf("LATE"));
                assertEquals(Set.of("ABC", "BRK.B", "TWICE", "LATE"), Set.copyOf(heard));

                assertEquals(
                        2,
                        router.cancelOrders(onFirst.orderId(), onSecond.orderId())
                                .join()
                                .cancelled());
                assertEquals(Ending.CANCELLED, onSecond.ending());
                assertNull(router.dialogOfOrder(onSecond.orderId()));
                assertThrows(IllegalArgumentException.class, () -> router.cancelOrders(OrderNumber.parse("2-1")));
                assertEquals(
                        0,
                        router.cancelOnAllShards(it -> it.side(Side.SELL))
                                .join()
                                .cancelled());
                ShardCancels all = router.cancelOnAllShards().join();
                assertTrue(all.isComplete());
                assertEquals(1, all.done().get(3).cancelled());
                assertThrows(IllegalStateException.class, router::funds);
                assertEquals(router.accountId("b"), router.funds(3, "b").accountId());
            }
            try (Router swapped =
                    new Router(listener).addShard(shards.get(0), DESK).addShard(new Shard(1, second), DESK)) {
                swapped.await(() -> swapped.isReady("shard-0"));
                swapped.await(
                        () -> refusal(() -> swapped.order("BRK.B"), "shard-1").reason() == RejectReason.WRONG_SHARD);
                assertTrue(bid(swapped, "ABC").isPlaced());
            }
        }
    }

    @Test
    void shouldTradeOnWhileAShardHasNeverAnswered() {
        LossyVenue far = new LossyVenue(new Random(Seeded.seed(1)), 4096, 2);
        try (var near = EmbeddedExchange.launch(CONFIG);
                Router router = new Router(new TraderListener() {})) {
            define(new Shard(1, near), "ABC");
            router.addShard(new Shard(1, near), DESK).addShard(new Shard(0, far), TraderConfig.of("operator", "desk"));
            far.exchange.disconnect();
            router.await(() -> router.isReady("shard-1"));

            bid(router, "ABC");
            refusal(() -> router.order("XYZ"), "XYZ", "shard-0 is unavailable");
            assertEquals(List.of(0), router.shardsAway());
            assertEquals(List.of("shard-0"), router.cancelEach().venuesAway());
            ShardCancels cancels = router.cancelOnAllShards().join();
            assertFalse(cancels.isComplete());
            assertEquals(1, cancels.cancelled());
            assertEquals(Set.of(0), cancels.missed().keySet());
        }
    }

    @Test
    void shouldProtectAndQuoteOnEachShard() {
        try (var first = EmbeddedExchange.launch(CONFIG);
                var second = EmbeddedExchange.launch(CONFIG)) {
            List<Shard> shards = List.of(new Shard(0, first), new Shard(1, second));
            define(shards.get(0), "ABC", "TWICE");
            define(shards.get(1), "XYZ", "TWICE");
            try (Router router = new Router(new TraderListener() {}).addShards(shards, DESK)) {
                router.await(router::isReady);
                router.mmp()
                        .setGroup("all", MmpLimits.within(Duration.ofHours(1)).quantityLimit("1"))
                        .join();
                router.mmp().group("all", "ABC", "XYZ").join();
                QuoteBatch batch = router.quotes();
                Stream.of("ABC", "TWICE", "XYZ")
                        .forEach(symbol -> batch.on(symbol).bid(5, 100));
                assertEquals(
                        List.of("TWICE"),
                        batch.send().stream().map(QuoteBatch.Rejected::symbol).toList());
                router.order("XYZ")
                        .account(router.accountId("b"))
                        .sell(1)
                        .market()
                        .send();

                assertEquals(
                        List.of("shard-0 [ABC] false", "shard-1 [XYZ] true"),
                        router.mmp("a").list().join().stream()
                                .map(each -> each.venue() + " " + each.members() + " " + each.isFrozen())
                                .toList());
                assertEquals(List.of(router.quoted("ABC", Side.BUY)), router.liveOrders());
                try (Trader alone = Trader.connect(first, TraderConfig.of("FIRM", "alone"))) {
                    alone.mmp().removeGroup("all").join();
                }
                router.mmp().removeGroup("all").join();
                refusal(() -> router.await(router.mmp().removeGroup("all")), "UNKNOWN_MMP");
            }
        }
    }
}
