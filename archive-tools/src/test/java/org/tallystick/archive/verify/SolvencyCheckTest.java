package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.archive.verify.BooksCheckTest.check;
import static org.tallystick.archive.verify.BooksCheckTest.drop;
import static org.tallystick.archive.verify.BooksCheckTest.flip;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameLines;
import org.tallystick.archive.scenario.ChangingDay;
import org.tallystick.archive.scenario.EdgeDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.FirmDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Golden;
import org.tallystick.testing.Seeded;

/** Records of versions 4 to 7 pass, and no longer do when they are changed so that the sums still balance. */
final class SolvencyCheckTest {
    private static final Scenario DAY =
            new SolventDay(ClockMode.LOG).withForgottenReferences().pay(104).pay(103).node;
    private static final List<String> LINES = lines(DAY);
    private static final Scenario CHANGES = new ChangingDay(ClockMode.LOG).node;
    private static final Scenario FAIR = new FairDay(ClockMode.LOG).node;
    private static final List<String> FAIR_LINES = lines(FAIR);
    private static final Scenario FIRM = new FirmDay().withUncrossInParts().node;
    private static final List<String> FIRM_LINES = lines(FIRM);
    private static final Scenario EDGE = new EdgeDay().node;
    private static final List<String> EDGE_LINES = lines(EDGE);

    /** The first event whose line matches, and the value that a field gets; without one, the event is left out. */
    private static final String FORGERIES = """
            ACCEPTED .* B 1 @ 50 | price 500
            CLEARING SWAP | houseRangePpm 40000
            MARK OLD 94 UPGRADE | price 95
            MARK SWAP 59 TIMED | price 58
            MARK SWAP 61 INDEX | price 60
            INDEX SWAP 85 | price 90
            MARK SWAP 85 GIVEN | markKind 4
            PRICE_HELD SWAP
            PRICE_GUARD SWAP | maxJump 500000
            TERMS SWAP | maxPriceAgeMs 1
            ACCEPTED .* B 1 @ 80 | price 95
            CLOSED_OUT SWAP ida
            CLOSED_OUT SWAP ida | accountId 26
            CANCELLED .* CLOSE_OUT
            CANCELLED .* DELEVERAGED
            DELEVERAGED SWAP kim | accountId 24
            LIQUIDATION_ENDED SWAP
            BUDGET SWAP | amount 1700
            BUDGET SWAP | amount 1700 & ACCEPTED .* S 3 @ 78 | price 79
            BOOKED BUDGET | amount 1700 fromBalance 8300 toBalance 2200
            BOOKED BUDGET
            BOOKED CLOSE_OUT 7.00 | amount 600 fromBalance 3400 toBalance 600
            BOOKED CLOSE_OUT 7.00
            MARK OLD 94 UPGRADE & SETTLED OLD 94 .* losses=0.00 & ACCEPTED .* OLD S 10 @ 94 & DELEVERAGED OLD & POSITION OLD gus .* DELEVERAGING & POSITION OLD the house .* DELEVERAGING & LIQUIDATION_ENDED OLD
            CLOSED_OUT SWAP ida & POSITION SWAP ida -7 & POSITION SWAP the house 7 & BOOKED CLOSE_OUT 7.00
            ACCEPTED .* S 6 @ 100 | flags 2
            ACCEPTED .* SWAP B 6 @ 100 | flags 2
            POSITION_REDUCED
            POSITION_REDUCED | leavesQty 1
            TRIGGERED .* stop=80 | stopPx 60
            BOOKED DEPOSIT .* ref=102 | causeId 101
            REFERENCES_FORGOTTEN | lastReference 102
            """;

