package org.tallystick.simulation.actors;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.client.relay.TransferRecord;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.simulation.checks.Money;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** The operator after a restore, with the real reconciliation. By the next morning all money must be free again. */
public final class Reconciler implements Part {
    private static final String SESSION = "reconcile";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Venue venue;
    private final Clients clients;
    private final Members members;
    private final Money money;
    private final List<Recorder> recorders = new ArrayList<>();

    private record Event(long seq, int templateId, byte[] bytes) {}

    public Reconciler(Venue venue, Clients clients, Members members, Money money) {
        this.venue = venue;
        this.clients = clients;
        this.members = members;
        this.money = money;
        for (Shard shard : venue.shards()) {
            recorders.add(new Recorder());
            shard.listen(recorders.get(shard.number()));
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                new Action("ShardReleaseRequest", Action.Rate.DAILY, (shard, dice) -> reconcile()),
                new Action("ShardGenerationRequest", Action.Rate.DAILY, (shard, dice) -> {
                    if (prepare()
                            && venue.network()
                                    .killAfter(dice.between(1, 250), () -> run(Set.of(), ShardReconciliation::book))) {
                        venue.counts().fault("reconciliation killed");
                    }
                }),
                new Action("ShardDifferenceRequest", Action.Rate.WEEKLY, (shard, dice) -> {
                    if (prepare()) {
                        run(
                                Set.of(),
                                each -> each.list(
                                        shard.number(), venue.other(shard).number()));
                    }
                }),
                new Action("ShardResetRequest", Action.Rate.WEEKLY, (shard, dice) -> reset()),
                new Action("ShardExcessRequest", Action.Rate.WEEKLY, (shard, dice) -> reset()));
    }

    private static boolean isHeld(Shard shard) {
        return shard.exchange().blocks().isMoneyHeld();
    }

    /** False if no shard is held. */
    private boolean prepare() {
        boolean isNeeded = venue.shards().stream().anyMatch(Reconciler::isHeld);
        if (isNeeded) {
            for (Shard shard : venue.shards()) {
                members.upgrade(shard, Rules.NEWEST.version());
                members.restoreCapacity(shard, clients);
            }
        }
        return isNeeded;
    }

    private <T> T run(Set<Integer> without, Function<ShardReconciliation, T> command) {
        try (ShardReconciliation reconciliation = new ShardReconciliation(
                venue.shardFile(),
                without,
                record -> recorders.get(record.shard()).read(record),
                SESSION,
                TIMEOUT,
                venue.clock())) {
            return command.apply(reconciliation);
        }
    }

    void reconcile() {
        if (prepare()) {
            ShardReconciliation.Result result = run(Set.of(), ShardReconciliation::book);
            Violation.require(
                    result.problems().isEmpty() && venue.shards().stream().noneMatch(Reconciler::isHeld),
                    "one command reconciles the shards",
                    result::toString);
            venue.counts().outcome("reconciliation");
            venue.counts()
                    .add(Counts.OUTCOMES, "lost transfer booked", result.lost().size());
        }
    }

    /** The way without the other shard's record. Older backups do not fit afterwards. */
    private void reset() {
        if (prepare()) {
            venue.shards().forEach(shard -> run(Set.of(venue.other(shard).number()), ShardReconciliation::book));
            try (TransferAudit audit = new TransferAudit(venue.shardFile(), SESSION, TIMEOUT, venue.clock())) {
                audit.reset(0, 1);
                audit.reset(1, 0);
            }
            venue.shards().forEach(Shard::backUp);
        }
    }

    @Override
    public void beginDay(Dice dice) {
        reconcile();
        for (Shard shard : venue.shards()) {
            for (ShardDifference difference : Live.differences(shard)) {
                if (dice.oneIn(2)) {
                    settle(shard, difference, dice.oneIn(2));
                }
            }
        }
    }

    private void settle(Shard shard, ShardDifference difference, boolean isPaid) {
        int assetId = difference.asset().id();
        long excess = difference.excess().saturated();
        if (isPaid && difference.accountId() > 0) {
            clients.ask(shard, "DepositRequest", assetId, difference.accountId(), Math.max(1, excess));
            run(Set.of(), ShardReconciliation::book);
        } else if (run(Set.of(), each -> each.writeOff(shard.number(), difference.id())) != null) {
            money.onWriteOff(shard, assetId, excess);
            venue.counts().outcome("difference written off");
        }
    }

    @Override
    public void finish() {
        reconcile();
    }

    /** Plays the reading of a shard's events from its nodes and its backup. */
    private static final class Recorder implements ShardListener {
        private final List<Event> events = new ArrayList<>();
        private long seq;

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            seq++;
            WireMessage message = WireSchema.events().message(templateId);
            if (message.name().startsWith("Shard") || WireSchema.events().topicOf(message) == Topic.ACCOUNTS) {
                events.add(new Event(seq, templateId, Shard.copy(buffer, offset, message.length(buffer, offset))));
            }
        }

        @Override
        public void onRestore(SavedShard backup) {
            seq = backup.eventSeq();
            events.removeIf(each -> each.seq > seq);
        }

        void read(TransferRecord record) {
            events.forEach(each ->
                    record.onEvent(each.seq, 0, each.templateId, new UnsafeBuffer(each.bytes), 0, each.bytes.length));
        }
    }
}
