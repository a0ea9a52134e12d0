package org.tallystick.engine.randomflows;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** The base of tests that write a flow by hand, and send it through the whole engine and the reference. */
class ScriptedFlows {
    static final MarketTerms TERMS = new MarketTerms(
            List.of(new MarketTerms.Listing(1, InstrumentKind.SPOT, 1, 1, 1, 100)), 2, 0, 2, false, 100, 100, 100, 1);
    static final Request OPEN = new Request.ChangePhase(1, TradingPhase.CONTINUOUS);
    static final Request DOLLAR =
            command("AssetDefinition", Fields.of("").with("symbol", "USD").with("decimals", 0));

    static final List<Fields> USUAL_TIERS = List.of(
            Fields.of("tiers").with("fromValue", 0).with("initialPpm", 100_000).with("maintenancePpm", 50_000));

    long lastName;

    static MarketTerms underNewestRules(int accounts, long maxFills, long maxWorkPerStep) {
        List<MarketTerms.Listing> one = List.of(new MarketTerms.Listing(1, InstrumentKind.SPOT, 1, 1, 1, 1_000));
        return new MarketTerms(
                one, accounts, 0, MessageLimits.MAX_RULES_VERSION, false, 1_000, 1_000, maxFills, maxWorkPerStep);
    }

    /** A future whose tick is worth one dollar. */
    static Request future(int id) {
        return derivative(id, ClearingKind.FUTURE);
    }

    static Request derivative(int id, ClearingKind kind) {
        Fields tier =
                Fields.of("tiers").with("fromValue", 0).with("initialPpm", 2).with("maintenancePpm", 1);
        return command(
                "ClearedInstrumentDefinition",
                new MarketTerms.Listing(id, InstrumentKind.SPOT, 10, 1, 1, 100)
                        .in("")
                        .with("symbol", "F" + id)
                        .with("priceDecimals", 1)
                        .with("qtyDecimals", 0)
                        .with("clearingKind", kind)
                        .with("quoteAssetId", MarketTerms.MAX_INSTRUMENTS)
                        .with("multiplier", 1)
                        .with("multiplierDecimals", 0)
                        .with("makerFeePpm", 0)
                        .with("takerFeePpm", 0)
                        .with("tiers", List.of(tier)));
    }

    Request.New limit(int account, Side side, long price, long quantity) {
        return limit(1, account, side, price, quantity);
    }

    Request.New limit(int instrumentId, int account, Side side, long price, long quantity) {
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                instrumentId,
                ++lastName,
                side,
                OrdType.LIMIT,
                TimeInForce.GTC,
                price,
                quantity,
                0,
                StatedTerms.NONE);
    }

    static Request command(String message, Fields fields) {
        return new Request.Command(VenueAccess.OPERATOR, new Fields(message, fields.values()));
    }

    /** Returns what the last request leads to. */
    static List<Event> assertAlikeUnderNewestRules(Request... requests) {
        return assertAlikeUnderNewestRules(1, requests);
    }

    static List<Event> assertAlikeUnderNewestRules(long maxWorkPerStep, Request... requests) {
        List<MarketTerms.Listing> two =
                List.of(TERMS.listings().get(0), new MarketTerms.Listing(2, InstrumentKind.SPOT, 1, 1, 1, 100));
        MarketTerms terms = new MarketTerms(two, 2, 0, 2, false, 1_000, 100, 100, maxWorkPerStep);
        return assertAlike(terms.withRules(MessageLimits.MAX_RULES_VERSION), List.of(requests));
    }

    /** Returns what the last request leads to. */
    static List<Event> assertAlike(MarketTerms terms, List<Request> requests) {
        Flow flow = new Flow(terms, true, requests);
        assertNull(RandomFlowsTest.comparison(true).run(flow));
        ReferenceExchange reference = Comparison.reference(flow);
        List<Event> last = List.of();
        for (Request request : requests) {
            last = reference.ask(request);
        }
        return last;
    }

    Request.New order(int account, Side side, OrdType type, Long price, StatedTerms terms) {
        TimeInForce time = terms.has(StatedTerm.EXPIRE_TIME) ? TimeInForce.GTD : TimeInForce.GTC;
        return new Request.New(account, account, 1, ++lastName, side, type, time, price, 1, 0, terms);
    }

    static void assertAlike(Request... requests) {
        assertNull(RandomFlowsTest.comparison(true).run(new Flow(TERMS, true, List.of(requests))));
    }
}
