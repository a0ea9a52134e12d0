package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.socket.SocketLimits;

/** A participant with more positions than one message may have. */
final class ManyPositionsTest {
    private static final int POSITIONS = 3_000;
    private static final String BALANCES = "balances";

    @Test
    void shouldSendOnlyTheNewestFiguresOfTheAccountThatIsSubscribed(@TempDir Path folder) throws Exception {
        EngineDay day = EngineDay.empty();
        day.openPositions(POSITIONS);
        try (StreamServer server = new StreamServer(day, 100, SocketLimits.DEFAULT).withHistory(folder)) {
            Watcher watcher = server.watch("FLOW");
            watcher.ask(BALANCES);
            assertEquals("TOO_LARGE", watcher.await("error").get("code").asText());
            watcher.send("{'op':'subscribe','channel':'positions','account':" + EngineDay.FIRST_LONG + "}")
                    .await("snapshot");

            LongStream.of(101, 99, 102).forEach(day::mark);
            final int before = watcher.messages.size();
            server.market.read(server::catchUp);
            assertEquals(
                    EngineDay.FIRST_LONG + " 102 2",
                    Watcher.fields(watcher.await("update").get("positions"), "accountID mark unrealizedProfit"));
            assertEquals(
                    List.of("update", "pong", "pong"),
                    watcher.sync().messages.stream()
                            .skip(before)
                            .map(message -> message.get("type").asText())
                            .toList());

            JsonNode first = server.get("/balances");
            JsonNode second = server.get("/balances?after=" + first.get("next"));
            assertEquals(
                    POSITIONS + 1,
                    first.get(BALANCES).size() + second.get(BALANCES).size());
            assertFalse(second.has("next"));

            day.mark(80);
            server.catchUp();
            assertEquals(
                    "LOSS_UNPAID, CLOSE_OUT",
                    Watcher.fields(
                            server.get("/margin/events?account=" + EngineDay.FIRST_LONG)
                                    .get("events"),
                            "event"));
            assertEquals(List.of(), server.log);
        }
    }
}
