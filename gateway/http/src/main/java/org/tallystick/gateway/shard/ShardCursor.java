package org.tallystick.gateway.shard;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;

/** A number for each shard, as the text {@code 0:812,1:77}: where a list of all shards continues. */
final class ShardCursor {
    private ShardCursor() {}

    /** {@return the numbers of a parameter, by shard; none where it is absent, or is an {@code after} of 0} */
    static SortedMap<Integer, Long> read(Call call, String name, ShardDirectory directory) {
        SortedMap<Integer, Long> places = new TreeMap<>();
        String text = call.param(name);
        if (text == null || "after".equals(name) && "0".equals(text)) {
            return places;
        }
        for (String place : text.split(",", -1)) {
            String[] parts = place.split(":", -1);
            if (parts.length != 2
                    || places.put(directory.number(parts[0]), Call.wholeNumber(name, parts[1], 0, Long.MAX_VALUE))
                            != null) {
                throw ApiException.badValue(
                        name,
                        name + " must be the next of an answer, like 0:812,1:77, not " + ApiException.quote(text)
                                + ". A plain number needs shard or asset");
            }
        }
        return places;
    }

    static String text(SortedMap<Integer, Long> places) {
        return places.entrySet().stream()
                .map(place -> place.getKey() + ":" + place.getValue())
                .collect(Collectors.joining(","));
    }
}
