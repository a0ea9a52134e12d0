package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One request causes many rings of reports. A client that keeps reading gets each under the next number. */
@Tag("slow")
@Timeout(600)
class FixBurstsTest {
    private static final int ORDERS = Integer.getInteger("tallystick.burst", 4_000);
    private static final int AT_ONCE = 200;

    private final FixFixture venue = new FixFixture();

    @AfterEach
    void stop() {
        venue.close();
    }

    private static void restSells(RawFixClient client) throws IOException {
        for (int first = 0; first < ORDERS; first += AT_ONCE) {
            int end = Math.min(ORDERS, first + AT_ONCE);
            for (int i = first; i < end; i++) {
                client.order("s" + i, 2, "1", "100");
            }
            for (int i = first; i < end; i++) {
                client.expect("150=0|11=s" + i);
            }
        }
    }

    /** Reads on a thread of its own. The fields end with the report's place among them, counted from {@code first}. */
    private static CompletableFuture<Void> reading(RawFixClient client, String fields, int first) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        for (int i = 0; i < ORDERS; i++) {
                            client.expect("34=" + (client.lastIn + 1) + "|" + fields + (first + i));
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> new Thread(task, client.compId).start());
    }

    @Test
    void bothSidesGetEveryFillOfOneOrderWithoutAFeedProcess() throws IOException {
        FixGateway gateway = venue.start();
        try (RawFixClient alice = venue.client("ALICE").logOn(gateway);
                RawFixClient bob = venue.client("BOB").logOn(gateway)) {
            restSells(bob);

            alice.order("sweep", 1, Integer.toString(ORDERS), "100");

            alice.expect("150=0");
            CompletableFuture.allOf(reading(alice, "150=F|6=100*|14=", 1), reading(bob, "150=F|11=s", 0))
                    .join();
        }
        assertEquals(List.of(), venue.warnings);
    }

    @Test
    void aClientGetsEveryCancelOfItsMassCancelWithoutAFeedProcess() throws IOException {
        try (RawFixClient bob = venue.client("BOB").logOn(venue.start())) {
            restSells(bob);

            bob.send("q", "11=all|530=7|60=" + RawFixClient.now());

            reading(bob, "150=4|11=s", 0).join();
            bob.expect("35=r|533=" + ORDERS);
        }
        assertEquals(List.of(), venue.warnings);
    }

    @Test
    void aClientThatComesBackGetsWhatTheLeaderHasKept() throws IOException {
        FixGateway gateway = venue.start();
        try (RawFixClient alice = venue.client("ALICE").logOn(gateway);
                RawFixClient bob = venue.client("BOB").logOn(gateway)) {
            restSells(bob);
            bob.logOut();
            long missed = bob.lastIn + 1;
            alice.order("sweep", 1, Integer.toString(ORDERS), "100");
            alice.expect("150=0");
            reading(alice, "150=F|14=", 1).join();

            bob.logOn(gateway).send("2", "7=" + missed + "|16=0");

            for (int i = 0; i < ORDERS; i++) {
                bob.expect("34=" + (missed + i) + "|43=Y|150=F|11=s" + i);
            }
        }
        assertEquals(List.of(), venue.warnings);
    }

    @Test
    void aDropCopyGetsEveryFillOfOneOrder() throws IOException {
        FixGateway gateway = venue.startFeed().start();
        try (RawFixClient alice = venue.client("ALICE").logOn(gateway);
                RawFixClient bob = venue.client("BOB").logOn(gateway);
                RawFixClient drop = venue.client("BOB.drop").logOn(gateway)) {
            CompletableFuture<Void> copied = reading(drop, "150=0|11=s", 0);
            restSells(bob);
            copied.join();

            alice.order("sweep", 1, Integer.toString(ORDERS), "100");

            alice.expect("150=0");
            CompletableFuture.allOf(
                            reading(drop, "150=F|11=s", 0),
                            reading(alice, "150=F|14=", 1),
                            reading(bob, "150=F|11=s", 0))
                    .join();
        }
        assertEquals(List.of(), venue.warnings);
    }
}
