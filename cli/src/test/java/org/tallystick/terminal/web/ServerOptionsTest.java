package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.terminal.Tally;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine;

/** The options that all gateways share. */
final class ServerOptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gateway --listen 127.0.0.1:1 --port 2 | contradicts --port 2",
                "fix --listen 127.0.0.1:1 --bind 127.0.0.2 | contradicts --bind 127.0.0.2",
                "feed --data a --folder b | --data a contradicts --folder b",
                "gateway --listen 8080 | expected HOST:PORT",
                "fix --listen localhost:65536 | expected HOST:PORT",
                "feed --listen ::1 | expected HOST:PORT",
                "fix --listen 0.0.0.0:1 | give --tls-keystore"
            })
    void shouldRejectWrongUsage(String line, String message) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        StringWriter err = new StringWriter();
        CommandLine command = Tally.COMMANDS.take(words).setErr(new PrintWriter(err));

        assertEquals(ExitCodes.WRONG_USAGE, command.execute(words.toArray(String[]::new)));
        assertTrue(err.toString().contains(message), err::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "--listen [::1]:7, ::1 7",
        "--listen a:7 --bind a --port 7, a 7",
        "--port 0, 127.0.0.1 0",
        "--bind a, a 9"
    })
    void shouldCombineOptionsThatAgree(String line, String address) {
        GatewayOptions options = CommandLine.populateCommand(new GatewayOptions(), line.split(" "));

        assertEquals(address, options.host() + " " + options.port(9));
    }
}
