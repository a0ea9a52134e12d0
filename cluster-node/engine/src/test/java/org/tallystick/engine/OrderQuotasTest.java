package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;
import static org.tallystick.engine.SessionStory.ALICE;
import static org.tallystick.engine.SessionStory.BOB;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.EngineFixture.Sender;

/** One trader fills each shared capacity limit on orders, and another still gets in. */
class OrderQuotasTest {
    private static final String ACCEPTED = "OrderAccepted";
    private static final String REFUSED = "OrderRejected BOUND_REACHED";

    private SessionStory story;
    private EngineFixture log;
    private Sender alice;
    private Sender bob;

    private void open(int rulesVersion, Consumer<EngineFixture> bounds) {
        story = new SessionStory(rulesVersion, bounds);
        log = story.log;
        bob = story.attach("BOB", "b");
        alice = story.attach("ALICE", "a");
    }

    /** Sends so many, and returns how many had this event. */
    private int count(String event, Sender sender, int count, IntConsumer send) {
        log.as(sender);
        IntStream.rangeClosed(1, count).forEach(send);
        return Collections.frequency(story.scenario.events(), event);
    }

    private void bid(int account, int clOrdId) {
        log.order(account, INSTRUMENT, clOrdId, Side.BUY, 1_000, 1, TimeInForce.GTC);
    }

    @ParameterizedTest
    @CsvSource({"3, 9000, 10", "2, 10000, 0"})
    void shouldKeepPegsForOthers(int rulesVersion, int ofAlice, int ofBob) {
        open(rulesVersion, bounds -> {
            bounds.maxWorkPerStep = 10_000;
        });

        assertEquals(ofAlice, count(ACCEPTED, alice, 10_000, id -> log.peg(ALICE, id)));
        assertEquals(ofBob, count(ACCEPTED, bob, 20, id -> log.peg(BOB, id)));
    }

    @Test
    void shouldCountOldIdsForTheirOwner() {
        open(3, bounds -> {
            bounds.maxOpenOrders = 100;
        });
        bid(ALICE, 1);

        assertEquals(89, count("OrderReplaced", alice, 100, id -> log.replace(ALICE, INSTRUMENT, 1, id + 1, 1_000, 1)));
        assertEquals(1, count(REFUSED, alice, 1, id -> bid(ALICE, 500)));
        assertEquals(4, count(ACCEPTED, bob, 9, id -> bid(BOB, id)));

        log.as(alice).cancel(ALICE, INSTRUMENT, 1);
        assertEquals(86, count(ACCEPTED, bob, 100, id -> bid(BOB, 100 + id)));
        assertEquals(4, count(ACCEPTED, alice, 9, id -> bid(ALICE, id)));
        story.scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLetOthersIntoACallWhoseBookOneTraderFilledBefore() {
        open(3, bounds -> {
            bounds.maxAuctionOrders = 20;
        });
        assertEquals(30, count(ACCEPTED, alice, 30, id -> bid(ALICE, id)));
        log.as(log.operator).phase(INSTRUMENT, TradingPhase.CLOSING_AUCTION);

        assertEquals(1, count(REFUSED, alice, 1, id -> bid(ALICE, 500)));
        assertEquals(4, count(ACCEPTED, bob, 9, id -> bid(BOB, id)));
        log.cancel(BOB, INSTRUMENT, 1);
        assertEquals(1, count(ACCEPTED, bob, 2, id -> bid(BOB, 100 + id)));
        story.scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTakeOtherPercentages() {
        open(3, bounds -> {
            bounds.maxOpenOrders = 100;
        });
        log.as(log.operator).command("SharesRequest", "reservePercent", 51, "guaranteedPercent", 20);
        assertEquals(List.of("reservePercent"), values(story.scenario.fullEvents(), "CommandRejected", "badField"));
        log.command("SharesRequest", "reservePercent", 50, "guaranteedPercent", 20);

        assertEquals(50, count(ACCEPTED, alice, 60, id -> bid(ALICE, id)));
        assertEquals(10, count(ACCEPTED, bob, 60, id -> bid(BOB, id)));
        story.scenario.assertSameFromAnySnapshot();
    }
}
