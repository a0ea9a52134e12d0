package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import org.tallystick.archive.store.RowRange;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.gateway.http.ApiJson;

/** Lists the restores from a backup, so that a client can check whether the events that it has seen still exist. */
final class Restores {
    private static final int MAX_RESTORES = 1000;

    private Restores() {}

    /** {@return the response up to an event, with the oldest restore first} */
    static ObjectNode list(HistoryStore store, long seq) {
        ObjectNode answer = ApiJson.object();
        ArrayNode restores = answer.putArray("restores");
        for (EventRow row : store.ask(seq, queries -> queries.restores(RowRange.upTo(seq, false, MAX_RESTORES)))) {
            JsonNode details = ApiJson.parse(row.get(Text.DETAILS).getBytes(StandardCharsets.UTF_8));
            restores.insertObject(0)
                    .put("restoredSeq", row.seq() - 1)
                    .put("history", details.get("generation").asLong())
                    .put("previousHistory", details.get("previous_generation").asLong());
        }
        return answer;
    }
}
