package org.tallystick.gateway.http;

import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The header with which a response states the takeover of each cluster, and a request those that its client has seen. */
public final class TakeoverHeader {
    public static final String NAME = "Tally-Takeover";

    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{16})-(\\d{1,18})");

    private TakeoverHeader() {}

    /** States the takeover ids of these clusters, and rejects a request that names a later one. A client's word fences only its own request. */
    public static void check(Call call, Map<Long, Long> ids) {
        StringJoiner stated = new StringJoiner(",");
        ids.forEach((cluster, id) -> stated.add(HexFormat.of().toHexDigits(cluster) + "-" + id));
        call.response().getHeaders().put(NAME, stated.toString());
        String seen = call.header(NAME);
        if (seen == null || seen.isBlank()) {
            return;
        }
        for (String each : seen.split(",")) {
            Matcher entry = ENTRY.matcher(each.strip());
            if (!entry.matches()) {
                throw new ApiException(400, "BAD_VALUE", NAME + " must be as in a response: CLUSTER-ID,...", NAME);
            }
            if (Long.parseLong(entry.group(2))
                    > ids.getOrDefault(HexFormat.fromHexDigitsToLong(entry.group(1)), Long.MAX_VALUE)) {
                throw new ApiException(
                        503,
                        "OUTDATED_SITE",
                        "this is an old site of the exchange, which takeover " + entry.group(2)
                                + " has replaced; nothing was done",
                        NAME);
            }
        }
    }
}