    private static final String FAIR_FORGERIES = """
            SETTLEMENT_TERMS FAIR liquidation_fee_ppm=10000 | liquidationFeePpm 50001
            SETTLEMENT_TERMS FAIR liquidation_fee_ppm=10000 | liquidationFeePpm 9990
            BOOKED REFUND | amount 22265 fromBalance 37536 toBalance 22265
            BOOKED REFUND 111
            ACCEPTED .* S 15 @ 901 | leavesQty 14
            ACCEPTED .* S 2 @ 890 | price 600
            ACCEPTED .* S 2 @ 890 | price 400
            SETTLEMENT_TERMS .* funding_interval | fundingPeriodMs 3600000
            SETTLEMENT_TERMS .* funding_interval | fundingIntervalMs 1800000
            PHASE FAIR CONTINUOUS
            NEXT_FUNDING
            MARK FAIR 1000 FUNDING | fundingFraction 583690901
            MARK FAIR 1000 FUNDING | scheduledTime 1709283600000000000
            MARK FAIR 1000 FUNDING rate | rate -12501
            MARK FAIR 1000 FUNDING rate | rate -50000001
            MARK FAIR 1000 FUNDING rate | scheduledTime 1709290800000000000
            MARK FAIR 1000 FUNDING rate | markKind 1
            BOOKED FUNDING 1.46 | amount 145 fromBalance 99855 toBalance 145
            MARK .* PRE_FUNDING & BOOKED SETTLEMENT 1.00 & BOOKED SETTLEMENT 1.00 .*dan & SETTLED .* losses=1.00
            MARK FAIR 930 TERMS | markKind 9
            SETTLEMENT_TERMS MAY .* basis | basisPpm 40000
            DEBT cat UNPAID
            DEBT cat UNPAID | debt 125001
            DEBT cat UNPAID | instrumentId 51
            DEBT fox WRITTEN_OFF | accountId 53
            BOOKED DEBT | amount 95001 fromBalance 79999 toBalance 95001
            BOOKED DEBT | instrumentId 51 toBalance 109102
            BOOKED DEBT & DEBT cat REPAID
            BOOKED DEBT 100 & DEBT cat REPAID owes=200
            PRICE_HELD MAY FINAL
            PRICE_HELD MAY FINAL | price 500
            BOOKED WITHDRAWAL 2.00 | fromAccountId 55 fromBalance 9675086
            ACCEPTED .* B 1 @ 505 | accountId 55
            POSITION_EXPIRED
            POSITION_EXPIRED | price 601
            POSITION_EXPIRED | accountId 55
            POSITION_REDUCED .* MAY S 4 | leavesQty 1
            CANCELLED .* DELEVERAGED
            CANCELLED .* DELEVERAGED | orderId 30
            """;

    private static List<String> lines(Scenario day) {
        List<String> lines = new ArrayList<>();
        FrameLines text = new FrameLines();
        check(day, Long.MAX_VALUE, event -> lines.add(text.event(event)));
        return lines;
    }

    private static long[] events(String pattern) {
        return events(LINES, pattern);
    }

    private static long[] events(List<String> lines, String pattern) {
        long[] found = LongStream.rangeClosed(1, lines.size())
                .filter(seq -> lines.get((int) seq - 1).matches(pattern + ".*"))
                .toArray();
        assertTrue(found.length > 0, pattern);
        return found;
    }

    private static Consumer<EventFrame> forge(String forgeries) {
        return forge(LINES, forgeries);
    }

    private static Consumer<EventFrame> forge(List<String> lines, String forgeries) {
        return Stream.of(forgeries.split(" & "))
                .map(forgery -> {
                    String[] parts = forgery.split(" \\| ");
                    long seq = events(lines, parts[0])[0];
                    return parts.length == 1 ? drop(seq) : set(seq, parts[1].split(" "));
                })
                .reduce(Consumer::andThen)
                .orElseThrow();
    }

    private static Consumer<EventFrame> set(long seq, String... fieldsAndValues) {
        return event -> {
            for (int i = 0; event.seq() == seq && i < fieldsAndValues.length; i += 2) {
                WireSchema.events()
                        .message(event.templateId())
                        .field(fieldsAndValues[i])
                        .put((UnsafeBuffer) event.buffer(), event.block(), Long.parseLong(fieldsAndValues[i + 1]));
            }
        };
    }

