package org.tallystick.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.WebClient;

/** Changes over HTTP to the orders of an uncross that makes one trade with each timer event. */
final class WaitingCancelTest {
    private static final String ABC = "/assets/ABC";

    @Test
    void shouldRespondWithWhatTheUncrossHasLeft() {
        try (GatewayFixture fixture = new GatewayFixture()) {
            Gateway gateway = fixture.start();
            WebClient operator = fixture.user(GatewayFixture.OPERATOR, gateway);
            WebClient alice = fixture.user("ALICE", gateway);
            operator.post("/admin/capacity", "{'limit':'fills_per_command','value':1}")
                    .ok();
            fixture.setUp(market -> market.phase("ABC", TradingPhase.CLOSING_AUCTION));
            order(fixture.user("BOB", gateway), "'side':'sell','qty':12,'displayQty':1");
            String filled = order(alice, "'side':'buy','qty':10");
            String partly = order(alice, "'side':'buy','qty':10");
            String behind = order(alice, "'side':'buy','qty':10");
            operator.post(ABC + "/admin/uncross", "{}").ok();

            CompletableFuture<WebClient.Answer> late = alice.send("POST", "/orders/cancelOrder/" + filled, "{}");
            CompletableFuture<WebClient.Answer> cancel = alice.send("POST", "/orders/cancelOrder/" + partly, "{}");
            CompletableFuture<WebClient.Answer> reduce =
                    alice.send("POST", "/orders/reduceOrder/" + behind, "{'qty':3}");

            assertEquals(404, late.join().status());
            assertEquals("10", late.join().json().at("/order/filledQty").asText());
            assertEquals("CANCELED 2", cancel.join().text("status", "filledQty"));
            assertEquals("7", reduce.join().text("openQty"));
        }
    }

    private static String order(WebClient user, String fields) {
        return user.post(ABC + "/orders/makeOrder", "{'type':'limit','limit':10," + fields + "}")
                .text("orderID");
    }
}
