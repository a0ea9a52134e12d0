package org.tallystick.engine.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.randomflows.FlowMaker;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.risk.OrderCheck;
import org.tallystick.engine.risk.PriceBand;
import org.tallystick.engine.undertest.EngineUnderTest;

/** A band interrupts matching at a price, and the aggressor stays alive. */
class InterruptionTest {
    private final MarketFixture market = MarketFixture.market();

    /** Allows trades up to a distance from the last price. */
    private record Band(Exchange exchange, long ticks, TradingPhase phase) implements PriceBand {
        @Override
        public long furthestPrice(int instrumentId, boolean buy) {
            Instrument instrument = exchange.instruments().get(instrumentId);
            return instrument.lastPrice() == Instrument.NO_PRICE
                    ? Instrument.NO_PRICE
                    : instrument.priceAt(instrument.ticks(instrument.lastPrice()), buy ? ticks : -ticks);
        }

        @Override
        public TradingPhase interrupt(int instrumentId, long price) {
            return phase;
        }
    }

    @BeforeEach
    void offerWithinAndBeyondTheBand() {
        market.exchange().checks().band(new Band(market.exchange(), 5, TradingPhase.OPENING_AUCTION));
        market.sell(1, 1, "10.00").buy(2, 1, "10.00");
        market.sell(3, 10, "10.05").sell(4, 10, "10.06").forget();
    }

    @Test
    void shouldTradeUpToTheBandAndLeaveTheRestForTheAuction() {
        market.buy(5, 15, "10.10").expectBook("buy 10.10: 5 of 5", "sell 10.06: 10 of 4");
        assertEquals(TradingPhase.OPENING_AUCTION, market.instrument().phase());

        market.uncross().phase(TradingPhase.CONTINUOUS).expectBook("sell 10.06: 5 of 4");
        assertEquals(TradingPhase.CONTINUOUS, market.instrument().phase());
    }

    @Test
    void shouldNotInterruptAnOrderThatItsOwnLimitStops() {
        market.buy(5, 15, "10.05").expectBook("buy 10.05: 5 of 5", "sell 10.06: 10 of 4");

        assertEquals(TradingPhase.CONTINUOUS, market.instrument().phase());
    }

    @Test
    void shouldEndAnInterruptedOrderThatMayNotRest() {
        market.buy(5, 15, MarketFixture.MARKET).expectBook("sell 10.06: 10 of 4");

        assertEquals(TradingPhase.OPENING_AUCTION, market.instrument().phase());
    }

    @Test
    void shouldCancelAFillOrKillWholeThatWouldLeaveTheBand() {
        market.buy(5, 15, "10.10", TimeInForce.FOK).expectBook("sell 10.05: 10 of 3", "sell 10.06: 10 of 4");

        assertEquals(TradingPhase.CONTINUOUS, market.instrument().phase());
    }

    /** With stops, pegs, links and auction orders, and with a check that refuses some orders by their quantity. */
    @ParameterizedTest
    @EnumSource(names = {"OPENING_AUCTION", "CLOSING_AUCTION", "HALTED"})
    void shouldKeepTheMarketWholeAndAlikeAfterASnapshot(TradingPhase phase) {
        OrderCheck.Refusal refusal = new OrderCheck.Refusal(RejectReason.BOUND_REACHED, CancelReason.FILL_LIMIT);
        long interruptions = 0;
        for (int seed = 1; seed <= 25; seed++) {
            Flow flow = FlowMaker.make(seed + 100L * phase.ordinal(), 500, true).underNewestRules();
            EngineUnderTest engine = new EngineUnderTest(flow.terms(), exchange -> {
                exchange.checks().band(new Band(exchange, 1, phase));
                exchange.checks().add(order -> (order.quantity + order.way.ordinal()) % 11 == 0 ? refusal : null);
            });
            for (Request request : flow.requests()) {
                List<Event> events = engine.ask(request);
                engine.checkInvariants();
                if (!(request instanceof Request.ChangePhase)) {
                    for (Event event : events) {
                        if (event instanceof Event.PhaseChanged changed) {
                            interruptions++;
                            resume(engine, changed.instrumentId());
                        }
                    }
                }
            }
        }
        assertTrue(interruptions > 50, interruptions + " interruptions");
    }

    private static void resume(EngineUnderTest engine, int instrumentId) {
        for (Request request : List.of(
                new Request.Restore(instrumentId),
                new Request.Uncross(instrumentId, null),
                new Request.ChangePhase(instrumentId, TradingPhase.CONTINUOUS))) {
            engine.ask(request);
            engine.checkInvariants();
        }
    }
}
