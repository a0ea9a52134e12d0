package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;
import static org.tallystick.simulation.venue.Action.Rate.YEARLY;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.FrameJoining;
import org.tallystick.codecs.types.StepAction;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.Owner;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Venue;

/** The operator's commands about instruments, phases and calendars. */
public final class MarketOperator extends Generators {
    private static final long TENTH_PERCENT = MessageLimits.DECIMAL_ONE / 10;

    public MarketOperator(Venue venue, Clients clients) {
        super(venue, clients);
        addListings(new Office(venue, clients));
        add(
                "TradingPhaseRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(
                        turn.id(),
                        turn.dice.of(
                                TradingPhase.PRE_OPEN,
                                TradingPhase.OPENING_AUCTION,
                                TradingPhase.CONTINUOUS,
                                TradingPhase.CLOSING_AUCTION,
                                TradingPhase.HALTED,
                                TradingPhase.CLOSED)));
        add("UncrossRequest", WEEKLY, turn -> turn.operateCarelessly(interrupted(turn), turn.maybe(turn.price(3))));
        add(
                "AuctionEndRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(interrupted(turn), turn.maybe(TradingPhase.CONTINUOUS)));
        add("HaltRequest", MONTHLY, turn -> turn.operate(turn.dice.oneIn(6) ? Owner.NO_ID : turn.id()));
        add(
                "ResumeRequest",
                WEEKLY,
                turn -> turn.operateCarelessly(turn.maybe(interrupted(turn)), turn.maybe(turn.dice.between(1, 600))));
        add(
                "ProtectionRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(
                        turn.id(),
                        width(turn),
                        width(turn),
                        width(turn),
                        turn.maybe(2),
                        turn.maybe(30),
                        turn.maybe(5)));
        add("ReferencePriceRequest", MONTHLY, turn -> turn.operateCarelessly(turn.id(), turn.price(10)));
        add("TradeBustRequest", WEEKLY, turn -> {
            long tradeId = Math.max(1, turn.shard.exchange().nextTradeId() - turn.dice.between(1, 5));
            Live.instruments(turn.shard).forEach(each -> turn.operate(each.id(), tradeId));
        });
        add("CalendarRequest", WEEKLY, MarketOperator::loadCalendar);
        add(
                "CalendarZoneRequest",
                WEEKLY,
                turn -> turn.operate(calendar(turn), turn.dice.oneIn(2) ? "UTC" : "Pacific/Auckland"));
        add("ScheduleRequest", WEEKLY, turn -> turn.operate(turn.id(), turn.dice.oneIn(4) ? null : calendar(turn)));
        add("StepRequest", WEEKLY, turn -> {
            turn.in(each -> each.calendar() != null);
            if (turn.instrument().map(Instrument::calendar).isEmpty()) {
                clients.ask(turn.shard, "ScheduleRequest", turn.id(), calendar(turn));
            }
            Long time = turn.maybe(turn.later());
            turn.operateCarelessly(turn.id(), time == null ? StepAction.SKIP : StepAction.MOVE, time);
        });
        add(
                "SharesRequest",
                YEARLY,
                turn -> turn.operate(
                        turn.dice.between(0, 500) * TENTH_PERCENT, turn.dice.between(0, 500) * TENTH_PERCENT));
        add("FrameJoiningRequest", MONTHLY, turn -> turn.operate(turn.dice.value(FrameJoining.values())));
        add("HashRequest", YEARLY, turn -> turn.ask(ExchangeSession::hash));
    }

    private void addListings(Office office) {
        add(
                "InstrumentDefinition",
                YEARLY,
                turn -> office.list(turn.shard, office.freeInstrumentId(), symbol(turn), null));
        add(
                "ClearedInstrumentDefinition",
                MONTHLY,
                turn -> office.list(
                        turn.shard,
                        office.freeInstrumentId(),
                        symbol(turn),
                        Office.terms(turn.dice.value(ClearingKind.values()))));
        add(
                "AssetDefinition",
                YEARLY,
                turn -> turn.operate(office.freeInstrumentId(), "COIN" + turn.dice.below(3), turn.dice.below(19)));
        add(
                "AmendRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(
                        turn.id(),
                        turn.maybe(turn.dice.of(1, 2, 5)),
                        turn.maybe(turn.dice.of(1, 2)),
                        null,
                        turn.maybe(turn.dice.of(10, 10_000)),
                        null,
                        turn.maybe(turn.dice.between(1_000, 20_000)),
                        turn.maybe("a, \"b\"")));
        add("RenameRequest", YEARLY, turn -> turn.operate(turn.id(), symbol(turn)));
        add("DelistRequest", YEARLY, turn -> turn.operateCarelessly(turn.id(), turn.maybe(turn.price(30))));
    }

    private static String symbol(Turn turn) {
        return "X" + turn.shard.number() + turn.dice.below(3);
    }

    private static int interrupted(Turn turn) {
        return turn.in(each -> each.phase() != TradingPhase.CONTINUOUS);
    }

    private static Long width(Turn turn) {
        return turn.maybe(turn.dice.between(2, turn.dice.of(10, 200)) * TENTH_PERCENT);
    }

    private static String calendar(Turn turn) {
        return turn.dice.oneIn(5) ? "nights" : "days";
    }

    private static void loadCalendar(Turn turn) {
        long fromNs = turn.shard.engine().engineTimeNs();
        long gapNs = TimeUnit.MINUTES.toNanos(turn.dice.of(1, 30, 120));
        List<ScheduledStep> steps = new ArrayList<>();
        for (int day = 0; day < 4; day++) {
            long openNs = fromNs + day * 12 * gapNs;
            steps.add(new ScheduledStep(openNs, TradingPhase.CONTINUOUS, turn.dice.of(0, 20)));
            steps.add(new ScheduledStep(openNs + 9 * gapNs, TradingPhase.CLOSING_AUCTION, 0));
            // Day 1 has a break after its auction, and day 2 meets the next one.
            int randomEnd = turn.dice.of(0, 20);
            long endNs = openNs + 10 * gapNs;
            long pauseNs = day == 2 ? TimeUnit.SECONDS.toNanos(randomEnd) + 1 : gapNs;
            steps.add(new ScheduledStep(endNs, day == 1 ? TradingPhase.HALTED : TradingPhase.CLOSED, randomEnd));
            steps.add(new ScheduledStep(endNs + pauseNs, TradingPhase.OPENING_AUCTION, 0));
        }
        String name = calendar(turn);
        turn.ask(session -> session.calendar(name, fromNs, steps));
    }
}
