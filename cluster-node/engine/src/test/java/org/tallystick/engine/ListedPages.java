package org.tallystick.engine;

import static org.tallystick.engine.EngineScenario.values;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.ListKind;

/** Reads a list to its end. */
final class ListedPages {
    private ListedPages() {}

    /** The reports of all pages; the session is that of the log's present sender. */
    static List<String> all(EngineScenario scenario, ListKind kind, int sessionId) {
        List<String> all = new ArrayList<>();
        long[] cursor = {0, 0};
        while (true) {
            scenario.log.list(
                    kind, request -> request.cursor().fromId(cursor[0]).fromOrderId(cursor[1]));
            List<String> page = scenario.fullReports(sessionId);
            all.addAll(page);
            if (endOf(page, "lastPage") == 1) {
                return all;
            }
            cursor[0] = endOf(page, "fromId");
            cursor[1] = endOf(page, "fromOrderId");
        }
    }

    private static long endOf(List<String> page, String field) {
        return Long.parseLong(values(page, "ListEnd", field).get(0));
    }
}
