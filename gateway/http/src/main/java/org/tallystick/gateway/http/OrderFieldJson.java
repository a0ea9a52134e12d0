package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;

/** Describes the order fields of the {@link DataDictionary} for the OpenAPI document and for the trading page. */
final class OrderFieldJson {
    private static final String TYPE = "type";
    private static final String STRING = "string";
    private static final String FORMAT = "format";

    private OrderFieldJson() {}

    /** Adds to the schemas of a request and of an order every field that the resources do not describe. */
    static void addTo(ObjectNode api) {
        ObjectNode request = api.withObject("/components/schemas/OrderTerms/properties");
        ObjectNode answer = api.withObject("/components/schemas/Order/properties");
        for (FieldDefinition field : DataDictionary.fields()) {
            if (field.http() != null) {
                answer.putIfAbsent(field.http(), inAnswer(field));
                if (field.role() != FieldDefinition.Role.STATE) {
                    request.putIfAbsent(field.http(), inRequest(field));
                }
            }
        }
    }

    private static ObjectNode inAnswer(FieldDefinition field) {
        ObjectNode schema = ApiJson.object().put("description", field.description());
        return switch (field.kind()) {
            case PRICE, QUANTITY -> schema.put(TYPE, STRING).put(FORMAT, "decimal");
            case TIME -> schema.put(TYPE, STRING).put(FORMAT, "date-time");
            default -> schema.put(TYPE, field.kind() == FieldKind.NUMBER && !field.isOrderId() ? "integer" : STRING);
        };
    }

    private static ObjectNode inRequest(FieldDefinition field) {
        ObjectNode schema = inAnswer(field);
        if (field.kind() == FieldKind.PRICE || field.kind() == FieldKind.QUANTITY) {
            return schema.retain("description").put("$ref", "#/components/schemas/Decimal");
        }
        field.valueNames().forEach(name -> schema.withArrayProperty("enum").add(name.toLowerCase(Locale.ROOT)));
        return schema;
    }

    /** {@return the tagged terms, as {@code web/base/tagged-terms.js} lists them} */
    static ArrayNode forPage() {
        ArrayNode terms = ApiJson.MAPPER.createArrayNode();
        for (FieldDefinition field : DataDictionary.taggedFields()) {
            if (field.http() != null && field.role() != FieldDefinition.Role.STATE) {
                String kind = switch (field.kind()) {
                    case PRICE, QUANTITY, TIME -> field.kind().name().toLowerCase(Locale.ROOT);
                    case ENUM -> "choice";
                    default -> "integer";
                };
                ObjectNode term = terms.addObject()
                        .put("name", field.http())
                        .put("noun", field.noun())
                        .put("kind", kind);
                field.valueNames().forEach(term.putArray("codes")::add);
            }
        }
        return terms;
    }
}
