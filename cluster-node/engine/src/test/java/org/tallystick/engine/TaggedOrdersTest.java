package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Version 3 of the rules keeps and reports tagged attributes. Older versions reject them as older releases do. */
class TaggedOrdersTest {
    private static final long ALGO_ID = OrderField.ALGO_ID.value();

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    private void open(int rulesVersion) {
        log.rulesVersion = rulesVersion;
        log.open();
        scenario.skip();
    }

    private static List<Boolean> tagged(List<String> messages) {
        return messages.stream()
                .map(text -> text.contains("value=7|tag=ALGO_ID"))
                .toList();
    }

    @Test
    void shouldRepeatATermInEveryEventAndReportOfItsOrder() {
        open(3);
        log.tagged(7, ALGO_ID, 0).keyed(1, 1).goodTillDate(1, 1, 1000, "");
        log.replace(1, 1, 1, 2, 1001, 5).reduce(1, 1, 2, 1).status(1, 1, 2, Long.MIN_VALUE);
        log.order(3, Side.SELL, 1001, 1, TimeInForce.IOC).cancel(1, 1, 2);
        log.tagged(7, ALGO_ID, 0).goodTillDate(9, 1, 1000, "");

        // Accepted, replaced, reduced, the other order, their trade, cancelled, rejected.
        assertEquals(List.of(true, true, true, false, false, true, true), tagged(scenario.fullEvents()));
        assertEquals(List.of(true, true, true, true, false, true, false, true, true), tagged(scenario.fullReports(1)));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldLeaveTheNextOrderWithout() {
        open(3);
        log.tagged(7, ALGO_ID, 0).goodTillDate(1, 1, 1000, "").cancel(1, 1, 1);
        log.goodTillDate(1, 2, 1000, "").tagged().goodTillDate(1, 3, 1000, "");

        assertEquals(List.of(true, true, false, false), tagged(scenario.fullEvents()));
    }

    @Test
    void shouldCountATermInTheHashOfTheMarket() {
        open(3);
        long first = marketHashWith(1, 7);

        assertEquals(first, marketHashWith(1, 7));
        assertNotEquals(first, marketHashWith(1, 8));
    }

    private long marketHashWith(long clOrdId, long algoId) {
        log.cancel(1, 1, clOrdId).tagged(algoId, ALGO_ID, 0).goodTillDate(1, clOrdId, 1000, "");
        return scenario.marketHash();
    }

    static Stream<Arguments> badGroups() {
        return Stream.of(
                Arguments.of("BAD_VALUE", new long[] {0, ALGO_ID, 0}),
                Arguments.of("BAD_VALUE", new long[] {1L << 31, ALGO_ID, 0}),
                Arguments.of("MISSING_FIELD", new long[] {Long.MIN_VALUE, ALGO_ID, 0}),
                Arguments.of("BAD_ENUM", new long[] {7, OrderField.PRICE.value(), 0}),
                Arguments.of("BAD_ENUM", new long[] {7, 254, 0}),
                Arguments.of("BAD_GROUP", new long[] {7, ALGO_ID, 1}),
                Arguments.of("BAD_GROUP", new long[] {7, ALGO_ID, 0, 7, ALGO_ID, 0}));
    }

    @ParameterizedTest
    @MethodSource("badGroups")
    void shouldRefuseABadGroup(String reason, long[] entries) {
        open(3);
        log.tagged(entries).goodTillDate(1, 1, 1000, "");

        assertEquals(List.of("BusinessMessageReject " + reason), scenario.reports(1));
        assertEquals(0, scenario.engine.orders().liveCount());
    }

    @Test
    void shouldRefuseTermsUnderVersion2UntilItIsUpgraded() {
        open(2);
        log.tagged(7, ALGO_ID, 0).goodTillDate(1, 1, 1000, "");
        assertEquals(List.of("MessageRefused UNSUPPORTED_VERSION"), scenario.events());
        assertEquals(List.of("MessageReject UNSUPPORTED_RULES"), scenario.replies());

        log.connect(100, new NodePrincipal.KnownRules(0, 1, 3).principal());
        upgrade(3, 0);
        log.operator.clientSeq--;
        log.tagged(7, ALGO_ID, 0).goodTillDate(1, 1, 1000, "");

        assertEquals(List.of(false, true), tagged(scenario.fullEvents()));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldRefuseAnUpgradeThatOlderReleasesRefusedForItsHeader() {
        open(1);
        log.connect(100, new NodePrincipal.KnownRules(0, 1, 2).principal());
        upgrade(2, TaggedTerms.VERSION);

        assertEquals(List.of("MessageRefused UNKNOWN_TEMPLATE"), scenario.events());
    }

    @Test
    void shouldRefuseAGenesisThatOlderReleasesRefusedForItsHeader() {
        log.rulesVersion = 2;
        log.connect(EngineFixture.CONNECTION, "OPS");
        log.genesis(
                message -> new MessageHeaderEncoder().wrap(message.buffer(), 0).version(TaggedTerms.VERSION));

        assertEquals(List.of("MessageReject UNSUPPORTED_VERSION"), scenario.replies());
    }

    private void upgrade(int rulesVersion, int schemaVersion) {
        byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + RulesUpgradeEncoder.BLOCK_LENGTH];
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        new RulesUpgradeEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, header)
                .rulesVersion(rulesVersion);
        header.version(schemaVersion);
        log.raw(EngineFixture.CONNECTION, bytes);
    }
}
