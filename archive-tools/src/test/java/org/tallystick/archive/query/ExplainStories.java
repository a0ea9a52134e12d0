package org.tallystick.archive.query;

import static org.tallystick.archive.scenario.ScenarioClient.ABSENT;
import static org.tallystick.codecs.types.Side.BUY;
import static org.tallystick.codecs.types.Side.SELL;
import static org.tallystick.codecs.types.TimeInForce.DAY;
import static org.tallystick.codecs.types.TimeInForce.FOK;
import static org.tallystick.codecs.types.TimeInForce.GTC;
import static org.tallystick.codecs.types.TimeInForce.GTD;
import static org.tallystick.codecs.types.TimeInForce.IOC;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.Scenario.GenesisChanges;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** Small histories in which everything happens that an exchange can record, each with the events that are to be explained. */
final class ExplainStories {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int TRADER = 1;
    private static final int GATEWAY = 2;
    private static final int CONSUMER = 4;
    private static final int AUDITOR = 8;
    private static final int OPERATOR = 16;
    private static final int ALICES = 2;
    private static final int BOBS = 3;
    private static final int ABC = 1;
    private static final int XYZ = 2;

    /** One thing that happens, and the events that tell of it. */
    record Chapter(String title, long firstSeq, long lastSeq) {}

    final String name;
    final Scenario node;
    final List<Chapter> chapters = new ArrayList<>();
    ScenarioClient ops;
    ScenarioClient alice;
    ScenarioClient bob;

    private ExplainStories(String name, ClockMode clock, Consumer<GenesisChanges> genesis) {
        this.name = name;
        this.node = new Scenario(clock).open(genesis);
    }

    /** All stories. */
    static List<ExplainStories> all() {
        return List.of(
                continuous(),
                protectedOrders(),
                changes(),
                newOrderChecks(),
                changeChecks(),
                longWork(),
                workBudget(),
                auctions(),
                sessions(),
                flowTime(),
                refusals(),
                attaching(),
                administration(),
                keys(),
                tokens(),
                blocks());
    }

    private static ExplainStories keys() {
        ExplainStories story = new ExplainStories("keys", ClockMode.LOG, genesis -> genesis.rulesVersion = 2).market();
        List<VerifyingKey> keys = Stream.of("a", "b", "c", "d")
                .map(digit -> new VerifyingKey(digit.repeat(64)))
                .toList();
        ScenarioClient admin = story.node.client(Scenario.OPERATOR, "keys", keys.get(0), true);
        Consumer<VerifyingKey> register = key -> admin.registerKey("ALICE", "desk", key, Set.of(KeyRole.VIEW));
        story.chapter("three keys for one client", () -> keys.subList(1, 4).forEach(register));
        ScenarioClient viewer = story.node.client("ALICE", "viewer", keys.get(1), false);
        story.chapter("a viewer trades", () -> viewer.limit(ALICES, 1, ABC, Side.BUY, 1000, 10));
        story.chapter("a name revokes", () -> story.ops.revokeKey(keys.get(1)));
        story.chapter("the admin revokes", () -> keys.subList(0, 2).forEach(admin::revokeKey));
        story.chapter("a revoked key returns", () -> register.accept(keys.get(1)));
        return story;
    }

    private static ExplainStories tokens() {
        ExplainStories story =
                new ExplainStories("tokens", ClockMode.LOG, genesis -> genesis.rulesVersion = 3).market();
        ScenarioClient admin = story.node.client(Scenario.OPERATOR, "keys", new VerifyingKey("a".repeat(64)), true);
        IntConsumer register = number ->
                admin.registerToken("%012x%052x".formatted(number, 0), "ALICE", Set.of(KeyRole.TRADE), "a bot", 0);
        story.chapter("a new token", () -> register.accept(0));
        story.chapter("the admin revokes", () -> admin.revokeToken("0".repeat(64), "ALICE"));
        story.chapter("a revoked token returns", () -> register.accept(0));
        IntStream.rangeClosed(1, MessageLimits.MAX_LIVE_TOKENS).forEach(register);
        story.chapter("a token too many", () -> register.accept(1000));
        story.chapter("a user logs out", () -> story.alice.logOut(7, 0));
        return story;
    }

    private void chapter(String title, Runnable happens) {
        long first = node.lastEvent() + 1;
        happens.run();
        chapters.add(new Chapter(title, first, node.lastEvent()));
    }

    /** Operator, two traders with an account each, and an instrument that trades. */
    private ExplainStories market() {
        ops = node.client(Scenario.OPERATOR, "main");
        ops.defineAccount(1, 1, "house");
        ops.defineParticipant(2, "ALICE", TRADER);
        ops.defineParticipant(3, "BOB", TRADER);
        ops.defineAccount(ALICES, 2, "");
        ops.defineAccount(BOBS, 3, "prop");
        ops.instrument(ABC, "ABC");
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        alice = node.client("ALICE", "a1");
        bob = node.client("BOB", "b1");
        return this;
    }

