package org.tallystick.terminal.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.Typed;

/** The benchmark of the engine on the command line. */
final class BenchEngineCommandTest {
    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int tally(String arguments) {
        return Typed.execute(out, err, arguments.split(" "));
    }

    @Test
    @Tag("process")
    void shouldShowTheRatiosToThePeer() throws Exception {
        Path json = dir.resolve("engine.json");

        int code =
                tally("bench engine --profile equity --rounds 1 --count 1000 --resting 100,1000 --instruments 0 --json "
                        + json);

        String said = out.toString();
        assertEquals(ExitCodes.DONE, code, () -> said + err);
        assertTrue(said.matches("(?s).*the whole engine to exchange-core's, equity .*verdict: ok\\s+"), said);
        JsonNode figures = JsonMapper.builder().build().readTree(json.toFile());
        assertTrue(figures.at("/profiles/equity/market_ratio").isNumber(), figures::toPrettyString);
        assertTrue(figures.at("/engine/commands_per_second").isNumber(), figures::toPrettyString);
        assertEquals(2, figures.path("by_resting").size());
        assertEquals(0, figures.path("by_instruments").size());
    }

    @Test
    @Tag("process")
    void shouldTimeTheThreeRunsInEachRound() {
        assertEquals(ExitCodes.DONE, tally("bench runs --positions 200 --rounds 2"), () -> out + "\n" + err);

        String rounds =
                "(?s).*(\nmark +200 +203 +0 .*\nmark that closes out half +200 +906 +100 .*\nfinal price +200 .*){2}";
        assertTrue(out.toString().matches(rounds + "verdict: ok\\s+"), out::toString);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "bench engine --resting 10,5        | --resting must be ascending, starting at 1 or more",
                "bench runs --positions 7           | --positions must be even and at most 262144 but was 7",
                "bench runs --heartbeat 1s          | --durability and --heartbeat need --nodes",
                "bench engine --profile liquidation | liquidation is not for a book in continuous trading",
                "bench engine --accounts 7          | --accounts: expected 1, or an even number",
                "bench engine --bundle 65           | --bundle: expected 1 to 64",
                "bench engine --resting 0,5         | --resting must be ascending, starting at 1 or more",
                "bench engine --instruments 1,1001  | --instruments must be at most 1000",
                "bench engine --profile auction-day | auction-day is not for a book in continuous trading",
            })
    void shouldCallWrongUsageWrong(String arguments, String expected) {
        assertEquals(ExitCodes.WRONG_USAGE, tally(arguments.strip()), err::toString);
        assertTrue(err.toString().contains(expected), err::toString);
    }
}
