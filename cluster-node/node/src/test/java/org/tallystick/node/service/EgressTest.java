package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.node.service.EgressRig.UNLIMITED;

import io.aeron.cluster.service.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.Side;
import org.tallystick.engine.session.ReportBacklog;
import org.tallystick.node.service.EgressRig.Desk;
import org.tallystick.node.service.EgressRig.Received;
import org.tallystick.node.service.EgressRig.Wire;

/** What connections get from their leader when one command causes more than rings and connections hold. */
class EgressTest {
    /** About three rings of reports. */
    private static final int ORDERS = 5_000;

    private static final long MIB = 1 << 20;

    private EgressRig rig = new EgressRig(256 * MIB);

    /** Replies by name, and each run of consecutive reports as its first and last number. */
    private static String told(Wire wire) {
        List<String> parts = new ArrayList<>();
        long first = 0;
        long last = 0;
        for (Received message : wire.read()) {
            if (!message.isReport()) {
                first = 0;
                parts.add(nameOf(message.templateId()));
                continue;
            }
            if (first != 0 && message.reportSeq() == last + 1) {
                parts.remove(parts.size() - 1);
            } else {
                first = message.reportSeq();
            }
            last = message.reportSeq();
            parts.add(first + "-" + last);
        }
        return String.join(" ", parts);
    }

    private static String nameOf(int templateId) {
        return WireSchema.orderEntry().message(templateId).name();
    }

    /** A session whose orders rest, and that has read their reports. */
    private Desk seller(String name, int orders) {
        Desk seller = rig.connect().attach(name);
        seller.restSells(orders);
        seller.wire.read();
        return seller;
    }

    private Desk buy(int quantity) {
        Desk buyer = rig.connect().attach("buyer", 1, CancelOnDisconnect.NEVER);
        buyer.wire.read();
        buyer.order(Side.BUY, quantity);
        rig.drain();
        return buyer;
    }

    private String resume(Wire wire) {
        wire.space = UNLIMITED;
        rig.drain();
        return told(wire);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSendBothSidesEveryFillOfASweep(boolean inBundles) {
        Desk seller = seller("seller", ORDERS);
        seller.wire.readingBundles(inBundles);

        Desk buyer = buy(ORDERS);

        assertEquals("5001-10000", told(seller.wire));
        assertEquals("1-5001", told(buyer.wire));
    }

    @Test
    void shouldLeaveTheStateAsItIsWithoutABacklog() {
        List<Long> hashes = new ArrayList<>();
        for (long limit : new long[] {0, 256 * MIB}) {
            rig = new EgressRig(limit);
            seller("seller", ORDERS).wire.space = 0;
            buy(ORDERS).askAgainFrom(1);
            hashes.add(rig.engine.stateHash());
        }

        assertEquals(hashes.get(0), hashes.get(1));
    }

    @Test
    void shouldKeepRepliesInTheirPlacesWhileTheConnectionIsFull() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 0;
        buy(ORDERS);

        seller.sendSequence();
        seller.order(Side.SELL, 1);
        seller.askAgainFrom(5_001);
        seller.sendTerminate();
        seller.sendTerminate();

        assertEquals(1, rig.egress.blocked());
        assertEquals("Retransmission 5001-10000 Sequence 10001-10001 Terminate MessageReject", resume(seller.wire));
        assertEquals(0, rig.egress.waitingReplyBytes());
    }

    @Test
    void shouldSendTheRejectOfARequestAheadOfTheReportsThatAreLeft() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 0;

        seller.askAgainFrom(1);

