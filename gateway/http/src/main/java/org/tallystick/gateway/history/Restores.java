package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.tallystick.archive.store.RowStore;
import org.tallystick.archive.table.ExportException;
import org.tallystick.gateway.http.ApiJson;

/** Lists the restores from a backup, so that a client can check whether the events that it has seen still exist. */
record Restores(RowStore store) {
    private static final String NEWEST =
            "SELECT seq, details FROM controls WHERE kind = 'EXCHANGE_RESTORED' ORDER BY seq DESC LIMIT 1000";

    /** {@return the response, with the oldest restore first} Only within {@link HistoryStore#ask}. */
    ObjectNode list() {
        ObjectNode answer = ApiJson.object();
        ArrayNode restores = answer.putArray("restores");
        try (PreparedStatement statement = store.connection().prepareStatement(NEWEST);
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                JsonNode details = ApiJson.parse(rows.getString(2).getBytes(StandardCharsets.UTF_8));
                restores.insertObject(0)
                        .put("restoredSeq", rows.getLong(1) - 1)
                        .put("history", details.get("generation").asLong())
                        .put(
                                "previousHistory",
                                details.get("previous_generation").asLong());
            }
        } catch (SQLException e) {
            throw new ExportException(store.name() + ": " + e.getMessage(), e);
        }
        return answer;
    }
}
