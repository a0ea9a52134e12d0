package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.TakeoverDay;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.events.TransferBookedEncoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;

/** The audit of a takeover and of a retirement. */
final class SiteRulesTest {
    private static String found(Scenario day, long fromSeq, Consumer<EventFrame> change) {
        return BooksCheckTest.check(day, fromSeq, change).run.findings().stream()
                .map(each -> each.problem().id() + each.found().replaceFirst("event \\d+,", ""))
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldFindAnOrderWithoutAnOpeningAlsoFromASnapshot(int rules) {
        Scenario day = TakeoverDay.play(new Scenario(ClockMode.LOG), rules);
        long snapshotSeq = LogReplay.engineOf(day, day.snapshots().get(0)).eventSeq();
        for (long fromSeq : new long[] {1, snapshotSeq + 1}) {
            assertEquals("", found(day, fromSeq, event -> {}));
            assertEquals(
                    "site-not-open OrderAccepted: a site that is CLOSED accepts an order",
                    found(day, fromSeq, event -> {
                        if (event.templateId() == SiteStateChangedDecoder.TEMPLATE_ID && event.seq() > snapshotSeq) {
                            BooksCheckTest.drop(event.seq()).accept(event);
                        }
                    }));
        }
    }

    @Test
    void shouldBookLostPaymentsThoughPricesAreStale() {
        Scenario day = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = 5;
        });
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        ScenarioClient operator = day.client(Scenario.OPERATOR, "desk");
        operator.defineParticipant(2, "ANN", 1);
        operator.defineAsset(9, "USD", 0);
        for (int account = 1; account <= 2; account++) {
            operator.defineAccount(account, 2, "a" + account);
            operator.command("DepositRequest assetId=9 amount=1000 accountId=" + account);
        }
        operator.defineClearedInstrument(
                1, "FUT", "", 0, 1, 0, 1, 1, 100, ClearingTerms.derivative(ClearingKind.FUTURE, 9, 0, 0, tiers));
        operator.command("MarkRequest instrumentId=1 price=100").command("IndexRequest instrumentId=1 price=100");
        operator.marginTerms(1, new MarginTerms(tiers, 10_000, 5_000));
        operator.tradingPhase(1, TradingPhase.CONTINUOUS);
        day.client("ANN", "desk").limit(1, 1, 1, Side.BUY, 100, 1).limit(2, 2, 1, Side.SELL, 100, 1);
        day.timer(60);
        String withdrawal = "WithdrawalRequest assetId=9 accountId=1 amount=10";
        operator.command(withdrawal);
        assertEquals(1, day.engine().counts().rejects(RejectReason.STALE_PRICE));

        day.takeOver(1)
                .client(Scenario.OPERATOR, "new")
                .repeating(1)
                .command(withdrawal)
                .command("TransferRequest assetId=9 accountId=1 toAccountId=2 amount=5");

        assertEquals(
                985,
                day.engine()
                        .venue()
                        .exchange()
                        .clearing()
                        .ledger()
                        .assets()
                        .get(9)
                        .balances()
                        .get(1)
                        .cash());
        assertEquals("", found(day, 1, event -> {}));
    }

    @ParameterizedTest
    @CsvSource({
        "Trade, OPENING, trades",
        "MarkSet, CLOSED, settles",
        "TransferBooked, RETIRED, books a payment",
        "SiteStateChanged, RETIRED, becomes OPEN"
    })
    void shouldRejectWhatOnlyAnOpenSiteDoes(String name, SiteState state, String deed) {
        int templateId = WireSchema.events().message(name).templateId();
        UnsafeBuffer event = new UnsafeBuffer(new byte[256]);
        new TransferBookedEncoder()
                .wrapAndApplyHeader(event, 0, new MessageHeaderEncoder())
                .transferKind(TransferKind.WITHDRAWAL);
        new MessageHeaderEncoder().wrap(event, 0).templateId(templateId);
        SiteRules rules = new SiteRules();
        rules.onEvent(templateId, event, 0);
        rules.state = state;

        assertEquals(
                "a site that is " + state + " " + deed,
                assertThrows(Imbalance.class, () -> rules.onEvent(templateId, event, 0))
                        .getMessage());
    }
}
