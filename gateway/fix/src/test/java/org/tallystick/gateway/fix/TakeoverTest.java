package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A session continues at another gateway, which has only the exchange's log. */
class TakeoverTest {
    private static FixFixture venue;
    private static FixGateway first;
    private static FixGateway second;

    @BeforeAll
    static void start() {
        venue = new FixFixture();
        first = venue.start();
        second = venue.start();
    }

    @AfterAll
    static void stop() {
        venue.close();
        assertEquals(List.of(), venue.warnings);
    }

    @Test
    void anotherGatewayResendsWhatHappenedMeanwhile() throws IOException {
        try (RawFixClient alice = venue.client("ALICE").logOn(first);
                RawFixClient bob = venue.client("BOB").logOn(second)) {
            alice.order("a1", 1, "10", "100");
            String accepted = alice.expect("35=8|34=2|11=a1|150=0");
            alice.send("D", "11=a2|55=NOPE|54=1|60=" + RawFixClient.now() + "|38=1|40=2|44=1");
            String refused = alice.expect("35=8|34=3|11=a2|150=8|103=1");
            alice.logOut();
            bob.order("b1", 2, "10", "100");
            bob.expect("35=8|150=0");
            bob.expect("35=8|150=F|39=2");

            alice.connect(second).sendLogon();
            alice.expect("35=A|34=6");
            alice.send("2", "7=1|16=0");

            alice.expect("35=4|34=1|123=Y|36=2");
            alice.expect("35=8|34=2|43=Y|17=" + field(accepted, 17));
            alice.expect("35=8|34=3|43=Y|17=" + field(refused, 17));
            alice.expect("35=4|34=4|36=5");
            alice.expect("35=8|34=5|43=Y|11=a1|150=F|32=10");
            alice.expect("35=4|34=6|36=7");
        }
    }

    @Test
    void theNewGatewayAsksOnlyForWhatWasNotApplied() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.lost").logOn(first)) {
            alice.order("l1", 1, "1", "90");
            alice.expect("35=8|11=l1");
            alice.nextOut++;

            alice.connect(second).sendLogon();

            alice.expect("35=A|34=3");
            alice.expect("35=2|34=4|7=3|16=0");
        }
    }

    @Test
    void theOldGatewayIsFenced() throws IOException {
        try (RawFixClient old = venue.client("ALICE.fenced").logOn(first);
                RawFixClient next = venue.client("ALICE.fenced")) {
            next.nextOut = 2;
            next.logOn(second);

            assertNull(old.read());
            next.order("f1", 1, "1", "90");
            next.expect("35=8|34=3|11=f1|150=0");
        }
    }

    @Test
    void aResetHoldsAtEveryGateway() throws IOException {
        try (RawFixClient alice = venue.client("ALICE.reset").logOn(first, "141=Y")) {
            alice.order("r1", 1, "1", "90");
            alice.expect("35=8");
            alice.confirmAndLogOut();
            alice.nextOut = 1;
            alice.connect(first).sendLogon("141=Y");
            alice.expect("35=A|34=1|141=Y");
            alice.logOut();

            alice.connect(second).sendLogon();

            alice.expect("35=A|34=3");
            alice.send("2", "7=1|16=0");
            alice.expect("35=4|34=1|36=4");
        }
    }
}