    private void sell(long clOrdId, long price, long quantity) {
        alice.limit(ALICES, clOrdId, ABC, SELL, price, quantity);
    }

    private void buy(long clOrdId, long price, long quantity) {
        bob.limit(BOBS, clOrdId, ABC, BUY, price, quantity);
    }

    private static ExplainStories continuous() {
        ExplainStories story = new ExplainStories(
                        "continuous trading", ClockMode.LOG, genesis -> genesis.maxFillsPerCommand = 3)
                .market();
        story.chapter("an order into an empty book", () -> story.sell(1, 1010, 100));
        story.sell(2, 1010, 50);
        story.sell(3, 1015, 30);
        story.chapter("an order that does not reach the other side", () -> story.buy(1, 1005, 40));
        story.chapter("an order that joins a level", () -> story.buy(2, 1005, 40));
        story.chapter("a sweep over two levels, the rest of which rests", () -> story.buy(3, 1020, 200));
        story.chapter("a fill of a resting order in part", () -> story.sell(4, 1005, 10));
        story.chapter(
                "an immediate-or-cancel order that finds nothing",
                () -> story.bob.order(BOBS, 10, ABC, BUY, 900, 10, IOC));
        story.sell(5, 1030, 20);
        story.chapter(
                "an immediate-or-cancel order that trades in part",
                () -> story.bob.order(BOBS, 11, ABC, BUY, 1030, 50, IOC));
        story.sell(6, 1040, 20);
        story.chapter(
                "a fill-or-kill order that cannot be filled", () -> story.bob.order(BOBS, 12, ABC, BUY, 1045, 21, FOK));
        story.chapter(
                "a fill-or-kill market order that cannot be filled",
                () -> story.bob.order(BOBS, 13, ABC, BUY, ABSENT, 500, FOK));
        story.chapter("a fill-or-kill order that is filled", () -> story.bob.order(BOBS, 14, ABC, BUY, 1045, 20, FOK));
        story.chapter("a market order into an empty side", () -> story.bob.order(BOBS, 15, ABC, BUY, ABSENT, 5, GTC));
        story.sell(7, 1050, 5);
        story.chapter("a market order that is not filled", () -> story.bob.order(BOBS, 16, ABC, BUY, ABSENT, 8, DAY));
        for (int i = 0; i < 4; i++) {
            story.sell(20 + i, 1060 + i, 1);
        }
        story.chapter(
                "a fill-or-kill order that would need too many trades",
                () -> story.bob.order(BOBS, 17, ABC, BUY, 1100, 4, FOK));
        story.chapter("an order at the bound of trades", () -> story.buy(18, 1100, 10));
        return story;
    }

    private static ExplainStories protectedOrders() {
        ExplainStories story = new ExplainStories(
                        "post-only and protected orders", ClockMode.LOG, genesis -> genesis.rulesVersion = 2)
                .market();
        story.sell(1, 1010, 100);
        story.chapter(
                "a post-only order that would trade",
                () -> story.bob.newOrder(BOBS, 1, ABC, BUY, OrdType.LIMIT, DAY, 1010, 20, 1));
        story.chapter(
                "a post-only order that cannot rest",
                () -> story.bob.newOrder(BOBS, 1, ABC, BUY, OrdType.LIMIT, IOC, 1000, 20, 1));
        story.bob.newOrder(BOBS, 1, ABC, BUY, OrdType.LIMIT, DAY, 1000, 20, 1);
        story.chapter(
                "a replace of a post-only order to a price that trades",
                () -> story.replaceOpen(1, ABSENT, 1010, ABSENT));
        story.chapter(
                "a market order at its worst price",
                () -> story.bob.newOrder(BOBS, 2, ABC, BUY, OrdType.MARKET, DAY, 1011, 120, 0));
        return story;
    }

