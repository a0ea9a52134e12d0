package org.tallystick.engine.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.tallystick.engine.market.WorkState.Kind.DISCONNECT;
import static org.tallystick.engine.market.WorkState.Kind.EXPIRY;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.testing.Seeded;

/** A market that is restored from the state of another goes on like it. */
class ExchangeStateTest {
    private final Orders orders = new Orders();
    private final RecordedEvents events = new RecordedEvents(orders);
    private final Exchange exchange = new Exchange(orders, 1, events);

    @Test
    void shouldGoOnLikeTheMarketThatItWasRestoredFrom() {
        Seeded.run(60, random -> new ExchangeStateTest().goOn(MarketCommand.sequence(random, 1_200, false)));
    }

    private static void begin(Exchange exchange) {
        exchange.begin(0, ClockMode.LOG, 10, 100, 1 << 20, 2);
    }

    private void goOn(List<MarketCommand> commands) {
        begin(exchange);
        MarketCommand.open(exchange);
        events.take();
        ExchangeStateTest copy = null;
        for (int i = 0; i < commands.size(); i++) {
            if (i % 50 == 0) {
                copy = copy();
            }
            RejectReason reason = commands.get(i).sendTo(exchange, i);
            assertEquals(reason, commands.get(i).sendTo(copy.exchange, i));
            assertEquals(events.take(), copy.events.take());
        }
        assertEquals(MarketDump.of(exchange), MarketDump.of(copy.exchange));
    }

    private ExchangeStateTest copy() {
        ExchangeStateTest copy = new ExchangeStateTest();
        begin(copy.exchange);
        MarketCopies.copy(exchange, copy.exchange);
        assertEquals(MarketDump.of(exchange), MarketDump.of(copy.exchange));
        new MarketInvariants(copy.exchange).check();
        return copy;
    }

    @Test
    void shouldRefuseWhatCannotBe() {
        begin(exchange);
        MarketCommand.open(exchange);
        ExchangeState state = new ExchangeState(exchange);
        state.restoreCounters(10, 1);
        restoreOrder(state, 1, 5, 50, 100, 10, 0);
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 9, 6, 60, 100, 10, 0));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 10, 60, 100, 10, 0));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 0, 60, 100, 10, 0));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 6, 60, 0, 10, 0));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 2, 6, 60, 101, 10, 0));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 6, 60, 100, 0, 5));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 6, 60, 100, 10, -1));
        assertThrows(IllegalStateException.class, () -> restoreOrder(state, 1, 6, 60, 100, Long.MAX_VALUE, 1));
        state.finish();
        assertThrows(IllegalStateException.class, () -> state.restoreAlias(6, 1));
        assertThrows(IllegalStateException.class, () -> state.restoreAlias(5, 50));
        MassCancel expiry = MassCancel.absent();
        expiry.instrumentId = 9;
        assertThrows(IllegalStateException.class, () -> restoreWork(state, EXPIRY, expiry, 0));
        expiry.instrumentId = 1;
        assertThrows(IllegalStateException.class, () -> restoreWork(state, EXPIRY, expiry, 6));
        MassCancel disconnect = MassCancel.absent();
        disconnect.sessionId = 0;
        assertThrows(IllegalStateException.class, () -> restoreWork(state, DISCONNECT, disconnect, 0));
        disconnect.sessionId = 7;
        restoreWork(state, DISCONNECT, disconnect, 0);
        assertThrows(IllegalStateException.class, () -> restoreWork(state, DISCONNECT, disconnect, 0));

        new MarketInvariants(exchange).check();
    }

    @ParameterizedTest
    @CsvSource({"5, 60", "6, 50"})
    void shouldRefuseAnIdOrANameThatIsThereTwice(long orderId, long clOrdId) {
        begin(exchange);
        MarketCommand.open(exchange);
        ExchangeState state = new ExchangeState(exchange);
        state.restoreCounters(10, 1);
        restoreOrder(state, 1, 5, 50, 100, 10, 0);
        restoreOrder(state, 1, orderId, clOrdId, 100, 10, 0);

        assertThrows(IllegalStateException.class, state::finish);
    }

    private static void restoreOrder(
            ExchangeState state, int instrumentId, long orderId, long clOrdId, long price, long leaves, long cum) {
        NewOrder order = new NewOrder();
        order.instrumentId = instrumentId;
        order.clOrdId = clOrdId;
        order.price = price;
        order.quantity = leaves;
        order.accountId = 1;
        order.sessionId = 1;
        order.side = Side.BUY;
        order.ordType = OrdType.LIMIT;
        order.timeInForce = TimeInForce.DAY;
        state.restoreOrder(order, orderId, cum);
    }

    private static void restoreWork(ExchangeState state, WorkState.Kind kind, MassCancel scope, long nextOrderId) {
        state.restoreWork(new WorkState(kind, scope, 1, 0, nextOrderId != 0, nextOrderId));
    }
}
