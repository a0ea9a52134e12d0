package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jline.reader.Candidate;
import org.jline.reader.Parser;
import org.jline.reader.impl.DefaultParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldDefinition.Role;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.WebClient;

/**
 * Every field of the dictionary is in each interface that names it, and a tagged attribute goes all the way to the
 * export.
 */
@Timeout(180)
@Tag("process")
final class OrderFieldsTest {
    private static final String MAKE = "/assets/ABC/orders/makeOrder";

    private static Seat seat;
    private static RemoteExchange exchange;
    private static Gateway gateway;
    private static WebClient user;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start(@TempDir Path dir) {
        seat = new Seat(dir);
        seat.type("instrument add ABC", "participant add ALICE").done();
        exchange = RemoteExchange.at(seat.cluster).open();
        Path data = dir.resolve("gateway");
        gateway = Gateway.launch(
                GatewayConfig.of(exchange, "OPERATOR", data).port(0).build());
        user = new WebClient(gateway.address())
                .bearing(new TokenStore(data).create("ALICE", List.of("view", "trade"), ""));
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(gateway, exchange, seat);
    }

    static Stream<Named<FieldDefinition>> fields() {
        return DataDictionary.fields().stream().map(field -> Named.of(field.name(), field));
    }

    static Stream<Named<FieldDefinition>> taggedFields() {
        return fields().filter(field ->
                field.getPayload().isTagged() && field.getPayload().role() != Role.STATE);
    }