        assertEquals("RetransmitReject " + seller.session.oldestReportSeq() + "-5000", resume(seller.wire));
    }

    @Test
    void shouldAttachAnotherSessionOfTheConnectionWithoutWaitingForABacklog() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 0;
        buy(ORDERS);
        seller.sendSequence();
        Desk other = seller.wire.attach("other");
        other.order(Side.SELL, 1);

        seller.wire.space = 100;
        rig.drain();

        List<Received> read = seller.wire.read();
        assertEquals(EstablishmentAckDecoder.TEMPLATE_ID, read.get(1).templateId());
        assertTrue(read.stream().anyMatch(each -> each.sessionId() == other.session.id()));
    }

    @Test
    void shouldSendNothingOfAnEndedAttachmentAfterTheNextOneOfItsConnection() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 0;
        buy(ORDERS);
        seller.sendTerminate();

        seller.wire.attach("seller", 5_001, CancelOnDisconnect.NEVER);

        assertEquals("Terminate NegotiationResponse EstablishmentAck 5001-10000", resume(seller.wire));
    }

    @Test
    void shouldSendASupersededConnectionItsReportsBeforeTheEnd() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 0;
        buy(ORDERS);

        Wire next = rig.connect();
        next.attach("seller", 5_001, CancelOnDisconnect.NEVER);

        assertEquals("5001-10000 Terminate", resume(seller.wire));
        assertEquals("NegotiationResponse EstablishmentAck 5001-10000", told(next));
    }

    @Test
    void shouldKeepAFillThatWasSentInVainBehindTheCancelsOfADisconnect() {
        Desk seller = rig.connect().attach("seller", 1, CancelOnDisconnect.DISCONNECT);
        seller.restSells(ORDERS);
        buy(1);
        seller.wire.close();
        rig.fire(ReportBacklog.DETACHED_FIRINGS - 1);

        Wire next = rig.connect();
        next.attach("seller", 5_001, CancelOnDisconnect.NEVER);
        rig.drain();

        List<Received> read = next.read();
        EstablishmentAckDecoder ack =
                new EstablishmentAckDecoder().wrapAndApplyHeader(read.get(1).bytes(), 0, new MessageHeaderDecoder());
        assertTrue(ack.oldestReportSeq() <= 5_001 && seller.session.oldestReportSeq() > 5_001);
        assertEquals(5_001, read.get(2).reportSeq());
        assertEquals(2 + ORDERS, read.size());
    }

    @Test
    void shouldSendAgainWhatWasInFlightWhenTheConnectionWasLostInABurst() {
        Desk seller = seller("seller", ORDERS);
        seller.wire.space = 3_000;
        buy(ORDERS);
        rig.fire(100);
        seller.wire.close();

        Wire next = rig.connect();
        next.attach("seller", 5_001, CancelOnDisconnect.NEVER);

        assertEquals("NegotiationResponse EstablishmentAck 5001-10000", resume(next));
    }

    @Test
    void shouldKeepWhatAClientMayHaveMissedAtAFailover() {
        Desk seller = seller("seller", ORDERS);
        rig.egress.onRole(Cluster.Role.FOLLOWER);
        seller.order(Side.SELL, 1);
        rig.egress.onRole(Cluster.Role.LEADER);
        buy(ORDERS);
        assertEquals("5002-10001", told(seller.wire));

        seller.askAgainFrom(5_001);

        assertEquals("Retransmission 5001-10001", resume(seller.wire));
    }

    @ParameterizedTest(name = "{0} fills before the next firing")
    @ValueSource(ints = {0, ORDERS})
    void shouldSendEveryReportWhenALeaderWithABacklogIsElectedAgain(int fills) {
        Desk seller = seller("seller", 3 * ORDERS);
        buy(ORDERS);
        assertEquals("15001-20000", resume(seller.wire));
        rig.egress.onRole(Cluster.Role.FOLLOWER);
        rig.egress.onRole(Cluster.Role.LEADER);
        buy(fills);
        rig.fire(1);
        buy(ORDERS);

        assertEquals("20001-" + (25_000 + fills), resume(seller.wire));
    }

    @Test
    void shouldGiveTheMemoryBack() {
        seller("seller", ORDERS).wire.close();
        buy(ORDERS);
        assertTrue(rig.backlogs.bytes() > MIB);

        rig.fire(ReportBacklog.DETACHED_FIRINGS + 10);

        assertEquals(0, rig.backlogs.bytes());
        Wire late = rig.connect();
        Desk seller = late.attach("seller", 5_001, CancelOnDisconnect.NEVER);
        assertEquals(
                "NegotiationResponse EstablishmentAck RetransmitReject " + seller.session.oldestReportSeq() + "-10000",
                resume(late));
    }

    @Test
    void shouldKeepNothingForAClientThatReadsOrdinaryTraffic() {
        seller("seller", 4 * ORDERS);

        assertEquals(0, rig.backlogs.bytes());
    }

    /** The reader's burst is the larger one, and the two do not fit together. */
    @Test
    void shouldTakeTheMemoryOfAClientThatDoesNotReadBeforeThatOfAReader() {
        rig = new EgressRig(MIB);
        Desk silent = seller("silent", ORDERS);
        Desk reader = seller("reader", 8_000);
        silent.wire.space = 0;
        for (int i = 0; i < ORDERS; i++) {
            reader.order(Side.BUY, 1);
        }
        reader.wire.read();
        rig.fire(20);

        reader.massCancel(1, 1, 1, Side.SELL);
        rig.drain();

        assertEquals("18001-26001", told(reader.wire));
        assertEquals(MIB, rig.backlogs.bytes());
        long dropped = rig.backlogs.dropped();
        assertTrue(dropped > 0);
        assertEquals(5_001 + dropped + "-10000", resume(silent.wire));
    }

    @Test
    void shouldServeOthersFirstAndPaceAClientThatAsksAgainAndAgain() {
        Desk greedy = seller("greedy", 1_500);
        Desk other = seller("other", 0);

        for (int i = 1; i <= 100; i++) {
            greedy.askAgainFrom(1);
            other.order(Side.SELL, 1);
            assertEquals(i + "-" + i, told(other.wire));
            rig.drain();
        }

        assertEquals(
                8_192, greedy.wire.read().stream().filter(Received::isReport).count());
        rig.fire(1);
        assertEquals("1-1500", resume(greedy.wire));
    }

    @Test
    void shouldCloseAConnectionWhoseRepliesPileUp() {
        Desk flooding = seller("flooding", 0);
        Desk other = seller("other", 0);
        flooding.wire.space = 0;
        other.wire.space = 0;
        other.sendSequence();

        for (int i = 0; i < Egress.MAX_REPLY_BYTES / 100; i++) {
            flooding.sendSequence();
        }
        rig.fire(1);

        assertEquals(List.of(flooding.wire.id()), rig.closed);
        assertEquals("", resume(flooding.wire));
        assertEquals("Sequence", resume(other.wire));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void shouldSendEachReportOnceAndInOrderUnderRandomBackPressure(long seed) {
        Random random = new Random(seed);
        Wire wire = rig.connect().readingBundles(seed % 2 == 0);
        List<Desk> desks = List.of(wire.attach("a"), wire.attach("b"), wire.attach("c"));
        wire.read();
        int sequences = 0;
        for (int step = 0; step < 300; step++) {
            Desk desk = desks.get(random.nextInt(desks.size()));
            wire.space = random.nextInt(3) * random.nextInt(40);
            switch (random.nextInt(8)) {
                case 0 -> desk.restSells(random.nextInt(2_000));
                case 1 -> desk.order(Side.BUY, 1 + random.nextInt(3_000));
                case 2 -> rig.fire(random.nextInt(100));
                case 3 -> {
                    desk.sendSequence();
                    sequences++;
                }
                default -> rig.drain();
            }
        }
        wire.space = UNLIMITED;
        rig.drain();

        List<Received> read = wire.read();
        assertEquals(sequences, read.stream().filter(each -> !each.isReport()).count());
        for (Desk desk : desks) {
            long next = 1;
            for (Received each : read) {
                if (each.sessionId() == desk.session.id()) {
                    assertEquals(next, each.reportSeq());
                    next++;
                }
            }
            assertEquals(desk.session.nextReportSeq(), next);
        }
    }
}
