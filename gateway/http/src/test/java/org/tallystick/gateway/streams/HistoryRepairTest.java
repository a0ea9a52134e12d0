package org.tallystick.gateway.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.store.ViewFile;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.gateway.history.EventSource;
import org.tallystick.gateway.history.HistoryStore;

/** A history that the stream cannot continue as it is. */
@Tag("slow")
final class HistoryRepairTest {
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final EngineDay day = EngineDay.empty();

    @TempDir
    private Path folder;

    @Test
    void shouldKeepPurgedRowsIfItsSavedBooksAreLost() throws Exception {
        day.trade(1, 10_00);
        assertEquals("1", trades(day, 1, null));
        for (File books : folder.resolve("history").toFile().listFiles((parent, name) -> name.startsWith("books"))) {
            Files.delete(books.toPath());
        }
        long oldestSeq = day.seq() + 1;
        day.trade(2, 10_00);

        assertEquals("1, 2", trades(day, oldestSeq, null));
        assertTrue(log.toString().contains("its samples continue with event " + (day.seq() + 1)), log::toString);
    }

    @Test
    void shouldSetAsideWhatTheStreamCannotContinueAndNeverShowAPartAsTheExport() throws Exception {
        HistoryStore.Export export = new HistoryStore.Export(folder.resolve("export.duckdb"), ViewFile.NO_SHARD);
        day.trade(1, 10_00);
        assertEquals("1", trades(day, 1, export));
        EngineDay restored = EngineDay.empty();
        restored.trade(3, 10_00);

        assertEquals("3", trades(restored, 1, export));
        assertEquals(3, tradedIn("export.duckdb"));
        assertEquals(1, tradedIn("export_before_5.duckdb"));

        restored.trade(4, 10_00);
        long oldestSeq = restored.seq() + 1;
        assertEquals("", trades(restored, oldestSeq, export));
        assertEquals(3, tradedIn("export_before_5_2.duckdb"));
        assertThrows(SQLException.class, () -> tradedIn("export.duckdb"));
        assertTrue(
                log.toString().contains("is not updated: the history begins with event " + oldestSeq), log::toString);
        assertFalse(log.toString().contains("there is no history"), log::toString);
    }

    /** Starts and stops a gateway of generation 5 whose nodes have purged the events before one. */
    private String trades(EngineDay stream, long oldestSeq, HistoryStore.Export export) throws Exception {
        try (StreamServer server = new StreamServer(stream)) {
            HistoryStore.Origin origin = new HistoryStore.Origin(
                    (place, handler) -> {
                        if (place.nextSeq() < oldestSeq) {
                            throw new EventsPurgedException(place.nextSeq(), oldestSeq);
                        }
                        if (!placesOf(stream).contains(place)) {
                            throw new ContradictingNodesException("the nodes have other events");
                        }
                        return stream.source(place, handler);
                    },
                    true,
                    false,
                    server.market::savedFeed,
                    server.market.listings()::definitionRows,
                    CompletableFuture.completedFuture(null),
                    server.market::seq,
                    () -> 5);
            server.withHistory(new HistoryStore(() -> folder, origin, HistoryStore.Limits.DEFAULT, export, log::add));
            JsonNode answer = server.get("/assets/ELM/data/trades");
            assertTrue(answer.has("trades"), () -> answer + " " + log);
            return Watcher.fields(answer.get("trades"), "qty");
        }
    }

    private static List<Checkpoint> placesOf(EngineDay stream) {
        List<Checkpoint> places = new ArrayList<>(List.of(Checkpoint.START));
        EventSource source = stream.source(new EventHandler() {
            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {}

            @Override
            public void onCheckpoint(Checkpoint place) {
                places.add(place);
            }
        });
        stream.frames.forEach(frame -> source.poll().getAsInt());
        return places;
    }

    private long tradedIn(String file) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:" + folder.resolve(file));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT sum(qty) FROM trade_tape")) {
            return row.next() ? row.getLong(1) : -1;
        }
    }
}
