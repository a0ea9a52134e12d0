package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TimeInForce;

/** A site is closed, opened and retired alike under every version of the rules. */
class SiteChangesTest {
    private static final long CLUSTER = 99;
    private static final long NODE = 900;

    private SessionStory story;
    private long clOrdId;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldTakeNoOrderUntilTheLastRestoredOneIsCancelled(int rules) {
        takeOverWithFiveBids(rules);
        assertEquals(List.of("SITE_CLOSED"), sell("CommandRejected", "reason"));
        story.log.openSite(false).restore(1);
        assertEquals(SiteState.CLOSED, site());

        story.attach("OPS", "desk");
        story.log.openSite(false).openSite(true).timer();
        assertEquals(Collections.nCopies(4, "TAKEOVER"), values("OrderCancelled", "reason"));
        assertEquals(List.of("SITE_CLOSED"), sell("CommandRejected", "reason"));
        story.log.timer();
        assertEquals(SiteState.OPEN, site());
        assertEquals(List.of(), sell("Trade", "price"));

        story.attach("OPS", "desk");
        story.log.openSite(false).timer();
        assertEquals(SiteState.OPEN, site());
        assertEquals(1, story.scenario.engine.venue().exchange().openOrders());
        story.scenario.assertSameFromAnySnapshot();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldRetireOnlyOnANodesWordForALaterTakeoverOfThisCluster(int rules) {
        takeOverWithFiveBids(rules);
        story.attach("OPS", "desk");
        story.log.openSite(true).connect(NODE, NodePrincipal.of(0));
        story.log.connect(NODE + 1, "OPS");
        story.log.retire(NODE + 1, CLUSTER, 8);
        story.log.retire(NODE, CLUSTER + 1, 8);
        story.log.retire(NODE, CLUSTER, 7);
        assertEquals(List.of("100"), sell("Trade", "price"));

        story.log.retire(NODE, CLUSTER, 8);
        story.log.restore(1);
        story.attach("OPS", "desk");
        story.log.openSite(true);
        assertEquals(List.of("SITE_RETIRED"), sell("CommandRejected", "reason"));
        story.scenario.assertSameFromAnySnapshot();
    }

    private void takeOverWithFiveBids(int rules) {
        story = new SessionStory(rules, log -> {
            log.maxWorkPerStep = 2;
        });
        story.attach("ALICE", "s");
        for (int i = 0; i < 5; i++) {
            story.log.order(SessionStory.ALICE, EngineFixture.INSTRUMENT, ++clOrdId, Side.BUY, 100, 1, TimeInForce.GTC);
        }
        story.log.takeOver(7);
        assertEquals(List.of("CLOSED"), values("SiteStateChanged", "siteState"));
    }

    private List<String> sell(String event, String field) {
        story.attach("BOB", "s");
        story.log.order(SessionStory.BOB, EngineFixture.INSTRUMENT, ++clOrdId, Side.SELL, 100, 1, TimeInForce.GTC);
        return values(event, field);
    }

    private List<String> values(String event, String field) {
        return EngineScenario.values(story.scenario.fullEvents(), event, field);
    }

    private SiteState site() {
        story.scenario.events();
        return story.scenario.engine.venue().exchange().blocks().site();
    }
}
