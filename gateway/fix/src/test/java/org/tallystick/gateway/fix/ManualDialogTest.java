package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Plays the example of {@code docs/clients/fix.md}. */
class ManualDialogTest {
    @Test
    void theGatewayAnswersAsTheManualSays() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("tallystick.root"), "docs/clients/fix.md"));
        List<String> lines = page.split("```text\n")[1].split("```")[0].lines().toList();
        try (FixFixture venue = new FixFixture();
                RawFixClient alice = venue.client("ALICE").connect(venue.start());
                RawFixClient bob = venue.client("BOB")) {
            String testReqId = "";
            for (String line : lines) {
                if (line.startsWith("< ")) {
                    testReqId = Objects.requireNonNullElse(
                            RawFixClient.field(alice.expect(line.substring(2)), 112), testReqId);
                } else if (line.startsWith("> ")) {
                    send(alice, line.substring(2).replace("TESTREQID", testReqId));
                } else {
                    FixGateway second = venue.start();
                    bob.logOn(second).order("sell", 2, "10", "100");
                    bob.expect("150=0");
                    // Never read, so the fill is lost with the connection.
                    alice.connect(second);
                }
            }
            assertNull(alice.read());
            assertEquals(List.of(), venue.warnings);
        }
    }

    private static void send(RawFixClient client, String line) throws IOException {
        String[] fields = line.replace("TOKEN", client.token)
                .replace("NOW", RawFixClient.now())
                .split("\\|", 3);
        String header = client.header(fields[0].substring(3), Long.parseLong(fields[1].substring(3)));
        client.sendBytes(RawFixClient.frame(header + (fields.length > 2 ? fields[2] : "")));
    }
}
