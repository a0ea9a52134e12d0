package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The ladder, the depth chart, the averages, and the space that they get. */
class MarketViewsTest extends InBrowser {
    private static final String FAR_ROW = "#bids [value='9.55']";

    @Test
    void shouldScrollGroupAndTotalTheLadder() {
        for (int cents = 994; cents > 934; cents--) {
            floor.order("BOB", ticker, "buy", 2, BigDecimal.valueOf(cents, 2).toString());
        }
        floor.order("ALICE", ticker, "sell", 7, "10.07");
        alice.shows("#bids", "9.95 100 1 100 9.94 2 1 102 9.93 2 1 104").shows("#asks", "7 10.07 7 1 107 10.05");
        alice.counts(FAR_ROW, 0).wheel("#middle", 900).shows(FAR_ROW, "9.55 2 1 180");
        alice.counts("#bids [value='9.95']", 0).pointAt("#top").counts("#held[hidden]", 1);
        double top = alice.drawn().box(FAR_ROW, "top");
        floor.order("BOB", ticker, "buy", 5, "9.99");
        alice.shows(FAR_ROW, "9.55 2 1 185");
        assertEquals(top, alice.box(FAR_ROW, "top"), "a better level moves no row of a scrolled ladder");
        alice.click(FAR_ROW).shows("#send", "at 9.55").click("#centre").shows("#bids", "9.99 5 1 5");

        alice.press(Keys.PAGE_DOWN, Keys.PAGE_DOWN, Keys.PAGE_DOWN, Keys.PAGE_DOWN, Keys.ENTER)
                .shows("#send", "at 9.35");
        alice.choose("#group", "10")
                .shows("#bids", "9.90 115 7 115 9.80 20 10 135")
                .shows("#asks", "7 10.10 107 2 107");
        alice.reload().shows("#asks", "10.10 107").press("l+").shows("#asks", "7 10.10 7 1 107 10.05 100 1 100");
    }

    @Test
    void shouldDrawTheDepth() {
        floor.order("BOB", ticker, "sell", 300, "10.09");
        alice.shows("#asks", "10.09").press("v").shows("#depth-prices", "9.90 9.95 10.00 10.05 10.10");
        alice.shows("#depth-quantities", "400 300 200 100");
        assertEquals(
                List.of("M250 1000H250V750.0H-9V1000", "M750 1000H750V750.0H950V0.0H1009V1000"),
                alice.run("return ['bids', 'asks'].map(s => document.getElementById('depth-' + s).getAttribute('d'))"));
        alice.press(Keys.RIGHT, Keys.RIGHT).shows("#depth-text", "Asks up to 10.09: 400, average price 10.0800");
        floor.order("BOB", ticker, "sell", 100, "10.03");
        alice.shows("#depth-text", "10.09: 500, average price 10.0700")
                .press(Keys.ENTER)
                .shows("#send", "at 10.09");
        alice.pointAt("#depth-plot").shows("#depth-text", "No orders at 9.99");
        assertEquals(List.of(), alice.unnamedControls());
        alice.click("#intervals [value='5m']").shows("#legend", "C 10.00");
    }

    @Test
    void shouldDrawDeepCrossedAndNegativeBooksWithFewElements() {
        alice.press("v").run("""
            return import('/base/state.js').then(({set}) => {
              const side = (cents, step) => Array.from({length: 100000}, (_, i) => [((cents + step * i) / 100).toFixed(2), '3', 1]);
              set({book: {bids: side(2, -1), asks: side(-1, 1)}});
            })""");
        alice.shows("#spread", "Crossed")
                .shows("#bids", "0.00 3 1 9 -0.01 3 1 12")
                .choose("#group", "10");
        alice.shows("#bids", "0.00 9 3 9 -0.10 30 10 39").shows("#asks", "0.10 30 10 36 0.00 6 2 6");
        alice.pointAt("#depth-plot")
                .shows("#depth-text", "Bids down to 0.00: 9, average price 0.0100. Asks up to 0.00: 6");
        alice.wheel("#middle", 100_000).shows("#bids > :last-child", "-99.90 30 10 29,979");
        assertTrue((Long) alice.run("return ladder.querySelectorAll('.level').length") < 40);
    }

