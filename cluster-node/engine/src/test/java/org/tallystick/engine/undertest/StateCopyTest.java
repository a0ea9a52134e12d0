package org.tallystick.engine.undertest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.snapshot.StateCopy;

/** A copy of many blocks. Random flows try small ones, with every kind of order. */
class StateCopyTest {
    private static final int ORDERS = 30_000;
    private static final int PLENTY = 100_000;

    private final CommandBytes commands = new CommandBytes(new MarketTerms(
            List.of(new MarketTerms.Listing(1, InstrumentKind.SPOT, 1, 1, 1, 100)),
            1,
            0,
            2,
            false,
            PLENTY,
            PLENTY,
            PLENTY,
            100));
    private final ExchangeEngine engine = new EngineUnderTest.Node(0).engine;

    @Test
    void shouldKeepOrdersWithTermsAndOldNamesWhileTheirRecordsAreUsedAgain() {
        commands.opening().forEach(input -> input.apply(engine));
        commands.of(new Request.ChangePhase(1, TradingPhase.CONTINUOUS)).apply(engine);
        for (long id = 1; id <= ORDERS; id++) {
            enter(id, id % 3 == 0 ? "first " + id : "");
            if (id % 2 == 0) {
                change(ChangeKind.REPLACE, id, PLENTY + id, id % 3 == 0 ? "second " + id : "");
            }
        }
        for (long id = 5; id <= ORDERS; id += 5) {
            change(ChangeKind.CANCEL, id, null, "");
        }
        long hash = engine.stateHash();
        ExchangeEngine restored = new EngineUnderTest.Node(1).engine;

        long[] turns = {0};
        try (StateCopy copy = new StateCopy(() -> turns[0]++)) {
            BooleanSupplier writer = engine.copySnapshot(copy, restored::loadSnapshotMessage);
            assertTrue(copy.capacity() <= StateCopy.lengthOf(engine.venue(), engine.orders()), "the estimate holds");
            assertTrue(turns[0] >= copy.capacity() >> 17, "heartbeats get a turn for every 128 KiB");
            for (long id = ORDERS; writer.getAsBoolean(); id--) {
                change(ChangeKind.CANCEL, id, null, "");
                enter(2L * PLENTY + id, "later " + id);
            }
        }

        assertEquals(hash, restored.stateHash());
        assertEquals(24_000, restored.orders().liveCount());
        assertEquals(12_000, restored.venue().exchange().oldNames());
        assertEquals(4_000, restored.orders().terms().texts().oldCount());
    }

    private void enter(long id, String text) {
        StatedTerms terms = new StatedTerms(StatedTerms.NONE.values(), text);
        commands.of(new Request.New(1, 1, 1, id, Side.BUY, OrdType.LIMIT, TimeInForce.GTC, 1 + id % 97, 10, 0, terms))
                .apply(engine);
    }

    private void change(ChangeKind kind, long id, Long newId, String text) {
        commands.of(new Request.Change(
                        kind, 1, 1, 1, id, null, newId, null, 9L, null, QuantityMeaning.OPEN, null, "", text))
                .apply(engine);
    }
}
