package org.tallystick.simulation.checks;

import java.math.BigInteger;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.MarketInvariants;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * Computes from positions and orders alone that every account can pay a step of each mark price, and checks the ledger.
 */
public final class Cover implements Part {
    private static final String COVERED = "every account is covered";
    private static final Set<Standing> UNCOUNTED =
            EnumSet.of(Standing.SLEEPING, Standing.ELECTED, Standing.HELD, Standing.AT_BAND);

    private final Venue venue;
    private final long[] checkedHashes = new long[2];

    private record Purse(Asset asset, int accountId) {}

    public Cover(Venue venue) {
        this.venue = venue;
    }

    @Override
    public void check() {
        for (Shard shard : venue.shards()) {
            if (shard.rules().has(Rules.Feature.SOLVENCY)
                    && checkedHashes[shard.number()] != shard.engine().runningHash()) {
                checkedHashes[shard.number()] = shard.engine().runningHash();
                check(shard);
            }
        }
    }

    private static void check(Shard shard) {
        Map<Purse, BigInteger> stresses = new HashMap<>();
        for (Instrument instrument : Live.instruments(shard)) {
            ClearedInstrument cleared = instrument.cleared();
            if (instrument.isDerivative() && cleared.hasMark()) {
                Violation.require(
                        cleared.house().lots().signum() == 0,
                        COVERED,
                        () -> "the liquidation account holds " + instrument.symbol());
                BigInteger mark = BigInteger.valueOf(cleared.prices().mark);
                BigInteger step = BigInteger.valueOf(cleared.step());
                Map<Integer, BigInteger> above = losses(shard, instrument, mark.add(step));
                losses(shard, instrument, mark.subtract(step))
                        .forEach((account, below) -> stresses.merge(
                                new Purse(cleared.quote(), account),
                                below.max(above.get(account)).max(BigInteger.ZERO),
                                BigInteger::add));
            }
        }
        stresses.forEach((purse, stress) -> {
            Balance balance = purse.asset.balances().get(purse.accountId);
            long cash = balance == null ? 0 : balance.cash();
            Violation.require(
                    BigInteger.valueOf(cash).compareTo(stress) >= 0,
                    COVERED,
                    () -> "account " + purse.accountId + " on " + shard + " has " + cash + ", and could lose "
                            + stress);
        });
    }

    private static Map<Integer, BigInteger> losses(Shard shard, Instrument instrument, BigInteger ticks) {
        ClearedInstrument cleared = instrument.cleared();
        BigInteger tickValue = BigInteger.valueOf(cleared.contract().tickValue());
        Map<Integer, BigInteger> losses = new HashMap<>();
        for (Position each = cleared.positions().after(0);
                each != null;
                each = cleared.positions().after(each.accountId())) {
            losses.put(
                    each.accountId(),
                    each.settledValue()
                            .toBigInteger()
                            .subtract(each.lots().toBigInteger().multiply(ticks).multiply(tickValue)));
        }
        Orders orders = shard.engine().orders();
        shard.exchange().forEachOrder(instrument, order -> {
            if (!orders.hasTerms(order) || !UNCOUNTED.contains(orders.terms().standing(order))) {
                long limit = orders.ordType(order) == OrdType.PEGGED
                        ? orders.terms().get(order, Term.PEG_LIMIT)
                        : orders.price(order);
                if (limit == Orders.NO_PRICE) {
                    return;
                }
                long lots = orders.leavesQty(order) / instrument.definition().lotSize();
                BigInteger loss = BigInteger.valueOf(cleared.ticks(limit))
                        .subtract(ticks)
                        .multiply(BigInteger.valueOf(orders.isBuy(order) ? lots : -lots));
                losses.merge(orders.accountId(order), loss.max(BigInteger.ZERO).multiply(tickValue), BigInteger::add);
            }
        });
        return losses;
    }

    @Override
    public void audit() {
        venue.shards().forEach(shard -> new MarketInvariants(shard.exchange()).check());
    }
}
