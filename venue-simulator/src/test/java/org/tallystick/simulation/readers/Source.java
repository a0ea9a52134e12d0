package org.tallystick.simulation.readers;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Participants;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.ShardRecord;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Fix;

/** What the readers of one shard read, and what they are compared with. */
final class Source {
    final ShardRecord record;
    final Counts counts;

    private Witness witness = new Witness();
    private int restores;

    Source(ShardRecord record) {
        this.record = record;
        counts = record.venue.counts();
    }

    ExchangeEngine engine() {
        return record.shard.engine();
    }

    /** It has all events so far. */
    Witness witness() {
        if (restores != record.restores()) {
            restores = record.restores();
            witness = new Witness();
        }
        if (witness.feed.seq() < engine().eventSeq()) {
            record.read(witness.feed.checkpoint(), witness.feed.input(), true);
        }
        return witness;
    }

    /** Whether a process that was given a backup reads it. */
    boolean readsBackup() {
        return record.venue.has(Fix.HISTORY_FROM_BACKUP);
    }

    /** A reader that last agreed with the nodes after so many restores has found a diverged history. */
    void onContradiction(String reader, int knownRestores, RuntimeException failure) {
        Promise.READER_EQUALS_ENGINE.require(
                knownRestores < record.restores(), () -> reader + " fails without a restore: " + failure.getMessage());
        counts.outcome(reader + " noticed a lost history");
    }

    List<Integer> participants() {
        List<Integer> ids = new ArrayList<>();
        Participants all = engine().venue().participants();
        for (int id = all.next(0); id > 0 && all.get(id) != null; id = all.next(id)) {
            ids.add(id);
        }
        return ids;
    }
}