    /** A link needs a pair, so other tests send it. */
    static Stream<Named<FieldDefinition>> termsOfOneOrder() {
        return taggedFields().filter(field -> field.getPayload().tag() != OrderField.CONTINGENCY_TYPE);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void shouldBeInEveryInterfaceThatNamesIt(FieldDefinition field) {
        if (field.flow() != null) {
            assertNotNull(FlowColumn.of(field.flow()));
        }
        if (field.terminal() != null) {
            Typed.alone("order buy --help").says("--" + field.terminal());
            assertTrue(completions("buy 1 ABC ").contains(field.terminal()));
        }
        if (field.http() != null) {
            JsonNode schemas = user.get("/openapi.json").ok().at("/components/schemas");
            assertTrue(schemas.at("/Order/properties").has(field.http()));
            assertEquals(
                    field.role() != Role.STATE,
                    schemas.at("/OrderTerms/properties").has(field.http()));
        }
        if (field.export() != null) {
            assertTrue(ExportTable.ORDERS.columns().stream()
                    .anyMatch(column -> column.name().equals(field.export())));
        }
    }

    @ParameterizedTest
    @MethodSource("termsOfOneOrder")
    void shouldGoFromAFlowToDumpsAndExport(FieldDefinition field) throws IOException {
        String node = run("with", field, sample(field));

        String accepted = dump(node, "jsonl", "OrderAccepted");
        assertTrue(accepted.contains('"' + field.name() + "\":" + json(field)), accepted);
        assertEquals(sample(field), cell(dump(node, "csv", "OrderRejected"), WireSchema.snake(field.name())));
        Typed.alone("log book-at --dir " + node + " --account FLOW")
                .says(WireSchema.snake(field.name()) + "=" + sample(field));
        Typed.alone("log export --dir " + node + " --format csv --tables orders,rejections --to " + folder)
                .done();
        for (String table : List.of("orders.csv", "rejections.csv")) {
            assertEquals(stored(field), cell(Files.readString(folder.resolve(table)), field.export()), table);
        }
        Typed diff = Typed.alone("log diff --by-cause --dir " + node + " --dir " + run("without", field, ""));
        assertEquals(ExitCodes.FAILED, diff.exitCode(), diff::toString);
        assertTrue(diff.out().contains(WireSchema.snake(field.name()) + "="), diff::toString);
    }

    @ParameterizedTest
    @MethodSource("termsOfOneOrder")
    void shouldGoFromTheTerminalToReportsAndHttp(FieldDefinition field) {
        String word = field.kind() == FieldKind.ENUM ? word(sample(field)) : sample(field);
        String term = field.terminal() + " " + word;

        seat.type("buy 1 ABC at 1 " + term + " --as ALICE").says("at 1.00 " + term);
        JsonNode order = seat.type("buy 1 ABC at 1 --" + term + " --as ALICE --json")
                .says("orderId")
                .json()
                .at("/orders/0");

        assertEquals(sample(field), order.path(field.json()).asText());
        assertTrue(seat.type("open --as ALICE").done().replaceAll("\\s+", " ").contains(term));
        String path = "/assets/ABC/orders/" + order.get("orderId").asText();
        assertEquals(
                sample(field),
                user.await(path, answer -> answer.status() == 200).text(field.http()));
        seat.type("buy 1 ABC at 1 " + field.terminal() + " ? --as ALICE").fails(ExitCodes.WRONG_USAGE, "'?'");
        assertEquals(
                field.valueNames().stream().map(OrderFieldsTest::word).toList(),
                completions("buy 1 ABC " + field.terminal() + " "));
    }

    @ParameterizedTest
    @MethodSource("taggedFields")
    void shouldGoFromHttpToLegsAndTheTerminal(FieldDefinition field) throws IOException, InterruptedException {
        String bid = "{'side':'buy','type':'limit','qty':1,'limit':2,'%s':'%s','oco':{'stopPrice':20,%s}}";

        WebClient.Answer made = user.post(MAKE, bid.formatted(field.http(), sample(field), "'qty':1"));

        assertEquals(json(field), made.ok().path(field.http()).toString());
        JsonNode leg = user.get("/assets/ABC/orders/" + made.text("ocoOrderID")).ok();
        assertEquals(
                field.role() == Role.INHERITED ? sample(field) : "",
                leg.path(field.http()).asText());
        Typed status = seat.type("status " + made.text("orderID") + " --as ALICE --json");
        assertEquals(
                sample(field), status.json().at("/orders/0/" + field.json()).asText());
        String error = user.post(MAKE, bid.formatted(field.http(), sample(field), "'" + field.http() + "':'?'"))
                .error();
        assertTrue(error.startsWith("400 ") && error.endsWith(" oco." + field.http()), error);
        HttpRequest script = HttpRequest.newBuilder(gateway.address().resolve("/base/tagged-terms.js"))
                .build();
        assertTrue(WebClient.HTTP
                .send(script, HttpResponse.BodyHandlers.ofString())
                .body()
                .contains('"' + field.http() + '"'));
    }

    /** A valid value, as every interface shows it. */
    private static String sample(FieldDefinition field) {
        return switch (field.kind()) {
            case PRICE -> "12.34";
            case TIME -> EngineTime.text(1_900_000_000_123_456_789L);
            case ENUM -> field.valueNames().get(field.valueNames().size() - 1);
            default -> "17";
        };
    }

    private static String json(FieldDefinition field) {
        return field.kind() == FieldKind.NUMBER
                ? sample(field)
                : new ObjectMapper().valueToTree(sample(field)).toString();
    }

    private static String stored(FieldDefinition field) {
        return field.kind() == FieldKind.TIME ? Long.toString(EngineTime.parse(sample(field))) : sample(field);
    }

    private static String word(String valueName) {
        return valueName.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Runs a flow of an accepted and a rejected order that have this value, and returns the folder of its node. */
    private String run(String name, FieldDefinition field, String value) throws IOException {
        Path flow = Files.writeString(folder.resolve(name + ".csv"), """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty,%s
                1,PHASE,ABC,,,CONTINUOUS,,,
                2,NEW,ABC,1,B,LIMIT,1.00,10,%s
                3,NEW,ABC,1,B,LIMIT,1.00,10,%<s
                """.formatted(field.flow(), value));
        InstrumentsFile.write(
                folder.resolve("instruments.csv"), new Instruments(List.of(InstrumentSpec.of("ABC", 2, 1, 0, 1))));
        Path node = folder.resolve(name);
        Typed.alone("flow run --mode embedded --durability memory --dir " + node + " --out " + node + "-out " + flow)
                .done();
        return node.toString();
    }

    private String dump(String node, String format, String type) throws IOException {
        Path file = folder.resolve("dump." + format);
        Typed.alone("log dump events --dir " + node + " --format " + format + " --type " + type + " --out " + file)
                .done();
        return Files.readString(file);
    }

    /** A cell of the first row. */
    private static String cell(String csv, String column) {
        List<String> lines = csv.lines().toList();
        return lines.get(1).split(",", -1)[List.of(lines.get(0).split(",")).indexOf(column)];
    }

    private static List<String> completions(String line) {
        List<Candidate> found = new ArrayList<>();
        new ShellCompleter(seat.shell)
                .complete(null, new DefaultParser().parse(line, line.length(), Parser.ParseContext.COMPLETE), found);
        return found.stream().map(Candidate::value).toList();
    }
}
