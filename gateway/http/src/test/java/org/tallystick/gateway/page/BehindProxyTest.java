package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.tallystick.gateway.GatewayFixture;
import org.tallystick.gateway.door.TrustedProxies;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** The page over TLS, behind nginx. Its gateway is apart, because the shared ones would take the proxy for a peer. */
@Tag("process")
class BehindProxyTest {
    @Test
    void shouldLogInKeepATypedPriceAndLogOut(@TempDir Path folder) throws IOException, GeneralSecurityException {
        Browser.assumeInstalled();
        ReverseProxy.assumeInstalled();
        URI address = URI.create("https://127.0.0.1:" + TestPorts.free());
        int port = TestPorts.free();
        try (GatewayFixture fixture = new GatewayFixture();
                ReverseProxy proxy = new ReverseProxy(folder, address, port);
                Browser page = new Browser(TestPorts.free())) {
            fixture.setUp(market -> market.instrument("ETH", 2, 1, 0, 1));
            fixture.start(config -> config.port(port)
                    .url(proxy.address())
                    .proxies(TrustedProxies.of(List.of("127.0.0.1"), "X-Forwarded-For")));
            WebClient bob = new WebClient(URI.create("http://127.0.0.1:" + port)).bearing(fixture.token("BOB"));
            String path = "/assets/ETH/orders/makeOrder";
            bob.post(path, "{'side':'buy','type':'limit','qty':1,'limit':1960}").ok();
            bob.post(path, "{'side':'sell','type':'limit','qty':1,'limit':2010}")
                    .ok();

            page.trustAnyCertificate().open(address).type("#token", fixture.token("ALICE") + Keys.ENTER);
            page.shows("#user", "ALICE").live().select("ETH").shows("#send", "Buy 1 ETH at 2010.00");
            page.fill("limit=2010.00").click("#sell").click("#send").shows("#orders", "Sell Limit 2010.00");
            bob.post(path, "{'side':'buy','type':'limit','qty':2,'limit':2010,'selfTradePrevention':'none'}")
                    .ok();
            page.wasTold("Sold 1 at 2010.00").reload().shows("#user", "ALICE");
            assertEquals("https:", page.run("return location.protocol"));
            page.click("#log-out").shows("#login", "Log in").reload().shows("#login", "Log in");
            assertEquals(List.of(), page.complaints());
        }
    }
}