    private static String found(Scenario day, long fromSeq, Consumer<EventFrame> change) {
        return check(day, fromSeq, change).run.findings().stream()
                .filter(finding -> finding.severity().isBad())
                .map(finding -> finding.problem() + " " + finding.found() + "; expected " + finding.expected())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void shouldAcceptTheDayFromAnyEventOn() {
        assertEquals(VerifyReport.Outcome.OK, check(DAY, 1, event -> {}).run.outcome());
        for (long seq : events("MARK")) {
            assertEquals("", found(DAY, seq, event -> {}));
        }
    }

    @Test
    void shouldSayWhichRuleIsBroken() throws IOException {
        assertBroken(DAY, LINES, FORGERIES, "verify/broken-rules.txt");
    }

    @Test
    void shouldSayWhichRuleOfVersion5IsBroken() throws IOException {
        assertBroken(FAIR, FAIR_LINES, FAIR_FORGERIES, "verify/broken-rules-5.txt");
    }

    @ParameterizedTest
    @CsvSource({
        "INDEX FAIR, MARK FAIR 1000 FUNDING | fundingFraction 583690901, expected 0.145836909 GBP",
        "INDEX FAIR, BOOKED FUNDING 0.12 | amount 13 fromBalance 7 toBalance 99867, BOOKS_UNBALANCED",
        "INDEX FAIR, AMENDED .* S 2 @ 605, has the price 601; expected a multiple of the tick 5",
        "PRICE_HELD, BOOKED DEBT 100 & DEBT cat REPAID owes=200, that it repays its debt of 300.00 GBP",
        "PRICE_HELD, MARK MAY 600 FINAL | price 60, the price jumps from 721 to 60"
    })
    void shouldTakePremiumDebtsAndHeldPricesFromASnapshot(String from, String forgery, String expected) {
        String found = found(FAIR, events(FAIR_LINES, from)[0], forge(FAIR_LINES, forgery));

        assertTrue(found.contains(expected), found);
    }

    private static void assertBroken(Scenario day, List<String> lines, String forgeries, String golden)
            throws IOException {
        StringBuilder text = new StringBuilder();
        forgeries
                .lines()
                .forEach(forgery -> text.append(forgery)
                        .append("\n  ")
                        .append(found(day, 1, forge(lines, forgery)))
                        .append('\n'));

        Golden.check(golden, text.toString());
        assertEquals(
                forgeries.lines().count(),
                text.toString()
                        .lines()
                        .filter(line -> line.startsWith("  CLEARING_RULE_BROKEN"))
                        .count());
    }

    @ParameterizedTest
    @CsvSource({
        "CLOSED_OUT SWAP, accountId price position cash backing maintenance closed charge",
        "DELEVERAGED, accountId price markPrice position closed spare",
        "LIQUIDATION_ENDED, price position deleveraged charges spent spentToday",
        "PRICE_HELD, anchorPrice"
    })
    void shouldNameTheEventWithAChangedFigure(String pattern, String fields) {
        for (long seq : events(pattern)) {
            for (String field : fields.split(" ")) {
                String found = found(DAY, 1, flip(seq, field));
                assertTrue(
                        found.startsWith("CLEARING_RULE_BROKEN event " + seq + ", "),
                        field + " of " + seq + ": " + found);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BOOKED DEPOSIT .* ref=102 | causeId 101, the reference 101 of OPS is booked again",
        "INDEX SWAP 60 | price 50, the price jumps from 85 to 50",
        "MARK SWAP 59 TIMED | price 58, outside its band",
        "TRIGGERED .* stop=80 | stopPx 60, is triggered at the mark 61"
    })
    void shouldTakeTheSafeguardsFromASnapshot(String forgery, String expected) {
        String found = found(DAY, events("PRICE_HELD")[0], forge(forgery));

        assertTrue(found.contains(expected), found);
    }

    @Test
    void shouldFollowChangesFromTheStartAndFromEachSnapshot() {
        BooksCheck whole = check(CHANGES, 1, event -> {});
        assertEquals(VerifyReport.Outcome.OK, whole.run.outcome(), () -> found(CHANGES, 1, event -> {}));
        for (long seq : events(lines(CHANGES), "(AMENDED NOV|DELISTED)")) {
            assertEquals("", found(CHANGES, seq, event -> {}));
            assertEquals(whole.trialBalance(), check(CHANGES, seq, event -> {}).trialBalance());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, CANCELLED .* TIN .* AMENDED, of TIN has the price 99; expected a multiple of the tick 5",
        "1, CANCELLED .* NOV .* AMENDED, of NOV has the price 103",
        "1, ACCEPTED .* @ 120 | price 121, of ZINC has the price 121",
        "9, ACCEPTED .* @ 7.05 | price 706, of TIN has the price 7.06",
        "1, ACCEPTED .* NOV S 2 @ 102 | leavesQty 3, expected a multiple of the lot 2",
        "1, AMENDED TIN | takerFeePpm 1000, which its live orders need",
        "1, AMENDED NOV | takerFeePpm 500, NED/main pays a fee of 0.21 CHF",
        "1, FEE_RATES, OLA/main pays a fee of -0.08 CHF",
        "1, AMENDED NOV | markPrice 100, the mark is 100; expected 102",
        "1, AMENDED NOV | lotSize 4, is off the new lot",
        "1, UNFROZEN, NED/main pays money while it is frozen",
        "9, UNFROZEN, NED/main pays money while it is frozen",
        "9, UNFROZEN | frozen 1, while it is frozen",
        "9, CANCELLED .* DELISTED, NOV is delisted with an order",
        "9, ACCOUNT_CLOSED | accountId 42, OLA/main is closed with",
        "9, ACCEPTED .* NOV B 3 @ 50 | accountId 41, expected an account that is open",
        "9, ACCEPTED .* NOV B 3 @ 50 | instrumentId 42, expected an instrument that is listed"
    })
    void shouldFindAnEventThatDisregardsAChange(long fromSeq, String forgery, String expected) {
        String found = found(CHANGES, fromSeq, forge(lines(CHANGES), forgery));
        assertTrue(found.contains(expected), found);
    }

    @Test
    void shouldFindAnOrderOffItsTickWithoutAssets() {
        Scenario day = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = 4;
        });
        ScenarioClient ops = day.client(Scenario.OPERATOR, "main");
        ops.defineAccount(1, 1, "a");
        ops.instrument(1, "ABC").tradingPhase(1, TradingPhase.CONTINUOUS);
        ops.command("AmendRequest instrumentId=1 tickSize=5").limit(1, 1, 1, Side.BUY, 105, 1);

        assertEquals("", found(day, 1, event -> {}));
        assertTrue(found(day, 1, flip(day.lastEvent(), "price")).startsWith("TERMS_VIOLATED"));
    }

