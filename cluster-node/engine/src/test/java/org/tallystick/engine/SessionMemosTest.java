package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineScenario.values;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.TradedValueDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.TradedValues;

/** A session keeps texts for its gateway, and then the traded values of its orders. */
class SessionMemosTest {
    private static final long NONE = Long.MIN_VALUE;

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    @BeforeEach
    void open() {
        log.rulesVersion = 4;
        log.open().note(0, false, NONE);
        scenario.skip();
    }

    private void order(long clOrdId, Side side, long price, long quantity) {
        log.order(clOrdId, side, price, quantity, TimeInForce.DAY);
    }

    /** The traded values behind the reports of buys. */
    private List<Long> tradedValues() {
        scenario.apply();
        List<Long> found = new ArrayList<>();
        UnsafeBuffer view = new UnsafeBuffer(0, 0);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (long seq = 1; scenario.engine.pollReport(1, seq, view); seq++) {
            int at = 0;
            while (at < view.capacity() && header.wrap(view, at).templateId() != TradedValueDecoder.TEMPLATE_ID) {
                at += WireSchema.orderEntry().message(header.templateId()).length(view, at);
            }
            if (at < view.capacity()
                    && new ExecutionReportDecoder()
                                    .wrapAndApplyHeader(view, 0, header)
                                    .side()
                            == Side.BUY) {
                found.add(new TradedValueDecoder()
                        .wrapAndApplyHeader(view, at, header)
                        .valueLow());
            }
        }
        return found;
    }

    @Test
    void shouldReturnTheLastTextOfASlot() {
        log.memo(7, NONE, "first").memo(7, NONE, "second").memo(8, NONE, "other");
        scenario.skip();
        log.memo(7, NONE);

        assertEquals(List.of("second"), values(scenario.fullReports(1), "MemoReport", "part"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldCarryNumbersThroughARestart() {
        log.note(9, false, NONE).memo(0, 7, "day 2").memo(0, 1, "day 3").memo(0, 99, "day 4");

        assertEquals(List.of("9", "4", "5", "1"), values(scenario.fullReports(1), "NoteReport", "numbers"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLimitAParticipantButAlwaysKeepItsFirstSlot() {
        String[] longest = Collections.nCopies(28, "x").toArray(String[]::new);
        for (int slot = 1; slot <= 1024; slot++) {
            log.memo(slot, NONE, longest);
        }
        scenario.skip();
        log.memo(1025, NONE, "x")
                .memo(0, NONE, "x")
                .memo(0, 1, longest)
                .memo(1, NONE, "x")
                .memo(1025, NONE, "x");

        assertEquals(
                List.of("BOUND_REACHED", "NONE", "BOUND_REACHED", "NONE", "NONE"),
                values(scenario.fullReports(1), "MemoReport", "reason"));
    }

    @Test
    void shouldSumTheFillsOfAnOrder() {
        log.memo(0, NONE);
        order(1, Side.SELL, 100, 10);
        order(2, Side.BUY, 110, 50);
        order(3, Side.SELL, 105, 30);
        log.cancel(1, 1, 2);
        order(4, Side.BUY, 110, 50);

        assertEquals(List.of(1000L, 4300L, 4300L), tradedValues());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldStateNoValueOfAnOrderThatTradedBeforeTheFirstMemo() {
        order(1, Side.SELL, 100, 10);
        order(2, Side.BUY, 110, 50);
        log.memo(0, NONE);
        order(3, Side.SELL, 105, 30);

        assertEquals(List.of(), tradedValues());
    }

    @Test
    void shouldSumBeyond64Bits() {
        Orders orders = new Orders();
        int order = orders.allocate();
        orders.initialize(order, 1, 1, 1, 1, 1, 0, 1);
        TradedValues values = orders.tradedValues();
        BigInteger sum = BigInteger.ZERO;
        for (long price : new long[] {Long.MAX_VALUE, -3, -Long.MAX_VALUE, -Long.MAX_VALUE / 3, 77}) {
            values.add(order, price, 999_999_999_999L, sum.signum() == 0);
            sum = sum.add(BigInteger.valueOf(price).multiply(BigInteger.valueOf(999_999_999_999L)));

            assertEquals(sum.longValue(), values.get(order, TradedValues.LOW));
            assertEquals(sum.shiftRight(Long.SIZE).longValueExact(), values.get(order, TradedValues.HIGH));
        }
    }
}
