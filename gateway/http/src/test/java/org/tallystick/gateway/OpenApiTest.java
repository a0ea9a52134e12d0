package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** The description that a gateway serves, against its routes, its answers and the fields that it takes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiTest {
    private static final String BID = "{'side':'buy','type':'limit','qty':10,'limit':10,'oco':{'stopPrice':20}}";
    private static final Map<String, String> BODIES = """
            makeOrder BID
            replaceOrder {'limit':11}
            reduceOrder {'qty':1}
            cancelAfter {'timeout':0}
            batch {'requests':[{'op':'makeOrder','assetID':'ABC','side':'buy','type':'limit','qty':1,'limit':9},{'op':'cancelOrder','clientOrderID':'mine'}]}
            makeAlert {'triggerPrice':30}
            selfTradeDefault {'participant':'BOB','selfTradePrevention':'cancel_resting'}
            setPhase {'phase':'closing_auction'}
            massQuote {'quotes':[{'assetID':'ABC','bid':9,'bidQty':1,'ask':-1,'askQty':1}]}
            protection {'collar':90,'dynamicBand':80,'staticBand':70,'minTicks':1,'auctionSeconds':9,'randomEndSeconds':1}
            referencePrice {'price':11}
            mmp {'group':'all','quantityLimit':9000,'netLimit':9000,'windowMs':1,'freezeMs':1}
            mmpGroup {'assetID':'ABC','group':'all'}
            tradeBust {'tradeID':'TRADE'}
            loadCalendar {'calendar':'all','text':'zone: UTC\\nweekdays: Mon-Sun\\nday:\\n00:00-23:00 continuous'}
            schedule {'calendar':'all'}
            step {'action':'skip'}
            limit {'participant':'ALICE','account':'main','assetID':'ABC','limit':'day_value','value':5,'dayStartHour':6}
            block {'participant':'ALICE'}
            kill {'participant':'ALICE'}
            release {'participant':'ALICE'}
            sessionRemoval {'participant':'OPERATOR','session':'cancel-after'}
            shares {'reservePercent':10,'guaranteedPercent':1}
            frameJoining {'joining':'on'}
            clockReset {'time':'NOW'}
            previewOrder BID
            assetDefinition {'symbol':'EUR','decimals':2}
            defineAsset {'ticker':'NEW','tickSize':1,'lotSize':1,'clearing':{'kind':'spot','currency':'USD','baseCurrency':'GOLD'}}
            deposit {'currency':'USD','account':'OPERATOR/main','amount':5,'reference':1}
            withdrawal {'currency':'USD','account':'OPERATOR/main','amount':1}
            transfer {'currency':'USD','account':'TWO/a','toAccount':'b','amount':1}
            shardTransfer {'currency':'USD','account':'TWO/a','amount':1,'toShard':1}
            insurance {'assetID':'PERP','amount':1}
            payout {'currency':'USD','source':'pool','amount':1}
            feeRates {'participant':'BOB','makerFeePpm':0}
            mark {'price':100}
            index {'price':100}
            funding {'rate':'0.01'}
            marginTerms {'maxPriceAgeMs':3600000,'tiers':[{'fromValue':0,'initialPpm':100000,'maintenancePpm':50000}]}
            liquidationBudget {'amount':5}
            liquidationFee {'liquidationFeePpm':100}
            fundingTerms {'fundingIntervalMs':86400000}
            basis {'basisPpm':100}
            priceGuard {'maxJump':50}
            priceConfirmation {'price':160}
            finalPrice {'price':100}
            amend {'name':'Last'}
            rename {'newSymbol':'BRIEF'}
            roles {'participant':'GATE','roles':['gateway']}
            represent {'participant':'GATE','represented':'BOB'}
            unrepresent {'participant':'GATE','represented':'BOB'}
            freeze {'participant':'GATE'}
            unfreeze {'participant':'GATE'}
            accountClosure {'account':'GATE/main'}
            participantClosure {'participant':'GONE'}
            capacity {'limit':'participants','value':900}
            addParticipant {'participant':'JOINED'}
            addAccount {'participant':'JOINED','account':'main'}
            addToken {'participant':'JOINED'}
            tokens {'participant':'JOINED'}
            revokeToken {'tokenID':'TOKEN'}
            """.replace("BID", BID)
            .lines()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toMap(row -> row[0], row -> row[1]));

    /** The phase that a command needs, where that is not continuous trading. */
    private static final Map<String, String> PHASES =
            Map.of("uncross", "closing_auction", "auctionEnd", "closing_auction", "resume", "halted");

    private static final Set<String> OF_DERIVATIVES = Set.of(
            "mark",
            "index",
            "funding",
            "marks",
            "fundingHistory",
            "previewOrder",
            "closePosition",
            "marginTerms",
            "liquidationBudget",
            "liquidationFee",
            "fundingTerms",
            "priceGuard",
            "priceConfirmation");

    private final GatewayFixture fixture = new GatewayFixture();
    private final Gateway gateway = fixture.start();
    private final WebClient user = fixture.user("OPERATOR", gateway);
    private final JsonNode api = user.get("/openapi.json").ok();

    @AfterAll
    void stop() {
        fixture.close();
    }

    @Test
    void shouldDescribeExactlyTheRoutes() {
        Set<String> described = new TreeSet<>();
        api.get("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .fieldNames()
                        .forEachRemaining(
                                method -> described.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey())));
        assertEquals(
                gateway.routes().all().stream()
                        .map(route -> route.method() + " " + route.path())
                        .sorted()
                        .toList(),
                List.copyOf(described));
        assertEquals(
                described.size(),
                Set.copyOf(api.findValuesAsText("operationId")).size());
        api.findValuesAsText("$ref")
                .forEach(reference -> assertTrue(api.at(reference.substring(1)).isObject(), reference));
    }

    /** {@code scripts/lint-openapi.sh} reads the file. */
    @Test
    void shouldListEveryCodeOfAnError() throws IOException {
        Files.writeString(Path.of("target/openapi.json"), api.toPrettyString());
        Pattern made = Pattern.compile("new ApiException\\(\\s*(\\d{3}),\\s*\"(\\w+)\",");
        JsonNode responses = api.at("/paths/~1api~1v1~1orders~1batch/post/responses");
        Set<String> checked = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            // The socket's errors are no answers of a route, and ShardedApiTest checks those of shards.
            for (Path file : files.filter(each -> Files.isRegularFile(each)
                            && !each.getParent().endsWith("socket")
                            && !each.getParent().endsWith("shard"))
                    .toList()) {
                made.matcher(Files.readString(file)).results().forEach(error -> {
                    JsonNode response = flat(responses.get(responses.has(error.group(1)) ? error.group(1) : "default"));
                    assertTrue(
                            response.get("description").asText().matches(".*\\b" + error.group(2) + "\\b.*"),
                            () -> "errors.json lacks " + error.group(1) + " " + error.group(2));
                    checked.add(error.group(2));
                });
            }
        }
        assertTrue(checked.containsAll(List.of("RATE_LIMITED", "TIMEOUT", "EMPTY_BOOK")), checked::toString);
    }

    @Test
    void shouldTakeBackEachValueOfAnAnswer() {
        JsonNode order = user.post(
                        "/assets/ABC/orders/makeOrder",
                        "{'side':'buy','type':'stop_limit','qty':1,'limit':900,'stopPrice':900,'expireTime':'2200-01-01','selfTradePrevention':'decrement'}")
                .ok();
        JsonNode request = api.at("/components/schemas/NewOrder");
        ObjectNode again = order.deepCopy();
        again.retain(flat(request)
                        .get("properties")
                        .propertyStream()
                        .map(Map.Entry::getKey)
                        .toList())
                .set("account", order.get("accountID"));
        assertFits(request, again, "the order again");
        assertFits(
                api.at("/paths/~1api~1v1~1assets~1{assetID}/get/parameters/0/schema"),
                order.get("assetID"),
                "its asset");
        JsonNode second = user.post("/assets/" + order.get("assetID") + "/orders/makeOrder", again.toString())
                .ok();
        List<String> terms = List.of(
                "side", "type", "timeInForce", "qty", "limit", "stopPrice", "expireTime", "selfTradePrevention");
        assertEquals(again.retain(terms), second.<ObjectNode>deepCopy().retain(terms));
    }

    @Test
    @Tag("slow")
    void shouldDescribeWhatEveryRouteTakesAndAnswers() {
        fixture.user("BOB", gateway)
                .post(
                        "/assets/ABC/orders/makeOrder",
                        "{'side':'sell','type':'limit','qty':1000,'limit':11,'timeInForce':'gtc'}")
                .ok();
        user.post("/assets/ABC/orders/makeOrder", "{'side':'buy','type':'market','qty':1,'clientOrderID':'mine'}")
                .ok();
        addMoney();
        user.post("/admin/calendar", BODIES.get("loadCalendar")).ok();
        user.post("/admin/limit", BODIES.get("limit")).ok();
        user.post("/admin/block", BODIES.get("block")).ok();
        user.post("/assets/ABC/admin/protection", BODIES.get("protection")).ok();
        // SealRoutesTest covers the routes that answer with text.
        assertAll(gateway.routes().all().stream()
                .filter(route -> !route.path().matches(".*/(seal/\\w+|proof)"))
                .filter(route -> !route.path().endsWith("/ws"))
                .map(route -> () -> check(route)));
    }

    /** The operator is long in PERP, and has been closed out there before. */
    private void addMoney() {
        fixture.setUp(market -> market.participant("TWO", "a", "b")
                .participant("GATE")
                .participant("GONE")
                .instrument("BRIEF"));
        linkShard();
        for (String symbol : List.of("USD", "GOLD")) {
            user.post("/admin/currency", "{'decimals':2,'symbol':'" + symbol + "'}")
                    .ok();
        }
        for (String ticker : List.of("PERP", "LAST", "FUT")) {
            user.post(
                            "/admin/asset",
                            "{'ticker':'" + ticker + "','tickSize':1,'lotSize':1,"
                                    + Listings.cleared(
                                            "'kind':'"
                                                    + ("FUT".equals(ticker) ? "future" : "perpetual")
                                                    + "','currency':'USD','tiers':[{'fromValue':0,'initialPpm':100000,'maintenancePpm':50000}]")
                                    + "}")
                    .ok();
        }
        WebClient two = fixture.user("TWO", gateway);
        String deposit = "{'currency':'USD','account':'%s','amount':%d}";
        String order = "{'side':'%s','type':'limit','qty':%d,'limit':100}";
        String make = "/assets/PERP/orders/makeOrder";
        Stream.of(
                        user.post("/assets/PERP/admin/phase", "{'phase':'continuous'}"),
                        user.post("/assets/PERP/admin/mark", BODIES.get("mark")),
                        user.post("/admin/deposit", deposit.formatted("TWO/a", 1_000)),
                        user.post("/admin/deposit", deposit.formatted("OPERATOR/main", 10)),
                        two.post(make, order.formatted("sell", 1)),
                        user.post(make, order.formatted("buy", 1)),
                        user.post("/assets/PERP/admin/mark", "{'price':80}"),
                        user.post("/admin/deposit", deposit.formatted("OPERATOR/main", 1_000)),
                        two.post(make, order.formatted("sell", 1)),
                        user.post(make, order.formatted("buy", 1)),
                        two.post(make, order.formatted("buy", 2)),
                        user.post("/assets/PERP/admin/funding", BODIES.get("funding")),
                        user.post("/admin/insure", "{'currency':'USD','amount':5}"))
                .forEach(WebClient.Answer::ok);
    }

    /** As a relay does. */
    private void linkShard() {
        try (BlockingClient<IllegalStateException> relay = new BlockingClient<>(
                fixture.admin().connect("", new ConnectionListener() {}),
                fixture.admin().idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new)) {
            ExchangeSession session = relay.attach(SessionConfig.of("OPERATOR", "relay"), new SessionListener() {});
            relay.request(() -> session.command(
                    OperatorCommand.of("ShardLinkRequest").set("otherShard", 1).set("otherClusterId", 7)));
        }
    }

    private void check(Route route) {
        JsonNode operation =
                api.get("paths").get(route.path()).get(route.method().toLowerCase(Locale.ROOT));
        String name = operation.get("operationId").asText();
        String clientId = "for-" + Integer.toHexString(name.hashCode());
        String asset = OF_DERIVATIVES.contains(name) ? "PERP" : "basis".equals(name) ? "FUT" : "ABC";
        Stream.of("ABC", asset)
                .distinct()
                .forEach(each -> user.post("/assets/" + each + "/admin/phase", "{'phase':'continuous'}")
                        .ok());
        String path = route.path()
                .substring(Routes.PREFIX.length())
                .replace(
                        "{assetID}",
                        Map.of("finalPrice", "LAST", "rename", "BRIEF", "delist", "BRIEF")
                                .getOrDefault(name, asset))
                .replace("{clientOrderID}", clientId)
                .replace("{calendar}", "all")
                .replace(
                        "{orderID}",
                        user.post(
                                        "/assets/ABC/orders/makeOrder",
                                        "{'clientOrderID':'" + clientId + "'," + BID.substring(1))
                                .text("orderID"))
                .replace(
                        "{alertID}",
                        user.post("/assets/ABC/alerts/makeAlert", BODIES.get("makeAlert"))
                                .text("alertID"));
        if (PHASES.containsKey(name)) {
            user.post("/assets/ABC/admin/phase", "{'phase':'" + PHASES.get(name) + "'}")
                    .ok();
        }
        if ("priceConfirmation".equals(name)) {
            assertEquals(
                    "409 PRICE_JUMP price",
                    user.post("/assets/PERP/admin/index", BODIES.get(name)).error());
            assertFits(
                    api.at("/components/schemas/Asset"),
                    user.get("/assets/PERP").ok(),
                    "a held price");
        }
        String body = BODIES.getOrDefault(name.replaceFirst("By(Client)?Id.*", ""), "")
                .replace("NOW", Instant.now().toString())
                .replace("TOKEN", "revokeToken".equals(name) ? TokenStore.idOf(fixture.token("BOB")) : "")
                .replace("TRADE", user.get("/orders/by-client-id/mine").text("fills/0/tradeID"));
        if (!route.isPublic()) {
            WebClient.Answer refusal = new WebClient(gateway.address())
                    .send(route.method(), path, body)
                    .join();
            assertEquals(401, refusal.status(), name);
            assertFits(api.at("/components/schemas/Error"), refusal.json(), name);
        }
        assertEquals(
                "400 UNKNOWN_FIELD acount",
                user.send(route.method(), path + "?acount=1", body).join().error(),
                name);
        if (operation.has("x-csv")) {
            assertEquals(200, user.text(route.method(), path + "?format=csv").statusCode(), name);
        }
        if (route.isCommand() && operation.has("requestBody")) {
            String taken = user.post(path + "?unknown=1", body)
                    .json()
                    .get("message")
                    .asText()
                    .split(" takes ")[1];
            Set<String> described = new TreeSet<>();
            flat(operation.at("/requestBody/content/application~1json/schema"))
                    .get("properties")
                    .fieldNames()
                    .forEachRemaining(described::add);
            if (route.path().contains("by-client-id")) {
                described.add("account");
            }
            assertEquals(new TreeSet<>(List.of(taken.split(", "))), described, name);
        }
        if ("clockReset".equals(name)) {
            assertEquals("CLOCK_NOT_AHEAD", user.post(path, body).error().split(" ")[1]);
            return;
        }
        assertFits(
                operation.at("/responses/200/content/application~1json/schema"),
                user.send(route.method(), path, body).join().ok(),
                name);
    }

    /** A schema without {@code $ref} and {@code allOf} at its top. */
    private JsonNode flat(JsonNode schema) {
        if (schema.has("$ref")) {
            return flat(api.at(schema.get("$ref").asText().substring(1)));
        }
        ObjectNode joined = ApiJson.object().put("type", "object");
        for (JsonNode part : schema.path("allOf")) {
            joined.withObjectProperty("properties")
                    .setAll((ObjectNode) flat(part).get("properties"));
            flat(part).path("required").forEach(joined.withArrayProperty("required")::add);
        }
        return schema.has("allOf") ? joined : schema;
    }

    private void assertFits(JsonNode described, JsonNode value, String where) {
        JsonNode schema = flat(described);
        String type = value.isIntegralNumber()
                ? "integer"
                : value.getNodeType().name().toLowerCase(Locale.ROOT);
        assertTrue(
                schema.path("type").toString().contains(type),
                () -> where + " is " + value + ", described as " + schema);
        assertTrue(!schema.has("enum") || schema.get("enum").valueStream().anyMatch(value::equals), where);
        if (value.isArray()) {
            value.forEach(item -> assertFits(schema.path("items"), item, where + "[]"));
        } else if (value.isObject() && schema.has("properties")) {
            schema.path("required").forEach(field -> assertTrue(value.has(field.asText()), where + " lacks " + field));
            value.properties()
                    .forEach(field -> assertFits(
                            schema.get("properties").path(field.getKey()),
                            field.getValue(),
                            where + "." + field.getKey()));
        }
    }
}
