package org.tallystick.gateway.http;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Response;
import org.tallystick.codecs.schema.CsvText;

/**
 * The rows of a list as CSV. The columns come from the description, so they are the same on every page.
 *
 * @param rows   where the rows are in the response
 * @param isBook whether a row has bids and asks, and becomes one line for each level
 */
record CsvAnswer(JsonPointer rows, boolean isBook, List<Column> columns) {
    /** The key of a field that was added to a released object. Columns ascend by it, so that none changes its place. */
    private static final String SINCE = "x-since";

    private static final String PROPERTIES = "properties";
    private static final String ITEMS = "items";
    private static final String BIDS = "bids";
    private static final String ASKS = "asks";
    private static final String SIDE = "side";

    /** Only a number may begin with a minus. A spreadsheet would take any other text for a formula. */
    record Column(String name, JsonPointer place, boolean isNumber, int since) {
        String cell(JsonNode row) {
            JsonNode value = row.at(place);
            String text = value.isMissingNode() || value.isNull() ? "" : ApiText.of(value);
            return isNumber ? text : CsvText.field(text);
        }
    }

    /** {@return the CSV that a route declares, or null} */
    static CsvAnswer of(JsonNode api, Route route) {
        String field = route.csvRows();
        JsonNode answer =
                OpenApi.resolve(api, OpenApi.operation(api, route).at("/responses/200" + OpenApi.JSON_SCHEMA));
        if (field == null) {
            boolean isList = route.scope().isList()
                    || answer.has(ITEMS)
                    || answer.path(PROPERTIES).has("next");
            if (isList && !route.isJsonOnly()) {
                throw new IllegalStateException(route.path() + " is a list: declare it with csv() or jsonOnly()");
            }
            return null;
        }
        JsonNode list = field.isEmpty() ? answer : answer.path(PROPERTIES).path(field);
        if (!list.has(ITEMS) && !list.path(PROPERTIES).has(BIDS)) {
            throw new IllegalStateException(route.path() + " has no array '" + field + "' for its CSV");
        }
        ObjectNode fields = OpenApi.resolve(api, list.has(ITEMS) ? list.get(ITEMS) : list)
                .get(PROPERTIES)
                .deepCopy();
        boolean isBook = fields.has(BIDS);
        if (isBook) {
            JsonNode level = OpenApi.resolve(api, fields.get(BIDS).get(ITEMS));
            fields.remove(List.of(BIDS, ASKS)).putObject(SIDE);
            fields.setAll((ObjectNode) level.get(PROPERTIES));
        }
        List<Column> columns = new ArrayList<>();
        addColumns(api, fields, "", columns);
        columns.sort(Comparator.comparingInt(Column::since));
        return new CsvAnswer(JsonPointer.compile(field.isEmpty() ? "" : "/" + field), isBook, columns);
    }

    private static void addColumns(JsonNode api, JsonNode fields, String prefix, List<Column> columns) {
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            JsonNode schema = OpenApi.resolve(api, field.getValue());
            String name = prefix + field.getKey();
            if (schema.has(PROPERTIES)) {
                addColumns(api, schema.get(PROPERTIES), name + '.', columns);
            } else {
                boolean isNumber = "integer".equals(schema.path("type").asText())
                        || "decimal".equals(schema.path("format").asText());
                columns.add(new Column(
                        name,
                        JsonPointer.compile('/' + name.replace('.', '/')),
                        isNumber,
                        field.getValue().path(SINCE).asInt()));
            }
        }
    }

    /** {@return the rows of an answer} What a client needs beside them goes into the headers. */
    PlainText write(Object answer, Call call) {
        Response response = call.response();
        JsonNode json = ApiJson.MAPPER.valueToTree(answer);
        if (json.hasNonNull("next")) {
            call.requirePaging();
        }
        Map.of("Tally-Next", "/next", "Tally-Seq", "/seq", "Tally-Kept-From", "/keptFrom/time")
                .forEach((header, place) -> {
                    if (json.at(place).isValueNode()) {
                        response.getHeaders().put(header, json.at(place).asText());
                    }
                });
        StringBuilder text = new StringBuilder(line(Column::name));
        JsonNode list = json.at(rows);
        (list.isArray() ? list.valueStream() : Stream.of(list))
                .flatMap(row ->
                        isBook ? Stream.concat(levels(row, BIDS, "BUY"), levels(row, ASKS, "SELL")) : Stream.of(row))
                .forEach(row -> text.append(line(column -> column.cell(row))));
        return new PlainText(text.toString(), "text/csv");
    }

    private String line(Function<Column, String> cell) {
        return columns.stream().map(cell).collect(Collectors.joining(",", "", "\n"));
    }

    private static Stream<JsonNode> levels(JsonNode book, String field, String side) {
        return book.get(field)
                .valueStream()
                .map(level -> ApiJson.object()
                        .put(SIDE, side)
                        .<ObjectNode>setAll((ObjectNode) book)
                        .setAll((ObjectNode) level));
    }
}
