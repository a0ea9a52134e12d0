package org.tallystick.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.CommandValidator.ABSENT;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** From command bytes to frames and reports, the engine allocates nothing once it has grown to its work. */
@Tag("slow")
class EngineAllocationTest {
    private static final int ROUNDS = 10;
    private static final int CYCLES = 2_000;
    private static final int CLIENT_SEQ_OFFSET = 16;
    private static final int TRANSACT_TIME_OFFSET = 24;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Takes everything and keeps nothing. */
    private static final class Silence implements FrameSink, EgressSink {
        private long frames;
        private long reports;

        @Override
        public void onFrame(DirectBuffer buffer, int offset, int length) {
            frames++;
        }

        @Override
        public void onReply(long connectionId, DirectBuffer buffer, int offset, int length) {}

        @Override
        public void onReportsReady(int sessionId) {
            reports++;
        }

        @Override
        public void onSendFrom(int sessionId, long connectionId, long fromReportSeq) {}

        @Override
        public void onDetached(int sessionId) {}
    }

    private final Silence sink = new Silence();
    private final ExchangeEngine engine = new ExchangeEngine(sink, sink, 3);
    private final BundleWriter bundle = new BundleWriter();
    private boolean isBundling;
    private long clientSeq;
    private long timeNs;
    private long position = 1 << 20;

    /** What leaves the books as they were: every kind of command, and of what can follow from it. */
    private static List<UnsafeBuffer> cycle(EngineFixture log) {
        int first = log.messages.size();
        log.order(1000, Side.BUY, 1001, 10, TimeInForce.DAY)
                .order(1001, Side.BUY, 2_000_001, 10, TimeInForce.GTC)
                .replace(1, 1, 1000, 1002, 1003, 12)
                .replace(1, 1, 1002, ABSENT, 1003, 8)
                .reduce(1, 1, 1002, 3)
                .status(1, 1, 1002, ABSENT)
                .order(1003, Side.SELL, 1003, 4, TimeInForce.IOC)
                .order(1004, Side.SELL, ABSENT, 1, TimeInForce.DAY)
                .order(1005, Side.SELL, 1003, 100, TimeInForce.FOK)
                .order(1006, Side.BUY, -5, 1, TimeInForce.DAY)
                .cancel(1, 1, 77)
                .keyed(1, 1)
                .cancel(1, 1, 78)
                .alert(1, 2, PriceCondition.AT_OR_ABOVE, 1000)
                .list(ListKind.PARTICIPANT_ORDERS, same -> {})
                .indicative(2)
                .uncross(2, ABSENT)
                .order(1, 2, 1007, Side.BUY, 1000, 10, TimeInForce.DAY)
                .order(1, 2, 1008, Side.SELL, 1000, 10, TimeInForce.DAY)
                .uncross(2, 1000)
                .quote(1, 2000, 950, 3_000_000)
                .quote(1, 2002, 950, 3_000_001)
                .cancel(1, 1, 2000)
                .cancel(1, 1, 2003)
                .cancel(1, 1, 1001)
                .cancel(1, 1, 1002)
                .order(2, 3, 1, Side.BUY, 1000, 10, TimeInForce.GTC)
                .replace(2, 3, 1, ABSENT, 1001, 12)
                .order(3, 3, 1, Side.SELL, ABSENT, 5, TimeInForce.IOC)
                .cancel(2, 3, 1)
                .order(2, 4, 2, Side.SELL, 1000, 10, TimeInForce.GTC)
                .order(3, 4, 2, Side.BUY, ABSENT, 10, TimeInForce.IOC)
                .order(2, 4, 3, Side.BUY, 1001, 10, TimeInForce.GTC)
                .order(3, 4, 3, Side.SELL, 1001, 10, TimeInForce.IOC)
                .deposit(10, 4, 1_100)
                .order(4, 5, 1, Side.BUY, 1000, 10, TimeInForce.GTC)
                .order(3, 5, 4, Side.SELL, 1000, 10, TimeInForce.IOC)
                .order(3, 5, 5, Side.SELL, 2000, 1, TimeInForce.GTC)
                .mark(5, 800)
                .mark(5, 1000)
                .cancel(3, 5, 5)
                .sequence(5);
        return new ArrayList<>(log.messages.subList(first, log.messages.size()).stream()
                .map(UnsafeBuffer::new)
                .toList());
    }

