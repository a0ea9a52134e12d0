package org.tallystick.simulation.faults;

import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;
import static org.tallystick.simulation.venue.Action.Rate.YEARLY;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.risk.LimitSet;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.simulation.actors.Clients;
import org.tallystick.simulation.actors.Members;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * The clocks of each shard's three nodes. The real {@link ClockRule} says who may lead. Engine time may run ahead only
 * after a majority was wrong, and then only until the operator has taken it back.
 */
public final class Clocks implements Part {
    private static final String FOLLOWS = "engine time follows the true time";
    private static final ClockRule RULE = ClockRule.DEFAULT;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Venue venue;
    private final Clients clients;
    private final Members members;
    private final List<Nodes> clusters = List.of(new Nodes(), new Nodes());

    private static final class Nodes implements ShardListener {
        private final long[] errorsNs = new long[Members.COUNT];
        private boolean wasMisled;
        private boolean wasMisledAtBackup;

        @Override
        public void onBackup(SavedShard backup) {
            wasMisledAtBackup = wasMisled;
        }

        @Override
        public void onRestore(SavedShard backup) {
            wasMisled |= wasMisledAtBackup;
        }
    }

    public Clocks(Venue venue, Clients clients, Members members) {
        this.venue = venue;
        this.clients = clients;
        this.members = members;
        venue.shards().forEach(shard -> shard.listen(nodes(shard)));
    }

