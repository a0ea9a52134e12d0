package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.session.Generations;

/** A restore begins a generation, whose ids no lost history can have issued. */
class RestoresTest {
    private static final long NOW_NS = TimeUnit.SECONDS.toNanos(1_800_000_000L);
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long YEAR_NS = TimeUnit.DAYS.toNanos(365);

    private long clOrdId;

    private static SessionStory story(int rules) {
        return new SessionStory(rules, log -> {
            log.timeNs = NOW_NS;
        });
    }

    private long trade(SessionStory story) {
        story.attach("ALICE", "s");
        story.log.order(SessionStory.ALICE, EngineFixture.INSTRUMENT, ++clOrdId, Side.BUY, 100, 2, TimeInForce.GTC);
        story.attach("BOB", "s");
        story.log.order(SessionStory.BOB, EngineFixture.INSTRUMENT, ++clOrdId, Side.SELL, 100, 1, TimeInForce.GTC);
        return Long.parseLong(EngineScenario.values(story.scenario.fullEvents(), "Trade", "tradeId")
                .get(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldBeginAGenerationUnderEveryVersionOfTheRules(int rules) {
        SessionStory story = story(rules);
        assertEquals(1, IdCounter.counterOf(trade(story)));
        story.log.cancelOnDisconnect = CancelOnDisconnect.BOTH;
        story.log.cancelWindowNs = MINUTE_NS;
        story.left("ALICE", "s");
        story.log.cancelOnDisconnect = CancelOnDisconnect.NEVER;
        story.log.restore(MINUTE_NS);
        assertEquals("ExchangeRestored", story.scenario.events().get(0));
        assertEquals(0, story.scenario.engine.connections().count());
        long generation = story.scenario.engine.venue().generation();
        assertEquals(TimeUnit.NANOSECONDS.toMillis(story.log.timeNs), generation);
        assertEquals(Generations.firstId(generation), IdCounter.counterOf(trade(story)));
        story.log.newTerm();
        assertEquals(List.of(), story.scenario.events());
        story.scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldBustTradesOfEveryGenerationAndNoLostOne() {
        SessionStory story = story(4);
        long first = trade(story);
        story.log.restore(MINUTE_NS);
        long second = trade(story);
        story.log.restore(MINUTE_NS).restore(0);
        long third = trade(story);
        story.attach(story.scenario.engine.venue().genesis().operator(), "desk");
        for (long id : List.of(first + 1, second - 1, second + 1, third - 1, third + 1, second, first, third, second)) {
            story.log.command("TradeBustRequest", "instrumentId", EngineFixture.INSTRUMENT, "tradeId", id);
        }
        assertEquals(
                Stream.of(second, first, third).map(String::valueOf).toList(),
                EngineScenario.values(story.scenario.fullEvents(), "TradeBusted", "tradeId"));
        story.scenario.assertSameFromAnySnapshot();
    }

    /** In years from now: the clock of an earlier restore, of the backup, and of both restores. */
    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0, 1, 0", "1, 1, 0", "1, 0, 0", "0, 0, 200", "0, 0, -50"})
    void shouldLeaveAMillionIdsASecondBetweenTwoRestoresOfOneBackup(int earlier, int backup, int restore) {
        long counter = Generations.firstId(TimeUnit.NANOSECONDS.toMillis(NOW_NS + earlier * YEAR_NS)) + 5;
        long backupNs = NOW_NS + backup * YEAR_NS;
        long nowNs = NOW_NS + restore * YEAR_NS + MINUTE_NS;
        long first = Generations.firstId(Generations.after(counter, backupNs, nowNs));
        long second = Generations.firstId(Generations.after(counter, backupNs, nowNs + MINUTE_NS));
        assertTrue(first > counter && IdCounter.isNext(0, 2 * second));
        assertEquals(60_000_000, second - first);
    }
}
