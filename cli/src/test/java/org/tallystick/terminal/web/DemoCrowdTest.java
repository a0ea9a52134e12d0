package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedExchange;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.Durability;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.WebClient;

/** The demo's crowd keeps trading while an operator changes the venue. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DemoCrowdTest {
    private static final String UNCLEARED = ",'clearing':null,'protection':null";

    private EmbeddedExchange exchange;
    private DemoCrowd crowd;
    private Gateway gateway;
    private WebClient operator;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        String token = new TokenStore(folder).create(DemoCrowd.OPERATOR, TokenStore.ROLES, "test");
        exchange = EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY));
        ExchangeEndpoint admin = exchange.withKey(exchange.developmentKey());
        crowd = new DemoCrowd(admin, 1);
        gateway = Gateway.launch(GatewayConfig.of(admin, DemoCrowd.OPERATOR, folder)
                .port(TestPorts.free())
                .build());
        operator = new WebClient(gateway.address()).bearing(token);
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(gateway, crowd, exchange);
    }

    @Test
    void shouldLeaveNewInstrumentsToNewCustomers() {
        list("NEW", UNCLEARED);
        list("CLEARED", ",'assetID':500,'clearing':{'kind':'SPOT','currency':'USD','baseCurrency':'ETH'}");
        change("/admin/participant", "{'participant':'CAROL'}");
        change("/admin/account", "{'participant':'CAROL','account':'main'}");
        WebClient carol = operator.bearing(
                change("/admin/token", "{'participant':'CAROL'}").text("token"));
        carol.post("/assets/NEW/orders/makeOrder", "{'side':'sell','type':'limit','qty':1,'limit':10}")
                .ok();

        assertEquals(
                "FILLED",
                change("/assets/NEW/orders/makeOrder", "{'side':'buy','type':'market','qty':1}")
                        .text("status"));
        change("/assets/NEW/admin/protection", "{'collar':5}");
        awaitTrade("GOLD");
    }

    @Test
    void shouldFollowARenameAHaltAndNewTerms() {
        change("/assets/ABC/admin/rename", "{'newSymbol':'ABD'}");
        change("/assets/ABD/admin/halt", "{}");
        change("/assets/ABD/admin/amend", "{'tickSize':'0.07','lotSize':997}");
        change("/assets/ABD/admin/phase", "{'phase':'CONTINUOUS'}");
        awaitTrade("ABD");
    }

    @Test
    void shouldOutliveItsInstruments() {
        change(
                "/assets/ETH-PERP/admin/delist",
                "{'price':" + operator.get("/assets/ETH-PERP").text("mark") + "}");
        for (String ticker : List.of("AUCT", "ETH-USD")) {
            change("/assets/" + ticker + "/admin/delist", "{}");
            list(ticker, UNCLEARED);
        }
        awaitTrade("GOLD");
    }

    @Test
    void shouldReturnAfterAKill() {
        change("/admin/kill", "{'participant':'CROWD'}");
        change("/admin/release", "{'participant':'CROWD'}");
        awaitTrade("GOLD");
    }

    private void list(String ticker, String fields) {
        change("/admin/asset", "{'ticker':'" + ticker + "','tickSize':'0.01','lotSize':'1'" + fields + "}");
        change("/assets/" + ticker + "/admin/phase", "{'phase':'CONTINUOUS'}");
    }

    /** Returns once the crowd has read a list that is newer than the change. */
    private WebClient.Answer change(String path, String body) {
        WebClient.Answer answer = operator.post(path, body);
        answer.ok();
        long seq = operator.get("/health").ok().get("seq").asLong();
        Polling.await(() -> crowd.events() > seq, this::step);
        return answer;
    }

    private void awaitTrade(String ticker) {
        String path = "/assets/" + ticker;
        String last = operator.get(path).text("last");
        Polling.await(
                () -> "a trade in " + ticker,
                () -> !last.equals(operator.get(path).ok().get("last").asText()),
                this::step);
    }

    private void step() {
        for (int i = 0; i < 10; i++) {
            crowd.step();
            Polling.pause();
        }
    }
}