    private Nodes nodes(Shard shard) {
        return clusters.get(shard.number());
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("new-leader", WEEKLY, (shard, dice) -> {
                    elect(shard, dice);
                    venue.counts().fault("change of leader");
                }),
                new Action("wrong-clock", MONTHLY, this::setOneClock),
                new Action("all-clocks-wrong", YEARLY, this::setAllClocks),
                new Action("long-outage", YEARLY, (shard, dice) -> stopForDays(dice)),
                new Action("ClockResetRequest", MONTHLY, this::mend));
    }

    private static long error(Dice dice) {
        return dice.of(365, 365, 3_650, 10, 0, -1, -365) * DAY_NS
                + TimeUnit.MILLISECONDS.toNanos(dice.between(600_000, 9_000_000));
    }

    private void setOneClock(Shard shard, Dice dice) {
        Arrays.fill(nodes(shard).errorsNs, 0);
        nodes(shard).errorsNs[dice.below(Members.COUNT)] =
                dice.oneIn(4) ? dice.between(-900, 900) * 1_000_000L : error(dice);
        venue.counts().fault("clock of one node wrong");
        elect(shard, dice);
    }

    private void setAllClocks(Shard shard, Dice dice) {
        if (venue.has(Fix.FREED_PLACES)) {
            Arrays.fill(nodes(shard).errorsNs, error(dice));
            nodes(shard).wasMisled = true;
            venue.counts().fault("clocks of all nodes wrong");
            elect(shard, dice);
        }
    }

    private void stopForDays(Dice dice) {
        int days = dice.of(3, 3, 4, 11, 45);
        venue.pass(Duration.ofSeconds(1));
        venue.clock().advance(days * DAY_NS);
        venue.counts().fault("outage of days");
        for (Shard shard : venue.shards()) {
            boolean hasConsented = elect(shard, dice);
            shard.connections().forEach(shard::disconnect);
            Violation.require(
                    hasConsented == days > 14 || nodes(shard).wasMisled || !venue.has(Fix.CLOCK_GUARD),
                    "only a long outage needs consent",
                    () -> days + " days on " + shard);
        }
    }

    /** Returns whether the operator had to consent. The operator accepts the majority's time, even a wrong one. */
    boolean elect(Shard shard, Dice dice) {
        long[] errorsNs = nodes(shard).errorsNs;
        int first = dice.below(Members.COUNT);
        long majorityNs =
                venue.clock().nanoTime() + LongStream.of(errorsNs).sorted().toArray()[1];
        for (long acceptedNs : List.of(ClockRule.NO_TIME, majorityNs)) {
            for (int turn = 0; turn < Members.COUNT; turn++) {
                int candidate = (first + turn) % Members.COUNT;
                if (!venue.has(Fix.CLOCK_GUARD) || mayLead(shard, candidate, acceptedNs)) {
                    shard.elect(errorsNs[candidate]);
                    return acceptedNs != ClockRule.NO_TIME;
                }
                venue.counts().outcome("node kept from leading");
            }
            venue.counts().outcome("consent to a time");
        }
        throw new Violation("some node leads", shard + " with clock errors " + Arrays.toString(errorsNs));
    }

    private boolean mayLead(Shard shard, int member, long acceptedNs) {
        List<ClockRule.Reading> readings = new ArrayList<>();
        for (long errorNs : nodes(shard).errorsNs) {
            long timeNs = venue.clock().nanoTime() + errorNs;
            readings.add(new ClockRule.Reading(timeNs, RULE.needsConsent(timeNs, shard.logTimeNs(), acceptedNs)));
        }
        return RULE.judge(Members.COUNT, readings.remove(member), readings, shard.logTimeNs())
                .mayLead();
    }

    /** The manual's way back. */
    private void mend(Shard shard, Dice dice) {
        Nodes nodes = nodes(shard);
        Arrays.fill(nodes.errorsNs, 0);
        elect(shard, dice);
        if (nodes.wasMisled) {
            members.upgrade(shard, Rules.NEWEST.version());
        }
        if (venue.has(Fix.CLOCK_RESET)) {
            clients.ask(shard, "ClockResetRequest", venue.clock().nanoTime());
        }
        // A smaller lead cannot be reset, and runs out.
        venue.pass(Duration.ofNanos(ClockResetRules.MIN_LEAD_NS));
        nodes.wasMisled = false;
    }

    @Override
    public void beginDay(Dice dice) {
        venue.shards().stream()
                .filter(shard -> nodes(shard).wasMisled && dice.oneIn(2))
                .forEach(shard -> mend(shard, dice));
    }

    @Override
    public void check() {
        for (Shard shard : venue.shards()) {
            long leadNs = shard.engine().engineTimeNs() - venue.clock().nanoTime();
            Violation.require(
                    nodes(shard).wasMisled || leadNs <= RULE.maxOffsetNs(),
                    FOLLOWS,
                    () -> shard + " is ahead by " + Duration.ofNanos(leadNs));
            Violation.require(
                    nodes(shard).wasMisled || RULE.agree(shard.clockErrorNs(), 0),
                    "a node with a wrong clock does not lead",
                    () -> shard + " is off by " + Duration.ofNanos(shard.clockErrorNs()));
        }
    }

    /** Nothing waits for a time that only a wrong clock has seen. */
    @Override
    public void audit() {
        for (Shard shard : venue.shards()) {
            for (Instrument instrument : Live.instruments(shard)) {
                if (instrument.schedule() != null) {
                    requireBy(shard, "an auction's end", instrument.schedule().auctionEndNs, 2 * DAY_NS);
                }
                if (instrument.isDerivative()) {
                    requireBy(shard, "the last settlement", instrument.cleared().prices().lastCycleNs, 0);
                    requireBy(shard, "the last price", instrument.cleared().guard().anchorNs, 0);
                }
            }
            Live.participants(shard).stream()
                    .flatMap(each -> Live.limits(shard, each.id()).stream())
                    .map(LimitSet::history)
                    .forEach(history -> {
                        requireBy(shard, "the refill of a rate limit", history.tokenTimeNs(), 0);
                        requireBy(shard, "the end of a daily limit", history.dayEndNs(), DAY_NS);
                    });
        }
    }

    private static void requireBy(Shard shard, String what, long timeNs, long aheadNs) {
        Violation.require(
                timeNs <= shard.engine().engineTimeNs() + aheadNs,
                "time does not stall",
                () -> what + " on " + shard + " is at " + Instant.EPOCH.plusNanos(timeNs));
    }

    @Override
    public void finish() {
        venue.shards().forEach(shard -> mend(shard, new Dice(venue.seed())));
        check();
    }
}
