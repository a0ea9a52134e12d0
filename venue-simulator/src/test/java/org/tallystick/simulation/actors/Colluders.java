package org.tallystick.simulation.actors;

import java.util.Optional;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.market.Instrument;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * Two traders alone in a perpetual whose index never moves. They trade with each other at any price, push the mark, and
 * withdraw all that they can. The insurance fund must lose nothing.
 */
public final class Colluders extends Generators {
    private static final long STAKE = 10_000;
    private static final long INSURANCE = 1_000_000;

    private final Office office;

    public Colluders(Venue venue, Clients clients) {
        super(venue, clients);
        office = new Office(venue, clients);
        add("collude", Action.Rate.DAILY, turn -> {
            Instrument market = market(turn.shard).orElseGet(() -> open(turn.shard));
            for (int moves = turn.dice.between(1, 4); market != null && moves > 0; moves--) {
                move(turn, market);
            }
        });
    }

    private static Optional<Instrument> market(Shard shard) {
        return Live.instruments(shard).stream().filter(Cast::isColluded).findFirst();
    }

    /** Older rules promise nothing. */
    private Instrument open(Shard shard) {
        if (shard.rules().has(Rules.Feature.SOLVENCY)
                && clients.ask(shard, "InsuranceRequest", Cast.CHIP, INSURANCE) == RejectReason.NONE) {
            office.list(
                    shard,
                    office.freeInstrumentId(),
                    "THIN" + shard.number(),
                    ClearingTerms.derivative(ClearingKind.PERPETUAL, Cast.CHIP, -200, 200, Cast.TIERS));
        }
        return market(shard).orElse(null);
    }

    private void move(Turn turn, Instrument market) {
        Shard shard = turn.shard;
        int one = turn.dice.of(Cast.MAL, Cast.EVE);
        long price = Cast.PRICE + turn.dice.between(-20, 20) * turn.dice.of(1, 1, 4, 40);
        if (!market.cleared().isProtected()) {
            clients.ask(shard, "MarkRequest", market.id(), Cast.PRICE);
            clients.ask(shard, "IndexRequest", market.id(), Cast.PRICE);
        }
        switch (turn.dice.below(7)) {
            case 0, 1 -> {
                office.topUp(shard, Cast.CHIP, Cast.MAL, STAKE);
                office.topUp(shard, Cast.CHIP, Cast.EVE, STAKE);
                long most = STAKE / (Cast.PRICE / 9 + Math.abs(price - Cast.PRICE));
                order(turn, market, one, Side.BUY, price, most);
                order(turn, market, Cast.MAL + Cast.EVE - one, Side.SELL, price, most);
            }
            case 2, 3 -> {
                order(turn, market, one, Side.BUY, price - 1, 1);
                order(turn, market, one, Side.SELL, price + 1, 1);
                clients.ask(shard, "MarkRequest", market.id());
            }
            case 4 ->
                clients.ask(
                        shard, "WithdrawalRequest", Cast.CHIP, one, Math.max(1, Live.available(shard, Cast.CHIP, one)));
            case 5 -> clients.ask(shard, "FundingRequest", market.id());
            default -> {
                turn.as(one);
                turn.trade(session -> session.cancelWhere().send());
            }
        }
    }

    private void order(Turn turn, Instrument market, int account, Side side, long price, long quantity) {
        turn.as(account);
        turn.trade(session -> session.newOrder(
                account, clients.newClOrdId(), market.id(), side, OrdType.LIMIT, TimeInForce.GTC, price, quantity, 0));
    }

    @Override
    public void audit() {
        for (Shard shard : venue.shards()) {
            market(shard).map(Instrument::cleared).ifPresent(market -> {
                long fund = market.quote().commonPool().cash()
                        + market.pool().cash()
                        - market.house().settledValue().saturated();
                Violation.require(
                        fund >= INSURANCE,
                        "colluding traders take nothing from the insurance fund",
                        () -> shard + " has " + fund + " of " + INSURANCE);
            });
        }
    }
}
