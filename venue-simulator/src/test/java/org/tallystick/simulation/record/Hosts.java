package org.tallystick.simulation.record;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.proof.NoProofException;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.archive.seal.RecordedRange;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.codecs.events.BlockEndedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Snapshot;
import org.tallystick.simulation.venue.Venue;

/** The three hosts of a shard, of which one at a time loses power, for a while or for good. */
public final class Hosts implements Part {
    private static final List<String> KEYS =
            Host.MEMBERS.stream().map(any -> SigningKey.generate().pem()).toList();

    private final Venue venue;
    private final List<Site> sites = new ArrayList<>();

    public Hosts(Venue venue, Records records) {
        this.venue = venue;
        for (Shard shard : venue.shards()) {
            if (Swarm.HOSTS.runsOn(venue, shard)) {
                Site site = new Site(records.of(shard));
                site.record.limitPurges(site::withinConsents);
                shard.listen(site);
                sites.add(site);
            }
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action(
                        "lose-power",
                        Action.Rate.MONTHLY,
                        (shard, dice) -> sites.forEach(site -> site.lose(dice, false))),
                new Action(
                        "lose-host", Action.Rate.YEARLY, (shard, dice) -> sites.forEach(site -> site.lose(dice, true))),
                new Action("host-returns", Action.Rate.DAILY, (shard, dice) -> sites.forEach(Site::bringBack)),
                new Action("hosts-purge", Action.Rate.MONTHLY, (shard, dice) -> sites.forEach(Site::purge)));
    }

    @Override
    public void finish() {
        for (Site site : sites) {
            site.bringBack();
            site.catchUp(site.running());
        }
    }

    private final class Site implements ShardListener {
        private final ShardRecord record;
        private final Shard shard;
        private final List<Host> hosts;
        private final Dice lags;
        private final Map<String, SignedCheckpoint> lastOfOrigin = new HashMap<>();

        /** The last event of each block with more than its end, where every following sealer may have signed. */
        private final List<Long> blockEnds = new ArrayList<>();

        private boolean isBlockActive;
        private boolean hasBlockEnded;

        /** Null while all hosts have power. */
        private Host lost;

        private boolean isLostForGood;

        Site(ShardRecord record) {
            this.record = record;
            shard = record.shard;
            lags = Swarm.dice(venue, shard, "hosts' lags");
            hosts = IntStream.range(0, KEYS.size())
                    .mapToObj(id -> new Host(record, id, KEYS.get(venue.has(Fix.SHARED_SEAL_KEY) ? 0 : id)))
                    .toList();
        }

        /** The hosts whose sealer and backup run. */
        List<Host> running() {
            return hosts.stream()
                    .limit(venue.has(Fix.PARTS_ON_EVERY_HOST) ? hosts.size() : 1)
                    .filter(host -> !host.equals(lost))
                    .toList();
        }

        void lose(Dice dice, boolean isForGood) {
            bringBack();
            lost = hosts.get(dice.below(hosts.size()));
            isLostForGood = isForGood;
            lost.powerOff();
            if (isForGood) {
                lost.loseDisk();
            }
            venue.counts().fault(isForGood ? "host lost for good" : "host lost for a while");
            shard.elect(shard.clockErrorNs());
            Promise.RECORD_OUTLIVES_A_HOST.require(
                    !running().isEmpty(), () -> "nothing seals or backs up without " + lost);
            catchUp(running());
        }

        /** A new machine begins empty. After a purge, the operator gives the machine a copy of another host's backup. */
        void bringBack() {
            NodeSource node = record.node();
            if (lost != null
                    && isLostForGood
                    && node.log().startPosition() + node.events().startPosition() > 0) {
                lost.copyBackup(running().get(0).backup());
                venue.counts().outcome("host replaced after a purge");
            }
            lost = null;
        }

        void purge() {
            shard.takeSnapshot();
            shard.takeSnapshot();
            shard.backUp();
            shard.purge();
        }

        /** A backup that does not answer stops the purge. */
        PurgePlan withinConsents(PurgePlan own) {
            if (!venue.has(Fix.PURGE_CONSENT)) {
                return own;
            }
            PurgePlan plan = lost == null
                    ? own.within(running().stream().map(Host::purgeBound).toList())
                    : new PurgePlan(List.of(), own.log(), own.events());
            if (plan.bytes() < own.bytes()) {
                venue.counts()
                        .outcome(lost == null ? "purge limited by a lagging host" : "purge stopped by a lost host");
            } else if (plan.bytes() > 0) {
                venue.counts().outcome("purge with the consent of all hosts");
            }
            return plan;
        }

