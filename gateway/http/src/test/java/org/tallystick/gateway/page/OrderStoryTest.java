package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What the page shows of an order: in the ticket, in messages, in the history and under "Why". */
class OrderStoryTest extends InBrowser {
    private static final String MESSAGES = "#messages tbody tr";

    @Test
    void shouldTellABracketOnceAndForgetItsTerms() {
        alice.click("#tab-messages").click("#more-title");
        alice.fill("qty=10 limit=9.90 timeInForce=GTC displayQty=2 link=BRACKET profit=10.40 loss=9.80")
                .shows("#send", "at 9.90 Iceberg, shows 2. Bracket with take-profit 10.40 and stop-loss 9.80");
        alice.click("#send")
                .shows("#lines", "Take-profit 10 @ 10.40")
                .shows("#lines", "Stop-loss 10 @ 9.80")
                .shows(MESSAGES, "Buy 10 " + ticker + " at 9.90 Accepted. Bracket with take-profit 10.40 and stop-loss")
                .counts(MESSAGES, 1);
        alice.shows("#more-title", "More: iceberg").counts("#ticket-timeInForce [value=DAY]:checked", 1);
        assertEquals("Buy 10 " + ticker + " at 9.90", alice.text("#send").strip());

        alice.click(".order-line.buy .close")
                .shows(MESSAGES, "Cancelled: on request. Cancelled with it: take-profit 10.40 and stop-loss 9.80")
                .counts(MESSAGES, 2);

        alice.send("limit=10.05 link=BRACKET profit=10.30 loss=9.70")
                .shows(MESSAGES, "average price 10.05. Protected by take-profit 10.30 and stop-loss 9.70")
                .counts(MESSAGES, 3);
        alice.reload().shows("#lines", "Take-profit 10 @ 10.30").shows("#lines", "Stop-loss 10 @ 9.70");
        floor.order("CAROL", ticker, "buy", 100, "10.30");
        alice.shows(MESSAGES, "Take-profit: sell 10 " + ticker + " at 10.30 Sold 10 at 10.30");
    }

    @Test
    void shouldNameTheLegsOfAnotherProgramAndLeaveNothingToTheNextUser() {
        Map<String, Object> bracket = Map.of(
                "side",
                "buy",
                "type",
                "market",
                "qty",
                "4",
                "contingencyType",
                "one_reduces_other",
                "takeProfit",
                Map.of("limit", "10.20"),
                "stopLoss",
                Map.of("stopPrice", "9.80"));
        floor.order("ALICE", ticker, bracket);
        alice.shows("#lines", "Take-profit 4")
                .reload()
                .shows("#lines", "Take-profit 4")
                .shows("#lines", "Stop-loss 4");

        alice.click("#sell").click("#more-title").fill("qty=77 limit=10.33 short link=BRACKET profit=9.44 loss=10.55");
        alice.click("#log-out").type("#token", floor.token("BOB") + Keys.ENTER).shows("#user", "BOB");
        alice.shows("#send", "Buy 1 ").counts("#more[open]", 0);
        assertEquals(List.of("ticket-qty", "ticket-limit"), alice.run("""
            return [...document.querySelectorAll('#ticket :is(input, select)')]
                .filter(e => e.type === 'checkbox' ? e.checked : e.options ? e.selectedIndex > 0 : e.value).map(e => e.id)"""));
    }

    @Test
    void shouldTotalAFilledOrderAndLinkEachRuleOnce() {
        floor.order("BOB", ticker, "sell", 300, "10.09");
        floor.order("ALICE", ticker, "buy", 400, "10.09");
        alice.wasTold("Bought 300 at 10.09. Filled 400 in total, average price 10.08");
        alice.press(Keys.ESCAPE, "h")
                .shows("#history", "Buy Limit 10.09 400 400 10.08 Filled")
                .press("hw")
                .shows("#story", "Bought 300 at 10.09");
        assertEquals(2, alice.text("#story").split("The best price trades first", -1).length, "one occurrence");
        assertEquals(
                "Matching rules, 2. What is checked, and in which order Matching rules, 4. Continuous trading"
                        + " Matching rules, 3. Phases",
                alice.text("#story a"));

        alice.visit((String) alice.run("return document.querySelectorAll('#story a')[1].href"))
                .shows(".cited", "4. Continuous trading")
                .shows("#manual table", "HALTED");
        assertEquals(16, alice.box(".cited", "top"), 1);

        alice.run("location.hash = '19-limit-if-touched-orders'");
        alice.shows(".cited", "19. Limit-if-touched orders");

        // This link leads into another folder of the manual.
        alice.click("#manual a[href='upgrading.html']").shows("#manual h1", "Upgrading");
    }

    @Test
    void shouldKeepTheRowsOfATableUnderThePointer() {
        floor.order("ALICE", ticker, "buy", 1, "10.05");
        // A hand that is aiming never rests.
        alice.click("#tab-fills").counts("#fills tbody tr", 1).run("""
            const aim = () => document.querySelector('#fills tbody').dispatchEvent(new Event('pointermove'));
            aim();
            window.hand = setInterval(aim, 50)""");
        floor.order("ALICE", ticker, "buy", 2, "10.05");
        alice.until("import('/base/state.js').then(({state}) => state.fills[0].qty === '2')")
                .drawn();
        assertEquals(1L, alice.run("clearInterval(hand); return document.querySelectorAll('#fills tbody tr').length"));
        alice.pointAt("#fills tbody").pointAt("#top").counts("#fills tbody tr", 2);
    }

    @Test
    void shouldPageThroughEndedOrders() {
        alice.click("#tab-history").shows("#history", "None of your orders has ended");
        alice.expectFailedRequests().click("#more-title").send("limit=9.90 displayQty=1 algoID=0");
        alice.shows("#refusal", "Rejected").shows("#send", "Iceberg");
        floor.command("/assets/" + ticker + "/admin/protection", "{'collar':2}");
        floor.refusedOrder("ALICE", ticker, Map.of("side", "buy", "type", "limit", "qty", "9", "limit", "11"));
        for (int quantity = 1; quantity <= 50; quantity++) {
            floor.order("ALICE", ticker, "buy", quantity, "9.90");
        }
        alice.click("#cancel-all").click("#ask-yes");
        alice.shows("#history tbody tr:first-child", "9.90 50 0 Cancelled by cancel all")
                .counts("#history tbody tr", 50);
        alice.click("#history-older").shows("#history", "11.00 9 0 Rejected its price was outside the collar");
        alice.click("#history [name=why]").shows("#story a", "Protection, 6. Collar and price bands");
        alice.press(Keys.ESCAPE).click("#history-newer").counts("#history tbody tr", 50);
        alice.click("#log-out").counts("#history tbody tr", 0).counts("#story li", 0);
    }
}
