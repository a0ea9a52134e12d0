package org.tallystick.simulation.record;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.proof.EventRange;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.seal.RecordedRange;
import org.tallystick.archive.seal.SealSource;
import org.tallystick.archive.seal.SealTerms;
import org.tallystick.archive.seal.SealWriter;
import org.tallystick.archive.seal.Sealer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.Leaves;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.testing.TestFiles;

/** Runs the real sealer, and a participant who keeps its checkpoints and proofs. */
public final class Seals implements Part {
    private static final String KEY = SigningKey.generate().pem();

    private final Venue venue;
    private final List<Sealed> all = new ArrayList<>();

    public Seals(Venue venue, Records records) {
        this.venue = venue;
        for (Shard shard : venue.shards()) {
            if (Swarm.SEAL.runsOn(venue, shard)) {
                Sealed sealed = new Sealed(records.of(shard));
                shard.listen(sealed);
                all.add(sealed);
            }
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("seal", Action.Rate.WEEKLY, (shard, dice) -> all.forEach(each -> each.seal(dice))),
                new Action(
                        "seal-and-back-up",
                        Action.Rate.MONTHLY,
                        (shard, dice) -> all.forEach(each -> {
                            each.seal(dice);
                            each.record.shard.backUp();
                        })),
                new Action("lose-seal-folder", Action.Rate.YEARLY, (shard, dice) -> all.forEach(Sealed::loseFolder)));
    }

    @Override
    public void finish() {
        all.forEach(each -> each.seal(new Dice(0)));
    }

    /** A proof with its checkpoint. It is lost if a restore has dropped one of the checkpoint's events. */
    private record Kept(InclusionProof proof, SealKey key, long saltCheck, boolean isLost) {
        SignedCheckpoint checkpoint() {
            return proof.checkpoint();
        }
    }

    private final class Sealed implements ShardListener {
        private final ShardRecord record;
        private final List<Kept> kept = new ArrayList<>();
        private final Map<String, SignedCheckpoint> lastOfOrigin = new HashMap<>();
        private final List<Long> tradeSeqs = new ArrayList<>();
        private final Dice losses;

        /** That of the seal at the last backup, and that which the next checkpoint must have; 0 for none. */
        private long savedSalt;

        private long dueSalt;

        Sealed(ShardRecord record) {
            this.record = record;
            losses = Swarm.dice(venue, record.shard, "seal's losses");
        }

        @Override
        public void onFrame(byte[] bytes) {
            EventFrame frame = new EventFrame().wrap(new UnsafeBuffer(bytes));
            while (frame.next()) {
                if (frame.templateId() == TradeDecoder.TEMPLATE_ID) {
                    tradeSeqs.add(frame.seq());
                }
            }
        }

        @Override
        public void onBackup(SavedShard backup) {
            savedSalt = venue.has(Fix.SEAL_GENERATION) ? dueSalt : 0;
        }

        @Override
        public void onRestore(SavedShard backup) {
            tradeSeqs.removeIf(seq -> seq > backup.eventSeq());
            kept.replaceAll(each -> new Kept(
                    each.proof,
                    each.key,
                    each.saltCheck,
                    each.isLost || each.checkpoint().size() > backup.eventSeq()));
            if (losses.oneIn(2)) {
                loseFolder();
            }
        }

        void loseFolder() {
            venue.counts().fault("seal folder lost");
            Scratch.delete(record.folder("seal"));
            dueSalt = savedSalt;
            // A restore puts it back; otherwise the sealer fetches it.
            if (losses.oneIn(2)) {
                TestFiles.io(() -> copyFromBackup(record.folder("seal")));
            }
        }

        private void copyFromBackup(Path folder) throws IOException {
            if (savedSalt != 0) {
                record.backup().attachments().restoreSeal(folder);
            }
        }

        void seal(Dice dice) {
            TestFiles.io(this::runSealer);
            SealFolder folder = SealFolder.open(record.folder("seal"));
            SignedCheckpoint now = folder.checkpoint();
            EventRange events = new RecordedRange(List.of(record::node, record::backup));
            Promise.PROOFS_VERIFY.same(
                    "the checkpoint's size", record.shard.engine().eventSeq(), now.size());
            Promise.PROOFS_VERIFY.require(
                    dueSalt == 0 || dueSalt == folder.state().saltCheck(), () -> "the seal has lost its salt");
            dueSalt = folder.state().saltCheck();
            Promise.READER_SEES_GENERATION.same(
                    "the seal",
                    Math.max(1, record.shard.engine().venue().generation()),
                    folder.state().origin().generation());
            // Without the safeguard, an origin names only the cluster.
            SignedCheckpoint before = lastOfOrigin.put(venue.has(Fix.SEAL_GENERATION) ? now.origin() : "", now);
            Promise.ONE_TREE_FOR_AN_ORIGIN.require(
                    before == null
                            || before.size() <= now.size()
                                    && folder.consistency(before.size(), events).leadsFrom(before.root()),
                    () -> "the checkpoint of " + now.size() + " events does not extend that of " + before.size());
            if (!kept.isEmpty()) {
                check(kept.get(dice.below(kept.size())), folder, events);
            }
            boolean isOfTrade = !tradeSeqs.isEmpty() && dice.oneIn(2);
            InclusionProof proof = isOfTrade
                    ? folder.inclusion(
                            tradeSeqs.get(dice.below(tradeSeqs.size())), dice.of(Leaves.Part.values()), events)
                    : folder.inclusion(1 + dice.below((int) now.size()), Leaves.Part.WHOLE, events);
            kept.add(new Kept(InclusionProof.parse(proof.text()), folder.key(), dueSalt, false));
        }

        private void runSealer() throws IOException {
            Path key = record.folder("signing.key");
            AtomicFile.ownerOnly(key).write(KEY.getBytes(StandardCharsets.US_ASCII));
            try (SealWriter writer =
                    SealWriter.open(new SealTerms(record.folder("seal"), key, null, 0), this::copyFromBackup)) {
                new Sealer(writer, Duration.ofSeconds(30), JobProgress.NONE)
                        .run(
                                List.of(SealSource.of("node", record::node)),
                                record.shard.backup() == null
                                        ? List.of()
                                        : List.of(SealSource.of("backup", record::backup)),
                                false);
            }
        }

        /** The seal extends a kept checkpoint, or says why it cannot. */
        private void check(Kept old, SealFolder folder, EventRange events) {
            old.proof.verify(old.key);
            try {
                new SealGenerations(folder)
                        .requireCarriedOver(
                                old.checkpoint().origin(), old.checkpoint().size());
            } catch (NoProofException e) {
                Promise.PROOFS_VERIFY.require(old.isLost || old.saltCheck != dueSalt, e::getMessage);
                venue.counts().outcome("seal named a checkpoint as lost");
                return;
            }
            Promise.PROOFS_VERIFY.require(
                    !old.isLost,
                    () -> "the seal does not say that it has lost "
                            + old.checkpoint().text());
            folder.consistency(old.checkpoint().size(), events).verify(folder.key(), old.checkpoint(), old.key);
            venue.counts()
                    .outcome(
                            old.key.equals(folder.key())
                                    ? "kept proof verified"
                                    : "kept proof verified across a restore");
        }
    }
}
