package org.tallystick.archive.replay.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.archive.query.CloseOutSearch;
import org.tallystick.archive.replay.Plans;
import org.tallystick.archive.replay.RecordedMarket;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.FairDay;
import org.tallystick.archive.scenario.FirmDay;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.ProtectedDay;
import org.tallystick.archive.scenario.RandomQuoting;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.archive.scenario.TakeoverDay;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.verify.RecordVerification;
import org.tallystick.archive.verify.VerifyReport;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.node.Durability;
import org.tallystick.node.storage.StorageException;

/** A recorded log played into a living exchange. */
@Timeout(120)
class LivePlayTest {
    @TempDir
    private Path folder;

    private Path record(ClockMode clock, int rounds) {
        Path path = folder.resolve("original");
        try (RecordedMarket market = new RecordedMarket(path, clock)) {
            market.trade(1, rounds).hash();
        }
        return path;
    }

    private PlayResult play(Path original, Speed speed, Path into) throws IOException {
        return play(original, ReplayPlan.all(), speed, into);
    }

    private PlayResult play(Path original, ReplayPlan plan, Speed speed, Path into) throws IOException {
        try (NodeFolder node = NodeFolder.open(original)) {
            return new LivePlay(node, plan, speed, into, JobProgress.NONE).run();
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = ClockMode.class,
            names = {"FLOW", "LOG"})
    void shouldMakeTheSameTradesAndTheSameMarket(ClockMode clock) throws IOException {
        Path original = record(clock, 200);

        PlayResult result = play(original, Speed.MAX, folder.resolve("played"));

        assertTrue(result.isSame(), result::toString);
        assertNull(result.difference());
        assertTrue(result.original().trades() > 30, result::toString);
        assertEquals(2, result.sessions());
        assertEquals(2, result.connections());
        assertEquals(clock == ClockMode.FLOW, result.isFlow());
        assertEquals(0, result.greatestDelay());
        assertEquals(0, result.notPlayed().notApplied());
        assertTrue(Files.isDirectory(folder.resolve("played/archive")));
    }

    @Test
    void shouldMakeTheSameTradesAcrossATakeover() throws IOException {
        PlayResult result = new LivePlay(
                        TakeoverDay.play(new Scenario(ClockMode.LOG), 1),
                        ReplayPlan.all(),
                        Speed.MAX,
                        null,
                        JobProgress.NONE)
                .run();

        assertEquals(4, result.notPlayed().notApplied(), "two orders, the opening and the retirement");
        assertEquals(1, result.original().trades());
        assertNull(result.difference());
    }

    @Test
    void shouldKeepThePaceOfTheOriginal() throws IOException {
        Path original = record(ClockMode.FLOW, 100);

        PlayResult result = play(original, Speed.parse("0.5x"), null);

        assertTrue(result.isSame(), result::toString);
        assertTrue(result.originalNs() > 250_000_000L, result::toString);
        assertTrue(result.wallNs() >= 2 * result.originalNs(), result::toString);
        assertTrue(result.achievedSpeed() <= 0.5, result::toString);
    }

    @Test
    void shouldPlayUpToATime() throws IOException {
        Path original = record(ClockMode.FLOW, 100);
        PlayResult all = play(original, Speed.MAX, null);

        PlayResult half = play(original, Plans.toPosition(all.logPosition() / 2), Speed.MAX, null);

        assertTrue(half.isSame(), half::toString);
        assertTrue(half.commands() < all.commands());
        assertTrue(half.logPosition() <= all.logPosition() / 2);
    }

    /** Orders that are named by the id of the exchange, and messages that were sent twice. */
    @Test
    void shouldPlayWhatNamesOrdersByTheirId() throws IOException {
        Path original = folder.resolve("original");
        try (RecordedMarket market = new RecordedMarket(original, ClockMode.FLOW)) {
            for (int id = 1; id <= 20; id++) {
                market.limit(RecordedMarket.ALPHA, id, Side.BUY, 900, 10);
                market.cancelById(RecordedMarket.ALPHA, id);
            }
            market.answered();
            market.limit(RecordedMarket.BETA, 1, Side.SELL, 900, 10);
            market.hash();
        }

        PlayResult result = play(original, Speed.MAX, null);

        assertTrue(result.isSame(), result::toString);
        assertEquals(0, result.original().trades());
    }

    /** In clock mode LOG, the play does not wait the minute after which the original took a timed mark. */
    @ParameterizedTest
    @EnumSource(
            value = ClockMode.class,
            names = {"FLOW", "LOG"})
    void shouldPlayADayWithMoney(ClockMode clock, @TempDir Path into) throws IOException {
        PlayResult result = new LivePlay(
                        new ClearedDay(clock).node, ReplayPlan.all(), Speed.MAX, into.resolve("node"), JobProgress.NONE)
                .run();

        assertTrue(result.isSame(), result::toString);
        try (NodeFolder played = NodeFolder.open(into.resolve("node"))) {
            assertEquals(
                    2, new CloseOutSearch(played, JobProgress.NONE).of("cy").size());
        }
    }

    /** The play waits neither for a timed mark nor until prices are stale. */
    @Test
    void shouldPlayADayWithGuardedPrices() throws IOException {
        PlayResult result = new LivePlay(
                        new SolventDay(ClockMode.LOG).node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE)
                .run();

        assertTrue(result.isSame(), result::toString);
    }

    /** The playback takes less time than the original's windows and freezes, or more. */
    @Test
    void shouldTriggerTheSameProtectionsAtAnySpeed() throws IOException {
        PlayResult result =
                new LivePlay(new RandomQuoting(1).play(800), ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();

        assertTrue(result.isSame(), result::toString);
    }

    /** The original's funding accrued over an hour. */
    @Test
    void shouldPlayScheduledFundingAtItsOriginalRate(@TempDir Path played) throws IOException {
        Scenario day = new FairDay(ClockMode.LOG).node.pass(TimeUnit.MINUTES.toNanos(1));
        day.client(Scenario.OPERATOR, "funding").command("FundingRequest instrumentId=51");

        new LivePlay(day, ReplayPlan.all(), Speed.MAX, played, JobProgress.NONE).run();

        assertEquals(transfers(day), transfers(NodeFolder.open(played)));
    }

    @Test
    void shouldPlayMarksAtIndexPricesAndFundingInParts(@TempDir Path played) throws IOException {
        Scenario day = new FirmDay().node;

        new LivePlay(day, ReplayPlan.all(), Speed.MAX, played, JobProgress.NONE).run();

        assertEquals(transfers(day), transfers(NodeFolder.open(played)));
    }

    private static List<Long> transfers(NodeSource node) {
        List<Long> amounts = new ArrayList<>();
        try (EventReader reader = new EventReader(node, (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
                amounts.add(new TransferBookedDecoder()
                        .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                        .amount());
            }
        })) {
            while (reader.next()) {
                assertNull(reader.damage());
            }
        }
        return amounts;
    }

    /** In clock mode LOG, the day of the calendar is long past when it is played. */
    @ParameterizedTest
    @EnumSource(
            value = ClockMode.class,
            names = {"FLOW", "LOG"})
    void shouldPlayADayOfSchedulesQuotesAndLimits(ClockMode clock) throws IOException {
        PlayResult result =
                new LivePlay(new ProtectedDay(clock).node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();

        assertTrue(result.isSame(), result::toString);
        assertEquals(4, result.original().trades());
    }

    @Test
    void shouldRefuseAFolderThatIsInUse() {
        Path original = record(ClockMode.FLOW, 1);

        StorageException failure = assertThrows(StorageException.class, () -> play(original, Speed.MAX, original));

        assertEquals(original + " is not empty: expected a folder for a new exchange", failure.getMessage());
    }

    @Test
    void shouldNameTheFirstTradeThatIsNotTheSame() throws IOException {
        Path original = record(ClockMode.FLOW, 100);
        Path other = folder.resolve("other");
        try (RecordedMarket market = new RecordedMarket(other, ClockMode.FLOW)) {
            market.trade(1, 49).trade(51, 50).hash();
        }

        try (NodeFolder left = NodeFolder.open(original);
                NodeFolder right = NodeFolder.open(other)) {
            String difference = TradeComparison.firstDifference(left, left.committed(), right);
            assertTrue(difference.startsWith("trade "), difference);
            assertTrue(difference.contains(": original TRADE #"), difference);
            assertTrue(difference.contains("; played "), difference);
            assertNull(TradeComparison.firstDifference(left, left.committed(), left));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "10", "0x", "-1x", "1e3x", "fast", "99999999999x"})
    void shouldRefuseWhatIsNoSpeed(String text) {
        String message = assertThrows(IllegalArgumentException.class, () -> Speed.parse(text))
                .getMessage();
        assertEquals("'" + text + "' is not a speed: expected max, or how many times as fast, as 10x", message);
    }

    @Test
    void shouldReadSpeeds() {
        assertTrue(Speed.parse("max").isMax());
        assertEquals(1, Speed.parse("1x").factor());
        assertEquals(0.25, Speed.parse("0.25x").factor());
        assertFalse(Speed.parse("10x").isMax());
    }

    @Test
    void shouldSayWhenACommandIsDue() {
        long[] nowNs = {1_000};
        PlayClock clock = new PlayClock(Speed.parse("10x"), () -> nowNs[0]);

        assertEquals(1_000, clock.dueNs(5_000_000));
        assertEquals(1_050, clock.dueNs(5_000_500));
        assertFalse(clock.isDue(1_050));
        nowNs[0] = 1_070;
        assertTrue(clock.isDue(1_050));
        clock.sent(1_050);
        assertEquals(20, clock.greatestDelayNs);
        assertEquals(500, clock.originalNs());
        assertEquals(70, clock.playedNs());
    }

    @Test
    void shouldKnowOrdersByBothIds() {
        PlayedIds ids = new PlayedIds();

        ids.accepted(1, 1);
        ids.accepted(3, 2);
        ids.accepted(4, 3);

        assertEquals(List.of(1L, 2L, 3L), List.of(ids.of(1), ids.of(3), ids.of(4)));
        assertEquals(PlayedIds.NO_ORDER, ids.of(5));
        ids.ended(3);
        assertEquals(PlayedIds.NO_ORDER, ids.of(4));
    }

    @Test
    void shouldPlayAnUpgradeAndEveryOrderTypeIntoARecordThatVerifies() throws IOException {
        Path into = folder.resolve("played");

        PlayResult result = new LivePlay(
                        new OrderTypesDay(ClockMode.FLOW).node, ReplayPlan.all(), Speed.MAX, into, JobProgress.NONE)
                .run();

        assertTrue(result.isSame(), result::toString);
        assertEquals(1, result.notPlayed().malformed());
        try (EmbeddedExchange exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().folder(into).durability(Durability.MEMORY))) {
            assertTrue(exchange.takeSnapshot(Duration.ofSeconds(30)));
        }
        VerifyReport report = new RecordVerification(List.of(into), false, JobProgress.NONE).run();
        assertEquals(
                VerifyReport.Verdict.CLEAN,
                report.verdict(),
                () -> report.findings().toString());
    }

    @Test
    void shouldGiveAnOrderOfLongAgoTheTimeThatItHadLeft() throws IOException {
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 2);
        ScenarioClient client = node.client(Scenario.OPERATOR, "main").instrument(1, "ABC");
        client.defineAccount(1, 1, "");
        client.tradingPhase(1, TradingPhase.CONTINUOUS);
        client.order(1)
                .account(1)
                .id(1)
                .buy(5)
                .limit(900)
                .goodTill(node.timeNs() + TimeUnit.HOURS.toNanos(1))
                .send();
        client.limit(1, 2, 1, Side.SELL, 900, 5);

        PlayResult result = new LivePlay(node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();

        assertEquals(1, result.original().trades());
        assertTrue(result.isSame(), result::toString);
    }

    @Test
    void shouldNotPlayWhatAKeyWasNotAllowed() throws IOException {
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 2);
        VerifyingKey viewer = new VerifyingKey("b".repeat(64));
        node.client(Scenario.OPERATOR, "admin", new VerifyingKey("a".repeat(64)), true)
                .registerKey(Scenario.OPERATOR, "desk", viewer, Set.of(KeyRole.VIEW));
        node.client(Scenario.OPERATOR, "viewer", viewer, false).instrument(1, "ABC");
        PlayResult result = new LivePlay(node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();
        assertTrue(result.isSame() && result.notPlayed().notApplied() > 0, result::toString);
    }

    @Test
    void shouldPlayASessionWhoseNameBeganAnew() throws IOException {
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 3);
        node.client(Scenario.OPERATOR, "silent");
        ScenarioClient main = node.client(Scenario.OPERATOR, "main").instrument(1, "ABC");
        main.defineAccount(1, 1, "");
        main.tradingPhase(1, TradingPhase.CONTINUOUS);
        for (int id = 1; id <= 2; id++) {
            ScenarioClient desk = node.client(Scenario.OPERATOR, "desk")
                    .limit(1, id, 1, Side.BUY, 900, 5)
                    .terminate();
            main.limit(1, 10 + id, 1, Side.SELL, 900, 5).removeSession(1, desk.sessionId());
        }

        PlayResult result = new LivePlay(node, ReplayPlan.all(), Speed.MAX, null, JobProgress.NONE).run();

        assertEquals(2, node.engine().venue().sessions().count());
        assertEquals(2, result.original().trades());
        assertTrue(result.isSame(), result::toString);
    }
}
