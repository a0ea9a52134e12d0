package org.tallystick.gateway.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The JSON of the gateway: numbers stay exact, and what has two readings is refused. */
public final class ApiJson {
    public static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(32)
                            .maxNumberLength(100)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private ApiJson() {}

    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    public static ArrayNode array() {
        return MAPPER.createArrayNode();
    }

    /** {@return a tree, record, list or map as JSON} */
    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the object in the body of a request; an empty body is an empty object} */
    public static ObjectNode parse(byte[] body) {
        String fault = "it is another kind of value";
        try {
            JsonNode value = body.length == 0 ? object() : MAPPER.readTree(body);
            if (value instanceof ObjectNode object) {
                return object;
            }
        } catch (JsonProcessingException e) {
            // What follows the first clause speaks of the parser's settings.
            fault = e.getOriginalMessage().split(": |, from | \\(start| \\(of type", 2)[0]
                    + (e.getLocation() == null ? "" : " at " + e.getLocation().offsetDescription());
        } catch (IOException | NumberFormatException e) {
            fault = "a character or a number cannot be read";
        }
        throw new ApiException(400, "INVALID_BODY", "the body must be one JSON object: " + fault);
    }
}
