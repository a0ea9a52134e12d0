package org.tallystick.engine.randomflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.MarketView;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.undertest.ExchangeUnderTest;
import org.tallystick.testing.Seeded;

/** A difference is shown by a case that a reader can follow, in a file that can be run. */
class ShrinkerTest {
    /** A market that tells a wrong aggressor where a seller takes liquidity from more than one order. */
    private static final class Liar implements MarketUnderTest {
        private final ExchangeUnderTest market;

        Liar(Flow flow) {
            market = new ExchangeUnderTest(flow.terms(), 1);
        }

        @Override
        public List<Event> ask(Request request) {
            List<Event> events = market.ask(request);
            long sold = events.stream()
                    .filter(event -> event instanceof Event.Trade trade && trade.aggressor() == AggressorSide.SELL)
                    .count();
            return sold < 2 ? events : List.of();
        }

        @Override
        public boolean tellsAnswers() {
            return market.tellsAnswers();
        }

        @Override
        public void checkInvariants() {
            market.checkInvariants();
        }

        @Override
        public List<MarketView> view() {
            return market.view();
        }
    }

    private final Comparison comparison = new Comparison(Liar::new);

    private boolean differs(Flow flow) {
        return comparison.run(flow) != null;
    }

    @Test
    void shouldShowADifferenceByAsFewRequestsAsItNeeds() throws IOException {
        Flow flow = randomBidsAndOneSale();
        assertTrue(differs(flow));

        Flow least = Shrinker.shrink(flow, this::differs);
        assertEquals(4, least.requests().size(), least.readable());
        assertNotNull(comparison.run(least));
        assertNull(RandomFlowsTest.comparison(false).run(least));

        List<Path> files = FlowFile.write("shrinker-test", least);
        assertEquals(3, files.size(), least.readable());
        List<String> rows = Files.readAllLines(files.get(1));
        assertEquals("time_ns,action,symbol,account,cl_ord_id,side,type,tif,price,qty", rows.get(0));
        assertTrue(rows.get(1).matches("\\d+,PHASE,I\\d,,,,CONTINUOUS,,,"), rows.get(1));
        assertEquals(5, rows.size());
    }

    /** The shrinker stops at a local minimum. In this flow each one has four requests, and a flow file can say them. */
    private static Flow randomBidsAndOneSale() {
        Random random = new Random(Seeded.seed(1));
        List<Request> requests = new ArrayList<>(List.of(new Request.ChangePhase(1, TradingPhase.CONTINUOUS)));
        for (int id = 1; id <= 200; id++) {
            requests.add(order(1, id, Side.BUY, 1 + random.nextInt(9), 1 + random.nextInt(9)));
            requests.add(new Request.Timer());
        }
        requests.add(order(2, 1, Side.SELL, 1, 50));
        List<MarketTerms.Listing> listings = List.of(new MarketTerms.Listing(1, InstrumentKind.SPOT, 1, 1, 1, 100));
        return new Flow(new MarketTerms(listings, 2, 0, 2, false, 500, 100, 100, 1), false, requests);
    }

    private static Request order(int account, long id, Side side, long price, long quantity) {
        return new Request.New(
                account, account, 1, id, side, OrdType.LIMIT, TimeInForce.GTC, price, quantity, 0, StatedTerms.NONE);
    }
}
