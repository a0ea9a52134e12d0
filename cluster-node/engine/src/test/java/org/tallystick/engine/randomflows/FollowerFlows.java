package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Flows with hundreds of pegs and trailing stops, of which the engine skips most in a scan. They come in series of similar
 * orders, so that whole sections rest at a limit, lack a price or wait for a turn.
 */
final class FollowerFlows {
    private static final int INSTRUMENT = 1;
    private static final int ACCOUNTS = 4;

    private final Dice dice;
    private final long tick;
    private final List<Request> requests = new ArrayList<>();
    private long middleTicks;
    private long lastId;

    private FollowerFlows(long seed) {
        dice = new Dice(seed);
        tick = dice.oneOf(List.of(1, 5));
    }

    static Flow make(long seed, int count) {
        return new FollowerFlows(seed).make(count);
    }

    private Flow make(int count) {
        boolean isSpread = dice.percent(30);
        middleTicks = isSpread ? dice.between(-200, 50) : dice.between(60, 300);
        requests.add(new Request.ChangePhase(INSTRUMENT, TradingPhase.CONTINUOUS));
        fillUpTo(dice.between(0, count / 2));
        requests.add(new Request.Upgrade(MessageLimits.MAX_RULES_VERSION));
        fillUpTo(count);
        MarketTerms.Listing listing = new MarketTerms.Listing(
                INSTRUMENT, isSpread ? InstrumentKind.SPREAD : InstrumentKind.SPOT, tick, 1, 1, 100);
        return new Flow(
                new MarketTerms(List.of(listing), ACCOUNTS, 0, 4, false, 1_000, 1_000, 100, dice.between(80, 200)),
                true,
                requests);
    }

    private void fillUpTo(int count) {
        while (requests.size() < count) {
            int account = dice.between(1, ACCOUNTS);
            Side side = dice.percent(50) ? Side.BUY : Side.SELL;
            switch (dice.weighted(2, 2, 30, 20, 40, 2, 1, 1)) {
                case 0 -> addPegs(account, side);
                case 1 -> addTrailingStops(account, side);
                case 2 -> trade();
                case 3 -> order(account, side, OrdType.LIMIT, behind(side, dice.between(0, 9)), StatedTerms.NONE);
                case 4 -> change(account, side);
                case 5 -> requests.add(new Request.Timer());
                case 6 -> requests.add(new Request.Restore(dice.between(0, 99)));
                default ->
                    requests.add(new Request.MassCancel(VenueAccess.sessionOf(account), account, null, null, side));
            }
        }
    }

    private void addPegs(int account, Side side) {
        int type = dice.between(1, 3);
        long offset =
                dice.oneOf(List.of(0L, side == Side.BUY ? -40L : 40L, -middleTicks, side == Side.BUY ? 200L : -20L));
        int distance = dice.between(0, 40);
        int spread = dice.oneOf(List.of(0, 3, 100));
        for (int left = dice.between(10, 70); left > 0; left--) {
            StatedTerms terms = StatedTerms.NONE
                    .with(StatedTerm.PEG_TYPE, type)
                    .with(StatedTerm.PEG_OFFSET, offset + dice.between(-1, 1));
            order(account, side, OrdType.PEGGED, behind(side, distance + dice.between(0, spread)), terms);
        }
    }

    private void addTrailingStops(int account, Side side) {
        boolean isInTicks = dice.percent(50);
        int offset = isInTicks ? dice.between(10, 50) : dice.between(500, 4_000);
        Long stop = dice.percent(50) ? null : behind(side, -dice.between(10, 30));
        for (int left = dice.between(10, 70); left > 0; left--) {
            StatedTerms terms = StatedTerms.NONE
                    .with(StatedTerm.TRAIL_UNIT, (isInTicks ? TrailUnit.TICKS : TrailUnit.BASIS_POINTS).value())
                    .with(StatedTerm.TRAIL_OFFSET, offset + dice.between(0, 3))
                    .with(StatedTerm.STOP_PRICE, stop);
            order(account, side, OrdType.TRAILING_STOP, null, terms);
        }
    }

    private void trade() {
        middleTicks += dice.between(-4, 4);
        order(1, Side.SELL, OrdType.LIMIT, middleTicks * tick, StatedTerms.NONE);
        order(2, Side.BUY, OrdType.LIMIT, middleTicks * tick, StatedTerms.NONE);
    }

    private void change(int account, Side side) {
        int form = dice.weighted(2, 1, 1);
        requests.add(new Request.Change(
                form == 0 ? ChangeKind.CANCEL : ChangeKind.REPLACE,
                VenueAccess.sessionOf(account),
                account,
                INSTRUMENT,
                Math.max(1, lastId - dice.between(0, dice.percent(50) ? 8 : 300)),
                null,
                null,
                form == 1 ? behind(side, dice.between(0, 30)) : null,
                null,
                null,
                QuantityMeaning.OPEN,
                form == 2 ? behind(side, dice.between(10, 60)) : null,
                "",
                ""));
    }

    /** A price so many ticks from the middle, where an order of this side would rest. */
    private Long behind(Side side, int ticks) {
        return (middleTicks + (side == Side.BUY ? -ticks : ticks)) * tick;
    }

    private void order(int account, Side side, OrdType type, Long price, StatedTerms terms) {
        lastId++;
        requests.add(new Request.New(
                VenueAccess.sessionOf(account),
                account,
                INSTRUMENT,
                lastId,
                side,
                type,
                TimeInForce.GTC,
                price,
                1,
                0,
                terms));
    }
}
