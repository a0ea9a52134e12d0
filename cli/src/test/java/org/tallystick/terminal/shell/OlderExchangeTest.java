package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.testing.Polling;

/** The terminal at an exchange that somebody else began. */
@Timeout(180)
@Tag("process")
final class OlderExchangeTest {
    @TempDir
    private Path dir;

    @Test
    void shouldTradeBetweenTwoFlows() throws IOException {
        Path flow = Files.writeString(dir.resolve("day.csv"), """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty
                1767609000000000000,PHASE,ABC,,,CONTINUOUS,,
                1767609001000000000,NEW,ABC,1,S,LIMIT,10.05,100
                """);
        Files.writeString(
                dir.resolve("day.instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n");
        try (Seat seat = new Seat(dir.resolve("c1"))) {
            String run = "flow run " + flow + " --mode cluster --cluster " + seat.cluster.folder() + " --out "
                    + dir.resolve("out");
            seat.type("instrument list").says("no instruments");
            Typed.alone(run).done();
            seat.type("participant add ALICE", "instrument add XYZ", "buy 140 ABC at 10.05 until 2d --as ALICE")
                    .says("until 2026-01-07T10:30:01Z", "bought 100 at 10.05");
            Typed.alone(run).done();
            seat.type("status 2 --as ALICE").says("bought 40 at 10.05", "filled");
        }
    }

    @Test
    void shouldTakePlainOrdersUnderTheFirstRules() {
        try (Seat seat = new Seat(dir)) {
            try (RemoteExchange exchange = RemoteExchange.at(seat.cluster).open();
                    ExchangeConnection connection = exchange.connect("BOSS", new ConnectionListener() {})) {
                Polling.await(() -> connection.sendGenesis(
                                GenesisParameters.of(1, ClockMode.LOG, "BOSS").rulesVersion(1))
                        > 0);
                assertTrue(connection.awaitEstablished(
                        connection.openSession(SessionConfig.of("BOSS", "desk"), new SessionListener() {})));
            }
            seat.type("instrument add ABC", "buy 10 ABC at 10", "replace 1 at 11")
                    .says("order 1: buy 10 ABC at 11.00");
            seat.type("buy 10 ABC at 10 id new").fails(1, "needs version 2");
        }
    }
}
