package org.tallystick.gateway.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;

class HistoryMergeTest {
    @Test
    void shouldOrderTimesOfSixAndOfNineDecimals() {
        JsonNode earlier = ApiJson.object().put("seq", 1).put("time", ApiText.time(1_000));
        JsonNode later = ApiJson.object().put("seq", 1).put("time", ApiText.time(1_001));
        HistoryMerge merge = new HistoryMerge(true, new TreeMap<>());
        merge.add(0, ApiJson.array().add(later), null);
        merge.add(1, ApiJson.array().add(earlier), null);

        assertEquals(List.of(earlier, later), merge.take(2, false));
    }
}
