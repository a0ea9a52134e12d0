package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.snapshot.StateCopy;

/** A snapshot from copies of the tables of accounts, balances and positions, whose rows are not in the order of their ids. */
class LedgerCopyTest {
    private static final int USD = 10;
    private static final int PLAIN = 2;
    private static final int WIDE = 3;
    private static final int ACCOUNTS = 2_560;
    private static final long HIGH_PRICE = 1L << 60;
    private static final ClearingTerms TERMS =
            ClearingTerms.derivative(ClearingKind.FUTURE, USD, 0, 0, List.of(new ClearingTerms.Tier(0, 2, 1)));

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private long clOrdId;

    /** The hash pins the order of the records, and where their chunks end. */
    @Test
    void shouldKeepTheStateHashOfReleasedRules() {
        open(3);
        assertEquals(8_772_389_910_418_870_642L, scenario.apply().engine.stateHash());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void shouldWriteTheSameBytesWhileRowsAndWideNumbersChange(int rulesVersion) {
        open(rulesVersion);
        ExchangeEngine engine = scenario.apply().engine;
        Ledger ledger = engine.venue().exchange().clearing().ledger();
        assertEquals(ACCOUNTS + 130, ledger.positionCount());
        assertTrue(
                ledger.instruments().get(WIDE).positions().get(idOf(0)).cost().isAbove(Long.MAX_VALUE));
        byte[] direct = scenario.output.snapshot();
        long estimate = StateCopy.lengthOf(engine.venue(), engine.orders());

        try (StateCopy copy = new StateCopy(() -> {})) {
            assertArrayEquals(direct, scenario.output.snapshotFrom(copy, this::tradeOn));
            assertTrue(copy.capacity() <= estimate, "the estimate holds");
            assertEquals(400, ledger.positionCount());
            assertArrayEquals(scenario.output.snapshot(), scenario.output.snapshotFrom(copy, () -> {}));
        }
        assertEquals(engine.stateHash(), scenario.output.restored(1).engine.stateHash());
    }

    private void open(int rulesVersion) {
        log.rulesVersion = rulesVersion;
        log.connect(EngineFixture.CONNECTION, "OPS");
        log.genesis(bounds -> bounds.maxAccounts(1_000_000));
        log.negotiate(EngineFixture.CONNECTION, 1, EngineFixture.TOKEN, "OPS", "main");
        log.establish(EngineFixture.CONNECTION, 1, EngineFixture.TOKEN, 1);
        log.asset(USD, "USD").cleared(WIDE, "WIDE", TERMS).cleared(PLAIN, "PLAIN", TERMS);
        log.mark(WIDE, HIGH_PRICE).mark(PLAIN, 1_000);
        for (int i = 0; i < ACCOUNTS; i++) {
            log.account(idOf(i), "n".repeat(i % 21) + i).deposit(USD, idOf(i), (1L << 50) + i);
        }
        trade(WIDE, 130, HIGH_PRICE);
        trade(PLAIN, ACCOUNTS, 1_000);
    }

    private void tradeOn() {
        log.command("FinalPriceRequest", "instrumentId", PLAIN, "price", 900);
        log.mark(WIDE, HIGH_PRICE + 5).account(1, "late").deposit(USD, 1, 7);
        trade(WIDE, 400, HIGH_PRICE);
        scenario.apply();
    }

    private void trade(int instrumentId, int accounts, long price) {
        for (int i = 0; i < accounts; i++) {
            Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
            log.order(idOf(i), instrumentId, ++clOrdId, side, price, 12 - i / 2 % 8, TimeInForce.GTC);
        }
    }

    private static int idOf(int number) {
        return 1_000_000 - number * 7_919 % 999_983;
    }
}
