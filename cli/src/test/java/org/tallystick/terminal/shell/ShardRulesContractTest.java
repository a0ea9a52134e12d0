package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.terminal.shell.AdminDrivers.DONE;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.admin.ShardDifferences;
import org.tallystick.admin.ShardException;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.shell.AdminDrivers.Driver;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** Terminal, HTTP and Java follow the same shard rules. All tests share two shards; the last two stop and restart one. */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ShardRulesContractTest {
    private static final String DUPLICATE = "DUPLICATE_ID";
    private static final String SERVING = "SERVING";
    private static final String BOTH = "[[0,1]]";

    private AdminDrivers exchange;
    private boolean wasStopped;
    private boolean wasRestarted;

    @BeforeAll
    void start(@TempDir Path dir) throws IOException {
        exchange = new AdminDrivers(dir);
        genesis("--max-open-orders 134217728").fails(ExitCodes.FAILED, "node 0", "-Xmx");
        genesis("--shard 1 --max-instruments 200 --skip-memory-check").says("now has");
        genesis("--max-instruments 300 --skip-memory-check").fails(ExitCodes.FAILED, "shard 1", "is 200, not 300");
        // Shard 0 is still empty, and gets the default limits.
        assertEquals(200, exchange.admin.addAsset("BASE", 2).orThrow());
        exchange.startGateway(SERVING, SERVING);
    }

    @AfterAll
    void stop() {
        CloseHelper.close(exchange);
    }

    private Typed genesis(String options) {
        return Typed.alone("cluster genesis --timeout 60 --shard-file " + exchange.file + " " + options);
    }

    private JsonNode instruments() {
        return exchange.type("instrument list").get("instruments");
    }

    private static String column(JsonNode rows, String key, String name, String column) {
        return rows.valueStream()
                .filter(row -> row.get(key).asText().equals(name))
                .map(row -> row.get(column))
                .toList()
                .toString();
    }

    private String shardsOf(String symbol) {
        return column(instruments(), "symbol", symbol, "shard");
    }

    /** Shards share a row only if id and decimals are equal. */
    private String shardsOfAsset(String symbol) {
        return column(exchange.type("money assets").get("assets"), "asset", symbol, "shards");
    }

    private int emptierShard() {
        List<String> shards = instruments().findValuesAsText("shard");
        return Collections.frequency(shards, "1") < Collections.frequency(shards, "0") ? 1 : 0;
    }

    private void assertUniqueIds() {
        JsonNode all = instruments();
        assertEquals(
                all.size(), Set.copyOf(all.findValuesAsText("instrumentId")).size(), all::toString);
    }

    @Test
    @Order(1)
    void shouldAcceptARepeatedGenesisAndRejectLimitsOutOfRange() {
        genesis("--shard 0 --max-instruments 1000").says("already has");
        genesis("--max-participants 65536").fails(ExitCodes.WRONG_USAGE, "1 to 65535");
        genesis("--max-sessions 100000").fails(ExitCodes.WRONG_USAGE, "--ring-bytes-total 409600000");
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource
    void shouldPlaceAnInstrumentWithItsQuoteAssetOrElseOnTheEmptierShard(Driver driver) {
        int emptier = emptierShard();
        assertEquals(DONE, exchange.addInstrument(driver, "A-" + driver, null));
        assertEquals("[" + emptier + "]", shardsOf("A-" + driver));

        int fuller = 1 - emptierShard();
        assertEquals(DONE, exchange.addAsset(driver, "Q-" + driver, 2));
        exchange.type("instrument add B-" + driver + " --base BASE --quote Q-" + driver + " --shard " + fuller);
        assertEquals(DONE, exchange.addSpotMarket(driver, "C-" + driver, "BASE", "Q-" + driver));
        assertEquals("[" + fuller + "]", shardsOf("C-" + driver));
        assertUniqueIds();
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void shouldRejectADuplicateSymbol(Driver driver) {
        String symbol = "D-" + driver;
        assertEquals(DONE, exchange.addInstrument(driver, symbol, 1));
        for (Integer shard : Arrays.asList(0, 1, null)) {
            assertEquals(DUPLICATE, exchange.addInstrument(driver, symbol, shard));
        }
        assertEquals(DUPLICATE, exchange.addAsset(driver, symbol, 2));
        assertEquals("[1] []", shardsOf(symbol) + " " + shardsOfAsset(symbol));
        assertEquals(DONE, exchange.addInstrument(driver, "d-" + driver, 0), "symbols are case-sensitive");
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void shouldGiveAnAssetOneIdAndReserveItsSymbolOnAllShards(Driver driver) {
        String partial = "E-" + driver;
        exchange.type("money asset " + partial + " 2 --shard 1");
        assertEquals(DUPLICATE, exchange.addInstrument(driver, partial, 0));
        assertEquals(DUPLICATE, exchange.addAsset(driver, partial, 3));
        for (String symbol : List.of("F-" + driver, partial, partial)) {
            assertEquals(DONE, exchange.addAsset(driver, symbol, 2));
            assertEquals(BOTH, shardsOfAsset(symbol));
        }
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void shouldSendACommandToAllShards(Driver driver) {
        String name = driver.name();
        int id = exchange.admin
                .addParticipant(name, Set.of(NameDirectory.Role.TRADER))
                .orThrow();
        assertTrue(exchange.admin.addAccount(name, "main").isComplete());
        Polling.await(() -> DONE.equals(exchange.block(driver, name, id)));
        exchange.type("participant release " + name + " --shard 0");
        assertEquals(
                List.of("block " + name + ": active on shard 0; blocked on shard 1"),
                exchange.admin.differences().stream()
                        .filter(it -> it.name().startsWith(name))
                        .map(ShardDifferences.Difference::text)
                        .toList());
    }

    @Test
    @Order(3)
    void shouldHoldForConcurrentRequestsAndNamedShardsAtAGateway() {
        List<CompletableFuture<WebClient.Answer>> answers = IntStream.range(0, 6)
                .mapToObj(i -> exchange.web.send(
                        "POST",
                        "/admin/asset?shard=" + i % 2,
                        AdminDrivers.instrument("G" + i / 2, AdminDrivers.UNCLEARED)))
                .toList();
        assertEquals(
                List.of(200, 200, 200, 409, 409, 409),
                answers.stream().map(it -> it.join().status()).sorted().toList());
        assertUniqueIds();
        for (int shard = 0; shard < 2; shard++) {
            assertEquals(DUPLICATE, exchange.posted("/admin/currency?shard=" + shard, "{'symbol':'G0','decimals':2}"));
            for (String expected : List.of(DONE, DUPLICATE)) {
                assertEquals(
                        expected, exchange.posted("/admin/currency?shard=" + shard, "{'symbol':'GC','decimals':2}"));
            }
        }
    }

    /** The gateway's snapshot then lacks XYZ. */
    private void addXyzAndStopItsShard() {
        if (!wasStopped) {
            wasStopped = true;
            exchange.stopGateway();
            exchange.admin.addInstrument("XYZ", 1);
            exchange.stopShard(1);
            exchange.startGateway(SERVING, "AWAY");
            exchange.timeout(1);
        }
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource
    void shouldRejectADuplicateSymbolAndReportAPartialResultWhileItsShardIsDown(Driver driver) {
        addXyzAndStopItsShard();
        assertEquals(ShardException.UNAVAILABLE, exchange.addInstrument(driver, "XYZ", 0));
        // On a busy machine, shard 0 may miss the short timeout too.
        Polling.until(() -> exchange.addAsset(driver, "H-" + driver, 2), "MISSED [1]"::equals);
    }

    @Order(5)
    @ParameterizedTest
    @EnumSource
    void shouldCompleteAPartialResultWhenTheShardIsBack(Driver driver) {
        addXyzAndStopItsShard();
        if (!wasRestarted) {
            wasRestarted = true;
            exchange.startShard(1);
            exchange.timeout(60);
            exchange.awaitGateway(SERVING, SERVING);
        }
        assertEquals(DONE, exchange.addAsset(driver, "H-" + driver, 2));
        assertEquals(BOTH, shardsOfAsset("H-" + driver));
        assertEquals(DUPLICATE, exchange.addInstrument(driver, "XYZ", 0));
        assertEquals("[1]", shardsOf("XYZ"));
    }
}
