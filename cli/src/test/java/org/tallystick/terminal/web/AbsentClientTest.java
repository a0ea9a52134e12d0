package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.terminal.web.SellersVenue.Client;

/** Clients come back after the exchange has dropped their reports. The leader keeps no backlog. */
@Tag("process")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class AbsentClientTest {
    private static final int MISSED = SellersVenue.IS_FULL ? 50_000 : 500;
    private static final int DISCONNECTED = SellersVenue.IS_FULL ? 2_000 : 500;
    private static final int PLAIN_REPORT_BYTES = 160;

    private static SellersVenue venue;

    @BeforeAll
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException, InterruptedException {
        venue = new SellersVenue(folder, 1, "0", Duration.ofSeconds(4));
    }

    @AfterEach
    void stopClients() {
        venue.clear();
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(venue);
    }

    @Test
    void shouldGiveAClientThatWasAwayAllItsFills() {
        venue.define(venue.withFeed, Client.values());
        venue.rest(MISSED, CancelOnDisconnect.NEVER);
        venue.awaitAbsence();
        venue.buy(MISSED);

        venue.forAll(firm -> firm.assertGets(MISSED, 0));
    }

    @Test
    void shouldGiveANewProcessAllItsFills() {
        venue.define(venue.withFeed, Client.DIRECT, Client.TLS, Client.CPP);
        venue.rest(MISSED, CancelOnDisconnect.NEVER);
        venue.forAll(firm -> firm.seller.close());
        venue.buy(MISSED);

        venue.forAll(firm -> {
            firm.start(firm.seller.nextReportSeq, CancelOnDisconnect.NEVER);
            firm.assertGets(MISSED, 0);
        });
    }

    @Test
    void shouldKeepAnUnreadFillThroughCancelOnDisconnect() {
        venue.define(venue.withFeed, Client.DIRECT, Client.TLS, Client.CPP);
        venue.rest(DISCONNECTED + 1, CancelOnDisconnect.DISCONNECT);
        venue.buy(1);
        venue.forAll(firm -> firm.seller.close());
        venue.awaitAbsence();

        venue.forAll(firm -> {
            firm.start(firm.seller.nextReportSeq, CancelOnDisconnect.NEVER);
            firm.assertGets(1, DISCONNECTED);
        });
    }

    @Test
    void shouldSayWhatIsMissingWithoutAFeedProcess() {
        venue.define(venue.withoutFeed, Client.DIRECT, Client.TLS, Client.CPP);
        venue.rest(MISSED, CancelOnDisconnect.NEVER);
        venue.forAll(firm -> firm.seller.close());
        venue.awaitAbsence();
        venue.buy(MISSED);

        venue.forAll(firm -> {
            firm.start(firm.seller.nextReportSeq, CancelOnDisconnect.NEVER);
            firm.seller.read(MISSED);
            long inRing = SellersVenue.RING_BYTES / PLAIN_REPORT_BYTES;
            assertEquals(inRing + " fills, 0 cancels, " + (MISSED - inRing) + " lost", firm.seller.toString());
        });
    }

    @Test
    void shouldEndARestartInCppWhileTheFeedProcessIsDown() {
        venue.define(venue.withStoppedFeed, Client.CPP);
        venue.rest(MISSED, CancelOnDisconnect.NEVER);

        venue.forAll(firm -> {
            firm.seller.close();
            assertDoesNotThrow(() -> CppPrograms.finish(
                    CppPrograms.start(firm.cppVariables(), CppPrograms.TESTS, "liveRestartWithoutAnAnswer"), 0));
        });
    }
}
