package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.WebClient;

/** Makes the screens of the documentation, in the folder that the property names below the checkout. */
@Tag("process")
class ScreensTest {
    @Test
    void shouldMakeTheScreens(@TempDir Path folder) throws IOException {
        Browser.assumeInstalled();
        try (Morning day = new Morning(folder.resolve("node"));
                Gateway gateway = Gateway.launch(GatewayConfig.of(
                                day.exchange.withKey(day.exchange.developmentKey()),
                                "OPERATOR",
                                folder.resolve("gateway"))
                        .port(TestPorts.free())
                        .demoUsers(Floor.USERS)
                        .build());
                Browser page = new Browser(TestPorts.free())) {
            new WebClient(gateway.address())
                    .bearing(new TokenStore(folder.resolve("gateway")).create("OPERATOR", List.of("market"), ""))
                    .post("/assets/ABC/admin/protection", "{'collar':5,'dynamicBand':0.2,'auctionSeconds':120}")
                    .ok();
            page.open(gateway.address())
                    .click("#demo-users [value=ALICE]")
                    .shows("#user", "ALICE")
                    .live();
            save(page.laptop().click("#show-depth"), "light", "depth");
            page.desk().click("#show-depth").click("#more-title");
            page.send("qty=200 link=BRACKET profit=" + day.price(9) + " loss=" + day.price(-30))
                    .send("type=ALERT triggerPrice=" + day.price(35));
            order(
                    gateway,
                    folder,
                    "ALICE",
                    "{'side':'buy','type':'limit','qty':300,'limit':'%s'}".formatted(day.price(-6)));
            save(page.reload().hasOrders(4), "dark", "dark");
            save(page.phone(), "dark", "narrow");
            save(page.click("#view-chart"), "dark", "narrow-chart");

            page.desk()
                    .click("#log-out")
                    .click("#demo-users [value=OPERATOR]")
                    .shows("#user", "OPERATOR")
                    .live();
            page.click("#operator [value=CLOSING_AUCTION]").click("#ask-yes").shows("#phase", "auction");
            order(
                    gateway,
                    folder,
                    "OPERATOR",
                    "{'side':'buy','type':'limit','qty':2000,'limit':'%s'}".formatted(day.price(2)));
            page.shows("#spread", "Indicative").click("#tab-messages");
            save(page, "light", "light");
            assertEquals(List.of(), page.complaints());
        }
    }

    private static void order(Gateway gateway, Path folder, String user, String body) {
        new WebClient(gateway.address())
                .bearing(new TokenStore(folder.resolve("gateway")).create(user, List.of("trade"), ""))
                .post("/assets/ABC/orders/makeOrder", body)
                .ok();
    }

    private static void save(Browser page, String theme, String name) throws IOException {
        if (page.text("#theme").equalsIgnoreCase(theme)) {
            page.click("#theme");
        }
        page.pointAt("#top img")
                .until("import('/base/state.js').then(({state}) => state.candles.length === " + Morning.MINUTES + ")");
        Path folder = Path.of(System.getProperty("tallystick.root"))
                .resolve(System.getProperty("tallystick.screens", "gateway/http/target/screens"));
        Files.write(
                Files.createDirectories(folder).resolve(name + ".png"),
                page.drawn().screenshot());
    }
}
