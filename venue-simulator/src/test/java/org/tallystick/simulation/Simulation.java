package org.tallystick.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * One venue from one seed.
 *
 * @param days 0 for a short run
 * @param hasReaders false leaves out readers and record, which take most of the time
 */
public record Simulation(long seed, int days, Set<Fix> switchedOff, boolean hasReaders) {
    public Simulation(long seed, int days, Set<Fix> switchedOff) {
        this(seed, days, switchedOff, true);
    }

    /**
     * How a run ended.
     *
     * @param steps up to the one that failed
     * @param failure null if there was none
     * @param hash of the events of both shards
     */
    public record Result(List<Step> steps, Throwable failure, Counts counts, long hash) {
        /** What was broken, without the details; null if nothing was. */
        public String property() {
            if (failure == null) {
                return null;
            }
            return failure instanceof Violation violation
                    ? violation.property()
                    : failure.getClass().getSimpleName()
                            + Stream.of(failure.getStackTrace()).limit(1).toList();
        }
    }

    public Result run() {
        return run(null, null);
    }

    /** Plays the given steps, or those of the seed if they are null. The story, unless null, gets each step and event. */
    Result run(List<Step> given, Consumer<String> story) {
        Venue venue = new Venue(seed, switchedOff);
        Story teller = story == null ? null : new Story(venue, story);
        List<Part> parts = parts(venue);
        List<Step> played = new ArrayList<>();
        Throwable failure = null;
        try {
            Map<String, Action> actions = actions(parts);
            parts.forEach(Part::begin);
            for (Step step : given == null ? Plan.of(seed, days, actions.values()) : given) {
                played.add(step);
                if (teller != null) {
                    teller.begin(step.toString());
                }

                actions.get(step.action()).body().accept(venue.shards().get(step.shard()), new Dice(step.dice()));
                parts.forEach(Part::check);
            }
            if (teller != null) {
                teller.begin("the faults end");
            }
            venue.network().calm();
            parts.forEach(Part::finish);
            parts.forEach(Part::check);
            parts.forEach(Part::audit);
        } catch (AssertionError | RuntimeException e) {
            failure = e;
        } finally {
            parts.forEach(Part::close);
        }
        long hash = venue.shards().stream()
                .mapToLong(shard -> shard.engine().runningHash())
                .sum();
        return new Result(played, failure, venue.counts(), hash);
    }

    Set<String> actionNames() {
        List<Part> parts = parts(new Venue(seed, switchedOff));
        try {
            return actions(parts).keySet();
        } finally {
            parts.forEach(Part::close);
        }
    }

    private List<Part> parts(Venue venue) {
        return hasReaders ? Parts.of(venue) : Parts.core(venue);
    }

    private static Map<String, Action> actions(List<Part> parts) {
        Action audit = new Action(Plan.AUDIT, Action.Rate.PLANNED, (shard, dice) -> parts.forEach(Part::audit));
        Action nextDay = new Action(
                Plan.NEXT_DAY, Action.Rate.PLANNED, (shard, dice) -> parts.forEach(part -> part.beginDay(dice)));
        return Stream.concat(Stream.of(audit, nextDay), parts.stream().flatMap(part -> part.actions().stream()))
                .collect(Collectors.toMap(Action::name, action -> action));
    }
}
