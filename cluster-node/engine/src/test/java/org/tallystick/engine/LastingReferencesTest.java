package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.ACCOUNT;
import static org.tallystick.engine.EngineFixture.CONNECTION;
import static org.tallystick.engine.EngineScenario.values;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.DepositRequestEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.ledger.PaymentReferences;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.snapshot.StateCopy;

/** A payment's reference outlasts its request key. */
class LastingReferencesTest {
    private static final int USD = 10;
    private static final int ANN = 2;
    private static final long OVER_A_DAY_NS = TimeUnit.HOURS.toNanos(25);
    private static final String BOOKED = "NONE";
    private static final String TOO_OLD = "REFERENCE_TOO_OLD";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;
    private EngineFixture.Sender ann;

    private void open(int rulesVersion) {
        log.rulesVersion = rulesVersion;
        log.open().asset(USD, "USD").participant(ANN, "ANN", Participant.TRADER);
        log.account(ANN, ANN, "main").account(ANN + 1, ANN, "other").deposit(USD, ANN, 100);
        ann = log.attach(20, "ANN", "desk");
        scenario.skip();
    }

    private String answer(EngineFixture.Sender sender) {
        return String.join(" ", values(scenario.fullReports(sender.sessionId), "AdminReport", "reason"));
    }

    private String deposit(long amount, long reference) {
        log.as(log.operator)
                .command(
                        "DepositRequest",
                        "assetId",
                        USD,
                        "accountId",
                        ACCOUNT,
                        "amount",
                        amount,
                        "reference",
                        reference);
        return answer(log.operator);
    }

    private String transfer(long reference) {
        log.as(ann)
                .command(
                        "TransferRequest",
                        "assetId",
                        USD,
                        "accountId",
                        ANN,
                        "toAccountId",
                        ANN + 1,
                        "amount",
                        1,
                        "reference",
                        reference);
        return answer(ann);
    }

    private PaymentReferences references() {
        return scenario.apply().engine.venue().references();
    }

    @Test
    void shouldRejectARepeatAfter25Hours() {
        open(4);
        assertEquals(BOOKED, deposit(100, 5));
        assertEquals("DUPLICATE_REQUEST", deposit(100, 5));
        assertEquals("REQUEST_KEY_REUSED", deposit(101, 5));
        assertEquals("BAD_VALUE", deposit(-1, 6));
        assertEquals(BOOKED, transfer(5), "each participant has its own");
        log.timeNs += OVER_A_DAY_NS;
        assertEquals(TOO_OLD, deposit(100, 5));
        assertEquals(TOO_OLD, transfer(5));
        assertEquals(BOOKED, deposit(7, 6));
        assertEquals(List.of("100", "1", "7"), values(scenario.fullEvents(), "TransferBooked", "amount"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    @Tag("slow")
    void shouldRejectARepeatAfter250000OtherReferences() {
        open(4);
        assertEquals(BOOKED, deposit(100, 1));
        UnsafeBuffer bytes = new UnsafeBuffer(log.messages.get(log.messages.size() - 1));
        DepositRequestEncoder other = new DepositRequestEncoder().wrap(bytes, MessageHeaderEncoder.ENCODED_LENGTH);
        for (int i = 1; i <= MessageLimits.MAX_REQUEST_KEYS_PER_PARTICIPANT; i++) {
            other.reference(i + 1).header().clientSeq(++log.operator.clientSeq);
            scenario.engine.onCommand(CONNECTION, log.timeNs, ++log.position, bytes, 0, bytes.capacity());
            scenario.output.frames.clear();
        }
        scenario.skip();
        assertEquals(TOO_OLD, deposit(100, 1));
        assertEquals("DUPLICATE_REQUEST", deposit(100, 2));
        assertEquals(1, references().operatorRanges());
    }

    @Test
    @Tag("slow")
    void shouldRejectAtTheCapacityUntilARangeMayBeForgotten() {
        open(4);
        for (long i = 1; i <= MessageLimits.MAX_REFERENCE_RANGES; i++) {
            references().restore(1, 10 * i, 10 * i + 2, log.timeNs);
        }
        assertEquals("BOUND_REACHED", deposit(100, 5));
        assertEquals(List.of("CommandRejected BOUND_REACHED"), scenario.events());
        assertEquals(BOOKED, transfer(5));
        log.timeNs += OVER_A_DAY_NS;
        assertEquals("BAD_VALUE", deposit(-1, 5));
        assertEquals(TOO_OLD, deposit(100, 11), "a rejected payment evicts nothing");
        assertEquals(BOOKED, deposit(100, 5));
        List<String> events = scenario.fullEvents();
        assertEquals(List.of("10"), values(events, "ReferencesForgotten", "firstReference"));
        assertEquals(List.of("12"), values(events, "ReferencesForgotten", "lastReference"));
    }

    @Test
    void shouldNotMistakeARequestKeyForAReference() {
        open(4);
        log.keyed(ClearingCommands.REFERENCE_KEY, 5, 1);
        assertEquals("BAD_VALUE", deposit(-1, 5));
        assertEquals(BOOKED, deposit(100, 5));
        assertEquals("REQUEST_KEY_REUSED", deposit(100, 5));
        log.timeNs += OVER_A_DAY_NS;
        log.keyed(ClearingCommands.REFERENCE_KEY, 5, 1);
        assertEquals(TOO_OLD, deposit(100, 5));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTakeOverTheReferencesThatVersion3StillHas() {
        open(3);
        deposit(100, 1);
        log.timeNs += OVER_A_DAY_NS;
        log.keyed(3, 1);
        deposit(100, 2);
        log.keyed(ClearingCommands.REFERENCE_KEY, 4, 1);
        deposit(-1, 4);
        log.keyed(ClearingCommands.REFERENCE_KEY, 5, 1).account(9, "no-payment");
        assertEquals(BOOKED, transfer(6));
        assertEquals(0, references().operatorRanges());

        log.connect(30, new NodePrincipal.KnownRules(0, 1, 4).principal());
        byte[] upgrade = new byte[MessageHeaderEncoder.ENCODED_LENGTH + RulesUpgradeEncoder.BLOCK_LENGTH];
        new RulesUpgradeEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(upgrade), 0, new MessageHeaderEncoder())
                .rulesVersion(4);
        scenario.skip();
        log.raw(CONNECTION, upgrade);
        assertEquals(List.of("RulesUpgraded"), scenario.events());
        assertEquals("DUPLICATE_REQUEST", deposit(100, 2));
        log.timeNs += OVER_A_DAY_NS;
        assertEquals(TOO_OLD, transfer(6));
        assertEquals(
                List.of(BOOKED, TOO_OLD, BOOKED, BOOKED, BOOKED),
                LongStream.rangeClosed(1, 5)
                        .mapToObj(each -> deposit(100, each))
                        .toList());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldWriteACopyAsItWasWhenItWasTaken() {
        open(4);
        LongStream.rangeClosed(1, 150).forEach(i -> deposit(1, 2 * i));
        transfer(1);
        long hash = scenario.stateHash();
        ExchangeEngine restored = new EngineOutput(3).engine;
        BooleanSupplier writer = scenario.engine.copySnapshot(new StateCopy(() -> {}), restored::loadSnapshotMessage);
        for (long gap = 1; writer.getAsBoolean(); gap += 2) {
            deposit(1, gap);
        }
        assertTrue(references().operatorRanges() < 150);
        assertEquals(150, restored.venue().references().operatorRanges());
        assertEquals(hash, restored.stateHash());
    }
}
