package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A session's day goes by its client's clock, so a test changes the day by setting that clock. Only one gateway is
 * given the schedule, so a session that never logs on there has none.
 */
@Tag("slow")
class ScheduledResetTest extends SmallRingCase {
    private Instant midnight;
    private FixGateway scheduled;

    @BeforeEach
    void schedule() {
        midnight = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        scheduled =
                venue.start(config -> config.withSchedules("ALICE=" + LocalTime.ofInstant(midnight, ZoneOffset.UTC)));
    }

    @AfterEach
    void stopScheduled() {
        scheduled.close();
    }

    private RawFixClient at(RawFixClient client, long afterMidnightMs) {
        client.clockError = Duration.between(Instant.now(), midnight.plusMillis(afterMidnightMs));
        return client;
    }

    private RawFixClient yesterday(String name) throws IOException {
        return at(buyer(name), -60_000).logOn(scheduled, "108=30");
    }

    private void nextDay(RawFixClient client, FixGateway gateway, long number) throws IOException {
        client.nextOut = number;
        client.lastIn = 0;
        at(client, 1000).connect(gateway).sendLogon();
        assertNull(field(client.expect("35=A|34=1"), 141));
    }

    private static void confirm(RawFixClient client) throws IOException {
        client.send("0", "112=" + field(client.expect("35=1"), 112));
    }

    /** Shows that nothing else has come, and that the exchange has what was confirmed. */
    private static void expectNothing(RawFixClient client) throws IOException {
        for (int i = 0; i < 2; i++) {
            client.send("1", "112=end");
            RawFixClient.check("35=0|112=end", nextMessage(client));
        }
    }

    private static String nextMessage(RawFixClient client) throws IOException {
        String message = client.read();
        return message.contains("|35=4|") ? nextMessage(client) : message;
    }

    /** Leaves an order for 100 that has a confirmed fill of 1. */
    private RawFixClient withOrder() throws IOException {
        RawFixClient buyer = yesterday("");
        buyer.send("D", "115=FUND|" + buy("a", 100, "10"));
        buyer.expect("150=0");
        confirm(buyer);
        sell(1, "10");
        buyer.expect("14=1");
        confirm(buyer);
        expectNothing(buyer);
        return buyer;
    }

