package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.testing.Seeded;

/** Two flows that differ only in what participants hide give the same public feed. */
class PublicBytesTest {
    private static final int ACCOUNTS = 6;
    private static final int STEPS = 3_000;

    /** More than all steps can take of one iceberg. */
    private static final long RESERVE = 1_000_000;

    private record Run(List<String> packets, long runningHash, long trades) {}

    static long[] seeds() {
        return Seeded.seeds(5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotDependOnOwnersSleepingStopsReservesOrAlerts(long seed) {
        Run one = run(seed, 1);
        Run other = run(seed, 2);

        assertNotEquals(one.runningHash, other.runningHash);
        assertTrue(one.trades > STEPS / 10, "trades: " + one.trades);
        assertEquals(one.packets, other.packets, "seed " + seed);
        assertNotEquals(one.packets, run(seed + 100, 1).packets);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldNotDependOnWhenReadersCome(long seed) {
        List<String> all = run(seed, 1).packets;
        List<String> late = run(seed, 1, STEPS / 2).packets;

        assertTrue(!late.isEmpty() && late.size() < all.size());
        assertEquals(all.subList(all.size() - late.size(), all.size()), late, "seed " + seed);
    }

    private static Run run(long seed, long secretSeed) {
        return run(seed, secretSeed, 0);
    }

    private static Run run(long seed, long secretSeed, int firstReadStep) {
        Random open = new Random(seed);
        Random secret = new Random(seed * 31 + secretSeed);
        ReaderState state = new ReaderState();
        List<String> packets = new ArrayList<>();
        state.onPacket(packet -> {
            byte[] bytes = new byte[packet.capacity()];
            packet.getBytes(0, bytes);
            packets.add(HexFormat.of().formatHex(bytes));
        });
        state.wantPackets(firstReadStep == 0);
        EngineSession session = new EngineSession(new FrameReader(state.feed().input())::onFrame);
        session.open(GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR"));
        session.transactTimeNs(0);
        for (int account = 1; account <= ACCOUNTS; account++) {
            session.defineAccount(account, 1, "owner" + account + "-" + secret.nextInt(1000));
        }
        session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1_000_000_000L);
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        for (int step = 1; step <= STEPS; step++) {
            state.wantPackets(step >= firstReadStep);
            session.transactTimeNs(step);
            ReplicaLevel best = open.nextBoolean()
                    ? state.feed().book("ABC").bestBid()
                    : state.feed().book("ABC").bestAsk();
            if (open.nextInt(4) == 0 && best != null) {
                ChangeBuilder change = session.change(1)
                        .account(best.first().accountId())
                        .orderId(best.first().orderId());
                assertTrue((open.nextBoolean()
                                ? change.cancel()
                                : change.limit(9_90 + open.nextInt(21)).replace())
                        > 0);
            } else {
                enter(session, open, secret);
            }
        }
        return new Run(
                packets,
                session.engine().runningHash(),
                state.feed().book("ABC").trades());
    }

    /** Buyers and sellers have accounts of their own, since self-trade prevention shows. */
    private static void enter(EngineSession session, Random open, Random secret) {
        boolean isBuy = open.nextBoolean();
        int account = 1 + 2 * secret.nextInt(ACCOUNTS / 2) + (isBuy ? 0 : 1);
        int kind = open.nextInt(12);
        long far = 20_00 + secret.nextInt(1_000_000);
        if (kind == 0) {
            session.alert()
                    .account(account)
                    .on(1)
                    .whenAtOrAbove(far)
                    .note("note " + far)
                    .send();
            return;
        }
        // Only sells are icebergs, so that no two of them use up their reserves on each other.
        boolean isIceberg = kind == 1 && !isBuy;
        long quantity = isIceberg ? RESERVE + secret.nextInt(1_000_000) : 1 + open.nextInt(20);
        OrderBuilder order = session.order(1).account(account).text("id" + secret.nextLong());
        if (isBuy) {
            order.buy(quantity);
        } else {
            order.sell(quantity);
        }
        if (kind == 2 && isBuy) {
            order.stop(far).send();
        } else if (kind == 3) {
            order.whenAtOrAbove(far).send();
        } else if (isIceberg) {
            order.limit(9_98 + open.nextInt(13)).display(5).send();
        } else {
            order.limit(9_90 + open.nextInt(21)).send();
        }
    }
}
