package org.tallystick.gateway.page;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.tallystick.gateway.Gateway;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.node.local.TestPorts;

class PlayerTest extends InBrowser {
    @Test
    void shouldPlayARecordedDay(@TempDir Path folder) {
        List<String> closes;
        try (Morning morning = new Morning(folder.resolve("node"))) {
            closes = morning.closes;
        }
        try (Gateway gateway =
                Gateway.launch(GatewayConfig.ofRecorded(folder.resolve("node"), folder.resolve("gateway"))
                        .port(TestPorts.free())
                        .build())) {
            alice.open(gateway.address())
                    .shows("#link", "Recorded day")
                    .shows("#clock", "2026-03-02 09:00")
                    .shows("#checks", "accepts no orders");
            alice.type("#go-to-time", "10:30" + Keys.ENTER)
                    .shows("#clock", "10:30:00")
                    .shows("#last", closes.get(89));
            hasCandles(90);
            alice.run("faults.received = []");
            alice.until("faults.received.some(m => m.type === 'heartbeat')")
                    .drawn()
                    .shows("#clock", "10:30:00");
            alice.press(",").shows("#clock", "10:29:00").shows("#legend", "C " + closes.get(88));
            hasCandles(89);
            alice.click("#play")
                    .shows("#play", "Pause")
                    .shows("#tape", "10:29:")
                    .press("k")
                    .shows("#play", "Play");
            alice.run("document.getElementById('speed').focus()");
            alice.press(Keys.END).click("#play").shows("#spread", "Spread").shows("#play", "Play");
            hasCandles(Morning.MINUTES);
            alice.click("#seek").shows("#spread", "No orders").visit("about:blank");
        }
    }

    private void hasCandles(int count) {
        alice.until("import('/view/chart.js').then(({prices}) => prices.data().length === " + count + ")");
    }
}
