package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.admin.Definition;
import org.tallystick.admin.InstrumentMove;
import org.tallystick.admin.ShardException;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ExitCodes;

/** The commands of {@code docs/operating/changes.md}, typed on two shards. */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ChangeCommandsTest {
    private AdminDrivers exchange;

    @BeforeAll
    void start(@TempDir Path dir) throws IOException {
        exchange = new AdminDrivers(dir);
        type("money asset USD 2");
        for (String name : List.of("LONG", "SHORT")) {
            type("participant add " + name);
            type("money deposit USD " + name + " 10000 --shard 0");
        }
    }

    @AfterAll
    void stop() {
        CloseHelper.close(exchange);
    }

    private JsonNode type(String line) {
        return exchange.type(line);
    }

    private Typed typed(String line) {
        return Typed.alone(line + " --timeout 60 --shard-file " + exchange.file);
    }

    @Test
    void shouldAmendRenameAndRelist() {
        int id = type("instrument add ABC --uncleared --shard 0")
                .get("instrumentId")
                .asInt();
        type("instrument add XYZ --uncleared --shard 1");
        typed("instrument amend ABC --tick 0.05 --name Letters").says("tick 0.05 (was 0.01)", "description Letters");
        typed("instrument amend ABC --tick 0.001").fails(ExitCodes.WRONG_USAGE, "2 decimals");
        typed("instrument amend ABC --taker-fee 1").fails(ExitCodes.FAILED, "was not changed");
        typed("instrument rename ABC XYZ --shard 0").fails(ExitCodes.FAILED, "on shard 1");
        type("instrument rename ABC ABD");
        typed("instrument delist ABD").says("ABD");
        assertTrue(type("instrument add ABD --future --quote USD --margin 10/5 --max-price-age off --mark 100")
                        .get("instrumentId")
                        .asInt()
                > id);
        type("money final ABD 100");
        typed("instrument add ABD --uncleared").says("in place of the expired one");
    }

    @Test
    void shouldMoveADerivativeWithItsTermsAndLimits() {
        type(
                "instrument add GOLD --future --quote USD --margin 10/5 --max-price-age off --taker-fee 0.1 --index 100 --basis 2 --liquidation-fee 1 --mark 101 --shard 0");
        type("participant limit LONG order-quantity 5 --symbol GOLD");
        type("order buy 1 GOLD at 100 --as LONG");
        type("order sell 1 GOLD at 100 --as SHORT");
        typed("instrument amend GOLD --tick 70").fails(ExitCodes.FAILED, "mark price");
        typed("instrument amend GOLD --lot 2").fails(ExitCodes.FAILED, "position");
        typed("instrument amend GOLD --maker-fee 0.2").fails(ExitCodes.FAILED, "maker");
        typed("instrument delist GOLD").fails(ExitCodes.FAILED, "open positions");
        typed("instrument move GOLD --to 1").fails(ExitCodes.FAILED, "open positions");
        typed("instrument move GOLD --to 1 --price 1").fails(ExitCodes.FAILED, "102.00", "price guard");
        JsonNode before = type("instrument show GOLD");

        typed("instrument move GOLD --to 1 --price 101").says("moved GOLD to shard 1");

        JsonNode after = type("instrument show GOLD --shard 1");
        Stream.of(before, after)
                .forEach(each -> each.withObjectProperty("clearing").remove("anchorTime"));
        for (String key : List.of("phase", "tick", "protection", "clearing")) {
            assertEquals(before.required(key), after.get(key));
        }
        assertEquals(List.of("GOLD"), type("participant limits LONG --shard 1").findValuesAsText("symbol"));
        exchange.admin.moveInstrument("GOLD", 0, OperatorCommand.ABSENT);
        assertEquals(List.of(), exchange.admin.differences());
    }

    @Test
    void shouldMoveAFundingScheduleAndAFeeAboveANarrowedRange() {
        type(
                "instrument add PERP --perpetual --quote USD --margin 10/5 --max-price-age off --index 100 --funding-period 4h --funding-every 1h --liquidation-fee 3 --shard 0");
        type("money terms PERP --house-range 2");
        type("instrument move PERP --to 1");
        typed("instrument show PERP --shard 1").says("period 4h, paid every 1h", "longs pay", "liquidation fee    2%");
    }

    @Test
    void shouldCompleteAMoveThatWasInterruptedAtAnyStep() {
        type("instrument add HOP --uncleared --tick 0.25 --shard 0");
        boolean wasInterrupted = true;
        for (int steps = 0; wasInterrupted; steps++) {
            int target = 1 - steps % 2;
            AtomicInteger left = new AtomicInteger(steps);
            InstrumentMove move = new InstrumentMove(
                    exchange.admin.directories(Definition.Kind.INSTRUMENT),
                    shard -> writer -> {
                        if (left.getAndDecrement() == 0) {
                            throw new ShardException(ShardException.UNAVAILABLE, "gone");
                        }
                        return exchange.admin.send(shard, writer);
                    },
                    "HOP",
                    target);
            try {
                move.run(any -> OperatorCommand.ABSENT);
                wasInterrupted = false;
            } catch (ShardException e) {
                assertEquals(ShardException.UNAVAILABLE, e.code());
                exchange.admin.moveInstrument("HOP", target, OperatorCommand.ABSENT);
            }
            Map<Integer, NameDirectory> shards = exchange.admin.directories(Definition.Kind.INSTRUMENT);
            assertEquals(25, shards.get(target).instruments().get("HOP").tickSize());
            assertNull(shards.get(1 - target).instruments().get("HOP"));
            assertFalse(shards.get(target).instruments().names().toString().contains("moving"));
        }
    }

    @Test
    void shouldFreezeAndCloseOnAllShardsOrNone() {
        type("participant add ALICE");
        type("money deposit USD ALICE 5 --shard 1");
        typed("money freeze ALICE --account ALICE --shard 1").says("ALICE");
        assertEquals("freeze", exchange.admin.differences().get(0).kind());
        typed("money freezes").says("ALICE");
        typed("money withdraw USD ALICE 5 --shard 1").fails(ExitCodes.FAILED, "frozen");
        type("money unfreeze ALICE --account ALICE");
        typed("participant roles ALICE trader,consumer").says("consumer");

        typed("participant close ALICE").fails(ExitCodes.FAILED, "ALICE/ALICE still has 5.00 USD");
        assertTrue(assertThrows(ShardException.class, () -> exchange.admin.closeAccount("ALICE", "ALICE"))
                .is(RejectReason.HAS_FUNDS));
        assertEquals(List.of(), exchange.admin.differences());

        type("money withdraw USD ALICE 5 --shard 1");
        type("account close ALICE/ALICE --shard 0");
        type("account close ALICE/ALICE");
        typed("participant close ALICE").says("ALICE");
        type("participant add ALICE");
        assertEquals(
                Set.of(0, 1), exchange.admin.closeParticipant("ALICE").done().keySet());
    }
}
