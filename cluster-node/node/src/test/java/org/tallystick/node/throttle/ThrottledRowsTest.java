package org.tallystick.node.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.throttle.PlayedLeader.FLOODER;
import static org.tallystick.node.throttle.PlayedLeader.OTHER;
import static org.tallystick.node.throttle.PlayedLeader.repeat;

import io.aeron.cluster.client.AeronCluster;
import java.util.Random;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.codecs.entry.CommandRowsEncoder.RowsEncoder;
import org.tallystick.codecs.entry.KillRequestDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderFlagsEncoder;
import org.tallystick.testing.Seeded;

/** Rows enter the log as they came, and evade no rate. The figures are those of {@link ThrottleTest}. */
class ThrottledRowsTest {
    private static final String ORDERS = "o".repeat(30);

    private PlayedLeader leader = new PlayedLeader(MessageRates.DEFAULT, ClockMode.LOG);

    @Test
    void shouldAppendRowsAsTheyCameWhetherTheyWaitOrNot() {
        leader.join(OTHER, OTHER);
        UnsafeBuffer rows = leader.rowsOf(FLOODER, ORDERS);
        repeat(200, () -> leader.offer(FLOODER, rows));
        assertEquals(rows, leader.lastEntry);
        assertTrue(leader.link.delayed() > 3_000);

        leader.run(10);

        assertEquals(rows, leader.lastEntry);
        assertEquals(200, leader.entries);
        assertEquals(0, leader.link.waiting());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6})
    void shouldLogPlainRowsOfTheGeneratedVersionAsEveryReleaseAcceptsThem(int rules) {
        leader.link.tell(senders -> senders.onRules(new Rules(rules)));
        leader.join(OTHER, OTHER);
        UnsafeBuffer logged = leader.rowsOf(FLOODER, ORDERS);
        UnsafeBuffer sent = withGeneratedVersion(logged);
        repeat(200, () -> leader.offer(FLOODER, sent));
        assertEquals(logged, leader.lastEntry);
        assertTrue(leader.link.delayed() > 3_000);

        leader.run(10);

        assertEquals(logged, leader.lastEntry);
        assertEquals(200 * ORDERS.length(), leader.log.size());
    }

    @Test
    void shouldKeepTheVersionOfMarkedRows() {
        UnsafeBuffer sent = withGeneratedVersion(leader.rowsOf(FLOODER, "oo"));
        int lastRow = sent.capacity() - RowsEncoder.sbeBlockLength();
        sent.putByte(lastRow + RowsEncoder.optionsEncodingOffset(), OrderFlagsEncoder.mmp((byte) 0, true));

        leader.offer(FLOODER, sent);

        assertEquals(sent, leader.lastEntry);
        assertEquals(2, leader.log.size());
    }

    private static UnsafeBuffer withGeneratedVersion(UnsafeBuffer entry) {
        UnsafeBuffer copy = new UnsafeBuffer(new byte[entry.capacity()]);
        copy.putBytes(0, entry, 0, entry.capacity());
        new MessageHeaderEncoder()
                .wrap(copy, AeronCluster.SESSION_HEADER_LENGTH)
                .version(Rules.NEWEST.schemaVersion());
        return copy;
    }

    @Test
    void shouldSplitRowsIntoRowsAtALimitAndLoseNoneWhileTheLogIsFull() {
        leader.limit(FLOODER, 100);
        repeat(100, () -> leader.rows(FLOODER, ORDERS));
        Random random = new Random(Seeded.seed(1));

        leader.run(3_000, () -> {
            leader.isLogFull = random.nextBoolean();
        });

        assertEquals(1_100 + 3 * 130, leader.log.size(), 3);
        assertEquals(3_000, leader.log.size() + leader.link.waiting());
        assertTrue(BundledRows.isRows(leader.lastEntry, AeronCluster.SESSION_HEADER_LENGTH, Long.BYTES));
        assertEquals(
                LongStream.rangeClosed(1, leader.log.size()).boxed().toList(),
                leader.log.stream().map(PlayedLeader.Entry::number).toList());
    }

    @Test
    void shouldKeepRowsToASharedRate() {
        leader = new PlayedLeader(new MessageRates(5_000, 0, 0), ClockMode.LOG);
        leader.join(OTHER, OTHER);

        leader.run(1_000, () -> {
            leader.rows(OTHER, "o");
            leader.rows(FLOODER, ORDERS);
        });

        assertEquals(1_024 + 5_000, leader.countOf(FLOODER), 10);
    }

    @Test
    void shouldHurryOnlyTheRowsAheadOfACancel() {
        leader.limit(FLOODER, 1);
        repeat(100, () -> leader.rows(FLOODER, ORDERS));
        leader.rows(FLOODER, "oocoooo");

        leader.run(10);

        assertEquals(3_003, leader.log.size());
    }

    @Test
    void shouldPassAKillBehindAQueueThatIsFullOfRows() {
        leader.limit(FLOODER, 1);
        repeat(10_000, () -> leader.rows(FLOODER, ORDERS));
        repeat(10_000, () -> leader.rows(FLOODER, "c"));

        assertTrue(leader.send(FLOODER, FLOODER, KillRequestDecoder.TEMPLATE_ID));
        leader.run(20);

        assertTrue(leader.hasJustLogged());
    }

    @Test
    void shouldNotSpendTheAllowanceOfASessionThatRowsOnlyName() {
        leader = new PlayedLeader(new MessageRates(0, 100, 0), ClockMode.LOG);

        repeat(100, () -> leader.offer(10, leader.rowsOf(FLOODER, ORDERS)));
        leader.run(1);
        leader.rows(FLOODER, ORDERS);

        assertEquals(1_100, leader.countOf(10));
        assertTrue(leader.hasJustLogged());
    }

    @Test
    void shouldChargeDamagedRowsAndLeaveThemToTheEngine() {
        leader.bundle(FLOODER, FLOODER, FLOODER);
        leader.entries = 0;
        UnsafeBuffer rows = leader.rowsOf(FLOODER, "oo");

        assertCountsAsOneMessage(new UnsafeBuffer(rows, 0, rows.capacity() - 1));
    }

    @Test
    void shouldTakeRowsAsOneUnknownMessageUnderOlderRules() {
        leader.link.tell(senders -> senders.onRules(new Rules(3)));

        assertCountsAsOneMessage(leader.rowsOf(FLOODER, "oo"));
    }

    private void assertCountsAsOneMessage(UnsafeBuffer entry) {
        leader.limit(FLOODER, 100);
        repeat(1_500, () -> leader.offer(FLOODER, entry));
        assertEquals(1_100, leader.entries);

        leader.limit(OTHER, 1);
        leader.run(10);

        assertEquals(1_500, leader.entries);
        assertEquals(entry, leader.lastEntry);
    }
}