    private static ExplainStories changes() {
        ExplainStories story = new ExplainStories("changing orders", ClockMode.LOG, genesis -> {}).market();
        story.sell(1, 1010, 100);
        story.sell(2, 1010, 100);
        story.buy(1, 1000, 100);
        story.buy(2, 1000, 100);
        story.chapter("a replace that keeps the place", () -> story.replaceOpen(1, ABSENT, ABSENT, 60));
        story.chapter("a replace of nothing", () -> story.replaceOpen(1, ABSENT, ABSENT, ABSENT));
        story.chapter("a replace that only renames", () -> story.replaceOpen(1, 101, ABSENT, ABSENT));
        story.chapter("a replace to more", () -> story.replaceOpen(101, ABSENT, ABSENT, 61));
        story.chapter("a replace to a new price and a new name", () -> story.replaceOpen(101, 102, 1001, ABSENT));
        story.chapter("a replace that trades", () -> story.replaceOpen(2, ABSENT, 1010, 120));
        story.sell(3, 1012, 100);
        story.chapter("a reduce", () -> story.alice.reduce(ALICES, 3, ABSENT, ABC, 40));
        ScenarioClient second = story.node.client("ALICE", "a2");
        story.chapter("a reduce by another session", () -> second.reduce(ALICES, 3, ABSENT, ABC, 10));
        story.chapter(
                "a replace by another session",
                () -> second.replace(ALICES, 3, ABSENT, ABSENT, ABC, 1013, ABSENT, QuantityMeaning.OPEN, ABSENT));
        story.chapter("a cancel by another session", () -> second.cancel(ALICES, 3, ABSENT, ABC));
        story.chapter("a reduce of all", () -> story.bob.reduce(BOBS, 102, ABSENT, ABC, 1_000));
        story.buy(3, 1010, 30);
        story.chapter(
                "a replace to less than is filled",
                () -> story.alice.replace(ALICES, 2, ABSENT, ABSENT, ABC, ABSENT, 50, QuantityMeaning.TOTAL, ABSENT));
        story.buy(4, 900, 10);
        story.chapter("a cancel by order id", () -> story.bob.cancel(BOBS, ABSENT, story.lastOrder(), ABC));
        story.buy(5, 900, 10);
        story.ops.tradingPhase(ABC, TradingPhase.CLOSING_AUCTION);
        story.chapter("a replace in a call", () -> story.replaceOpen(5, ABSENT, 905, ABSENT));
        return story;
    }

    private void replaceOpen(long clOrdId, long newClOrdId, long price, long open) {
        bob.replace(BOBS, clOrdId, ABSENT, newClOrdId, ABC, price, open, QuantityMeaning.OPEN, ABSENT);
    }

    private long lastOrder() {
        return node.engine().venue().exchange().nextOrderId() - 1;
    }

