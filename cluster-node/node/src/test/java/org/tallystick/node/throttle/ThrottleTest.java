package org.tallystick.node.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.throttle.PlayedLeader.FLOODER;
import static org.tallystick.node.throttle.PlayedLeader.OTHER;
import static org.tallystick.node.throttle.PlayedLeader.repeat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.KillRequestDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.types.ClockMode;

/** What a leader lets into its log, and when, on a clock that the test moves. */
class ThrottleTest {
    private static final int GATEWAY = 9;
    private static final int ORDER = NewOrderSingleDecoder.TEMPLATE_ID;

    /** Messages in a millisecond: 100,000 a second. */
    private static final int FLOOD = 100;

    private PlayedLeader leader = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);

    private void flood() {
        repeat(FLOOD, () -> leader.order(FLOODER));
    }

    private void tradeAsOther() {
        leader.order(OTHER);
        assertTrue(leader.hasJustLogged(), "the other's order passes at once");
    }

    @Test
    void shouldNotSlowAParticipantThatIsAlone() {
        leader.isApplying = false;

        leader.run(300, this::flood);

        assertEquals(30_000, leader.log.size());
        assertEquals(0, leader.link.delayed());
    }

    @Test
    void shouldKeepAFloodToTheSharedRateWhileAnotherTrades() {
        leader = new PlayedLeader(new MessageRates(5_000, 0, 0), ClockMode.LOG);
        leader.join(OTHER, OTHER);

        leader.run(2_000, () -> {
            tradeAsOther();
            flood();
        });

        assertEquals(1_024 + 2 * 5_000, leader.countOf(FLOODER), 10);
        assertTrue(leader.isInOrder(FLOODER));
        assertEquals(0, leader.link.shed(), "a full queue gives back pressure");
        assertFalse(leader.order(FLOODER));
    }

    @Test
    void shouldGiveFullSpeedBackWhenTheOthersStopTrading() {
        leader = new PlayedLeader(new MessageRates(5_000, 0, 0), ClockMode.LOG);
        leader.join(OTHER, OTHER);
        tradeAsOther();
        leader.run(2_200, this::flood);
        long before = leader.countOf(FLOODER);

        leader.run(100, this::flood);

        assertEquals(100 * FLOOD, leader.countOf(FLOODER) - before);
        assertEquals(0, leader.link.waiting());
    }

    @Test
    void shouldBoundTheBacklogAheadOfASlowService() {
        leader.join(OTHER, OTHER);
        leader.isApplying = false;

        leader.run(100, this::flood);
        assertEquals(CommitWindow.FIRST_WIDE, leader.countOf(FLOODER), Throttle.QUANTUM);

        tradeAsOther();
        leader.run(10);
        long before = leader.countOf(FLOODER);
        leader.link.onApplied(leader.log.size());
        leader.run(500, this::flood);
        assertEquals(2 * CommitWindow.LEAST, leader.countOf(FLOODER) - before, Throttle.QUANTUM);
    }

    @Test
    void shouldPassAKillButNoFloodOfCancelsThroughAFullWindow() {
        leader.join(OTHER, OTHER);
        leader.join(10, FLOODER);
        leader.isApplying = false;
        leader.run(100, this::flood);

        leader.send(10, 10, KillRequestDecoder.TEMPLATE_ID);
        assertTrue(leader.hasJustLogged());

        repeat(1_000, () -> leader.send(10, 10, OrderCancelRequestDecoder.TEMPLATE_ID));
        assertEquals(1 + 48, leader.countOf(10));
    }

    @Test
    void shouldGiveMessagesWithoutASessionNoSpareCapacity() {
        leader.join(OTHER, OTHER);

        leader.run(1_000, () -> {
            tradeAsOther();
            repeat(10, () -> leader.send(10, FLOODER, ORDER));
        });

        assertEquals(1_024 + 5_000, leader.countOf(10), 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {AuctionIndicativeRequestDecoder.TEMPLATE_ID, ListRequestDecoder.TEMPLATE_ID})
    void shouldPutFewQueriesAheadOfATraderWhoHasBeenIdle(int templateId) {
        leader.join(OTHER, OTHER);
        leader.isApplying = false;

        repeat(200, () -> leader.send(FLOODER, FLOODER, templateId));
        leader.run(100);
        assertEquals(Allowance.MOST_QUERIES, leader.countOf(FLOODER));

        leader.isApplying = true;
        leader.run(100);
        assertEquals(200, leader.countOf(FLOODER));
        assertTrue(leader.isInOrder(FLOODER));
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                OrderMassCancelRequestDecoder.TEMPLATE_ID,
                MassCancelRequestDecoder.TEMPLATE_ID,
                ListRequestDecoder.TEMPLATE_ID
            })
    void shouldChargeMoreForWhatVisitsManyOrders(int templateId) {
        leader.join(OTHER, OTHER);

        leader.run(1_000, () -> {
            tradeAsOther();
            repeat(5, () -> leader.send(FLOODER, FLOODER, templateId));
        });

        assertEquals((1_024 + 5_000) / 16.0, leader.countOf(FLOODER), 2);
    }

    @Test
    void shouldLetThroughLittleMoreThanALimitAfterABurst() {
        leader.limit(FLOODER, 100);

        leader.run(3_000, this::flood);

        assertEquals(1_100 + 3 * 130, leader.log.size(), 3);
    }

    @Test
    void shouldNeverDelayAParticipantWithinItsLimit() {
        leader.limit(FLOODER, 1_000);

        leader.run(20_000, () -> {
            leader.order(FLOODER);
            leader.send(FLOODER, FLOODER, OrderStatusRequestDecoder.TEMPLATE_ID);
            leader.send(FLOODER, FLOODER, OrderCancelRequestDecoder.TEMPLATE_ID);
        });

        assertEquals(0, leader.link.delayed());
    }

    @Test
    void shouldFollowALimitThatIsRemoved() {
        leader.limit(FLOODER, 1);
        repeat(3_000, () -> leader.order(FLOODER));

        leader.limit(OTHER, 1);
        leader.run(10);

        assertEquals(3_000, leader.log.size());
    }

    @Test
    void shouldTakeTheLowerOfCeilingAndLimit() {
        leader = new PlayedLeader(new MessageRates(0, 200, 0), ClockMode.LOG);
        leader.join(OTHER, OTHER);
        leader.limit(OTHER, 100);

        leader.run(1_000, () -> {
            flood();
            repeat(5, () -> leader.order(OTHER));
        });

        assertEquals(1_200 + 240, leader.countOf(FLOODER), 2);
        assertEquals(1_100 + 130, leader.countOf(OTHER), 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 8, 30, 100})
    void shouldCountBytesThatAreNoMessage(int length) {
        leader.limit(FLOODER, 100);

        leader.run(1_000, () -> repeat(10, () -> leader.sendNonsense(FLOODER, length)));

        assertEquals(1_100 + 130, leader.log.size(), 2);
    }

    @Test
    void shouldShedWhatIsTooLongInPlaceOfHoldingIt() {
        leader.limit(FLOODER, 100);

        repeat(1_000, () -> leader.sendNonsense(FLOODER, 4_000));

        assertEquals(1_100 / 4, leader.log.size());
        assertEquals(1_000 - 1_100 / 4, leader.link.shed());
    }

    @Test
    void shouldGiveMoreConnectionsNoMoreAndEachItsTurn() {
        leader.limit(FLOODER, 100);
        for (int id = 10; id < 20; id++) {
            leader.join(id, FLOODER);
        }
        Runnable all = () -> IntStream.range(10, 20).forEach(leader::order);
        leader.run(1_000, all);
        leader.log.clear();

        leader.run(1_000, all);

        IntStream.range(10, 20).forEach(id -> assertEquals(13, leader.countOf(id), 1));
    }

    @Test
    void shouldGiveAllStrangersOneAllowanceAndNotTheOneOfTheSessionThatTheyName() {
        leader = new PlayedLeader(new MessageRates(0, 100, 0), ClockMode.LOG);

        IntStream.range(10, 20).forEach(id -> repeat(500, () -> leader.send(id, FLOODER, ORDER)));

        assertEquals(1_100, leader.log.size());
        leader.order(FLOODER);
        assertTrue(leader.hasJustLogged());
    }

    @Test
    void shouldMoveWhatWaitsToTheParticipantOnceTheServiceNamesIt() {
        leader = new PlayedLeader(new MessageRates(0, 100, 0), ClockMode.LOG);
        repeat(1_500, () -> leader.order(OTHER));

        leader.join(OTHER, OTHER);
        leader.order(OTHER);
        leader.run(5);

        assertEquals(1_501, leader.countOf(OTHER));
        assertTrue(leader.isInOrder(OTHER));
    }

    @Test
    void shouldHurryWhatWaitsAheadOfACancel() {
        leader.limit(FLOODER, 1);
        repeat(3_000, () -> leader.order(FLOODER));
        leader.send(FLOODER, FLOODER, OrderCancelRequestDecoder.TEMPLATE_ID);
        repeat(500, () -> leader.order(FLOODER));

        leader.run(20);

        assertTrue(leader.hasLogged(OrderCancelRequestDecoder.TEMPLATE_ID));
        assertEquals(3_001, leader.log.size());
        assertTrue(leader.isInOrder(FLOODER));
    }

    @Test
    void shouldPassAKillBehindAFullQueueOfOrdersAndCancels() {
        leader.limit(FLOODER, 1);
        leader.run(
                1_000,
                () -> repeat(
                        FLOOD,
                        () -> leader.order(FLOODER)
                                && leader.send(FLOODER, FLOODER, OrderCancelRequestDecoder.TEMPLATE_ID)));
        assertTrue(leader.log.size() < 12_000, "cancels do not open the way for a flood");
        leader.run(10);

        assertTrue(leader.send(FLOODER, FLOODER, KillRequestDecoder.TEMPLATE_ID));
        leader.run(100);

        assertTrue(leader.hasLogged(KillRequestDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldPassAKillFromAnotherConnectionAtOnce() {
        leader.limit(FLOODER, 1);
        leader.run(300, this::flood);
        leader.join(10, FLOODER);

        leader.send(10, 10, KillRequestDecoder.TEMPLATE_ID);

        assertTrue(leader.hasJustLogged());
    }

    @Test
    void shouldNotHoldUpTheOtherParticipantsOfAGateway() {
        leader = new PlayedLeader(new MessageRates(5_000, 0, 0), ClockMode.LOG);
        leader.join(GATEWAY, GATEWAY);
        leader.attach(20, GATEWAY, FLOODER);
        leader.attach(30, GATEWAY, OTHER);

        leader.run(500, () -> {
            assertEquals(FLOOD, repeat(FLOOD, () -> leader.send(GATEWAY, 20, ORDER)), "no back pressure");
            leader.send(GATEWAY, 30, ORDER);
            assertTrue(leader.hasJustLogged());
        });

        assertTrue(leader.link.shed() > 0);
        assertEquals(500 * (FLOOD + 1), leader.log.size() + leader.link.waiting() + leader.link.shed());
    }

    @Test
    void shouldLeaveTheOrderAndSpeedOfAFlowAlone() {
        leader = new PlayedLeader(MessageRates.DEFAULT, ClockMode.FLOW);
        leader.attach(30, FLOODER, OTHER);
        leader.limit(FLOODER, 1);
        leader.isApplying = false;

        repeat(10_000, () -> leader.order(FLOODER) && leader.send(FLOODER, 30, ORDER));

        assertEquals(20_000, leader.log.size());
    }

    @Test
    void shouldNotChargeTheHeartbeatsOfIdleSessionsButAFloodOfThem() {
        leader.limit(FLOODER, 1);
        IntStream.range(100, 2_100).forEach(id -> leader.attach(id, FLOODER, FLOODER));

        for (int second = 0; second < 3; second++) {
            IntStream.range(100, 2_100).forEach(id -> leader.send(FLOODER, id, SequenceDecoder.TEMPLATE_ID));
            leader.run(1_000);
        }
        assertEquals(0, leader.link.delayed());

        repeat(2_000, () -> leader.send(FLOODER, FLOODER, SequenceDecoder.TEMPLATE_ID));
        assertEquals(2_000 - 1 - 1_001, leader.link.delayed());
    }

    @Test
    void shouldInterruptLongBackPressureToReadWhatIsBehindAndNameTheFlooder() {
        leader.limit(FLOODER, 1);
        leader.run(5_000, this::flood);
        assertEquals(0, leader.link.shed());

        leader.run(1_000, this::flood);

        assertEquals(250 * FLOOD, leader.link.shed(), FLOOD);
        assertFalse(leader.order(FLOODER) && leader.order(FLOODER), "back pressure again");
        assertEquals(1, leader.warnings.size());
        assertTrue(leader.warnings.get(0).startsWith("participant 2 has sent more than"), leader.warnings::toString);
    }

    @Test
    void shouldBoundTheMemoryOfAParticipantAndGetItBack() {
        leader.limit(FLOODER, 1);
        for (int round = 1; round <= 2; round++) {
            for (int id = 10; id < 20; id++) {
                int connection = id;
                leader.join(connection, FLOODER);
                repeat(100_000, () -> leader.order(connection));
            }
            leader.run(0);
            assertEquals(HeldQueues.BYTES_OF_A_PARTICIPANT / 112.0, leader.link.waiting(), 3_000);

            IntStream.range(10, 20).forEach(leader.link::onClosed);
            leader.run(1);
            assertEquals(0, leader.link.waiting());
        }
    }

    @Test
    void shouldAppendWhatWaitsBeforeAClose() {
        leader.limit(FLOODER, 1);
        repeat(3_000, () -> leader.order(FLOODER));

        assertFalse(leader.throttle.mayClose(FLOODER));
        leader.run(20);

        assertEquals(3_000, leader.log.size());
        assertTrue(leader.throttle.mayClose(FLOODER));
    }

    @Test
    void shouldLoseNothingWhileTheLogIsFullButNotWaitForItWithAClose() {
        leader.limit(FLOODER, 1);
        repeat(3_000, () -> leader.order(FLOODER));
        leader.isLogFull = true;
        leader.join(OTHER, OTHER);
        assertFalse(leader.order(OTHER));
        assertFalse(leader.throttle.mayClose(FLOODER));

        leader.run(1_000);
        assertTrue(leader.throttle.mayClose(FLOODER));
        leader.isLogFull = false;
        leader.run(20);

        assertEquals(3_000, leader.log.size());
        assertTrue(leader.isInOrder(FLOODER));
    }

    @Test
    void shouldDropWhatWaitsInANewTerm() {
        leader.limit(FLOODER, 1);
        repeat(3_000, () -> leader.order(FLOODER));

        leader.throttle.onNewTerm();
        leader.run(1_000);

        assertEquals(1_001, leader.log.size());
        leader.order(FLOODER);
        assertTrue(leader.hasJustLogged());
    }

    @Test
    void shouldAllocateNothingWhileItPassesAndHolds() {
        ThrottleLink link = leader.link;
        long[] position = {0};
        Throttle throttle = new Throttle(
                new MessageRates(5_000, 0, 0), link, (id, bytes, offset, length) -> ++position[0], line -> {});
        link.tell(senders -> {
            senders.onClockMode(ClockMode.LOG);
            senders.onConnection(1_000, GATEWAY);
            senders.onAttached(2_000, 1_000, 200);
            senders.onAttached(3_000, 1_000, 300);
        });
        UnsafeBuffer flood = PlayedLeader.orderOf(2_000);
        UnsafeBuffer quiet = PlayedLeader.orderOf(3_000);
        Runnable second = () -> {
            for (int i = 0; i < 100_000; i++) {
                link.onApplied(position[0]);
                throttle.onRound(10_000);
                throttle.appendHeld();
                throttle.offer(1_000, i % 100 == 0 ? quiet : flood, flood.capacity());
            }
        };
        second.run();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        second.run();

        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(link.waiting() > 10_000);
        assertTrue(allocated < 10_000, allocated + " bytes");
    }
}
