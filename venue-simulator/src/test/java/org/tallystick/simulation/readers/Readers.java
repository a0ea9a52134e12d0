package org.tallystick.simulation.readers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.tallystick.simulation.record.Records;
import org.tallystick.simulation.record.Swarm;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Lets the readers of both shards lag, kills them, deletes their folders, and compares them with the engines. */
public final class Readers implements Part {
    private static final List<Kind> KINDS = List.of(
            new Kind(Swarm.REPLICA, Replica::new),
            new Kind(Swarm.FEED, Feed::new),
            new Kind(Swarm.GATEWAY, Gateway::new),
            new Kind(Swarm.EXPORT, Export::new));

    /** After so many audits, only one in as many is made. A restart is always checked. */
    private static final int AUDITS = 16;

    /** From then on a reader also takes only one in so many of its frequent steps, since each saves or loads its state. */
    private static final int STEPS = 6;

    private final Venue venue;
    private final List<Running> all = new ArrayList<>();
    private long audits;

    private record Kind(Swarm part, Function<Source, Reader> maker) {}

    private record Running(Kind kind, Shard shard, Reader reader) {}

    public Readers(Venue venue, Records records) {
        this.venue = venue;
        for (Shard shard : venue.shards()) {
            Source source = null;
            for (Kind kind : KINDS) {
                if (kind.part.runsOn(venue, shard)) {
                    source = source == null ? new Source(records.of(shard)) : source;
                    all.add(new Running(kind, shard, kind.maker.apply(source)));
                }
            }
        }
    }

    @Override
    public List<Action> actions() {
        List<Action> actions = new ArrayList<>();
        for (Kind kind : KINDS) {
            actions.add(action("read-" + kind.part.word(), Action.Rate.DAILY, kind, Reader::read));
            actions.add(action("restart-" + kind.part.word(), Action.Rate.WEEKLY, kind, (reader, dice) -> {
                venue.counts().fault(kind.part.word() + " killed");
                if (dice.oneIn(2)) {
                    reader.read(dice);
                }
                reader.kill();
                compare(reader, dice);
            }));
            actions.add(action("lose-" + kind.part.word() + "-folder", Action.Rate.YEARLY, kind, (reader, dice) -> {
                venue.counts().fault(kind.part.word() + " folder lost");
                reader.kill();
                reader.loseFolder();
            }));
        }
        return actions;
    }

    /** It acts on both shards, since few runs have a kind on more than one. */
    private Action action(String name, Action.Rate rate, Kind kind, BiConsumer<Reader, Dice> body) {
        return new Action(
                name,
                rate,
                (shard, dice) -> all.stream()
                        .filter(each -> each.kind.equals(kind))
                        .filter(each -> audits < AUDITS || rate == Action.Rate.YEARLY || dice.oneIn(STEPS))
                        .forEach(each -> body.accept(each.reader, dice)));
    }

    private static void compare(Reader reader, Dice dice) {
        reader.read(dice);
        reader.check(dice);
    }

    @Override
    public void audit() {
        audits++;
        if (audits < AUDITS || audits % AUDITS == 0) {
            all.forEach(each -> compare(each.reader, Swarm.dice(venue, each.shard, "audit " + audits)));
        }
    }

    @Override
    public void finish() {
        audits = -1;
    }
}
