package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Router;
import org.tallystick.client.trading.ShardCancels;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.embedded.RemoteShards;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.testing.TestFiles;

/** The terminal and a router at two shards, each a node in a process. The tests build on each other. */
@Tag("process")
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TwoShardsTest {
    private static final int USAGE = ExitCodes.WRONG_USAGE;
    private static final int FAILED = ExitCodes.FAILED;

    private static Path dir;
    private static Seat seat;

    @BeforeAll
    static void begin(@TempDir Path folder) {
        dir = folder;
        cluster("start --shards 2 --nodes 1 --durability memory --no-feed").says("shard 0:", "shard 1:");
        seat = new Seat(LocalCluster.open(dir.resolve("shard-0")), dir);
        seat.type("instrument list").says("no instruments");
        cluster("genesis --max-instruments 500").says("shard 1:", "now has these limits");
        seat.type("participant add ALICE", "participant add BOB", "money asset USD 2")
                .says("shard 1: added BOB");
        seat.type("instrument add ABC --uncleared").says("on shard 0, which has the fewest");
        seat.type("instrument add XYZ --uncleared").says("on shard 1");
    }

    @AfterAll
    static void close() {
        cluster("stop");
        if (seat != null) {
            seat.close();
        }
    }

    private static Typed cluster(String line) {
        return Typed.alone("cluster " + line + " --dir " + dir);
    }

    private static String members(int shard) {
        return LocalCluster.open(dir.resolve("shard-" + shard)).members().get(0).toString();
    }

    private static String file(String name, String text) throws IOException {
        return " --shard-file " + Files.writeString(dir.resolve(name), text) + " --key "
                + dir.resolve(LocalCluster.DEVELOPMENT_KEY);
    }

    /** Runs the commands that the check names, and returns the kinds of the differences. */
    private static List<String> mend() {
        JsonNode differences =
                seat.type("shards check --json").fails(FAILED).json().get("differences");
        differences.forEach(each -> seat.type(each.get("mend").textValue()).done());
        seat.type("shards check").says("no difference");
        return differences.findValuesAsText("kind");
    }

    @Test
    @Order(1)
    void shouldRefuseAStartThatContradictsTheFolder() {
        cluster("start --shards 1").fails(USAGE, "has 2 shards");
        cluster("start --shards 2 --nodes 3").fails(USAGE, "first started with nodes 1");
        Typed.alone("cluster start --shards 2 --dir " + dir.resolve("shard-0")).fails(USAGE, "has a single cluster");
        cluster("reseed --node 0").fails(USAGE, "--shard");
        cluster("status --shard 2").fails(USAGE, "no shard 2");
        assertEquals("leader", cluster("status --json").text("/shards/1/nodes/0/role"));
    }

    @Test
    @Order(2)
    void shouldTakePlainSymbolsAndUniteLists() {
        seat.type("sell 5 XYZ at 10 id ask --as BOB").says("order 1-1");
        assertEquals(
                1,
                seat.alone("order buy 2 XYZ at 10 --as ALICE --json")
                        .json()
                        .get("shard")
                        .intValue());
        seat.type("buy 1 ABC at 9 id ask --as BOB", "open --as BOB").says("shard  order", "0      1", "1    1-1");
        seat.type("cancel ask --as BOB").fails(USAGE, "shards 0, 1");
        seat.type("cancel 1 --as BOB", "replace ask at 11 --as BOB", "book XYZ --once")
                .says("cancelled", "11.00");
        seat.type("cancel 7-1 --as BOB").fails(FAILED, "shard 7");
        seat.type("status 1-2 --as ALICE", "instrument bust XYZ 1-1").says("bought 2", "trade-id 1-1");
        seat.type("buy 1 XYY at 1").fails(FAILED, "Did you mean XYZ?");
        seat.type("quote ABC bid 1 at 9 XYZ bid 1 at 8 --as ALICE").says("shard 0: ABC bid", "shard 1: XYZ bid");
        seat.type("quote NONE bid 1 at 1 ABC bid 1 at 7 XYZ bid 1 at 6 --as ALICE")
                .fails(FAILED, "no instrument 'NONE'");
        seat.type("open --as ALICE").says("7.00", "6.00");
        seat.type("mmp set --net-limit 900 --window-ms 1 --as ALICE").done();
        assertEquals(
                2,
                seat.type("mmp list --as ALICE --json")
                        .json()
                        .get("protections")
                        .size());
        Typed cancelled = seat.type("mass-cancel --as ALICE --json");
        assertEquals(2, cancelled.json().get("cancelled").intValue());
        assertEquals(1, cancelled.json().at("/shards/1/cancelled").intValue());
        seat.type("alert add XYZ above 12 --as BOB", "alert cancel 1 --as BOB").says("cancelled");
        seat.type("instrument halt --all", "instrument phase ABC continuous", "instrument phase XYZ continuous")
                .says("shard 1: XYZ: halted", "XYZ: continuous, was halted");
        assertEquals(
                List.of("0", "1"), seat.type("instrument list --json").json().findValuesAsText("shard"));
        assertEquals(
                "[0,1]",
                seat.type("participant list --json")
                        .json()
                        .at("/participants/2/shards")
                        .toString());
        seat.assertCompletes("book X", "XYZ");
        seat.type("watch --once --as BOB").says("shard 0: ", "shard 1: ");

        CompletableFuture<Typed> watch = seat.begin("watch --as BOB --limit 1 --json", "on shard 1");
        seat.alone("order cancel 1-1 --as BOB").done();
        assertEquals(1, watch.join().json().get("shard").intValue());
    }

    @Test
    @Order(3)
    void shouldKeepMoneyOnItsShard() throws IOException {
        seat.type(
                        "instrument add GOLD --future --quote USD --tick 1 --margin 10/5 --max-price-age off --mark 100 --shard 1")
                .done();
        seat.type("instrument add OIL --future --quote USD --tick 1 --margin 10/5 --max-price-age off --mark 50")
                .says("on shard 1, where");
        seat.type(
                        "instrument add CORN --future --quote USD --tick 1 --margin 10/5 --max-price-age off --mark 5 --shard 0")
                .done();
        seat.type("money deposit USD ALICE 100").fails(USAGE, "--shard");
        seat.type("money insure USD 100").fails(USAGE, "--shard");
        seat.type("money deposit USD ALICE 100 --shard 1", "money insure GOLD 7", "money books")
                .says("107.00");
        assertEquals(
                1,
                seat.type("account balances --as ALICE --json")
                        .json()
                        .at("/balances/0/shard")
                        .intValue());
        seat.type("account statement --as ALICE --csv").says("other_account,shard\n", ",1\n");
        Path prices = Files.writeString(dir.resolve("prices.csv"), "GOLD,101\nCORN,6\nOIL,51\n");
        seat.type("money feed --set mark " + prices).says("3 prices sent");
        assertEquals("6", seat.type("instrument show CORN --json").text("/clearing/mark"));
        seat.type("money guard OIL 5", "money budget OIL 3", "money terms OIL --margin 20/10")
                .done();
        seat.type("money index OIL 80").fails(FAILED, "tally money confirm OIL 80 --cluster " + dir);
        seat.type("instrument list").says("stale, index 80 held", "20/10", "3.00");
        assertEquals("80", seat.type("money confirm OIL 80 --json").text("/clearing/index"));

        seat.type("money send USD ALICE 30 --shard 1 --to-shard 0 --reference 5")
                .says("arrived on shard 0");
        seat.type("money send USD ALICE 30 --shard 1 --to-shard 0 --reference 5")
                .says("sent before");
        seat.type("money send USD ALICE 71 --shard 1 --to-shard 0").fails(FAILED, "Nothing was sent");
        String export = " --dir " + dir + " --to duckdb:" + dir.resolve("all.duckdb");
        Typed.alone("log export" + export).says("shard 0: ", "shard 1: ");
        Typed.alone("log export check" + export).says("shard 0:", "shard 1:");
        Path half = dir.resolve("half.properties");
        TestFiles.io(() -> Files.writeString(half, "shard.0.cluster=shard-0"));
        String check = "log export check --shard-file " + half + " --to duckdb:" + dir.resolve("all.duckdb");
        Typed.alone(check).fails(FAILED, "shard 1, which the shard file lacks");
        Typed.alone(check + " --shard 0").says("clean");
    }

    @Test
    @Order(4)
    void shouldGiveEqualIdsAndMendWhatAShardMissed() {
        seat.type("buy 1 XYZ at 1", "cancel 1-5", "shards check").says("no difference");
        seat.type("participant add ALICE").says("shard 1: ALICE already exists");
        seat.type("participant add ALICE --roles auditor").fails(FAILED, "with --roles trader");
        Path key = dir.resolve("bot.key");
        Typed.alone("keys new " + key + " --participant CY").done();
        seat.type(
                        "participant add CY --shard 1",
                        "participant add HUB --roles gateway --represents BOB,ALICE --shard 0",
                        "money asset EUR 2 --shard 1",
                        "keys register " + key + " --shard 1",
                        "participant block CY --shard 1")
                .done();

        assertEquals(List.of("participant", "participant", "account", "asset", "key", "block"), mend());

        Path old = dir.resolve("viewer.key");
        Typed.alone("keys new " + old + " --participant CY").done();
        seat.type("keys register " + old + " --roles view,trade --shard 0").done();
        seat.type("keys register " + old, "keys register " + old, "shards check")
                .says("CY/main: view,trade", "no difference");
    }

    @Test
    @Order(5)
    void shouldTradeOnWhileAllNodesOfOneShardAreKilled() throws IOException {
        String remote = file("remote.properties", "shard.0.members=" + members(0) + "\nshard.1.members=" + members(1));
        try (RemoteShards shards = RemoteShards.open(ShardFile.read(dir), way -> way);
                Router router =
                        Router.connect(shards.all(), TraderConfig.of("ALICE", "bot"), new TraderListener() {})) {
            router.await(router::isReady);
            Dialog before = router.place(router.order("XYZ").buy(1).limit(2_00)).join();
            cluster("kill --all --shard 1").says("killed");
            router.await(() -> router.shardsAway().equals(List.of(1)));

            router.place(router.order("ABC").buy(3).limit(9_00)).join();
            Throwable refusal = assertThrows(
                    CompletionException.class,
                    () -> router.place(router.order("XYZ").buy(1).limit(1)).join());
            assertTrue(refusal.getMessage().contains("shard-1 is unavailable"), refusal::getMessage);
            ShardCancels cancels = router.cancelOnAllShards().join();
            assertEquals(1, cancels.cancelled());
            assertEquals(Set.of(1), cancels.missed().keySet());
            useTerminalWithoutShardOne(remote);

            cluster("start --no-feed").says("runs already", "started");
            assertEquals(Ending.CANCELLED, router.ended(before.id()).join().ending());
            router.await(router::isReady);
            assertTrue(router.place(router.order("XYZ").buy(1).limit(1)).join().isPlaced());
        }
        assertEquals(List.of("participant", "account", "key", "block"), mend());

        Path old = dir.resolve("old.key");
        Typed.alone("keys new " + old + " --participant CY").done();
        seat.type("keys register " + old + " --roles view,trade --shard 0").done();
        seat.type("keys register " + old, "keys register " + old, "shards check")
                .says("CY/main: view,trade", "no difference");
        seat.type("buy 1 XYZ at 1 --as DI").says("order 1-");
        Typed.alone("shards relay --once --cluster " + dir).says("in flight: 0");
        assertEquals(
                "4.00", Typed.alone("shards transfers --json --cluster " + dir).text("/transfers/0/received"));
    }

    private static void useTerminalWithoutShardOne(String remote) {
        // The test's own time limit is shorter than this one.
        Typed.alone("order buy 1 ABC at 8 --as BOB --timeout 1000" + remote).says("resting");
        seat.type("buy 1 XYZ at 1 --as BOB").fails(FAILED, "shard 1 is unavailable");
        Typed list = seat.type("instrument list --json").fails(FAILED, "The list is not complete");
        assertEquals("ABC", list.json().at("/instruments/0/symbol").asText(), list::out);
        assertEquals("[1]", list.json().get("shardsAway").toString());
        assertTrue(list.err().contains("shard 1 is unavailable"), list::err);
        seat.type("account balances --as ALICE").fails(FAILED, "The list is not complete");
        seat.type("instrument list --shard 0").says("ABC");
        seat.type("participant list").says("BOB");
        seat.type("instrument add NEW --uncleared").fails(FAILED, "cannot be asked");
        seat.type("money send USD ALICE 4 --shard 0 --to-shard 1").fails(FAILED, "Nothing was sent");
        seat.type("money send USD ALICE 4 --shard 0 --to-shard 1 --no-wait").says("in flight");
        seat.type("participant add DI").fails(FAILED, "NOT done on shard 1");
        Typed kill = seat.type("participant kill BOB").fails(FAILED, "NOT done on shard 1");
        assertTrue(kill.out().contains("shard 0: BOB is killed"), kill::out);
        assertEquals(
                "UNAVAILABLE",
                seat.type("keys revoke " + dir.resolve("bot.key") + " --json").text("/shards/1/error/code"));
        assertEquals("away", seat.type("shards check --json").fails(FAILED).text("/differences/0/kind"));
    }

    @Test
    @Order(6)
    void shouldAddAShardAndDefineOnItWhatTheOthersHave() {
        cluster("start --shards 3 --no-feed").says("shard 2:");
        String at = " --timeout 60 --cluster " + dir;
        Typed.alone("instrument add NEW --uncleared --shard 2" + at).done();
        for (JsonNode each :
                Typed.alone("shards check --json" + at).fails(FAILED).json().get("differences")) {
            Typed.alone(each.get("mend").textValue().replaceFirst("^tally ", "") + at)
                    .done();
        }

        Typed.alone("shards check" + at).says("no difference");
        Typed.alone("order buy 1 NEW at 1 --as ALICE" + at).says("order 2-1");
    }

    @Test
    @Order(7)
    void shouldAnswerAWrongFileAndASymbolOnTwoShards() throws IOException {
        String twice = file("twice.properties", "shard.0.cluster=shard-0\nshard.1.members=" + members(0));
        assertEquals(
                List.of("same-cluster", "genesis"),
                Typed.alone("shards check --json --timeout 60" + twice)
                        .fails(FAILED)
                        .json()
                        .findValuesAsText("kind"));
        Typed.alone("participant add EVE --timeout 60"
                        + file("swapped.properties", "shard.0.cluster=shard-1\nshard.1.cluster=shard-0"))
                .fails(FAILED, "its genesis says shard 1");
        assertFalse(seat.type("participant list").done().contains("EVE"));

        Typed.alone("instrument add ABC --uncleared --timeout 60 --cluster " + dir.resolve("shard-1"))
                .done();
        assertTrue(seat.type("shards check").fails(FAILED).out().contains("the symbol ABC is on shards 0, 1"));
        seat.type("buy 1 ABC at 1 --as ALICE").fails(FAILED, "ABC is on shards 0, 1");
        seat.type("buy 1 ABC at 1 --as ALICE --shard 1", "buy 1 XYZ at 1 --as ALICE")
                .done();
    }
}
