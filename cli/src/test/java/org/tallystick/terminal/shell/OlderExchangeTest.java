package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
    private static final String UPGRADE =
            "this needs a newer one. An operator upgrades them with 'tally cluster upgrade'";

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
            String deposit = "money deposit USD ALICE 5 --reference 7";
            seat.type("money asset USD 2", deposit).done();
            Typed.alone(run).done();
            seat.type("status 2 --as ALICE").says("bought 40 at 10.05", "filled");

            Files.writeString(flow, Files.readString(flow).replace("1767609001", "1767909001"));
            Typed.alone(run).done();
            seat.type(deposit).fails(1, "reference 7 was booked before");
            assertEquals("5.00", seat.type("account balances --as ALICE --json").text("/balances/0/balance"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldAskForAnUpgradeUnderTheFirstRulesAndServeAfterIt(int rules) {
        try (Seat seat = new Seat(dir)) {
            begin(seat, rules);
            seat.type("instrument list").fails(1, UPGRADE);

            Typed.alone("cluster upgrade --timeout 60 --dir " + dir).says("from now on");

            seat.type("instrument add ABC --no-protect", "buy 10 ABC at 10").says("order 1");
            seat.type("watch --topic controls --once --from-seq 1 --json").says("FrameJoiningSet");
        }
    }

    @Test
    void shouldSayWhatTheThirdRulesLackAndUpgradeWithOpenPositions() {
        try (Seat seat = new Seat(dir)) {
            begin(seat, 3);
            String terms = " --perpetual --quote USD --tick 1 --margin 10/5 --index 100";
            String add = "instrument add GAS --max-price-age off --funding-every off" + terms;
            seat.type("money asset USD 2", add).fails(1, UPGRADE);
            seat.type(add + " --price-guard off").done();
            seat.type(
                            "participant add CY",
                            "participant add DI",
                            "money deposit USD CY 100",
                            "money deposit USD DI 500",
                            "sell 10 GAS at 100 --as DI",
                            "buy 10 GAS at 100 --as CY")
                    .done();
            for (String line : List.of(
                    "instrument add OIL --max-price-age 5s" + terms,
                    "instrument protect GAS --price-guard 5",
                    "money terms GAS --margin 12/6",
                    "money guard GAS 5",
                    "participant limit CY position 5 --symbol GAS",
                    "close GAS stop 90 on-mark --as CY",
                    "buy 1 GAS at 99 mmp --as DI",
                    "buy 1 GAS at 99 keep-on-disconnect --as DI",
                    "quote GAS bid 1 at 99 --keep-on-disconnect --as DI",
                    "mmp reset --as DI",
                    "mmp list --as DI",
                    "money freezes",
                    "money freeze CY",
                    "capacity show",
                    "participant close DI",
                    "participant add EVE --roles signup",
                    "instrument rename GAS OIL",
                    "money funding-terms GAS --every 8h")) {
                seat.type(line).fails(1, UPGRADE);
            }
            seat.type("close GAS at 110 gtc --as CY").fails(1, "needs version 4");
            seat.type("order open --as DI").says("no ");
            seat.type("instrument add OIL --funding-every 1h --no-protect" + terms)
                    .fails(1, UPGRADE);
            seat.type("instrument show OIL").fails(1, "no instrument");
            seat.type("money mark GAS 94", "watch --once --as CY")
                    .says(": long 10 GAS liquidated at 94 (charge 40.00 USD");

            String said = Typed.alone("cluster upgrade --timeout 60 --dir " + dir)
                    .says(
                            "version 7 of the rules from now on",
                            "Open positions",
                            "money liquidation-fee",
                            "instrument protections --missing")
                    .out();
            seat.type(said.replaceFirst("(?s).*tally (watch [^\n]*).*", "$1") + " --json")
                    .says("DELEVERAGING");
            assertTrue(seat.type("instrument list").err().contains("terms of version 4: GAS"));
            seat.type("instrument show GAS")
                    .says("money liquidation-fee GAS default", "money funding-terms GAS --every 8h");
            assertEquals(
                    "",
                    seat.type(
                                    "money liquidation-fee GAS default",
                                    "money funding-terms GAS --every 8h",
                                    "instrument list")
                            .err());
        }
    }

    @Test
    void shouldWarnOfScheduledFundingOnAFixedMarkUntilTheUpgrade() throws IOException {
        String warning = "has scheduled funding but no mark";
        String terms =
                " --perpetual --quote USD --tick 1 --margin 10/5 --index 100 --funding-every 1h --max-price-age off";
        try (Seat seat = new Seat(dir)) {
            begin(seat, 5);
            seat.type("money asset USD 2").done();
            for (String line : List.of(
                    "instrument add GAS --json" + terms, "instrument show GAS", "money funding-terms GAS --every 8h")) {
                Typed typed = seat.type(line);
                typed.done();
                assertTrue(typed.err().contains(warning), typed::toString);
            }
            assertFalse(
                    seat.type("instrument add OIL --mark-interval 5s" + terms, "money funding-terms GAS --every off")
                            .err()
                            .contains(warning));
            Typed.alone("cluster upgrade --timeout 60 --dir " + dir).done();
            assertEquals("", seat.type("money funding-terms GAS --every 8h").err());
        }
    }

    @Test
    void shouldWarnOfScheduledFundingOnAFixedMarkInAFlow() throws IOException {
        Path flow = Files.writeString(dir.resolve("day.csv"), """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,funding_interval_ms
                1767609000000000000,FUNDING_TERMS,OIL,,,,,,3600000
                """);
        Files.writeString(dir.resolve("day.instruments.csv"), """
                symbol,kind,price_decimals,tick_size,qty_decimals,lot_size,quote_asset,initial_ppm,maintenance_ppm,funding_interval_ms
                USD,ASSET,,,2,,,,,
                GAS,PERPETUAL,0,1,0,1,USD,100000,50000,3600000
                OIL,PERPETUAL,0,1,0,1,USD,100000,50000,
                """);
        String run = "flow run " + flow + " --out " + dir.resolve("out");
        Typed old = Typed.alone(run + " --rules 5");
        assertTrue(old.err().matches("(?s).*GAS has scheduled funding.*OIL has scheduled funding.*"), old::toString);
        assertFalse(Typed.alone(run).err().contains("scheduled funding"));
    }

    private static void begin(Seat seat, int rules) {
        try (RemoteExchange exchange = RemoteExchange.at(seat.cluster).open();
                ExchangeConnection connection = exchange.connect("BOSS", new ConnectionListener() {})) {
            Polling.await(() -> connection.sendGenesis(
                            GenesisParameters.of(1, ClockMode.LOG, "BOSS").rulesVersion(rules))
                    > 0);
            assertTrue(connection.awaitEstablished(
                    connection.openSession(SessionConfig.of("BOSS", "desk"), new SessionListener() {})));
        }
    }
}
