package org.tallystick.node.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Seeded;

/** Shares and delays in a simulated cluster, in which a commit takes a fixed time, and the engine 5 µs for an order. */
class FairQueuingTest {
    private static final long ROUND_NS = 50_000;
    private static final long ORDER_NS = 5_000;
    private static final long SECOND_NS = 1_000_000_000;
    private static final double CAPACITY = 200_000;
    private static final int GATEWAY = 500;

    private final PlayedLeader messages = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);
    private final ThrottleLink link = new ThrottleLink();
    private final Throttle throttle = new Throttle(MessageRates.DEFAULT, link, this::append, line -> {});
    private final ClientMessage appended = new ClientMessage();
    private final List<Client> clients = new ArrayList<>();
    private final Deque<Entry> log = new ArrayDeque<>();
    private final Random random = new Random(Seeded.seed(1));
    private long commitNs = 1_000_000;
    private long jitterNs;
    private long nowNs;

    /** When the engine will have applied the whole log. It also serves as the log's position. */
    private long doneNs;

    private record Entry(Client client, long doneNs) {}

    /** A session that sends at an interval, as far as its window lets it. */
    private final class Client {
        private final Deque<Long> sentNs = new ArrayDeque<>();
        private final long connectionId;
        private final int orders;
        private final UnsafeBuffer message;
        private final int participantId;

        /** What the engine charges for each of its messages, beyond their cost. */
        private int work;

        private long intervalNs;
        private long dueNs;
        private long answered;
        private long longestNs;
        private long totalNs;

        Client(int participantId, int connectionId, int orders) {
            this.connectionId = connectionId;
            this.orders = orders;
            this.participantId = participantId;
            int sessionId = clients.size() + 1;
            message = orders == 1 ? PlayedLeader.orderOf(sessionId) : messages.rowsOf(sessionId, "o".repeat(orders));
            link.tell(senders -> {
                senders.onClockMode(ClockMode.LOG);
                senders.onRules(Rules.NEWEST);
                senders.onConnection(connectionId, connectionId == GATEWAY ? GATEWAY : participantId);
                senders.onAttached(sessionId, connectionId, participantId);
            });
        }

        void send() {
            while (nowNs >= dueNs && sentNs.size() * orders < 8_000) {
                assertTrue(throttle.offer(connectionId, message, message.capacity()));
                sentNs.add(nowNs);
                dueNs = nowNs + intervalNs;
            }
        }
    }

    private Client busy(int participantId, int connectionId, int ordersOfMessage) {
        Client client = new Client(participantId, connectionId, ordersOfMessage);
        clients.add(client);
        return client;
    }

    private Client steady(int id, int perSecond) {
        Client client = busy(id, id, 1);
        client.intervalNs = SECOND_NS / perSecond;
        return client;
    }

    private long append(long connectionId, DirectBuffer bytes, int offset, int length) {
        Client client = clients.get(appended.wrap(bytes, offset, length).sessionId() - 1);
        assertEquals(client.connectionId, connectionId);
        doneNs = Math.max(doneNs, nowNs + commitNs) + (client.orders + client.work) * ORDER_NS;
        log.add(new Entry(client, doneNs));
        return doneNs;
    }

    /** The clients' figures are those of the last second. */
    private void run(int seconds) {
        for (long endNs = nowNs + seconds * SECOND_NS; nowNs < endNs; nowNs += ROUND_NS) {
            if (nowNs % SECOND_NS == 0) {
                clients.forEach(client -> {
                    client.answered = 0;
                    client.longestNs = 0;
                    client.totalNs = 0;
                });
            }
            if (jitterNs > 0 && nowNs % jitterNs == 0) {
                commitNs = 1_000_000 + random.nextLong(jitterNs);
            }
            while (!log.isEmpty() && log.peek().doneNs <= nowNs) {
                Client client = log.remove().client;
                client.answered += client.orders;
                link.onCharge(client.participantId, client.work);
                client.totalNs += nowNs - client.sentNs.peek();
                client.longestNs = Math.max(client.longestNs, nowNs - client.sentNs.remove());
            }
            link.onApplied(nowNs);
            throttle.onRound(ROUND_NS);
            throttle.appendHeld();
            clients.forEach(Client::send);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {200_000, 2_000_000, 20_000_000})
    void shouldShareTheWholeCapacityAmongEightBusyParticipants(long commitTimeNs) {
        commitNs = commitTimeNs;
        IntStream.rangeClosed(1, 8).forEach(id -> busy(id, id, 22 + id));

        run(2);

        clients.forEach(client -> assertEquals(CAPACITY / 8, client.answered, CAPACITY / 8 * 0.05));
    }

    @Test
    void shouldShareTheCapacityByWorkAndNotByMessages() {
        Client plain = busy(1, 1, 30);
        Client heavy = busy(2, 2, 1);
        heavy.work = 49;

        run(4);

        assertEquals(CAPACITY / 2, plain.answered, CAPACITY / 2 * 0.15);
        assertEquals(CAPACITY / 2, heavy.answered * 50, CAPACITY / 2 * 0.15);
    }

    @ParameterizedTest
    @ValueSource(longs = {500_000, 2_000_000, 20_000_000})
    void shouldKeepALightTradersDelayShortAndGiveAFloodTheRest(long commitTimeNs) {
        commitNs = commitTimeNs;
        Client light = steady(1, 1_000);
        run(1);
        Client flood = busy(2, 2, 30);

        run(3);

        assertTrue(light.totalNs / light.answered < 1.5 * commitNs + 400_000, light.totalNs + " ns in all");
        // At worst, a whole window has entered the log just before its order.
        assertTrue(light.longestNs < 2.6 * commitNs + 750_000, light.longestNs + " ns");
        assertTrue(flood.answered > 0.85 * CAPACITY, flood.answered + " orders");
    }

    @Test
    void shouldFollowACommitThatBecomesSlowerAndFasterUnderLoad() {
        Client light = steady(1, 1_000);
        Client flood = busy(2, 2, 30);
        run(1);

        commitNs *= 10;
        run(4);
        assertTrue(flood.answered > 0.85 * CAPACITY, flood.answered + " orders");

        commitNs /= 10;
        run(4);
        assertTrue(light.longestNs < 4 * commitNs, light.longestNs + " ns");
    }

    @Test
    void shouldNotLetALightTraderStallTheOthersOnAnErraticDisk() {
        steady(1, 10);
        Client flood = busy(2, 2, 30);
        jitterNs = 5_000_000;

        run(3);

        assertTrue(flood.answered > CAPACITY / 2, flood.answered + " orders");
    }

    @Test
    void shouldKeepTheWindowWideAmongEqualsWithLowRates() {
        IntStream.rangeClosed(1, 8).forEach(id -> steady(id, 1_000));

        run(1);

        assertEquals(CommitWindow.FIRST_WIDE, link.window());
    }

    @Test
    void shouldGiveNothingForMoreConnectionsOrLargerMessagesAndTakeNothingForAGateway() {
        List<Client> many =
                IntStream.range(10, 15).mapToObj(id -> busy(1, id, 30)).toList();
        List<Client> others = List.of(busy(2, 2, 1), busy(3, GATEWAY, 7), busy(4, GATEWAY, 30));

        run(2);

        assertEquals(
                CAPACITY / 4, many.stream().mapToLong(client -> client.answered).sum(), 1_000);
        many.forEach(client -> assertTrue(client.answered > CAPACITY / 4 / 6, "each connection has its turns"));
        others.forEach(client -> assertEquals(CAPACITY / 4, client.answered, 1_000));
    }

    @Test
    void shouldServeAllOfThoseBelowTheirShareAndLeaveTheRestToAFlood() {
        Client flood = busy(1, 1, 30);
        Client medium = steady(2, 20_000);
        List<Client> light =
                IntStream.range(3, 53).mapToObj(id -> steady(id, 1_000)).toList();

        run(2);

        light.forEach(client -> assertEquals(1_000, client.answered, 10));
        assertEquals(20_000, medium.answered, 500);
        assertEquals(CAPACITY - 70_000, flood.answered, 10_000);
    }

    @Test
    void shouldAllocateNothingForQueuesThatFillAndEmpty() {
        long[] position = {0};
        Throttle bare = new Throttle(MessageRates.DEFAULT, link, (id, bytes, at, length) -> ++position[0], line -> {});
        UnsafeBuffer rows = busy(1, 1, 30).message;
        busy(2, 2, 30);
        Runnable bursts = () -> {
            for (int round = 0; round < 500; round++) {
                link.onApplied(position[0]);
                bare.onRound(ROUND_NS);
                bare.appendHeld();
                for (int i = 0; round % 100 == 0 && i < 700; i++) {
                    bare.offer(1, rows, rows.capacity());
                }
            }
        };
        bursts.run();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long delayed = link.delayed();
        long before = threads.getCurrentThreadAllocatedBytes();

        bursts.run();

        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertTrue(link.delayed() > delayed + 10_000);
        assertEquals(0, link.waiting());
        assertTrue(allocated < 10_000, allocated + " bytes");
    }
}
