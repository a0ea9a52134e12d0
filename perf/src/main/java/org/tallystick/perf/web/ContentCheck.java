package org.tallystick.perf.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/** Keeps a book and checks its checksum, and checks that trade ids have no gap. */
final class ContentCheck implements Consumer<byte[]> {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final TreeMap<BigDecimal, String> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<BigDecimal, String> asks = new TreeMap<>();
    private final LongConsumer onTradeAgeNs;
    private long lastTradeId;

    ContentCheck(LongConsumer onTradeAgeNs) {
        this.onTradeAgeNs = onTradeAgeNs;
    }

    @Override
    public void accept(byte[] bytes) {
        JsonNode message;
        try {
            message = MAPPER.readTree(bytes);
        } catch (IOException e) {
            throw new IllegalStateException("a message is not JSON: " + e.getMessage(), e);
        }
        for (JsonNode trade : message.path("trades")) {
            long id = trade.get("tradeID").asLong();
            if (lastTradeId != 0 && id != lastTradeId + 1) {
                throw new IllegalStateException("trade " + id + " came after trade " + lastTradeId);
            }
            lastTradeId = id;
            onTradeAgeNs.accept(Math.max(
                    0,
                    Duration.between(Instant.parse(trade.get("time").asText()), Instant.now())
                            .toNanos()));
        }
        if (message.get("channel").asText().equals("book")) {
            CRC32 crc = new CRC32();
            crc.update((apply(message, "bids", bids) + "|" + apply(message, "asks", asks))
                    .getBytes(StandardCharsets.US_ASCII));
            if (crc.getValue() != message.get("checksum").asLong()) {
                throw new IllegalStateException("the checksum of the book is wrong at event " + message.get("seq"));
            }
        }
    }

    private static String apply(JsonNode message, String name, TreeMap<BigDecimal, String> side) {
        if (!message.has("prevSeq")) {
            side.clear();
        }
        for (JsonNode level : message.get(name)) {
            String price = level.get(0).asText();
            side.compute(
                    new BigDecimal(price),
                    (key, old) -> level.get(2).asInt() == 0
                            ? null
                            : price + ":" + level.get(1).asText());
        }
        return side.values().stream().limit(10).collect(Collectors.joining(","));
    }
}
