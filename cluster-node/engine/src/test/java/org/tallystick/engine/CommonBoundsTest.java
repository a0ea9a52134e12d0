package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.SessionStory.ALICE;
import static org.tallystick.engine.SessionStory.BOB;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.ListEndEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.EngineFixture.Sender;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.alert.Alerts;
import org.tallystick.engine.session.KeyRing;
import org.tallystick.engine.session.RingBudget;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.SessionFixtures;

/** The quotas of the capacity limits other than those on orders: nobody can lock the others out. */
class CommonBoundsTest {
    private static final int KIB = 1024;

    @Test
    void shouldLetANewcomerTradeAfterATraderHasOpenedAllTheSessionsThatItCan() {
        SessionStory story = new SessionStory(3, log -> {
            log.maxSessions = 10_000;
            log.ringBytesTotal = 256 << 20;
        });
        long connection = story.connect("ALICE");
        assertEquals(8_999, story.fill(connection, "ALICE"));
        story.log.disconnect(connection).order(1, Side.SELL, 100, 5, TimeInForce.GTC);

        story.assertSameAfterSnapshot(() -> {
            story.attach("BOB", "new");
            story.log.order(BOB, INSTRUMENT, 1, Side.BUY, 100, 5, TimeInForce.GTC);
            assertEquals(List.of("OrderAccepted", "Trade"), story.scenario.events());
            story.log.as(story.log.operator);
            IntStream.rangeClosed(2, 9_000).forEach(id -> story.log.removeSession(ALICE, id));
        });

        assertEquals(2, story.sessions().count());
        assertEquals(9_002, story.attach("ALICE", "s0").sessionId);
    }

    @ParameterizedTest
    @CsvSource({"2, 99, 0, 0", "3, 89, 4, 70"})
    void shouldKeepSessionsForOthersAndMoreForOperators(int rules, int ofFirst, int ofSecond, int ofOperator) {
        SessionStory story = new SessionStory(rules, log -> {});
        assertEquals(ofFirst, story.fill(story.connect("ALICE"), "ALICE"));
        assertEquals(ofSecond, story.fill(story.connect("BOB"), "BOB"));
        assertEquals(ofOperator, story.fill(EngineFixture.CONNECTION, "OPS"));
        story.assertSameAfterSnapshot(story.log::hash);
    }

    @Test
    void shouldGiveAGatewayHalfOfTheReserveOfSessions() {
        SessionStory story = new SessionStory(3, log -> {});
        long hub = story.connect("HUB");
        assertEquals(89, story.fill(hub, "FIRM5"));
        assertEquals(4, story.fill(hub, "FIRM6"));
        assertEquals(1, story.fill(hub, "FIRM7"));
        assertEquals(0, story.fill(hub, "FIRM8"));
        assertEquals(4, story.fill(story.connect("BOB"), "BOB"));
    }

    @ParameterizedTest
    @CsvSource({"2, 99, 0, 0, 0", "3, 89, 4, 4, 10"})
    void shouldKeepConnectionsForOthersAndMoreForOperators(
            int rules, int ofFirst, int ofStrangers, int ofSecond, int ofOperator) {
        SessionStory story = new SessionStory(rules, log -> {});
        assertEquals(ofFirst, connections(story, i -> "ALICE"));
        assertEquals(ofStrangers, connections(story, i -> "nobody" + i));
        assertEquals(ofSecond, connections(story, i -> "BOB"));
        assertEquals(ofOperator, connections(story, i -> "OPS"));
        story.assertSameAfterSnapshot(
                () -> assertTrue(story.scenario.engine.connections().isKnown(story.connect(NodePrincipal.of(0)))));
    }

    private static int connections(SessionStory story, IntFunction<String> principal) {
        int opened = 0;
        while (story.scenario.engine.connections().isKnown(story.connect(principal.apply(opened)))) {
            opened++;
        }
        return opened;
    }