    @Test
    void shouldAcceptAStopThatWaitsAtABandWithMoreThanItsPosition() {
        Scenario day = new RandomMargins(54).play(500, 20, 5);
        assertTrue(lines(day).stream().anyMatch(line -> line.startsWith("PRICE_BAND #144 SWAP B 10 ")));
        assertEquals("", found(day, 1, event -> {}));
    }

    @Test
    void shouldAcceptVersion6FromAnyEventOn() {
        assertEquals(
                VerifyReport.Outcome.OK, check(FIRM, 1, event -> {}).run.outcome(), () -> found(FIRM, 1, event -> {}));
        for (long seq : events(FIRM_LINES, "(MARK|PHASE)")) {
            assertEquals("", found(FIRM, seq, event -> {}));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            GENESIS     ; MARK LIVE 10007 | price 10008        ; the mark is 10008
            INDEX LIVE  ; MARK LIVE 10007 | price 10020        ; the mark is 10020
            GENESIS     ; MARK LIVE 10015 INDEX | price 10030  ; the mark is 10030
            GENESIS     ; PRICE_GUARD LIVE                     ; 0.007 in 2 parts
            GENESIS     ; PRICE_HELD | price 1200              ; accepts it after 1160
            GENESIS     ; MARK JUNE 1170 | price 1280          ; the price jumps from 1000 to 1280
            GENESIS     ; ACCEPTED #6 | leavesQty 90           ; an order leaves GUILD/ada
            ACCEPTED #6 ; ACCEPTED #6 | leavesQty 90           ; at least the 13920 YEN that stale prices lock
            GENESIS     ; BOOKED WITHDRAWAL | amount 78403 fromBalance 21320 toBalance -321597 ; leaves GUILD/ada with 13919 YEN
            GENESIS     ; CANCELLED #7                         ; its cancel by the end of the uncross
            TRADE #5    ; CANCELLED #7                         ; its cancel by the end of the uncross
            GENESIS     ; PHASE LIVE OPENING                   ; the reduce-only order #13 stays open
            GENESIS     ; ACCEPTED #14 | accountId 72 flags 2  ; the reduce-only order #14 stays open
            """)
    void shouldFindABrokenRuleOfVersion6(String from, String forgery, String expected) {
        String found = found(FIRM, events(FIRM_LINES, from)[0], forge(FIRM_LINES, forgery));

        assertTrue(found.contains(expected), found);
    }

    @Test
    void shouldAcceptVersion7FromAnyEventOn() {
        assertEquals(
                VerifyReport.Outcome.OK, check(EDGE, 1, event -> {}).run.outcome(), () -> found(EDGE, 1, event -> {}));
        for (long seq : events(EDGE_LINES, "(TRADE|MARK)")) {
            assertEquals("", found(EDGE, seq, event -> {}));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ACCEPTED #6 ; ACCEPTED #9 | leavesQty 10            ; 1914 WON
            GENESIS     ; CLEARING SALT | makerFeePpm -2500     ; pays a fee of 0 WON for trade #4
            ACCEPTED #6 ; TRADE #5 | buyFee 0 & BOOKED REBATE   ; pays a fee of 0 WON for trade #5
            GENESIS     ; CURRENT_PRICE                         ; expected CurrentPriceSet with 105
            ACCEPTED #9 ; CURRENT_PRICE | price 115             ; becomes 115
            ACCEPTED #9 ; PROTECTION .* reference=105           ; expected ProtectionSet with 105
            GENESIS     ; PROTECTION | dynamicBand 200000       ; or a trade beyond a band
            GENESIS     ; MARK .* FUNDING | rate 7500001        ; moves more than a step
            GENESIS     ; BOOKED WITHDRAWAL | amount 86950 fromBalance 10999 toBalance -13050 ; the 10000 WON that stale prices lock
            """)
    void shouldFindABrokenRuleOfVersion7(String from, String forgery, String expected) {
        String found = found(EDGE, events(EDGE_LINES, from)[0], forge(EDGE_LINES, forgery));

        assertTrue(found.contains(expected), found);
    }

    @Test
    void shouldAcceptVersion5FromAnyEventOn() {
        assertEquals(
                VerifyReport.Outcome.OK, check(FAIR, 1, event -> {}).run.outcome(), () -> found(FAIR, 1, event -> {}));
        for (long seq : events(FAIR_LINES, "MARK")) {
            assertEquals("", found(FAIR, seq, event -> {}));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "999, 5, CLOSED_OUT DELEVERAGED UNPAID MARGIN_CALL POSITION_REDUCED PRICE_HELD TRIGGERED AMENDED",
        "20, 5, REFUND REPAID WRITTEN_OFF PRE_FUNDING NEXT_FUNDING ANCHORED CLOCK_RESET POSITION_REDUCED",
        "20, 6, PRICE_HELD NEXT_FUNDING ANCHORED UNCROSSED POSITION_REDUCED",
        "20, 7, PRICE_HELD NEXT_FUNDING ANCHORED UNCROSSED POSITION_REDUCED CURRENT_PRICE"
    })
    void shouldAcceptRandomMarketsFromTheStartAndFromASnapshot(int upgradeStep, int version, String words) {
        Set<String> seen = new HashSet<>();
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.solvency.seeds", 10))) {
            Scenario day = new RandomMargins(seed).play(500, upgradeStep, version);
            assertEquals("", found(day, 1, event -> {}), "seed " + seed);
            assertEquals("", found(day, day.lastEvent() / 2, event -> {}), "seed " + seed);
            lines(day).stream().skip(LINES.size()).forEach(line -> seen.addAll(List.of(line.split(" "))));
        }
        for (String word : words.split(" ")) {
            assertTrue(seen.contains(word), word);
        }
    }
}
