package org.tallystick.simulation.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.verify.Finding;
import org.tallystick.archive.verify.LedgerRules;
import org.tallystick.archive.verify.Problem;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;

/** The records of the shards, and the checks of {@code log verify}. A shard has a record only if a part needs it. */
public final class Records implements Part {
    /** The played members report wrong hashes of blocks on purpose. The hashes in the record are still checked. */
    private static final Set<Problem> OF_WRONG_REPORTS = Set.of(Problem.BLOCK_REPORT_DIFFERS, Problem.MEMBER_DIVERGED);

    private final Venue venue;
    private final Scratch scratch = new Scratch();
    private final Map<Shard, ShardRecord> records = new HashMap<>();
    private final List<Shard> verified = new ArrayList<>();

    public Records(Venue venue) {
        this.venue = venue;
        for (Shard shard : venue.shards()) {
            if (Swarm.LEDGER_RULES.runsOn(venue, shard)) {
                shard.listen(new LedgerWatch(shard));
            }
            if (Swarm.LOG_VERIFY.runsOn(venue, shard)) {
                verified.add(shard);
                of(shard);
            }
        }
    }

    /** To be first called before the genesis. */
    public ShardRecord of(Shard shard) {
        return records.computeIfAbsent(shard, any -> {
            ShardRecord record = new ShardRecord(venue, shard, scratch, verified.contains(shard));
            shard.listen(record);
            return record;
        });
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("lose-node-folder", Action.Rate.YEARLY, (shard, dice) -> {
                    if (records.containsKey(shard)) {
                        of(shard).reseed();
                    }
                }),
                new Action("set-require-keys", Action.Rate.YEARLY, (shard, dice) -> {
                    if (records.containsKey(shard)) {
                        of(shard).requireKeys(dice.oneIn(2));
                        shard.elect(shard.clockErrorNs());
                    }
                }),
                new Action("back-up-and-purge", Action.Rate.MONTHLY, (shard, dice) -> {
                    // A purge keeps two snapshots, and all that the backup lacks.
                    shard.takeSnapshot();
                    shard.takeSnapshot();
                    shard.backUp();
                    shard.purge();
                }));
    }

    @Override
    public void finish() {
        for (Shard shard : verified) {
            shard.backUp();
            VerifyReport report =
                    new RecordVerification(List.of(of(shard).backup().path()), false, JobProgress.NONE).run();
            List<Finding> findings = report.findings().stream()
                    .filter(each -> !OF_WRONG_REPORTS.contains(each.problem()))
                    .toList();
            Promise.RECORD_VERIFIES.require(findings.isEmpty(), findings::toString);
        }
    }

    @Override
    public void close() {
        scratch.close();
    }

    /** Checks every frame, and begins again from the engine's state at each start. */
    private static final class LedgerWatch implements ShardListener {
        private final Shard shard;
        private LedgerRules rules;

        LedgerWatch(Shard shard) {
            this.shard = shard;
            onRestart();
        }

        @Override
        public void onFrame(byte[] frame) {
            String broken = rules.check(new UnsafeBuffer(frame));
            Promise.RECORD_VERIFIES.require(broken == null, () -> shard + ", " + broken);
        }

        @Override
        public void onRestart() {
            rules = new LedgerRules(shard.engine());
        }

        @Override
        public void onRestore(SavedShard backup) {
            onRestart();
        }
    }
}
