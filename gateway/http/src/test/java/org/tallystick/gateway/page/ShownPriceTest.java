package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The page trades what it shows, once, and says what became of it. */
class ShownPriceTest extends WithEther {
    private static final String CLOSE = "#positions [name=close]";

    /** Keeps the page's next order on the network until {@code deliver()}. */
    private static final String DELAY_ORDER = """
        const direct = fetch;
        window.fetch = (url, options) => !url.endsWith('makeOrder') ? direct(url, options) : new Promise((resolve) => {
          window.fetch = direct;
          window.deliver = () => { window.deliver = undefined; resolve(direct(url, options)); };
        })""";

    @Test
    void shouldFollowTheBookInTheCloseDialogAndAskAsTheTicketDoes() {
        open(SELL, "2", "2000");
        String first = quote(SELL, "2", "2052");
        quote(SELL, "2", "2190");
        // Another instrument is selected.
        page.click("#only-selected").click("#tab-positions").click(CLOSE);
        page.shows(ASK, "at 2052.00 or better").shows("#close-preview", "Value 4,104.00");
        withdraw(first);
        page.shows(ASK, "at 2190.00 or better").shows("#close-preview", "Value 4,380.00");
        page.click(YES).shows(YES, "Send anyway").shows(ASK, "as far as 2190.00, 9.50% away");
        assertEquals("2000.00", fills());
        page.click(YES).counts("#ask[open]", 0);
        assertEquals("2000.00 2190.00", fills());
    }

    @Test
    void shouldNotTradeWorseThanShownIfTheBookMovesAfterTheClick() {
        open(SELL, "2", "2000");
        quote(SELL, "2", "2020");
        page.select(ether).click("#tab-positions");
        for (String type : new String[] {"MARKET", "MARKET_TO_LIMIT"}) {
            String best = quote(SELL, "2", "2010");
            page.fill("type=" + type + " timeInForce=IOC")
                    .shows(SEND, "at 2010.00")
                    .run(DELAY_ORDER);
            page.click(SEND);
            deliverWithout(best).shows("#refusal", "Not filled");
        }
        String best = quote(SELL, "2", "2010");
        page.click(CLOSE).shows(ASK, "at 2010.00 or better").run(DELAY_ORDER);
        page.click(YES);
        deliverWithout(best).shows("#ask-error", "2.0 are still open").shows(ASK, "at 2020.00 or better");
        assertEquals("2000.00", fills());
    }

    private Browser deliverWithout(String orderId) {
        page.until("Boolean(window.deliver)");
        withdraw(orderId);
        page.run("deliver()");
        return page;
    }

    @Test
    void shouldKeepATypedPriceThatEqualsTheSuggestion() {
        quote(BUY, "1", "1960");
        quote(SELL, "1", "2010");
        page.select(ether)
                .shows("#day", "Bid 1960.00 Ask 2010.00")
                .click("#sell")
                .shows(SEND, "at 1960.00");
        page.click("#buy")
                .shows(SEND, "at 2010.00")
                .fill("limit=2010.00")
                .click("#sell")
                .click(SEND);
        page.shows("#orders", "Sell Limit 2010.00");
        assertEquals("", fills());
    }

    @Test
    void shouldAskBeforeAStopLossEndsWithItsTakeProfit() {
        page.click("#more-title")
                .send("qty=2 limit=10.05 link=BRACKET profit=10.40 loss=9.70")
                .hasOrders(2);
        page.click("#orders [name=cancel][aria-label*=Take-profit]")
                .shows(ASK, "Its linked order ends with it. Stop-loss: sell 2")
                .click("#ask-no");
        page.click("#orders [name=reduce][aria-label*=Take-profit]").press("2", Keys.ENTER);
        page.shows(YES, "Cancel both").click("#ask-no");
        page.click("#lines [aria-label^='Cancel: Take-profit']").shows(YES, "Cancel both");
        assertEquals(2, floor.client(trader).get("/orders/open").ok().size());
        page.click(YES).hasOrders(0);
    }

    @Test
    void shouldSendOneOrderForADoublePress() {
        Instant now = Instant.now();
        page.fill("limit=9.90").pressEnterAt(now).hasOrders(1).shows(SEND, "Buy 1");
        page.pressEnterAt(now.plusMillis(150)).shows(SEND, "Buy 1");
        assertEquals(1, floor.client(trader).get("/orders/open").ok().size());
        page.pressEnterAt(now.plusSeconds(1)).hasOrders(2).shows(SEND, "Buy 1");

        page.fill("limit=5").pressEnterAt(now.plusSeconds(2)).shows(ASK, "away from the market");
        page.pressEnterAt(now.plusMillis(2150)).drawn();
        assertEquals("Send anyway", page.text(YES));
        page.pressEnterAt(now.plusSeconds(3)).hasOrders(3);
    }

    @Test
    void shouldValueAMarketOrderAtEveryLevelThatItTakes() {
        quote(SELL, "0.1", "1960");
        quote(SELL, "10", "2050");
        page.select(ether).fill("type=MARKET qty=1").shows(SEND, "market at 2050.00 or better");
        previews("Value 2,041.00 $ Taker fee 2.05 $ Added margin 250.00 $");
        page.shows("#checks", "The average price is 2041.0000").click(SEND).wasTold("average price 2041.00");
    }

    @Test
    void shouldSayWhatAClosingOrderLeftOpen() {
        open(BUY, "3", "2000");
        quote(BUY, "1", "1990");
        page.select(ether).click("#tab-positions").click(CLOSE).shows(ASK, "The book shows only 1.0");
        page.shows("#close-preview", "Value 1,990.00")
                .click(YES)
                .shows(YES, "Send anyway")
                .click(YES);
        page.shows("#ask-error", "2.0 are still open")
                .shows("#ask-title", "Close long 2.0")
                .shows("#close-qty", "2.0")
                .shows(ASK, "The book has no bids");
        page.click("#ask-no").wasTold("2.0 are still open");

        quote(BUY, "1", "1990");
        page.click("#sell").fill("qty=2 limit=1990 timeInForce=IOC").click(SEND);
        page.shows("#refusal", "Only partly filled").shows("#refusal", "1.0 did not trade");
    }
}
