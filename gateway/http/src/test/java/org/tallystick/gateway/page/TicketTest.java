package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.PointerInput;

class TicketTest extends InBrowser {
    @Test
    void shouldSendEveryOrderThatWaits() {
        alice.click("#more-title");
        rests(
                "qty=10 limit=9.90 timeInForce=GTC postOnly displayQty=2",
                "Limit 9.90 10 0 Active GTC, post-only, shows 2");
        rests("timeInForce=GTD expireTime=2200-01-02T03:04", "GTD, 2200-01-02 03:04:00");
        rests("timeInForce=AT_THE_OPENING", "Awaiting auction At the opening");
        rests("timeInForce=AT_THE_CLOSE", "Awaiting auction At the close");
        rests("type=STOP stopPrice=10.20", "Stop Market 10.20 10 0 Untriggered DAY");
        rests("type=STOP_LIMIT limit=10.25", "Stop limit 10.25 10.20");
        rests("type=TRAILING_STOP trailOffset=150 trailUnit=BASIS_POINTS", "Trailing stop Market 10.15");
        rests(
                "type=PEGGED pegType=BID pegOffset=-1 pegLimit=9.99",
                "Pegged 9.94 10 0 Active DAY, follows bid, offset -1, limit 9.99");
        rests("type=LIMIT limit=9.91 link=OCO otherStop=10.30", "Stop Market 10.30 10 0 Untriggered DAY, pair with");
        rests("link=BRACKET profit=10.40 loss=9.80 lossLimit=9.75", "Sell Stop limit 9.75 9.80 10 0 Held GTC");
        rests("link=BRACKET lossType=TRAILING_STOP lossDistance=7", "Held GTC, trails 7 ticks");
        alice.shows("#orders", "one reduces other");
        alice.click("#sell");
        rests(
                "limit=10.10 short selfTradePrevention=DECREMENT selfTradeGroup=7 algoID=2147483647",
                "Sell Limit 10.10 10 0 Active DAY, short, algorithm id 2147483647");
        JsonNode open = floor.openOrders(ticker);
        assertEquals(16, open.size());
        assertEquals("DECREMENT", open.at("/15/selfTradePrevention").asText());
        assertEquals(7, open.at("/15/selfTradeGroup").asInt());
        alice.counts(".grip", 15).click("#cancel-all").click("#ask-yes").hasOrders(0);
    }

    private void rests(String fields, String row) {
        alice.send(fields).shows("#orders", row);
    }

    @Test
    void shouldSendEveryOrderThatTradesAtOnce() {
        alice.click("#more-title").click("#tab-messages");
        alice.send("type=MARKET qty=3 worstPrice=10.06").shows("#messages", "Bought 3 at 10.05");
        alice.send("type=MARKET_TO_LIMIT qty=4").shows("#messages", "Bought 4 at 10.05");
        alice.send("type=LIMIT qty=200 timeInForce=FOK").shows("#messages", "Cancelled: it could not trade in full");
        alice.send("timeInForce=IOC minQty=150").shows("#messages", "Cancelled: less than its minimum could trade");
        alice.send("timeInForce=IOC")
                .shows("#messages", "Bought 93")
                .shows("#messages", "the remainder could not trade immediately");
        alice.expectFailedRequests()
                .send("type=TRAILING_STOP trailOffset=0")
                .shows("#messages", "Rejected")
                .counts("#messages td.sell", 1);
        alice.send("type=MARKET_TO_LIMIT").shows("#messages", "Not sent: The book has no asks");
    }

    @Test
    void shouldMoveAndTriggerDarkOrdersAndAlerts() {
        // The notice of Alice's alert would show in every later test.
        alice = floor.page(0, floor.newTrader(), ticker);
        rests("type=ALERT triggerPrice=10.04 note=look", "Alert 10.04 Untriggered at or above, look");
        alice.dragLine(PointerInput.Kind.MOUSE, "10.04", "10.02")
                .drop()
                .shows("#orders", "Alert 10.02")
                .hasOrders(1);
        rests("type=DARK qty=6 priceOffset=2", "If touched above 10.06 10.04 6 0 Untriggered");
        alice.press(Keys.ESCAPE, "c", Keys.TAB, Keys.TAB, Keys.DOWN, Keys.ENTER).shows("#orders", "10.05 10.03 6");
        floor.trade(ticker, 1, "10.03");
        alice.hasOrders(0).wasTold("Triggered by a trade at 10.03. look").wasTold("Bought 6 at 10.05");
    }

    @Test
    void shouldWarnBeforeSending() {
        alice.run("faults.posts = 0");
        alice.send("limit=10.003").shows("#checks", "not a multiple of the tick size 0.01. Use 10.00 or 10.01");
        alice.send("limit=10,5,0").shows("#checks", "\"10,5,0\" is not a number");
        alice.send("limit=1,950").shows("#checks", "can be read in two ways. Write 1950 or 1.950");
        alice.send("limit=10 qty=0").shows("#checks", "Quantity must be above zero");
        alice.send("qty=500 type=MARKET")
                .shows("#ask", "The book shows only 100")
                .click("#ask-no");
        alice.send("type=STOP stopPrice=9.99")
                .shows("#ask", "triggers immediately")
                .click("#ask-no");
        alice.send("type=LIMIT limit=1").shows("#ask", "90.00% away");
        assertEquals(0L, alice.run("return faults.posts"));
        alice.click("#ask-yes").shows(".grip", "Buy 500 ↓ 1.00");
    }

    @Test
    void shouldKeepEveryDigit() {
        floor.instrument("FINE", 18, 3);
        alice.select("FINE")
                .shows("#phase", "Continuous")
                .fill("limit=9.007199254740993001")
                .press(Keys.UP, Keys.UP, Keys.ENTER);
        alice.shows("#orders", "9.007199254740993006").drawn();
        assertEquals(
                "9.007199254740993006", floor.openOrders("FINE").at("/0/limit").asText());
        assertEquals("0.3 -0.05 -0.05 -0.10 0.00 -0.13 1 18446744073709551614", alice.run("""
            return import('/base/decimal.js').then(d => [
                d.add('.1', '0.2'), d.subtract('0.05', '0.1'), d.step('-0.07', '0.05', 1), d.step('-0.07', '0.05', -1),
                d.round('-0.004', 2), d.divide('-1', '8', 2), d.compare('9007199254740993', '9007199254740992'),
                d.multiply('9223372036854775807', '2')].join(' '))"""));
    }
}
