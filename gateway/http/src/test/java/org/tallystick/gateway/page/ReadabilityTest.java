package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Figures that must be in view and in one piece, on small screens and with small ticks. */
class ReadabilityTest extends WithEther {
    @Test
    void shouldLabelTheChartsAxisWithTheDecimalsOfTheTick() {
        String tiny = trader + "TINY";
        floor.instrument(tiny, 6, 1);
        floor.trade(tiny, 1, "0.004321");
        page.run("""
            window.labels = new Set();
            const { fillText } = CanvasRenderingContext2D.prototype;
            CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
              labels.add(text);
              fillText.call(this, text, ...rest);
            }""");
        page.select(tiny).until("['0.004321', '0.004320', '0.004330'].every(text => labels.has(text))");
    }

    @Test
    void shouldShowEveryFigureOfAPositionOnASmallDesk() {
        open(BUY, "20", "2010");
        floor.order(
                trader, ether, Map.of("side", SELL, "type", "stop", "qty", 20, "stopPrice", 1900, "reduceOnly", true));
        page.smallDesk().select(ether).click("#tab-positions").shows("#positions", "1900.00");
        for (String title : List.of("Liquidation", "Stop-loss", "Net profit")) {
            page.hasInView("#positions [data-title=\"" + title + "\"]");
        }
        page.hasInView("#positions [name=close]");
    }

    @Test
    void shouldKeepAmountsWholeAndTakeADecimalCommaOnAPhone() {
        deposit(trader, currency, "123456789");
        page.select(ether).phone().send("qty=0,5 limit=1950,50").click("#view-orders");
        page.shows("#orders", "1950.50 0.5").click("#tab-balances").shows("#balances", "123,466,789.00");
        assertEquals(List.of(), page.run("""
            return [...document.querySelectorAll('#balances td.number')].filter(cell => {
              const range = document.createRange();
              range.selectNodeContents(cell);
              return range.getClientRects().length > 1 || cell.getBoundingClientRect().right > innerWidth;
            }).map(cell => cell.textContent)"""));
    }

    @Test
    void shouldOpenTheFirstChartOfAPhoneAtTheUsualZoom() {
        page.phone().reload().drawn().click("#view-chart").drawn();
        page.until("import('/view/chart.js').then(({chart}) => chart.timeScale().width() > 0"
                + " && chart.timeScale().options().barSpacing === 9 && chart.timeScale().scrollPosition() === 4)");
    }

    @Test
    void shouldKeepTheBannerOfAPhoneOffItsMessages() {
        page.phone().send("limit=9.90").click("#view-orders").hasOrders(1).run("faults.deaf = faults.offline = true");
        page.shows("#stale", "Not live").click("#orders [name=cancel]").shows("#toasts", "No answer yet");
        page.until("toasts.getBoundingClientRect().top >= stale.getBoundingClientRect().bottom");
    }
}