        void catchUp(List<Host> some) {
            for (Host host : some) {
                host.catchUp();
                Promise.RECORD_OUTLIVES_A_HOST.same(
                        host + ", in its backup and its seal,",
                        List.of(shard.position(), shard.engine().eventSeq()),
                        List.of(
                                host.backup().committed(),
                                host.seal().checkpoint().size()));
                Promise.SEALERS_SIGN_ONE_TREE.same(
                        "the checkpoint of " + host,
                        some.get(0).seal().checkpoint().text(),
                        host.seal().checkpoint().text());
                checkExtends(host);
            }
        }

        /** A participant may bring any sealer's checkpoint to any host. */
        private void checkExtends(Host host) {
            SealFolder seal = host.seal();
            SignedCheckpoint before = lastOfOrigin.put(seal.checkpoint().origin(), seal.checkpoint());
            Promise.SEALERS_SIGN_ONE_TREE.require(
                    before == null
                            || seal.consistency(before.size(), new RecordedRange(List.of(record::node, host::backup)))
                                    .leadsFrom(before.root()),
                    () -> host + " does not extend " + before.text());
            if (!blockEnds.isEmpty()) {
                long size = blockEnds.get(lags.below(blockEnds.size()));
                try {
                    seal.consistency(size, null);
                } catch (NoProofException e) {
                    Promise.PROOFS_VERIFY.require(false, () -> host + " needs events: " + e.getMessage());
                }
            }
        }

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            hasBlockEnded |= templateId == BlockEndedDecoder.TEMPLATE_ID;
            isBlockActive |= templateId != BlockEndedDecoder.TEMPLATE_ID;
        }

        @Override
        public void onApplied(Entry entry) {
            if (hasBlockEnded && isBlockActive) {
                blockEnds.add(shard.engine().eventSeq());
                isBlockActive = false;
            }
            hasBlockEnded = false;
        }

        @Override
        public void onBackup(SavedShard saved) {
            catchUp(running().stream().filter(any -> !lags.oneIn(5)).toList());
        }

        /** Each backup must still join the node, so that any host can complete its own and restore from that. */
        @Override
        public void onPurge(Snapshot oldest) {
            NodeSource node = record.node();
            for (Host host : hosts) {
                if (host.hasBackup()) {
                    Backup backup = host.backup();
                    Promise.PURGE_LEAVES_NO_GAP.require(
                            backup.log().stopPosition() >= node.log().startPosition()
                                    && backup.events().stopPosition()
                                            >= node.events().startPosition(),
                            () -> "the node has purged what the backup of " + host + " lacks");
                } else if (running().contains(host)) {
                    Promise.PURGE_LEAVES_NO_GAP.same(
                            "the start of the node's record before the first backup of " + host,
                            0L,
                            node.log().startPosition() + node.events().startPosition());
                }
            }
        }

        /** Every host starts again with the backup that was restored, and with its own seal. */
        @Override
        public void onRestore(SavedShard saved) {
            blockEnds.removeIf(seq -> seq > saved.eventSeq());
            hosts.stream()
                    .filter(host -> host.hasBackup() && host.backup().committed() < saved.position())
                    .findFirst()
                    .ifPresent(host -> restoreTwice(host, saved));
            lost = null;
            for (Host host : hosts) {
                host.powerOff();
                host.copyBackup(record.backup());
            }
        }

        /** The operator restores from a lagging backup, is told so, and restores the same folder from the newer one. */
        private void restoreTwice(Host host, SavedShard saved) {
            RestorePoint older = host.restore(host.backup(), shard.takeoverId());
            // The restore reads a node's folder only with real terms, so the operator removes any other.
            if (host.backup().events().termLength() != EventStreamFormat.TERM_LENGTH) {
                host.loseMember();
            }
            RestorePoint newer = host.restore(record.backup(), shard.takeoverId());
            host.loseMember();
            Promise.RECORD_VERIFIES.require(
                    RestorePoint.ORDER.compare(older, newer) < 0 && newer.runningHash() == saved.runningHash(),
                    () -> host + " was restored to " + older + ", and then to " + newer);
            venue.counts().outcome("member restored again from a newer backup");
        }
    }
}