    private static ExplainStories newOrderChecks() {
        ExplainStories story = new ExplainStories("checks of new orders", ClockMode.LOG, genesis -> {
                    genesis.maxOpenOrders = 5;
                    genesis.maxAuctionOrders = 2;
                    genesis.shard = 3;
                })
                .market();
        story.ops.instrument(XYZ, "XYZ", 5, 10, 20, 100);
        story.ops.tradingPhase(XYZ, TradingPhase.CONTINUOUS);
        story.ops.defineParticipant(4, "EVE", AUDITOR | CONSUMER);
        ScenarioClient eve = story.node.client("EVE", "e1");
        story.chapter("no trader", () -> eve.limit(ALICES, 1, ABC, BUY, 1000, 1));
        story.chapter("no account", () -> story.bob.limit(9, 1, ABC, BUY, 1000, 1));
        story.chapter("another's account", () -> story.bob.limit(ALICES, 1, ABC, BUY, 1000, 1));
        story.chapter("no instrument", () -> story.bob.limit(BOBS, 1, 7, BUY, 1000, 1));
        story.chapter(
                "a stop order until a date, with everything",
                () -> story.bob.newOrder(
                        BOBS,
                        1,
                        XYZ,
                        BUY,
                        OrdType.STOP_LIMIT,
                        GTD,
                        1000,
                        20,
                        ExchangeCommands.POST_ONLY,
                        990,
                        10,
                        Scenario.START_NS));
        story.chapter("quantity 0", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 1000, 0));
        story.chapter("off the lot", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 1000, 25));
        story.chapter("too little", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 1000, 10));
        story.chapter("too much", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 1000, 110));
        story.chapter(
                "a limit order without a limit",
                () -> story.bob.newOrder(BOBS, 1, XYZ, BUY, OrdType.LIMIT, DAY, ABSENT, 20, 0));
        story.chapter("price 0", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 0, 20));
        story.chapter("off the tick", () -> story.bob.limit(BOBS, 1, XYZ, BUY, 1003, 20));
        story.chapter(
                "a market order with a price",
                () -> story.bob.newOrder(BOBS, 1, XYZ, BUY, OrdType.MARKET, DAY, 1000, 20, 0));
        story.bob.limit(BOBS, 1, XYZ, BUY, 1000, 20);
        story.chapter("a name twice", () -> story.bob.limit(BOBS, 1, ABC, BUY, 1000, 1));
        story.bob.replace(BOBS, 1, ABSENT, 2, XYZ, ABSENT, ABSENT, QuantityMeaning.OPEN, ABSENT);
        story.chapter("an old name", () -> story.bob.limit(BOBS, 1, ABC, BUY, 1000, 1));
        story.ops.tradingPhase(ABC, TradingPhase.OPENING_AUCTION);
        story.chapter("a market order in a call", () -> story.bob.order(BOBS, 5, ABC, BUY, ABSENT, 1, DAY));
        story.buy(5, 1000, 1);
        story.buy(6, 1000, 1);
        story.chapter("one order too many in a call", () -> story.buy(7, 1000, 1));
        story.ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        story.buy(7, 1000, 1);
        story.chapter("one live order too many", () -> story.buy(8, 1000, 1));
        story.ops.tradingPhase(ABC, TradingPhase.HALTED);
        story.chapter("a halt", () -> story.buy(9, 1000, 1));
        return story;
    }

    private static ExplainStories changeChecks() {
        ExplainStories story =
                new ExplainStories("checks of changes", ClockMode.LOG, genesis -> genesis.maxOpenOrders = 4).market();
        story.ops.instrument(XYZ, "XYZ", 5, 10, 20, 100);
        story.ops.tradingPhase(XYZ, TradingPhase.CONTINUOUS);
        story.ops.defineParticipant(4, "EVE", AUDITOR);
        ScenarioClient eve = story.node.client("EVE", "e1");
        ScenarioClient bob = story.bob;
        story.chapter("no trader", () -> eve.cancel(ALICES, 1, ABSENT, ABC));
        story.chapter("no account", () -> bob.cancel(9, 1, ABSENT, ABC));
        story.chapter("another's account", () -> bob.cancel(ALICES, 1, ABSENT, ABC));
        story.chapter("no order named", () -> bob.cancel(BOBS, ABSENT, ABSENT, ABC));
        story.chapter("no instrument", () -> bob.cancel(BOBS, 1, ABSENT, 8));
        story.chapter("no such order ever", () -> bob.cancel(BOBS, 99, ABSENT, ABC));
        story.chapter("no such order id ever", () -> bob.status(BOBS, ABSENT, 4_000, ABC));
        story.sell(1, 1010, 5);
        long alices = story.lastOrder();
        story.buy(1, 1010, 5);
        story.chapter("an order that is filled", () -> bob.cancel(BOBS, 1, ABSENT, ABC));
        story.chapter("an order that is filled, by its id", () -> bob.cancel(BOBS, ABSENT, alices, ABC));
        story.buy(1, 1000, 5);
        bob.cancel(BOBS, 1, ABSENT, ABC);
        story.chapter("an order that is cancelled", () -> bob.reduce(BOBS, 1, ABSENT, ABC, 1));
        story.sell(2, 1010, 5);
        long second = story.lastOrder();
        story.chapter("another account's order", () -> bob.cancel(BOBS, ABSENT, second, ABC));
        bob.limit(BOBS, 1, XYZ, BUY, 1000, 60);
        story.chapter("an order of another instrument", () -> bob.cancel(BOBS, 1, ABSENT, ABC));
        story.chapter("a reduce by nothing", () -> bob.reduce(BOBS, 1, ABSENT, XYZ, 0));
        story.chapter("a reduce off the lot", () -> bob.reduce(BOBS, 1, ABSENT, XYZ, 7));
        story.chapter("a replace off the tick", () -> story.replaceXyz(ABSENT, 1001, 30, QuantityMeaning.OPEN, ABSENT));
        story.chapter("a replace to price 0", () -> story.replaceXyz(ABSENT, 0, 30, QuantityMeaning.OPEN, ABSENT));
        story.chapter(
                "a replace to quantity 0", () -> story.replaceXyz(ABSENT, ABSENT, 0, QuantityMeaning.TOTAL, ABSENT));
        story.chapter(
                "a replace off the lot", () -> story.replaceXyz(ABSENT, ABSENT, 33, QuantityMeaning.OPEN, ABSENT));
        story.chapter(
                "a replace to too little", () -> story.replaceXyz(ABSENT, ABSENT, 10, QuantityMeaning.TOTAL, ABSENT));
        story.alice.limit(ALICES, 3, XYZ, SELL, 1000, 20);
        story.chapter(
                "a replace to too much", () -> story.replaceXyz(ABSENT, ABSENT, 90, QuantityMeaning.OPEN, ABSENT));
        story.chapter(
                "a replace that assumed too little filled",
                () -> story.replaceXyz(ABSENT, ABSENT, 30, QuantityMeaning.OPEN, 0));
        story.chapter(
                "a replace to more than there can be",
                () -> story.replaceXyz(ABSENT, ABSENT, Long.MAX_VALUE / 10 * 10, QuantityMeaning.OPEN, ABSENT));
        bob.limit(BOBS, 2, XYZ, BUY, 995, 20);
        story.chapter(
                "a replace to another's name", () -> story.replaceXyz(2, ABSENT, 30, QuantityMeaning.OPEN, ABSENT));
        bob.limit(BOBS, 4, XYZ, BUY, 995, 20);
        story.chapter(
                "a replace to one name too many", () -> story.replaceXyz(9, ABSENT, 30, QuantityMeaning.OPEN, ABSENT));
        story.ops.tradingPhase(XYZ, TradingPhase.HALTED);
        story.chapter("a replace in a halt", () -> story.replaceXyz(ABSENT, ABSENT, 30, QuantityMeaning.OPEN, ABSENT));
        story.chapter("a mass cancel by no trader", () -> eve.massCancel(ALICES, 1, ExchangeCommands.NO_ID, null));
        story.chapter("a mass cancel of no account", () -> bob.massCancel(9, 1, ExchangeCommands.NO_ID, null));
        story.chapter("a mass cancel of another's account", () -> bob.massCancel(ALICES, 1, ABC, null));
        story.chapter("a mass cancel in no instrument", () -> bob.massCancel(BOBS, 1, 9, Side.BUY));
        story.ops.tradingPhase(XYZ, TradingPhase.CLOSED);
        story.chapter("an order that expired", () -> bob.cancel(BOBS, 4, ABSENT, XYZ));
        return story;
    }

    private void replaceXyz(long newClOrdId, long price, long quantity, QuantityMeaning meaning, long assumed) {
        bob.replace(BOBS, 1, ABSENT, newClOrdId, XYZ, price, quantity, meaning, assumed);
    }

    private static ExplainStories longWork() {
        ExplainStories story =
                new ExplainStories("long work", ClockMode.LOG, genesis -> genesis.maxWorkPerStep = 3).market();
        for (int i = 1; i <= 5; i++) {
            story.buy(i, 1000 - i, 10);
        }
        story.chapter(
                "a mass cancel that takes two steps",
                () -> story.bob.massCancel(BOBS, 55, ExchangeCommands.NO_ID, null));
        story.chapter("a second one", () -> story.bob.massCancel(BOBS, 56, ABC, Side.SELL));
        story.chapter("its second step", () -> story.node.timer(1));
        story.buy(6, 1000, 10);
        story.sell(6, 1010, 10);
        story.chapter("a mass cancel of one side in one step", () -> story.bob.massCancel(BOBS, ABSENT, ABC, Side.BUY));
        for (int i = 11; i <= 15; i++) {
            story.buy(i, 1000 - i, 10);
        }
        story.chapter("a closing that takes two steps", () -> story.ops.tradingPhase(ABC, TradingPhase.CLOSED));
        story.chapter("another phase meanwhile", () -> story.ops.tradingPhase(ABC, TradingPhase.PRE_OPEN));
        story.chapter("its second step", () -> story.node.timer(1));
        story.ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
        ScenarioClient late =
                new Joining(story.node, "BOB", "b2").terms(SECOND_NS / 2).client();
        for (int i = 21; i <= 25; i++) {
            late.limit(BOBS, i, ABC, BUY, 1000 - i, 10);
        }
        story.chapter("a lost connection", () -> story.node.disconnect(late.connection()));
        story.chapter("time goes by", () -> story.node.timer(6));
        ScenarioClient leaving =
                new Joining(story.node, "BOB", "b4").terms(SECOND_NS / 10).client();
        leaving.limit(BOBS, 29, ABC, BUY, 1000, 10);
        story.chapter("an attachment is ended", leaving::terminate);
        story.chapter("nobody comes back", () -> story.node.timer(1));
        ScenarioClient hasty = new Joining(story.node, "BOB", "b3").terms(0).client();
        hasty.limit(BOBS, 31, ABC, BUY, 1000, 10);
        story.chapter("a lost connection without a window", () -> story.node.disconnect(hasty.connection()));
        return story;
    }

    private static ExplainStories workBudget() {
        ExplainStories story = new ExplainStories("work budget", ClockMode.LOG, genesis -> {
                    genesis.rulesVersion = 5;
                    genesis.maxFillsPerCommand = 2;
                })
                .market();
        for (int i = 1; i <= 3; i++) {
            story.sell(i, 1000, 10);
        }
        story.bob.order(ABC).account(BOBS).id(1).buy(30).pegged(PegType.BID, 1).send();
        story.chapter("a bid moves a peg, which needs too many trades", () -> story.buy(2, 999, 10));
        story.chapter("the peg continues", () -> story.node.timer(1));
        return story;
    }

    /** A client with terms of cancel-on-disconnect. */
    private record Joining(Scenario node, String participant, String session) {
        Terms terms(long windowNs) {
            return new Terms(this, windowNs);
        }

        record Terms(Joining of, long windowNs) {
            ScenarioClient client() {
                ScenarioClient client = of.node.client(of.participant, of.session);
                return client.terms(CancelOnDisconnect.BOTH, windowNs).attachOn(of.node.connect(of.participant));
            }
        }
    }

    private static ExplainStories auctions() {
        ExplainStories story = new ExplainStories("auctions", ClockMode.LOG, genesis -> {}).market();
        story.ops.tradingPhase(ABC, TradingPhase.OPENING_AUCTION);
        story.chapter("an order in a call", () -> story.buy(1, 1000, 100));
        story.sell(1, 1010, 100);
        story.chapter("an indicative of nothing is nothing new", () -> story.node.timer(1));
        story.sell(2, 990, 60);
        story.chapter("an indicative", () -> story.node.timer(1));
        story.chapter(
                "continuous trading of a crossed book", () -> story.ops.tradingPhase(ABC, TradingPhase.CONTINUOUS));
        story.chapter("an uncross with a surplus of buys", () -> story.ops.uncross(ABC, ABSENT));
        story.chapter("an indicative that goes away", () -> story.node.timer(1));
        story.chapter("an uncross of a book that is not crossed", () -> story.ops.uncross(ABC, ABSENT));
        story.bob.massCancel(BOBS, ABSENT, ABC, null);
        story.alice.massCancel(ALICES, ABSENT, ABC, null);
        story.chapter("an uncross of an empty book", () -> story.ops.uncross(ABC, ABSENT));
        story.buy(11, 1005, 50);
        story.buy(12, 1003, 10);
        story.sell(11, 1001, 80);
        story.chapter("an uncross with a surplus of sells", () -> story.ops.uncross(ABC, ABSENT));
        story.bob.massCancel(BOBS, ABSENT, ABC, null);
        story.alice.massCancel(ALICES, ABSENT, ABC, null);
        story.buy(21, 1010, 40);
        story.sell(21, 1000, 40);
        story.chapter("an uncross nearest to the last price", () -> story.ops.uncross(ABC, ABSENT));
        story.buy(31, 1010, 40);
        story.buy(32, 1008, 10);
        story.sell(31, 1000, 30);
        story.sell(32, 1006, 20);
        story.chapter("an uncross at a given price", () -> story.ops.uncross(ABC, 1007));
        story.ops.instrument(XYZ, "XYZ");
        story.ops.tradingPhase(XYZ, TradingPhase.PRE_OPEN);
        story.bob.limit(BOBS, 41, XYZ, BUY, 1010, 40);
        story.alice.limit(ALICES, 41, XYZ, SELL, 1000, 40);
        story.chapter("an uncross before the first trade", () -> story.ops.uncross(XYZ, ABSENT));
        story.bob.limit(BOBS, 42, XYZ, BUY, 1010, 70);
        story.bob.limit(BOBS, 43, XYZ, BUY, 1005, 30);
        story.alice.limit(ALICES, 42, XYZ, SELL, 1000, 70);
        story.chapter("an uncross with the least surplus", () -> story.ops.uncross(XYZ, ABSENT));
        story.chapter("an uncross off the tick", () -> {
            story.ops.instrument(3, "ODD", 5, 1, 1, 100);
            story.ops.uncross(3, 1001);
        });
        story.chapter("an uncross at price 0", () -> story.ops.uncross(3, 0));
        return story;
    }

    private static ExplainStories sessions() {
        ExplainStories story = new ExplainStories("sessions", ClockMode.LOG, genesis -> {}).market();
        story.ops.defineParticipant(5, "GATE", GATEWAY, 2, 3);
        story.chapter("a session over a gateway", () -> {
            long connection = story.node.connect("GATE");
            ScenarioClient over = story.node.client("ALICE", "unused").connection(connection);
            over.negotiate("BOB", "over gate", 9).negotiate("BOB", "over-gate", 9);
        });
        story.chapter("superseded", () -> story.bob.attachOn(story.node.connect("BOB")));
        story.chapter("terminated", () -> story.bob.terminate());
        story.bob.terms(CancelOnDisconnect.BOTH, 5 * SECOND_NS).attach();
        story.buy(1, 1000, 10);
        story.chapter("a connection is lost", () -> story.node.disconnect(story.bob.connection()));
        story.chapter("a new leader", () -> story.node.newTerm(2));
        story.chapter("attached in time", () -> story.bob.attachOn(story.node.connect("BOB")));
        story.node.disconnect(story.bob.connection());
        story.chapter("not attached in time", () -> {
            story.node.timer(49);
            story.node.timer(2);
        });
        story.bob.attachOn(story.node.connect("BOB"));
        long next = story.bob.nextClientSeq();
        story.chapter("a gap of one", () -> {
            story.bob.nextClientSeq(next + 1);
            story.buy(2, 1000, 10);
        });
        story.chapter("given up", () -> story.bob.sequenceFill(next + 4));
        story.chapter("a gap of three", () -> {
            story.bob.nextClientSeq(next + 7);
            story.buy(3, 1000, 10);
        });
        return story;
    }

    private static ExplainStories flowTime() {
        ExplainStories story = new ExplainStories("time of the flow", ClockMode.FLOW, genesis -> {}).market();
        ScenarioClient late =
                new Joining(story.node, "BOB", "b2").terms(SECOND_NS).client();
        late.limit(BOBS, 1, ABC, BUY, 1000, 10);
        late.limit(BOBS, 2, ABC, BUY, 1000, 10);
        story.node.disconnect(late.connection());
        story.node.pass(2 * SECOND_NS);
        story.chapter("a command that ends a window, and meets nobody", () -> story.sell(1, 1000, 10));
        story.node.disconnect(story.bob.connection());
        story.chapter("a command without a time", () -> story.alice.time(ABSENT).cancel(ALICES, 1, ABSENT, ABC));
        return story;
    }

    private static ExplainStories refusals() {
        ExplainStories story =
                new ExplainStories("refused messages", ClockMode.LOG, genesis -> genesis.maxConnections = 6).market();
        ScenarioClient alice = story.alice;
        long connection = alice.connection();
        byte[] good = new byte[8 + 28];
        UnsafeBuffer message = new UnsafeBuffer(good);
        story.chapter("three bytes", () -> story.node.raw(connection, (byte) 1, (byte) 2, (byte) 3));
        story.chapter("a schema of somebody", () -> story.raw(message, 28, 46, 99, 0, 36));
        story.chapter("a template of the exchange", () -> story.raw(message, 28, 60, 710, 0, 36));
        story.chapter("a version to come", () -> story.raw(message, 28, 46, 710, 7, 36));
        story.chapter("a block of another length", () -> story.raw(message, 20, 46, 710, 0, 36));
        story.chapter("a block that is cut", () -> story.raw(message, 28, 46, 710, 0, 30));
        story.chapter("bytes behind the end", () -> story.raw(new UnsafeBuffer(new byte[50]), 28, 46, 710, 0, 50));
        story.chapter("a group that cannot be", () -> story.raw(new UnsafeBuffer(new byte[100]), 58, 40, 710, 0, 70));
        story.chapter("no token", () -> alice.token(ABSENT).hash());
        alice.token(4711);
        story.chapter("number 0", () -> alice.nextClientSeq(0).hash());
        story.chapter("session 0", () -> alice.nextClientSeq(1).sessionId(0).hash());
        story.chapter("an empty name", () -> alice.negotiate("ALICE", "", 5));
        story.chapter("an attach id of 0", () -> alice.negotiate("ALICE", "x", 0));
        story.chapter("terms that are none", () -> {
            alice.sessionId(2).terms(CancelOnDisconnect.NULL_VAL, 0).establish(5, 1);
            alice.terms(CancelOnDisconnect.NEVER, 0);
        });
        story.chapter("no such session", () -> alice.sessionId(77).hash());
        story.chapter("another's session", () -> alice.sessionId(3).hash());
        alice.sessionId(2).nextClientSeq(1);
        story.chapter("a wrong token", () -> alice.token(1).hash());
        story.chapter(
                "a number too great",
                () -> alice.token(4711).nextClientSeq(1L << 62).hash());
        story.chapter("a second genesis", () -> {
            UnsafeBuffer genesis = new UnsafeBuffer(new byte[512]);
            int length = GenesisParameters.of(5, ClockMode.LOG, "X").encode(genesis, 0);
            story.node.message(connection, genesis, 0, length);
        });
        alice.nextClientSeq(1).attachOn(story.node.connect("ALICE"));
        story.chapter(
                "a superseded connection", () -> alice.connection(connection).hash());
        story.node.connect("BOB");
        story.node.connect("BOB");
        long beyond = story.node.connect("BOB");
        story.chapter(
                "a connection too many", () -> story.bob.connection(beyond).hash());
        story.node.timer(700);
        long node = story.node.connect(NodePrincipal.of(1));
        story.chapter("the hash of a node by somebody", () -> alice.blockHash(1, 3, 70, 5));
        story.chapter("a block to come", () -> alice.connection(node).blockHash(1, 3, 71, 5));
        story.chapter("a block too old", () -> alice.blockHash(1, 3, 2, 5));
        alice.blockHash(1, 3, 70, 5);
        story.chapter("another hash of a block", () -> alice.blockHash(1, 3, 70, 6));
        return story;
    }

    private void raw(UnsafeBuffer message, int blockLength, int template, int schema, int version, int length) {
        message.putShort(0, (short) blockLength);
        message.putShort(2, (short) template);
        message.putShort(4, (short) schema);
        message.putShort(6, (short) version);
        node.message(alice.connection(), message, 0, length);
    }

    private static ExplainStories attaching() {
        ExplainStories story = new ExplainStories("refused attachments", ClockMode.LOG, genesis -> {
                    genesis.maxSessions = 4;
                    genesis.maxConnections = 6;
                })
                .market();
        long alices = story.alice.connection();
        ScenarioClient client = story.node.client("ALICE", "a2");
        story.chapter("for somebody else", () -> client.negotiate("BOB", "b9", 1));
        long nobody = story.node.connect("NOBODY");
        story.chapter("for nobody", () -> client.connection(nobody).negotiate("NOBODY", "n1", 1));
        client.connection(alices);
        story.chapter("one session too many", () -> client.negotiate("ALICE", "a3", 1));
        client.negotiate("ALICE", "a2", 10);
        story.chapter("an attach id that is lower", () -> client.negotiate("ALICE", "a2", 9));
        story.chapter("an attach id with another token", () -> client.token(5).negotiate("ALICE", "a2", 10));
        story.chapter("another token to establish", () -> client.establish(10, 1));
        client.token(4711);
        story.chapter("what was not negotiated", () -> client.establish(11, 1));
        story.chapter("reports of another log", () -> client.establish(10, 500));
        story.chapter("a lower attach id to establish", () -> client.establish(3, 1));
        client.establish(10, 1);
        client.terminate();
        story.chapter("an attachment that has ended", () -> client.negotiate("ALICE", "a2", 10));
        story.chapter("an attachment that has ended, to establish", () -> client.establish(10, 1));
        story.chapter("no such session", () -> client.sessionId(44).establish(1, 1));
        story.node.connect("BOB");
        long beyond = story.node.connect("BOB");
        story.chapter("a connection too many", () -> client.connection(beyond).negotiate("BOB", "b1", 50));
        return story;
    }

    private static ExplainStories administration() {
        ExplainStories story = new ExplainStories("administration", ClockMode.LOG, genesis -> {});
        story.chapters.add(new Chapter("genesis", 1, story.node.lastEvent()));
        ScenarioClient ops = story.node.client(Scenario.OPERATOR, "main");
        story.ops = ops;
        story.chapter("a participant", () -> ops.defineParticipant(2, "ALICE", TRADER));
        story.chapter("an account", () -> ops.defineAccount(1, 2, "a"));
        story.chapter("an instrument", () -> ops.instrument(ABC, "ABC"));
        story.chapter("a phase", () -> ops.tradingPhase(ABC, TradingPhase.CONTINUOUS));
        story.chapter("hashes", () -> ops.hash());
        ScenarioClient alice = story.node.client("ALICE", "a1");
        story.chapter("a phase by a trader", () -> alice.tradingPhase(ABC, TradingPhase.CLOSED));
        story.chapter("hashes for a trader", () -> alice.hash());
        story.chapter("a phase of nothing", () -> ops.tradingPhase(9, TradingPhase.CLOSED));
        story.chapter("an indicative of nothing", () -> alice.indicative(9));
        story.chapter("a number twice", () -> ops.instrument(ABC, "DEF"));
        story.chapter("a symbol twice", () -> ops.instrument(XYZ, "ABC"));
        story.chapter("a participant's number twice", () -> ops.defineParticipant(2, "X", TRADER));
        story.chapter("a participant's name twice", () -> ops.defineParticipant(3, "ALICE", TRADER));
        story.chapter("an account's number twice", () -> ops.defineAccount(1, 1, "b"));
        story.chapter("an account of nobody", () -> ops.defineAccount(2, 9, "b"));
        story.chapter("an account beyond the bound", () -> ops.defineAccount(101, 1, "b"));
        story.chapter("an instrument beyond the bound", () -> ops.instrument(101, "B"));
        story.chapter("a participant beyond the bound", () -> ops.defineParticipant(101, "B", TRADER));
        story.chapter("a node's name", () -> ops.defineParticipant(3, "tallystick-node-0", TRADER));
        story.chapter("a gateway for nobody", () -> ops.defineParticipant(3, "G", GATEWAY, 9));
        story.chapter("a trader that represents", () -> ops.defineParticipant(3, "G", TRADER, 2));
        story.chapter("quantities off the lot", () -> ops.instrument(XYZ, "XYZ", 1, 10, 15, 100));
        story.chapter("a blank in a name", () -> ops.defineParticipant(3, "A B", OPERATOR));
        story.chapter(
                "too many decimals",
                () -> ops.defineInstrument(XYZ, "XYZ", "", InstrumentKind.SPOT, 19, 1, 0, 1, 1, 1));
        story.chapter("a phase that is none", () -> ops.tradingPhase(ABC, TradingPhase.NULL_VAL));
        story.chapter("a role that is none", () -> ops.defineParticipant(3, "R", 1 << 9));
        return story;
    }

    private static ExplainStories blocks() {
        ExplainStories story = new ExplainStories("blocks", ClockMode.LOG, genesis -> {}).market();
        long[] nodes = new long[3];
        for (int i = 0; i < nodes.length; i++) {
            nodes[i] = story.node.connect(NodePrincipal.of(i));
        }
        ScenarioClient client = story.ops;
        story.chapter("a block", () -> story.node.timer(10));
        client.connection(nodes[0]).blockHash(0, 3, 1, 111);
        client.connection(nodes[2]).blockHash(2, 3, 1, 222);
        story.chapter("a node that differs", () -> client.connection(nodes[1]).blockHash(1, 3, 1, 111));
        story.node.timer(10);
        client.connection(nodes[0]).blockHash(0, 3, 2, 333);
        client.connection(nodes[1]).blockHash(1, 3, 2, 333);
        story.chapter(
                "a node that agrees again", () -> client.connection(nodes[2]).blockHash(2, 3, 2, 333));
        story.node.timer(10);
        client.connection(nodes[0]).blockHash(0, 3, 3, 1);
        client.connection(nodes[1]).blockHash(1, 3, 3, 2);
        story.chapter("a dispute", () -> client.connection(nodes[2]).blockHash(2, 3, 3, 3));
        return story;
    }
}