    @ParameterizedTest
    @CsvSource({"LOG, false, 3", "FLOW, false, 4", "LOG, true, 7"})
    void shouldAllocateNothingInTheSteadyState(ClockMode clockMode, boolean inBundles, int rulesVersion) {
        isBundling = inBundles;
        EngineFixture log = new EngineFixture(clockMode);
        log.rulesVersion = rulesVersion;
        log.open();
        log.instrument(2, "XYZ").phase(2, TradingPhase.OPENING_AUCTION);
        log.command("LimitRequest", "participantId", 1, "limitKind", "order-quantity", "limitValue", 99);
        log.command(
                "LimitRequest",
                "participantId",
                1,
                "accountId",
                1,
                "limitKind",
                "message-rate",
                "limitValue",
                1_000_000);
        log.command("ProtectionRequest", "instrumentId", 1, "collar", 50, "dynamicBand", 50);
        log.asset(10, "USD").asset(11, "BTC").cleared(3, "BTC-USD", ClearingTerms.spot(11, 10, 100, 200));
        log.cleared(4, "PERP", ClearingTest.PERPETUAL.withMarkInterval(1)).mark(4, 1000);
        log.account(4, "weak").cleared(5, "GAP", ClearingTest.PERPETUAL).mark(5, 1000);
        if (rulesVersion >= 6) {
            log.command("IndexRequest", "instrumentId", 4, "price", 999);
            log.command("FundingTermsRequest", "instrumentId", 4, "fundingIntervalMs", 1_000);
        }
        for (int account = 2; account <= 3; account++) {
            log.account(account, "a" + account).deposit(10, account, 1L << 40).deposit(11, account, 1L << 40);
        }
        for (int i = 0; i < 50; i++) {
            log.order(1, 1, 1 + i, Side.BUY, 900 - i, 10, TimeInForce.GTC);
        }
        log.log.forEach(input -> input.apply(engine));
        clientSeq = log.operator.clientSeq;
        timeNs = log.timeNs;
        UnsafeBuffer[] cycle = cycle(log).toArray(new UnsafeBuffer[0]);
        long orders = engine.venue().exchange().openOrders();

        long least = Long.MAX_VALUE;
        int rounds = 0;
        for (; rounds < ROUNDS && least > 0; rounds++) {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            run(cycle);
            least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
        assertEquals(orders, engine.venue().exchange().openOrders());
        assertTrue(engine.venue().exchange().clearing().cycles().count() > rounds, "timed marks ran");
        assertEquals(0, engine.counts().rejects(RejectReason.INSUFFICIENT_FUNDS));
        assertTrue(sink.frames > (long) rounds * CYCLES * 10, "commands were applied");
        assertTrue(sink.reports > (long) rounds * CYCLES * 10, "and reported");
    }

    private void run(UnsafeBuffer[] cycle) {
        for (int i = 0; i < CYCLES; i++) {
            for (int j = 0; j < cycle.length; j++) {
                UnsafeBuffer message = cycle[j];
                timeNs += 1000;
                if (j < cycle.length - 1) {
                    message.putLong(CLIENT_SEQ_OFFSET, ++clientSeq, LITTLE_ENDIAN);
                    message.putLong(TRANSACT_TIME_OFFSET, timeNs, LITTLE_ENDIAN);
                }
                send(message);
            }
            send(cycle[0]);
            flush();
            engine.onTimer(timeNs, position);
        }
    }

    private void send(UnsafeBuffer message) {
        if (!isBundling) {
            apply(message);
        } else if (!bundle.add(message, 0, message.capacity())) {
            flush();
            send(message);
        }
    }

    private void flush() {
        if (bundle.count() > 0) {
            apply(bundle.message());
            bundle.clear();
        }
    }

    private void apply(DirectBuffer message) {
        engine.onCommand(EngineFixture.CONNECTION, timeNs, position += 64, message, 0, message.capacity());
    }
}
