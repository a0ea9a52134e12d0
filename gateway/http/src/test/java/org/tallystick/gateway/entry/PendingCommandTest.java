package org.tallystick.gateway.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionConfig;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.RequestClient;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.gateway.http.ApiException;

class PendingCommandTest {
    @Test
    void shouldRefuseOrdersButNotCancelsWhileTooManyAreUnderWay(@TempDir Path noDriver) {
        // It is never polled, so it never tries to connect.
        try (ExchangeConnection connection = ExchangeConnection.open(
                ConnectionConfig.of(noDriver.toString(), "0=localhost:11000", "ALICE"), new ConnectionListener() {})) {
            RequestClient client = new RequestClient(
                    connection.openSession(SessionConfig.of("ALICE", "web"), new SessionListener() {}),
                    Duration.ofSeconds(5),
                    () -> 0);
            for (int i = 0; i < PendingCommand.MAX_UNDER_WAY; i++) {
                assertFalse(submit(client, PendingCommand.Kind.ORDER).isDone());
            }

            ApiException refused = failure(submit(client, PendingCommand.Kind.ORDER));
            CompletableFuture<?> cancel = submit(client, PendingCommand.Kind.CANCEL);

            assertEquals(503, refused.status());
            assertEquals("ALICE has 1024 requests in flight; nothing was done", refused.getMessage());
            assertFalse(cancel.isDone());
            client.abandon();
            assertEquals(
                    "the gateway cannot reach the exchange; nothing was done",
                    failure(cancel).getMessage());
            assertFalse(submit(client, PendingCommand.Kind.ORDER).isDone(), "there is room again");
        }
    }

    private static CompletableFuture<?> submit(RequestClient client, PendingCommand.Kind kind) {
        return new PendingCommand("ALICE", kind, session -> 1).submit(client, () -> 1);
    }

    private static ApiException failure(CompletableFuture<?> receipt) {
        return (ApiException) assertThrows(CompletionException.class, () -> receipt.getNow(null))
                .getCause();
    }
}
