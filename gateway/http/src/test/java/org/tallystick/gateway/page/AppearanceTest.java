package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class AppearanceTest extends InBrowser {
    @Test
    void shouldShowMarkupAsText() {
        String markup = "<i>a</i>&amp;\"";
        floor.instrument("<i>/&lt;", 2, 1);
        alice.select("<i>/&lt;").send("limit=5").shows("#orders", "<i>/&lt;").shows(".grip", "@ 5.00");
        alice.send("type=ALERT triggerPrice=6 direction=AT_OR_ABOVE note=" + markup)
                .shows("#orders", markup);
        alice.fill("triggerPrice=" + markup)
                .shows("#checks", markup)
                .wasTold("Buy 1 <i>/&lt;")
                .counts("i", 0);
        floor.order(
                "ALICE",
                ticker,
                Map.of("side", "buy", "type", "limit", "qty", "1", "limit", "9.90", "clientOrderID", markup));
        alice.select(ticker)
                .shows("#orders", "9.90")
                .click("#orders [name=why]")
                .shows("#why", markup)
                .counts("i", 0);
    }

    @Test
    void shouldRememberTheLayoutAndNameItsControls() {
        alice.send("limit=9.90").hasOrders(1).click("#more-title");
        assertEquals(List.of(), alice.unnamedControls());
        String otherTheme = alice.text("#theme").toLowerCase(Locale.ROOT);
        alice.click(".watched:has([aria-current=true]) .pin").run("document.getElementById('book-splitter').focus()");
        alice.press(Keys.LEFT, "d7p").reload().shows(".watched:first-child", "★ " + ticker);
        alice.counts("[data-theme=" + otherTheme + "]", 1)
                .shows("#intervals [aria-pressed=true]", "1d")
                .shows("[aria-selected=true]", "Positions");
        alice.shows("#legend", "C 10.00").until("document.getElementById('book-panel').offsetWidth === 326");
    }
}
