package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.clearing.Treasury;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.terminal.web.OrderDesks.Attribute;
import org.tallystick.terminal.web.OrderDesks.Desk;
import org.tallystick.testing.Polling;
import org.tallystick.testing.Seeded;
import org.tallystick.testing.WebClient;

/**
 * A replace is rejected and changes nothing, or its order then has every attribute that it states. That holds for each
 * interface, and whichever session has entered the order. Prices stay away from the market at 100, so nothing trades.
 */
@Tag("slow")
final class RandomReplacesTest {
    private static final String OPERATOR = "OPERATOR";
    private static final String ALICE = "ALICE";
    private static final String BUY = "BUY";
    private static final String GTD = "GTD";
    private static final String TRUE = "true";
    private static final int ORDERS = 150;
    private static final int REPLACES = 4;
    private static final List<String> SYMBOLS = List.of("ONE", "TWO");
    private static final List<String> ACCOUNTS = List.of(ALICE, "hedge");
    private static final List<String> TYPES = List.of("LIMIT", "STOP", "STOP_LIMIT", "PEGGED", "TRAILING_STOP", "DARK");
    private static final Set<Attribute> CHANGEABLE = EnumSet.of(Attribute.PRICE, Attribute.STOP, Attribute.QUANTITY);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<Integer, String> symbols = new HashMap<>();
    private final List<Desk> desks = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private OrderDesks.Binary reader;
    private int names;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        String token = new TokenStore(folder).create(ALICE, List.of("view", "trade"), "test");
        EmbeddedExchange exchange =
                own(EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY)));
        ExchangeEndpoint admin = exchange.withKey(exchange.developmentKey());
        try (MarketSetup market =
                MarketSetup.on(admin, GenesisParameters.of(System.nanoTime(), ClockMode.LOG, OPERATOR))) {
            define(market);
            reader = binary(admin, "reader");
            fund(market);
        }
        Gateway http = own(Gateway.launch(
                GatewayConfig.of(admin, OPERATOR, folder).port(TestPorts.free()).build()));
        FixGateway fix = own(FixGateway.launch(
                FixConfig.of(admin, OPERATOR, folder, TestPorts.free(), folder.resolve("fix.log"), line -> {})));
        for (String name : List.of("one", "two")) {
            desks.add(own(new OrderDesks.Fix(fix.address(), ALICE + "." + name, token)));
            desks.add(new OrderDesks.Http(new WebClient(http.address()).bearing(token), "two".equals(name)));
            desks.add(binary(admin, name));
        }
        for (String symbol : SYMBOLS) {
            openMarket(symbol);
        }
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(parts);
    }

    private void define(MarketSetup market) {
        market.participant(ALICE, ALICE, "hedge", "maker", "taker");
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        int usd = market.asset("USD", 2).id();
        for (String symbol : SYMBOLS) {
            market.instrument(symbol, 0, 1, 0, 1, ClearingTerms.derivative(ClearingKind.PERPETUAL, usd, 0, 0, tiers));
            market.treasury().mark(symbol, BigDecimal.valueOf(100));
            ids.put(symbol, market.trader(ALICE).instrument(symbol).id());
            symbols.put(ids.get(symbol), symbol);
        }
    }

    private void fund(MarketSetup market) {
        for (ListedAccountDecoder account :
                reader.client().list(reader.session().listing().begin(ListKind.ACCOUNTS), ListedAccountDecoder::new)) {
            ids.put(account.name(), account.accountId());
            market.treasury().deposit("USD", account.accountId(), BigDecimal.valueOf(1_000_000), Treasury.NO_REFERENCE);
        }
    }

    private OrderDesks.Binary binary(ExchangeEndpoint exchange, String name) {
        BlockingClient<IllegalStateException> client = own(new BlockingClient<>(
                exchange.connect(OPERATOR, new ConnectionListener() {}),
                exchange.idleStrategy()::idle,
                Polling.TIMEOUT,
                IllegalStateException::new));
        return new OrderDesks.Binary(
                client, client.attach(SessionConfig.of(ALICE, name), new SessionListener() {}), ids);
    }

    /** Leaves a trade at 100, a bid at 99 and an offer at 101, which stops and pegs need. */
    private void openMarket(String symbol) {
        for (String order : List.of("maker BUY 100", "taker SELL 100", "maker BUY 99", "maker SELL 101")) {
            String[] words = order.split(" ");
            assertNull(reader.enter(
                    nextId(),
                    new EnumMap<>(Map.of(
                            Attribute.SYMBOL,
                            symbol,
                            Attribute.ACCOUNT,
                            words[0],
                            Attribute.SIDE,
                            words[1],
                            Attribute.PRICE,
                            words[2],
                            Attribute.TYPE,
                            "LIMIT",
                            Attribute.QUANTITY,
                            "1"))));
        }
    }

    @Test
    void shouldRejectAReplaceOrGiveItsOrderEveryStatedAttribute() {
        Seeded.run(1, random -> {
            for (int i = 0; i < ORDERS; i++) {
                replaceOneOrder(random);
            }
            for (String kind : List.of("Fix", "Http", "Binary")) {
                for (String outcome : List.of(" own accepted", " other accepted", " own rejected", " other rejected")) {
                    assertTrue(counts.getOrDefault(kind + outcome, 0) >= 15, counts::toString);
                }
            }
        });
    }

    private void replaceOneOrder(Random random) {
        Desk owner = pick(random, desks);
        String id = nextId();
        Map<Attribute, String> entered = order(random);
        assertNull(owner.enter(id, entered), entered::toString);
        for (int i = 0; i < REPLACES; i++) {
            Desk desk = random.nextInt(3) == 0 ? owner : pick(random, desks);
            Map<Attribute, String> before = read(id, entered);
            Map<Attribute, String> stated = restate(random, desk, before);
            boolean isHonest = random.nextBoolean() || !contradict(random, desk, before, stated);
            String newId = nextId();
            String rejection = desk.replace(id, newId, stated);
            String story = desk + " states " + stated + " for " + before + ": " + rejection;
            assertTrue(rejection == null || !isHonest, story);
            id = rejection == null ? newId : id;
            Map<Attribute, String> after = read(id, entered);
            if (rejection == null) {
                stated.forEach((name, value) -> assertEquals(value, after.get(name), story));
                before.keySet().removeAll(CHANGEABLE);
            }
            before.forEach((name, value) -> assertEquals(value, after.get(name), story));
            counts.merge(
                    desk.getClass().getSimpleName()
                            + (desk.equals(owner) ? " own" : " other")
                            + (rejection == null ? " accepted" : " rejected"),
                    1,
                    Integer::sum);
        }
    }

    private Map<Attribute, String> read(String id, Map<Attribute, String> entered) {
        ExecutionReportDecoder order = reader.client()
                .request(() -> reader.change(id, entered).status())
                .first(ExecutionReportDecoder::new);
        return OrderDesks.read(order, symbols, entered.get(Attribute.ACCOUNT));
    }

    private static Map<Attribute, String> order(Random random) {
        Map<Attribute, String> order = new EnumMap<>(Attribute.class);
        String side = pick(random, List.of(BUY, BUY, "SELL", "SELL_SHORT"));
        boolean isBuy = BUY.equals(side);
        String type = pick(random, TYPES);
        order.put(Attribute.SYMBOL, pick(random, SYMBOLS));
        order.put(Attribute.ACCOUNT, pick(random, ACCOUNTS));
        order.put(Attribute.SIDE, side);
        order.put(Attribute.TYPE, "DARK".equals(type) ? isBuy ? "DARK_BELOW" : "DARK_ABOVE" : type);
        order.put(Attribute.TIME_IN_FORCE, pick(random, List.of("DAY", "GTC", GTD)));
        order.put(Attribute.QUANTITY, between(random, 20, 60));
        if (GTD.equals(order.get(Attribute.TIME_IN_FORCE))) {
            order.put(Attribute.EXPIRY, expiry(random));
        }
        if (!"STOP".equals(type) && !"TRAILING_STOP".equals(type)) {
            order.put(Attribute.PRICE, away(random, !isBuy));
        }
        switch (type) {
            case "LIMIT" -> {
                sometimes(random, order, Attribute.DISPLAY, between(random, 1, 9));
                sometimes(random, order, Attribute.POST_ONLY, TRUE);
            }
            case "PEGGED" -> {
                order.put(Attribute.PEG, pick(random, List.of("BID", "ASK", "MID")));
                order.put(Attribute.PEG_OFFSET, isBuy ? between(random, -9, -5) : between(random, 5, 9));
            }
            case "TRAILING_STOP" -> order.put(Attribute.TRAIL, between(random, 10, 19));
            case "DARK" -> order.put(Attribute.STOP, away(random, !isBuy));
            default -> {
                order.put(Attribute.STOP, away(random, isBuy));
                sometimes(random, order, Attribute.REDUCE_ONLY, TRUE);
            }
        }
        return order;
    }

    /** A replace that must pass: new prices and a new quantity, and over FIX also values that the order has. */
    private static Map<Attribute, String> restate(Random random, Desk desk, Map<Attribute, String> order) {
        Map<Attribute, String> stated = new EnumMap<>(order);
        if (desk instanceof OrderDesks.Fix) {
            for (Attribute name : List.of(Attribute.TIME_IN_FORCE, Attribute.EXPIRY, Attribute.DISPLAY)) {
                stated.computeIfPresent(name, (same, value) -> random.nextInt(4) == 0 ? null : value);
            }
        } else {
            stated.keySet()
                    .removeIf(name ->
                            name != Attribute.SYMBOL && name != Attribute.ACCOUNT && !CHANGEABLE.contains(name));
        }
        for (Attribute name : CHANGEABLE) {
            stated.computeIfPresent(name, (same, value) -> switch (random.nextInt(4)) {
                case 0 -> name == Attribute.PRICE ? value : null;
                case 1 -> value;
                default ->
                    name == Attribute.QUANTITY ? between(random, 20, 60) : away(random, Long.parseLong(value) > 100);
            });
        }
        return stated;
    }

    /** Gives one attribute the value that another random order has, and returns whether that has changed anything. */
    private static boolean contradict(
            Random random, Desk desk, Map<Attribute, String> order, Map<Attribute, String> stated) {
        Map<Attribute, String> other = order(random);
        other.putIfAbsent(Attribute.POST_ONLY, "false");
        other.keySet().retainAll(desk.attributes());
        // A price could make the order trade, unless its type has no such price.
        other.keySet().removeIf(name -> CHANGEABLE.contains(name) && order.containsKey(name));
        // FIX has one tag for both offsets, and one type for limit-if-touched orders in both directions.
        other.remove(order.containsKey(Attribute.TRAIL) ? Attribute.PEG_OFFSET : Attribute.TRAIL);
        if (order.get(Attribute.TYPE).startsWith("DARK")) {
            other.remove(Attribute.PEG_OFFSET);
            other.values().removeIf(value -> value.startsWith("DARK"));
        }
        Attribute name = pick(random, List.copyOf(other.keySet()));
        return !other.get(name).equals(stated.put(name, other.get(name)));
    }

    private static void sometimes(Random random, Map<Attribute, String> order, Attribute name, String value) {
        if (random.nextBoolean()) {
            order.put(name, value);
        }
    }

    private static String away(Random random, boolean isAbove) {
        return isAbove ? between(random, 110, 130) : between(random, 70, 90);
    }

    private static String expiry(Random random) {
        return Long.toString(Instant.parse("2100-01-01T00:00:00Z").toEpochMilli() + random.nextInt(1_000_000));
    }

    private static String between(Random random, long first, long last) {
        return Long.toString(Seeded.between(random, first, last));
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private String nextId() {
        names++;
        return "id-" + names;
    }
}
