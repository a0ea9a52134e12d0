package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.testing.Seeded;

/** Terms at the ends of 64 bits, with tiny bounds: nothing is thrown, the replica agrees, and every state can be restored. */
final class ExtremeTermsTest {
    private static final int SEEDS = Integer.getInteger("tallystick.seeds", 20);
    private static final long[] ENDS = {
        Long.MAX_VALUE, Long.MAX_VALUE - 1, -Long.MAX_VALUE, 1L << 62, -(1L << 62), 9_999, 0, -1
    };

    private Random random;
    private long nowNs;
    private long trades;

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldTakeOrRefuseEveryOrder() {
        for (long seed : Seeded.seeds(SEEDS)) {
            random = new Random(seed);
            assertDoesNotThrow(this::trade, "seed " + seed);
        }
        assertTrue(trades > 20L * SEEDS, trades + " trades");
    }

    private void trade() {
        MarketReplica replica = new MarketReplica(true);
        FrameReader reader =
                new FrameReader((seq, topic, id, buffer, offset, length) -> replica.onEvent(id, buffer, offset));
        EngineSession session = new EngineSession(reader::onFrame);
        ExchangeEngine engine = session.engine();
        session.open(new GenesisParameters(1, 0, 2, ClockMode.LOG, 0, "OPS", 60, 5, 40, 4, 4096, 4096, 1, 1, 2, 1, 1));
        session.defineAccount(1, 1, "");
        session.defineAccount(2, 1, "named");
        session.defineInstrument(
                1, "ABC", "", any(InstrumentKind.values()), 0, 1 + random.nextInt(2), 0, 1, 1, Long.MAX_VALUE);
        nowNs = 0;
        for (int i = 1; i <= 1_000; i++) {
            session.defaultAccount(1 + random.nextInt(2));
            ask(session);
            replica.onCommit();
            assertEquals(engine.marketHash(), replica.marketHash());
            if (i % 50 == 0) {
                ExchangeEngine restored = new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, i);
                engine.writeSnapshot(restored::loadSnapshotMessage);
                assertEquals(engine.stateHash(), restored.stateHash());
            }
        }
        trades += replica.book(1).trades();
    }

    private void ask(EngineSession session) {
        ChangeBuilder change = session.change(1)
                .orderId(Math.max(1, session.engine().venue().exchange().nextOrderId() - random.nextInt(10)));
        switch (random.nextInt(24)) {
            case 0 ->
                session.tradingPhase(1, random.nextBoolean() ? TradingPhase.CONTINUOUS : any(TradingPhase.values()));
            case 1 -> session.uncross(1, seldom());
            case 2, 3 -> session.engine().onTimer(++nowNs, nowNs);
            case 4, 5, 6 ->
                change.limit(seldom())
                        .stop(seldom())
                        .open(seldom())
                        .newText("t" + random.nextInt(40))
                        .replace();
            case 7 -> change.reduce(number());
            case 8 -> session.massCancel(1 + random.nextInt(2), 1, 1, any(Side.values()));
            case 9, 10, 11 -> order(order(session.order(1)).linkedOrder(1)).send();
            case 12, 13, 14 ->
                order(session.order(1))
                        .takeProfit(number())
                        .display(seldom())
                        .stopLoss(number())
                        .send();
            default -> order(session.order(1)).send();
        }
    }

    private OrderBuilder order(OrderBuilder order) {
        (random.nextBoolean() ? order.buy(number()) : order.sell(number()))
                .selfTrade(any(SelfTradePrevention.values()));
        switch (random.nextInt(12)) {
            case 0 -> order.goodTill(nowNs + number());
            case 1 -> order.atLeast(number());
            case 2, 3, 4 -> order.timeInForce(any(TimeInForce.values()));
            default -> order.display(seldom());
        }
        return switch (random.nextInt(10)) {
            case 0 -> order.market();
            case 1 -> order.marketToLimit();
            case 2 -> order.stop(number());
            case 3 -> order.stop(number()).limit(number());
            case 4 -> order.trailingStop(number(), any(TrailUnit.values())).stop(seldom());
            case 5, 6 -> order.pegged(any(PegType.values()), seldom()).limit(seldom());
            default -> order.limit(number());
        };
    }

    private long number() {
        return random.nextInt(4) == 0 ? ENDS[random.nextInt(ENDS.length)] : 2 + 2 * random.nextInt(6);
    }

    private long seldom() {
        return random.nextInt(3) == 0 ? number() : ExchangeCommands.ABSENT;
    }

    /** Not the last, which is the null value. */
    private <E> E any(E[] values) {
        return values[random.nextInt(values.length - 1)];
    }
}
