package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.DAILY;
import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;
import static org.tallystick.simulation.venue.Action.Rate.YEARLY;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.engine.market.Instrument;
import org.tallystick.simulation.venue.Venue;

/** Supplies the prices of derivatives, falls silent, and sends wrong ones. It also sets the safeguards against that. */
public final class PriceFeeds extends Generators {
    private long silentUntilNs;

    public PriceFeeds(Venue venue, Clients clients) {
        super(venue, clients);
        add("IndexRequest", DAILY, turn -> publish(turn, false));
        add("MarkRequest", DAILY, turn -> publish(turn, turn.dice.oneIn(2)));
        add("silent-price-feed", YEARLY, turn -> {
            silentUntilNs = venue.clock().nanoTime() + TimeUnit.HOURS.toNanos(turn.dice.between(1, 30));
            venue.counts().fault("price feed silent");
        });
        add("wrong-price", MONTHLY, turn -> {
            clients.ask(
                    turn.shard,
                    turn.dice.of("IndexRequest", "MarkRequest"),
                    turn.derivative(),
                    turn.dice.of(turn.priceAt(0) * 10, turn.priceAt(-900), turn.price(300)));
            venue.counts().fault("price feed wrong");
        });
        add(
                "FundingRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(turn.derivative(), turn.maybe(turn.dice.between(-10_000, 10_000))));
        add("FinalPriceRequest", YEARLY, turn -> turn.operateCarelessly(turn.derivative(), turn.price(100)));
        add(
                "PriceGuardRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(
                        turn.derivative(),
                        turn.dice.oneIn(4) ? null : turn.dice.between(1, 8) * MessageLimits.DECIMAL_ONE));
        add("PriceConfirmationRequest", DAILY, turn -> {
            turn.in(PriceFeeds::isHolding);
            turn.instrument()
                    .filter(PriceFeeds::isHolding)
                    .map(Instrument::cleared)
                    .ifPresent(held -> turn.operateCarelessly(held.id(), held.price(held.guard().held)));
        });
        add(
                "LiquidationBudgetRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(turn.derivative(), turn.dice.below(10_000)));
        add("MarginTermsRequest", MONTHLY, turn -> {
            int id = turn.derivative();
            int rate = turn.dice.between(20_000, 150_000);
            MarginTerms terms = new MarginTerms(
                    List.of(
                            new ClearingTerms.Tier(0, 2 * rate, rate),
                            new ClearingTerms.Tier(Cast.FUNDS, 3 * rate, 2 * rate)),
                    turn.dice.of(ClearingTerms.ABSENT, 10_000),
                    turn.dice.of(ClearingTerms.ABSENT, 600_000, 86_400_000));
            turn.ask(session -> session.marginTerms(id, terms));
        });
        addSettlementTerms();
    }

    private void addSettlementTerms() {
        add(
                "LiquidationFeeRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(turn.derivative(), turn.maybe(turn.dice.below(60_000))));
        add(
                "FundingTermsRequest",
                DAILY,
                turn -> turn.operateCarelessly(
                        turn.in(each -> each.isDerivative() && each.cleared().isPerpetual()),
                        turn.maybe(turn.dice.of(1_000, 3_600_000, 28_800_000)),
                        turn.dice.oneIn(8)
                                ? turn.maybe(0)
                                : turn.dice.<Integer>of(1_000, 7_001, 600_000, 3_600_000, 28_800_000)));
        add(
                "BasisRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(
                        turn.in(each -> each.isDerivative() && !each.cleared().isPerpetual()),
                        turn.dice.between(-30_000, 30_000) * turn.dice.of(0, 1, 1, 5),
                        turn.maybe(200_000)));
    }

    private static boolean isHolding(Instrument instrument) {
        return instrument.isDerivative() && instrument.cleared().guard().isHolding();
    }

    private void publish(Turn turn, boolean isComputed) {
        if (isComputed || venue.clock().nanoTime() >= silentUntilNs) {
            turn.operateCarelessly(turn.derivative(), isComputed ? null : turn.price(turn.dice.of(5, 60, 120)));
        }
    }
}
