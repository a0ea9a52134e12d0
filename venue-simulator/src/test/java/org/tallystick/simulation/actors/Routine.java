package org.tallystick.simulation.actors;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.Capacities;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.Participant;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** Founds the venue, and opens it each day with a new future. In the end, a new customer must be able to trade. */
public final class Routine implements Part {
    private static final int MOST_GUESTS = 4;
    private static final int MOST_ORDERS = 60;
    private static final int MOST_FIRINGS = 2_000;
    private static final int DAYS_UNDER_OLD_RULES = 200;
    private static final Duration FIRING = Duration.ofMillis(100);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Venue venue;
    private final Clients clients;
    private final Members members;
    private final Office office;

    private int day;

    public Routine(Venue venue, Clients clients, Members members) {
        this.venue = venue;
        this.clients = clients;
        this.members = members;
        office = new Office(venue, clients);
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("wait", Action.Rate.CONSTANTLY, (shard, dice) -> {
                    venue.pass(FIRING.multipliedBy(dice.between(1, dice.of(1, 50, 1_000, 50_000))));
                    clients.retry();
                }),
                new Action(
                        "Genesis",
                        Action.Rate.YEARLY,
                        (shard, dice) -> members.sendGenesis(shard, genesis(shard, dice))),
                new Action("RulesUpgrade", Action.Rate.MONTHLY, (shard, dice) -> {
                    members.upgrade(shard, dice.of(shard.rules().version() + 1, members.newestRules()));
                    office.furnish(shard);
                }),
                new Action(
                        "BlockHash", Action.Rate.WEEKLY, (shard, dice) -> members.reportBlock(shard, dice.below(20))),
                new Action("MemoryStatement", Action.Rate.MONTHLY, (shard, dice) -> members.stateMemory(shard)),
                new Action("CapacityRequest", Action.Rate.MONTHLY, this::changeCapacity));
    }

    /** The default capacity limits, but with small rings and at times small steps of work, which few orders exhaust. */
    private GenesisParameters genesis(Shard shard, Dice dice) {
        GenesisParameters usual = GenesisParameters.of(100 + shard.number(), ClockMode.LOG, Venue.OPERATOR);
        int newest = members.newestRules();
        int rules = dice.oneIn(3) ? dice.of(1, 2, 3, 3, 4, 5) : dice.of(Math.min(6, newest), newest, newest, newest);
        return new GenesisParameters(
                usual.clusterId(),
                shard.number(),
                rules,
                ClockMode.LOG,
                usual.transactTimeNs(),
                usual.operator(),
                usual.maxOpenOrders(),
                dice.of(3L, usual.maxFillsPerCommand()),
                usual.maxAuctionOrders(),
                dice.of(4L, usual.maxWorkPerStep()),
                16 << 10,
                usual.ringBytesTotal(),
                usual.maxInstruments(),
                usual.maxParticipants(),
                usual.maxAccounts(),
                usual.maxSessions(),
                usual.maxConnections());
    }

    @Override
    public void begin() {
        for (Shard shard : venue.shards()) {
            shard.elect(0);
            members.sendGenesis(shard, genesis(shard, new Dice(venue.seed())));

            IntStream.rangeClosed(Cast.FIRST_REGULAR, Cast.OPENER).forEach(id -> {
                clients.ask(
                        shard,
                        session -> session.defineParticipant(
                                id, Cast.name(id), id == Cast.GATEWAY ? Participant.GATEWAY : Participant.TRADER));
                clients.ask(shard, session -> session.defineAccount(id, id, Clients.MAIN));
            });
            clients.ask(shard, session -> session.defineAccount(Cast.OPENERS_SECOND, Cast.OPENER, "second"));
            office.furnish(shard);
        }
    }

    private void changeCapacity(Shard shard, Dice dice) {
        CapacityKind kind = dice.value(CapacityKind.values());
        ExchangeEngine engine = shard.engine();
        long usage = new Capacities(engine.venue(), engine.connections(), engine.blocks()).usage(kind);
        members.stateMemory(shard);
        clients.ask(
                shard,
                "CapacityRequest",
                kind,
                dice.oneIn(3) ? 2 * members.founded().capacity(kind) : Math.max(1, usage + dice.between(-1, 4)));
    }

    @Override
    public void beginDay(Dice dice) {
        day++;
        clients.settle();
        venue.pass(Duration.ofNanos(DAY_NS - venue.clock().nanoTime() % DAY_NS).plusHours(8));
        venue.shards().forEach(shard -> tidy(shard, dice));
        Shard shard = venue.shards().get(day % 2);
        requireTrade(
                shard, listFuture(shard), Cast.name(Cast.OPENER), Cast.OPENERS_SECOND, "the venue trades every day");
        venue.counts().outcome("day with trading");
    }

    private void tidy(Shard shard, Dice dice) {
        if (day > DAYS_UNDER_OLD_RULES && shard.rules().version() < members.newestRules()) {
            members.upgrade(shard, members.newestRules());
        }
        members.restoreCapacity(shard, clients);
        for (Instrument instrument : Live.instruments(shard)) {
            if (!Office.isStanding(instrument)
                    || instrument.definition().tickSize() > Cast.PRICE
                    || instrument.definition().minQty() > Cast.PRICE) {
                office.end(shard, instrument, dice.between(-60, 60));
            } else if (dice.oneIn(2)) {
                office.reopen(shard, instrument);
            }
        }
        List<Participant> all = Live.participants(shard);
        all.stream().filter(any -> dice.oneIn(2)).forEach(each -> office.release(shard, each.id()));
        List<Participant> guests = all.stream().filter(Cast::isGuest).toList();
        if (guests.size() > MOST_GUESTS && shard.rules().has(Rules.Feature.CHANGES)) {
            if (guests.size() > 2 * MOST_GUESTS) {
                // Positions in the perpetual keep them.
                Live.instruments(shard).stream()
                        .filter(each -> each.isDerivative() && !Cast.isColluded(each))
                        .forEach(each -> office.end(shard, each, 0));
            }
            office.dismiss(shard, dice.pick(guests, Participant::id));
        }
        if (shard.exchange().openOrders() > MOST_ORDERS) {
            clients.ask(
                    shard, session -> session.cancelWhere().allParticipants().send());
        }
        office.furnish(shard);
        for (int firings = 0; shard.exchange().pendingWork() > 0; firings++) {
            Violation.require(firings < MOST_FIRINGS, "long work ends", shard::toString);
            venue.pass(FIRING);
        }
    }

    /** Under rules without money, a plain instrument stands for it. */
    private int listFuture(Shard shard) {
        int id = office.freeInstrumentId();
        RejectReason reason =
                office.list(shard, id, "F" + id, Office.clears(shard) ? Office.terms(ClearingKind.FUTURE) : null);
        Violation.require(
                reason == RejectReason.NONE,
                "a new future can be listed",
                () -> shard + " rejects instrument " + id + " on day " + day + " with " + reason + ", though only "
                        + Live.instruments(shard).size() + " are live");
        return id;
    }

    private void requireTrade(Shard shard, int instrumentId, String buyer, int accountId, String property) {
        RejectReason sell = order(shard, instrumentId, Cast.name(Cast.OPENER), Cast.OPENER, Side.SELL);
        RejectReason buy = order(shard, instrumentId, buyer, accountId, Side.BUY);
        Instrument instrument = shard.exchange().instruments().get(instrumentId);
        // After a long wait, the overdue steps of calendars come first, one per firing.
        for (int firings = 0; firings < MOST_FIRINGS && instrument.phase() != TradingPhase.CONTINUOUS; firings++) {
            venue.pass(FIRING);
            instrument = shard.exchange().instruments().get(instrumentId);
        }
        TradingPhase phase = instrument.phase();
        Violation.require(
                instrument.lastPrice() == Cast.PRICE,
                property,
                () -> shard + " in " + phase + " answers " + sell + " and " + buy);
    }

    private RejectReason order(Shard shard, int instrumentId, String trader, int accountId, Side side) {
        office.topUp(shard, Cast.USD, accountId, Cast.FUNDS);
        return clients.of(shard, trader, Clients.MAIN)
                .ask(session -> session.newOrder(
                        accountId,
                        clients.newClOrdId(),
                        instrumentId,
                        side,
                        OrdType.LIMIT,
                        TimeInForce.DAY,
                        Cast.PRICE,
                        1,
                        0))
                .reason();
    }

    /** The trade comes from an auction that must end by itself. */
    @Override
    public void finish() {
        clients.settle();
        venue.shards().forEach(shard -> tidy(shard, new Dice(venue.seed())));
        Account customer = office.welcome();
        for (Shard shard : venue.shards()) {
            int id = listFuture(shard);
            clients.ask(shard, "HaltRequest", id);
            clients.ask(shard, "ResumeRequest", id, 1);
            requireTrade(shard, id, customer.name(), customer.id(), "a new customer can trade");
        }
    }
}