    @Test
    void shouldDrawMovingAveragesAndTheVwapOfEachDay() {
        alice.shows("#legend", "MA 20: – VWAP: 10.00").click("#open-averages");
        alice.type("#average-0-length", "3").click("#average-2").type("#average-2-length", "3");
        assertEquals(List.of(), alice.unnamedControls());
        alice.reload().shows("#legend", "MA 3: – EMA 3: – VWAP: 10.00");
        // The shared exchange has the real time, so it cannot make candles of two days.
        alice.run("""
            return import('/base/state.js').then(({state, set}) => {
              const candle = (seconds, low, close, high, volume) => ({seconds, open: close, low, close, high, volume});
              set({candles: [candle(86280, '1', '1', '1', '900'), candle(86340, '2', '2', '2', '900'),
                  candle(86400, '6', '6', '9', '30')]});
              window.trade = (...values) => set({candles: [...state.candles.slice(0, 3), candle(86460, ...values)]});
            })""");
        alice.shows("#legend", "MA 3: 3.00 EMA 3: 3.00 VWAP: 7.00").run("trade('4', '4', '4', '15')");
        alice.shows("#legend", "MA 3: 4.00 EMA 3: 3.50 VWAP: 6.00").run("trade('4', '10', '10', '30')");
        alice.shows("#legend", "MA 3: 6.00 EMA 3: 6.50 VWAP: 7.50");
        assertEquals("3,6  3,6.5 1,1.5,7,7.5", alice.run("""
            return import('/view/chart.js').then(({chart}) => chart.panes()[0].getSeries()
                .filter(s => s.seriesType() === 'Line').map(s => s.data().map(p => p.value).join()).join(' '))"""));
    }

    @Test
    void shouldGiveTheRoomOfALaptopToChartAndLadder() {
        alice.laptop().counts("[data-folded=true]", 1).drawn();
        assertTrue(alice.box("#own-panel", "height") < 40);
        assertTrue(alice.box("#plot", "height") > 440 && alice.box("#ladder", "height") > 480);

        double middle = alice.pointAt("#middle").box("#middle", "top");
        floor.order("ALICE", ticker, "buy", 5, "9.95");
        alice.shows("#bids", "5 9.95").drawn();
        assertEquals(middle, alice.box("#middle", "top"), "the tables wait for the pointer to leave");
        alice.pointAt("#top").shows("#orders", "9.95").drawn();
        assertTrue(alice.box("#plot", "height") > 330 && alice.box("#ladder", "height") > 370);

        alice.click("#more-title").fill("link=BRACKET profit=10.40").drawn();
        assertTrue(alice.box("#send", "bottom") < 650, "a long ticket keeps its button in view");
        alice.click("#fold").counts("[data-folded=true]", 1).press("t").shows("#fills", "no trades");
    }

    @Test
    void shouldKeepTagsOffTheNewestCandlesOfAPhone() {
        floor.order(
                "ALICE",
                ticker,
                Map.of(
                        "side",
                        "buy",
                        "type",
                        "limit",
                        "qty",
                        "123456",
                        "limit",
                        "9.99",
                        "contingencyType",
                        "one_reduces_other",
                        "takeProfit",
                        Map.of("limit", "10.00"),
                        "stopLoss",
                        Map.of("stopPrice", "9.98")));
        floor.order("ALICE", ticker, "buy", 5, "9.99");
        alice.phone().click("#view-chart").counts(".grip", 4).drawn().drawn();
        assertEquals(List.of(), alice.run("""
            const tags = [...document.querySelectorAll('.order-line > *')].map(e => [e.ariaLabel ?? e.innerText, e.getBoundingClientRect()]);
            const overlap = (a, b) => a !== b && Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5
                && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1.5;
            return import('/view/chart.js').then(({chart}) => {
              const eighthNewest = chart.timeScale().logicalToCoordinate(-7);
              return tags.filter(([, a]) => a.right > eighthNewest || tags.some(([, b]) => overlap(a, b))).map(([name]) => name);
            })"""));
    }
}
