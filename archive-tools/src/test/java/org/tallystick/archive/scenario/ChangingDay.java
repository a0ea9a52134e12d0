package org.tallystick.archive.scenario;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.MemoryStatementEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.Genesis;

/**
 * A day with every change of {@code docs/operating/changes.md}, and its rejections. TIN is renamed to ZINC, NOV is delisted, and NED is closed.
 * Then all three names are reused. There are snapshots during a freeze, and before the names are reused.
 */
public final class ChangingDay {
    public static final int OLD_TIN = 41;
    public static final int OLD_NOV = 42;
    public static final int NEW_TIN = 43;
    public static final int NEW_NOV = 44;

    // Each is the id of a participant, and of its account.
    public static final int OLD_NED = 41;
    public static final int OLA = 42;
    public static final int NEW_NED = 43;

    private static final int CHF = 91;
    private static final int METAL = 92;
    private static final int SAVINGS = 45;
    private static final ClearingTerms FUTURE = ClearingTerms.derivative(
            ClearingKind.FUTURE, CHF, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 50_000)));

    public final Scenario node;

    /** Engine time after the amendments. */
    public final long amendedNs;

    /** Engine time of the delisting. */
    public final long delistedNs;

    private final ScenarioClient ops;
    private final ScenarioClient ola;
    private ScenarioClient ned;

    public ChangingDay(ClockMode clock) {
        this(new Scenario(clock).open(genesis -> {
            genesis.rulesVersion = 4;
        }));
    }

    /** Continues the log of an exchange that follows version 4 of the rules. */
    public ChangingDay(Scenario node) {
        this.node = node;
        ops = node.client(Scenario.OPERATOR, "changes");
        ops.defineAsset(CHF, "CHF", 2);
        ops.defineAsset(METAL, "METAL", 0);
        ned = customer(OLD_NED, "NED");
        ola = customer(OLA, "OLA");
        amendSpot();
        amendFuture();
        amendedNs = node.timeNs();
        freeze();
        roles();
        operate("DelistRequest instrumentId=42", "DelistRequest instrumentId=42 price=104");
        delistedNs = node.timeNs();
        close();
        reuse();
        capacity();
    }

    private void amendSpot() {
        list(OLD_TIN, "TIN", ClearingTerms.spot(METAL, CHF, -500, 1_000));
        operate(
                "DepositRequest assetId=92 accountId=42 amount=50",
                "FeeRatesRequest participantId=42 makerFeePpm=-800");
        trade(OLD_TIN, 1, 101);
        ned.order(OLD_TIN).buy(2).limit(99).send();
        ned.order(OLD_TIN).buy(2).limit(95).send();
        ned.order(OLD_TIN).buy(7).limit(70).send();
        operate(
                "AmendRequest instrumentId=41",
                "AmendRequest instrumentId=41 makerFeePpm=5000",
                "AmendRequest instrumentId=41 tickSize=5 takerFeePpm=400000",
                "AmendRequest instrumentId=41 takerFeePpm=2000",
                "RenameRequest instrumentId=41 newSymbol=CHF",
                "RenameRequest instrumentId=41 newSymbol=ZINC");
        trade(OLD_TIN, 1, 105);
        ola.order(OLD_TIN).sell(3).limit(120).send();
    }

    private void amendFuture() {
        list(OLD_NOV, "NOV", FUTURE);
        operate(
                "MarkRequest instrumentId=42 price=101",
                "IndexRequest instrumentId=42 price=101",
                "ProtectionRequest instrumentId=42 collar=50",
                "LimitRequest participantId=42 instrumentId=42 limitKind=POSITION limitValue=90");
        trade(OLD_NOV, 6, 101);
        ola.order(OLD_NOV).sell(2).limit(103).send();
        ola.order(OLD_NOV).sell(4).limit(110).send();
        operate(
                "AmendRequest instrumentId=42 lotSize=4",
                "AmendRequest instrumentId=42 tickSize=60",
                "AmendRequest instrumentId=42 tickSize=2 lotSize=2 takerFeePpm=1000");
        trade(OLD_NOV, 2, 102);
    }

    private void freeze() {
        ops.defineAccount(SAVINGS, OLA, "savings");
        operate(
                "ParticipantClosureRequest participantId=41",
                "FreezeRequest participantId=41",
                "FreezeRequest participantId=42 accountId=45");
        node.snapshot();
        ned.order(OLD_TIN).buy(1).limit(90).send();
        operate(
                "WithdrawalRequest assetId=91 accountId=41 amount=100",
                "UnfreezeRequest participantId=41 accountId=41",
                "UnfreezeRequest participantId=41",
                "WithdrawalRequest assetId=91 accountId=41 amount=100",
                "AccountClosureRequest accountId=41");
    }

    private void roles() {
        operate(
                "RolesRequest participantId=1 roles=trader",
                "RolesRequest participantId=42 roles=gateway",
                "RepresentRequest participantId=42 representedId=41",
                "RolesRequest participantId=42 roles=trader+gateway",
                "RepresentRequest participantId=42 representedId=41");
    }

    private void close() {
        operate("ParticipantClosureRequest participantId=41");
        for (int asset : List.of(CHF, METAL)) {
            long cash = node.engine()
                    .venue()
                    .exchange()
                    .clearing()
                    .ledger()
                    .assets()
                    .get(asset)
                    .balances()
                    .get(OLD_NED)
                    .cash();
            operate("WithdrawalRequest accountId=41 assetId=" + asset + " amount=" + cash);
        }
        operate(
                "LimitRequest participantId=41 limitKind=DAY_VALUE limitValue=5",
                "BlockRequest participantId=41",
                "ParticipantClosureRequest participantId=41",
                "AccountClosureRequest accountId=45");
        node.disconnect(ned.connection()).snapshot();
    }

    private void reuse() {
        ops.defineParticipant(OLD_NED, "NED", 1);
        ned = customer(NEW_NED, "NED");
        ops.defineAccount(SAVINGS + 1, OLA, "savings");
        ops.instrument(NEW_TIN, "TIN", 5, 1, 1, 1_000).tradingPhase(NEW_TIN, TradingPhase.CONTINUOUS);
        list(NEW_NOV, "NOV", FUTURE);
        operate("MarkRequest instrumentId=44 price=50");
        trade(NEW_TIN, 1, 705);
        trade(NEW_NOV, 3, 50);
        ned.order(OLD_NOV).buy(2).limit(100).send();
        operate("FreezeRequest participantId=43");
    }

    private void capacity() {
        long member = node.connect(NodePrincipal.of(0));
        operate(
                "CapacityRequest capacityKind=ACCOUNTS capacity=1",
                "CapacityRequest capacityKind=ACCOUNTS capacity=150");
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        MemoryStatementEncoder statement = new MemoryStatementEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .memberCount(1);
        MemoryStatementEncoder.CapacitiesEncoder entries = statement.capacitiesCount(Genesis.CAPACITIES.size());
        for (CapacityKind kind : Genesis.CAPACITIES) {
            long capacity = node.engine().venue().genesis().capacity(kind);
            entries.next().capacity(capacity).fitting(2 * capacity);
        }
        node.message(member, buffer, 0, statement.limit());
        operate(
                "CapacityRequest capacityKind=ACCOUNTS capacity=201",
                "CapacityRequest capacityKind=ACCOUNTS capacity=90");
    }

    private ScenarioClient customer(int id, String name) {
        ops.defineParticipant(id, name, 1);
        ops.defineAccount(id, id, "main");
        operate("DepositRequest assetId=91 amount=100000 accountId=" + id);
        ScenarioClient client = node.client(name, "desk" + id);
        client.defaultAccount(id);
        return client;
    }

    private void list(int id, String symbol, ClearingTerms terms) {
        ops.defineClearedInstrument(id, symbol, "", 0, 1, 0, 1, 1, 1_000_000, terms);
        ops.tradingPhase(id, TradingPhase.CONTINUOUS);
    }

    private void trade(int instrument, long quantity, long price) {
        ola.order(instrument).sell(quantity).limit(price).send();
        ned.order(instrument).buy(quantity).limit(price).send();
    }

    private void operate(String... commands) {
        List.of(commands).forEach(ops::command);
    }
}