    @Test
    void shouldCarryOnlyWhatWasNotConfirmedAndResendItAtAnyGateway() throws IOException {
        try (RawFixClient buyer = withOrder()) {
            sell(1, "10");
            String unconfirmed = buyer.expect("14=2");
            buyer.expect("35=1");
            sell(1, "10");
            nextDay(buyer, withoutFeed, 1);
            buyer.expect("34=2|97=Y|128=FUND|17=" + field(unconfirmed, 17));
            buyer.expect("35=4|34=3|36=4");
            buyer.expect("34=4|97=Y|14=3|6=10.00");
            expectNothing(buyer);

            buyer.logOn(withFeed).send("2", "7=1|16=4");
            for (String message : List.of("35=4|36=2", "34=2|14=2|97=Y", "35=4|36=4", "34=4|14=3|97=Y")) {
                buyer.expect(message + "|43=Y");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCarryMoreFillsThanTheRingHoldsThroughTwoResets(boolean hasFeed) throws IOException {
        try (RawFixClient buyer = withOrder()) {
            buyer.connect(scheduled);
            for (int i = 0; i < 60; i++) {
                sell(1, "10");
            }
            nextDay(buyer, hasFeed ? withoutFeed : withFeed, 1);
            buyer.nextOut = 1;
            buyer.logOn(hasFeed ? withFeed : withoutFeed, "141=Y");
            for (int filled = 2; filled <= 61; filled++) {
                RawFixClient.check("97=Y|128=FUND|6=10.00|14=" + filled, nextMessage(buyer));
            }
        }
    }

    private static void reset(RawFixClient client, FixGateway gateway) throws IOException {
        client.nextOut = 1;
        client.logOn(gateway, "141=Y");
    }

    @ParameterizedTest
    @ValueSource(strings = {"141=Y", "108=30"})
    void shouldCarryTheFillsOfAnAbsenceWithoutASchedule(String firstLogon) throws IOException {
        try (RawFixClient buyer = buyer("").logOn(withoutFeed, firstLogon);
                RawFixClient copy = buyer("drop").logOn(withFeed, "141=Y")) {
            buyer.send("D", buy("a", 100, "10"));
            buyer.expect("150=0");
            copy.expect("150=0");
            buyer.confirmAndLogOut();
            copy.confirmAndLogOut();
            sell(1, "10");

            reset(buyer, withFeed);
            buyer.expect("34=2|97=Y|14=1");
            buyer.confirmAndLogOut();
            reset(buyer, withoutFeed);
            expectNothing(buyer);
            reset(copy, withFeed);
            copy.expect("14=1");
            copy.nextOut = 1;
            copy.sendLogon("141=Y");
            copy.expect("35=A|34=1");
            copy.expect("34=2|97=Y|14=1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCarryMoreFillsThanTheRingHoldsForASessionThatWasNeverAsked(boolean hasFeed) throws IOException {
        try (RawFixClient buyer = buyer("").logOn(withoutFeed)) {
            buyer.send("D", buy("a", 100, "10"));
            buyer.expect("150=0");
            buyer.logOut();
            for (int i = 0; i < 60; i++) {
                sell(1, "10");
            }
            reset(buyer, hasFeed ? withFeed : withoutFeed);
            for (int filled = 0; filled <= 60; filled++) {
                RawFixClient.check("97=Y|14=" + filled, nextMessage(buyer));
            }
        }
    }

    @Test
    void shouldLogOutBeforeTheEndAndBeginTheNextDayWithOne() throws IOException {
        try (RawFixClient buyer = withOrder()) {
            at(buyer, -8000).logOn(withoutFeed, "35002=1");
            confirm(buyer);
            buyer.expect("35=5|58=SESSION_CLOSED*");
            assertNull(buyer.read());
            at(buyer, -4900).connect(withFeed).sendLogon();
            assertNull(buyer.read());
            nextDay(buyer, withFeed, 1);
            sell(1, "10");
            assertNull(field(buyer.expect("34=2|14=2"), 97));
        }
    }

    @Test
    void shouldTakeAConfirmationAfterTheClientsLogout() throws IOException {
        try (RawFixClient buyer = at(buyer(""), -60_000).logOn(scheduled)) {
            buyer.send("D", buy("a", 1, "10"));
            buyer.expect("150=0");
            buyer.send("5", "");
            confirm(buyer);
            buyer.expect("35=5");
            assertNull(buyer.read());
            expectNothing(buyer.logOn(withFeed));
            nextDay(buyer, withoutFeed, 1);
            expectNothing(buyer);
        }
    }

    @Test
    void shouldEnterAnOrderThatWasQueuedTodayButNotOneOfYesterday() throws IOException {
        try (RawFixClient buyer = withOrder()) {
            String before = field(buyer.header("D", 1), 52);
            nextDay(buyer, withFeed, 3);
            buyer.expect("35=2|7=1");
            buyer.nextOut = 1;
            buyer.send("D", "43=Y|122=" + before + "|" + buy("old", 1, "9"));
            buyer.expect("150=8|58=BAD_VALUE: OrigSendingTime(122)*");
            buyer.send("D", "43=Y|122=" + field(buyer.header("D", 1), 52) + "|" + buy("new", 1, "9"));
            buyer.expect("150=0");
        }
    }

    @Test
    void shouldRejectNumbersOfTheWrongDay() throws IOException {
        try (RawFixClient buyer = withOrder()) {
            long next = buyer.nextOut;
            buyer.nextOut = 1;
            buyer.connect(withFeed).sendLogon();
            buyer.expect("35=5|58=MsgSeqNum too low*");
            assertNull(buyer.read());
            buyer.nextOut = next;
            at(buyer, 1000).connect(withFeed).sendLogon("789=" + (buyer.lastIn + 1));
            buyer.expect("35=5|58=SESSION_RESET*");
            assertNull(buyer.read());

            at(buyer, 1000).nextOut = next;
            buyer.logOn(venue.start(config -> config.withSchedules("none"))).logOut();
            expectNothing(buyer.logOn(withFeed));
        }
    }

    @Test
    void shouldCarryTheReportsOfADropCopy() throws IOException {
        try (RawFixClient buyer = withOrder();
                RawFixClient copy = yesterday("drop")) {
            sell(1, "10");
            buyer.expect("14=2");
            copy.expect("14=2");
            confirm(copy);
            expectNothing(copy);
            sell(1, "10");
            copy.expect("14=3");
            nextDay(copy, withFeed, 1);
            sell(1, "10");
            copy.expect("34=2|97=Y|14=3");
            RawFixClient.check("14=4|6=10.00", nextMessage(copy));
            expectNothing(copy);
        }
    }
}