    @Test
    void shouldReserveRingSpaceForOthersAndFreeItWithASession() {
        // Rings may grow by 4,000 KiB in all. The reserve is 400 KiB, and the guaranteed quota 4 KiB.
        SessionStory story = new SessionStory(3, log -> {
            log.ringBytesPerSession = 2048 * KIB;
            log.ringBytesTotal = (4000 + 4 * log.maxSessions) * KIB;
        });
        List<Sender> greedy = new ArrayList<>();
        for (int kib : new int[] {2048, 1024, 512, 32, 16}) {
            greedy.add(story.attach("ALICE", "s" + greedy.size()));
            report(story, kib);
        }
        Sender bob = story.attach("BOB", "desk");
        report(story, 64);
        assertEquals(4 * KIB, story.sessions().get(greedy.get(4).sessionId).ringBytes());
        Session starved = story.sessions().get(bob.sessionId);
        assertEquals(8 * KIB, starved.ringBytes());

        story.assertSameAfterSnapshot(() -> {
            long oldest = starved.oldestReportSeq();
            story.log.disconnect(greedy.get(0).connectionId);
            story.remove(story.log.operator, ALICE, greedy.get(0).sessionId);
            story.log.as(bob);
            report(story, 64);
            assertEquals(oldest, story.sessions().oldestReportSeq(bob.sessionId), "the ring grows again");
        });
    }

    /** Causes reports of nearly so many KiB. */
    private static void report(SessionStory story, int kib) {
        int length = RingBudget.sizeOf(MessageHeaderEncoder.ENCODED_LENGTH + ListEndEncoder.BLOCK_LENGTH);
        for (int i = 0; i < kib * KIB / length; i++) {
            story.log.list(ListKind.NOTHING, request -> {});
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 1000", "3, 100"})
    void shouldKeepAlertsForOthers(int rules, int ofLast) {
        TradingVenue venue = new SessionStory(rules, log -> {}).scenario.engine.venue();
        Alerts alerts =
                new Alerts(venue.exchange().instruments(), venue.exchange().quotas(), 1, (alert, status) -> {});
        Alert alert = new Alert();
        alert.instrumentId = INSTRUMENT;
        alert.price = 1;
        alert.condition = PriceCondition.AT_OR_BELOW;
        for (alert.participantId = 1; alert.participantId <= 91; alert.participantId++) {
            int set = 0;
            while (alerts.set(alert) == RejectReason.NONE) {
                set++;
            }
            assertEquals(alert.participantId <= 90 ? MessageLimits.MAX_ALERTS_PER_PARTICIPANT : ofLast, set);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 100", "3, 65"})
    void shouldKeepKeysForOthers(int rules, long ownKeys) {
        SessionStory story = new SessionStory(rules, log -> {});
        KeyRing keys = story.scenario.engine.connections().keys();
        attachWithKey(story, "OPS", 0);
        story.log.registerKey("ALICE", "c1", key(1), KeyRole.ALL);
        attachWithKey(story, "ALICE", 1);
        SessionFixtures.fillKeys(keys, 60_000);
        IntStream.rangeClosed(2, 100).forEach(i -> story.log.registerKey("ALICE", "c" + i, key(i), KeyRole.ALL));
        assertEquals(
                ownKeys,
                1
                        + story.scenario.events().stream()
                                .filter("KeyRegistered"::equals)
                                .count());
    }

    private static String key(int number) {
        return "%064x".formatted(0xabc000 + number);
    }

    /** Key 0 is a bootstrap key. */
    private static void attachWithKey(SessionStory story, String participant, int key) {
        byte[] principal = new KeyPrincipal(participant, key(key), key == 0, 5).encode();
        long connectionId = story.connect(new String(principal, StandardCharsets.US_ASCII));
        Sender sender = new Sender(connectionId, story.sessions().count() + 1, KeyPrincipal.attachmentToken(5, 1));
        story.log.as(sender).negotiate(connectionId, 1, sender.token, participant, "keyed");
        story.log.establish(connectionId, 1, sender.token, 1);
        story.scenario.events();
    }
}
