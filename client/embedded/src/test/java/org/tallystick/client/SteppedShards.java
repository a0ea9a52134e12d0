package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.tallystick.client.access.Shard;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.relay.ShardReconciliation;
import org.tallystick.client.relay.ShardRelay;
import org.tallystick.client.relay.TransferAudit;
import org.tallystick.client.relay.TransferRecord;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.session.Participant;

/**
 * Shards with the asset USD, and ANN's accounts 1 and 2 and BOB's account 3. Accounts 1 and 3 begin with 1,000 units on
 * each shard. Only shard 0 has ANN's account 4.
 */
final class SteppedShards {
    static final int USD = 9;
    static final long FUNDS = 1_000;
    static final String OPERATOR = "OPERATOR";

    final AtomicLong clock = new AtomicLong(TimeUnit.SECONDS.toNanos(1_800_000_000));
    final List<SteppedShard> shards = new ArrayList<>();

    /** The events about money and the rejections of all shards, as text. */
    final List<String> events = new ArrayList<>();

    private final Map<String, BlockingClient<IllegalStateException>> desks = new HashMap<>();
    private int sessions;

    private final int rulesVersion;

    SteppedShards(int count) {
        this(count, Rules.NEWEST.version());
    }

    SteppedShards(int count, int rulesVersion) {
        this.rulesVersion = rulesVersion;
        for (int number = 0; number < count; number++) {
            shards.add(null);
            replace(number, 100 + number);
        }
        apply(0, session -> session.defineAccount(4, 2, "only-here"));
    }

    /** Makes a new cluster under a number. */
    void replace(int number, long clusterId) {
        Names names = new Names();
        MessageLines lines = new MessageLines(WireSchema.events(), names);
        EventHandler story = (seq, topic, templateId, buffer, offset, length) -> {
            names.follow(templateId, buffer, offset);
            if (topic == Topic.MONEY.value() || templateId == CommandRejectedDecoder.TEMPLATE_ID) {
                events.add("shard " + number + "  "
                        + lines.line(WireSchema.events().message(templateId), buffer, offset));
            }
        };
        SteppedShard shard = new SteppedShard(number, clock, new FrameReader(story)::onFrame);
        shards.set(number, shard);
        forgetDesks();
        try (BlockingClient<IllegalStateException> first = connect(number, OPERATOR)) {
            first.sendGenesis(GenesisParameters.of(clusterId, ClockMode.LOG, OPERATOR)
                    .withShard(number)
                    .rulesVersion(rulesVersion));
        }
        apply(number, session -> session.defineParticipant(2, "ANN", Participant.TRADER));
        apply(number, session -> session.defineParticipant(3, "BOB", Participant.TRADER));
        apply(number, session -> session.defineAccount(1, 2, "main"));
        apply(number, session -> session.defineAccount(2, 2, "hedge"));
        apply(number, session -> session.defineAccount(3, 3, "main"));
        apply(number, "AssetDefinition newId=9 symbol=USD decimals=2");
        apply(number, "DepositRequest assetId=9 accountId=1 amount=" + FUNDS);
        apply(number, "DepositRequest assetId=9 accountId=3 amount=" + FUNDS);
    }

    /** After a restore, the sessions have other numbers. */
    void forgetDesks() {
        desks.values().forEach(BlockingClient::close);
        desks.clear();
    }

    private BlockingClient<IllegalStateException> connect(int shard, String participant) {
        return new BlockingClient<>(
                shards.get(shard).open(participant, new ConnectionListener() {}),
                shards.get(shard)::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new);
    }

    BlockingClient<IllegalStateException> desk(int shard, String participant) {
        return desks.computeIfAbsent(shard + participant, any -> {
            BlockingClient<IllegalStateException> desk = connect(shard, participant);
            desk.attach(SessionConfig.of(participant, sessionName()), new SessionListener() {});
            return desk;
        });
    }

    private String sessionName() {
        sessions++;
        return "s" + sessions;
    }

    void apply(int shard, ToLongFunction<ExchangeSession> request) {
        BlockingClient<IllegalStateException> desk = desk(shard, OPERATOR);
        assertEquals(
                RejectReason.NONE,
                desk.request(() -> request.applyAsLong(desk.session())).reason());
    }

    void apply(int shard, String command) {
        assertEquals(RejectReason.NONE, ask(shard, OPERATOR, command).reason(), command);
    }

    /** The command is its name, and then words like {@code amount=5}, of which the last for a field counts. */
    RequestOutcome ask(int shard, String participant, String command) {
        String[] words = command.split(" ");
        OperatorCommand request = OperatorCommand.of(words[0]);
        Arrays.stream(words).skip(1).map(word -> word.split("=")).forEach(word -> request.set(word[0], word[1]));
        BlockingClient<IllegalStateException> desk = desk(shard, participant);
        return desk.request(() -> desk.session().command(request));
    }

    void send(int from, int to, int accountId, int toAccountId, long amount) {
        apply(
                from,
                "ShardTransferRequest assetId=9 toShard=" + to + " accountId=" + accountId + " toAccountId="
                        + toAccountId + " amount=" + amount);
    }

    /** The USD of accounts 1 to 4. */
    List<Long> balances(int shard) {
        List<Long> units = new ArrayList<>(List.of(0L, 0L, 0L, 0L));
        new Treasury<>(desk(shard, OPERATOR))
                .ledger().balances().stream()
                        .filter(each -> each.accountId() > 0 && each.asset().id() == USD)
                        .forEach(each ->
                                units.set(each.accountId() - 1, each.asset().units(each.balance())));
        return units;
    }

    List<Shard> all() {
        return shards.stream().map(shard -> new Shard(shard.shard(), shard)).toList();
    }

    ShardRelay relay() {
        return new ShardRelay(all(), this::sessionName, clock::get);
    }

    /** Runs a new relay until all shards are linked and nothing is in flight. */
    void relayAll() {
        try (ShardRelay relay = relay()) {
            run(relay, () -> isDone(relay));
        }
    }

    boolean isDone(ShardRelay relay) {
        return relay.away().isEmpty()
                && relay.routes().stream().allMatch(route -> route.isOpen() && route.underWay() == 0);
    }

    void run(ShardRelay relay, BooleanSupplier isDone) {
        long deadlineNs = clock.get() + TimeUnit.MINUTES.toNanos(1);
        while (!isDone.getAsBoolean()) {
            assertTrue(clock.get() < deadlineNs, () -> relay.away() + " " + relay.routes());
            relay.idle(relay.poll());
        }
    }

    void restore(int shard, SteppedShard.Backup backup) {
        shards.get(shard).restore(backup, true);
        forgetDesks();
    }

    ShardReconciliation reconciliation(Integer... without) {
        return reconciliation(record -> shards.get(record.shard()).replay(record), without);
    }

    ShardReconciliation reconciliation(TransferRecord.Source source, Integer... without) {
        return new ShardReconciliation(
                all(), Set.of(without), source, sessionName(), Duration.ofSeconds(5), clock::get);
    }

    ShardReconciliation.Result reconcile(Integer... without) {
        try (ShardReconciliation reconciliation = reconciliation(without)) {
            return reconciliation.book();
        }
    }

    TransferAudit auditor() {
        return new TransferAudit(all(), sessionName(), Duration.ofSeconds(5), clock::get);
    }

    TransferAudit.Result audit() {
        try (TransferAudit audit = auditor()) {
            return audit.read();
        }
    }

    int steps() {
        return shards.stream().mapToInt(shard -> shard.steps).sum();
    }
}
