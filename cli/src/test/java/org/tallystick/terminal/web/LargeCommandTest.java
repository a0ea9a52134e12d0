package org.tallystick.terminal.web;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.terminal.web.SellersVenue.Client;

/** Clients get every report of one large sweep and of one large mass cancel, on three nodes. */
@Tag("process")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LargeCommandTest {
    /** Half of their reports exceed the socket buffers, so that a killed leader cuts off every client. */
    private static final int ORDERS = SellersVenue.IS_FULL ? 100_000 : 24_000;

    private static final int BEYOND_THE_RING = SellersVenue.IS_FULL ? ORDERS : 4_000;

    private static SellersVenue venue;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException, InterruptedException {
        venue = new SellersVenue(folder, 3, "256m", Duration.ofSeconds(60));
    }

    @AfterEach
    void stopClients() {
        venue.clear();
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(venue);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveCppAWholeSweepAndMassCancel(boolean hasFeed) {
        venue.define(hasFeed ? venue.withFeed : venue.withoutFeed, Client.CPP);
        venue.rest(BEYOND_THE_RING, CancelOnDisconnect.NEVER);
        venue.buy(BEYOND_THE_RING);

        venue.forAll(firm -> {
            firm.assertGets(BEYOND_THE_RING, 0);
            firm.seller.rest(BEYOND_THE_RING);
            firm.seller.cancelAll();
            firm.assertGets(BEYOND_THE_RING, BEYOND_THE_RING);
        });
    }

    @Test
    void shouldLoseNothingWhenTheLeaderIsKilledHalfway() {
        venue.define(venue.withFeed, Client.DIRECT, Client.TLS, Client.CPP, Client.TRADER);
        venue.rest(ORDERS, CancelOnDisconnect.NEVER);
        venue.forAll(SellersVenue.Firm::restart);
        CompletableFuture<Void> bought = SellersVenue.inThread(() -> venue.buy(ORDERS));
        venue.forAll(firm -> firm.seller.read(ORDERS / 2));
        killLeader();
        venue.forAll(firm -> firm.assertGets(ORDERS, 0));
        bought.join();

        venue.cluster.startMissing();
        venue.cluster.awaitReady(Seller.PATIENCE);
        venue.forAll(firm -> {
            firm.seller.rest(ORDERS);
            firm.restart();
            firm.seller.cancelAll();
            firm.seller.read(ORDERS / 2);
        });
        killLeader();
        venue.forAll(firm -> firm.assertGets(0, ORDERS));
        venue.cluster.startMissing();
        venue.cluster.awaitReady(Seller.PATIENCE);
    }

    private static void killLeader() {
        venue.cluster.kill(venue.cluster.awaitLeader(Seller.PATIENCE));
    }
}
