package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Money, margin and liquidation on the page. */
class ClearedTradingTest extends WithPerpetual {
    @Test
    void shouldPreviewOpenAndCloseAPosition() {
        page.fill("qty=50 limit=10.05");
        // The margin is 10% of the value at the mark, and the 2.50 that the order would lose against it.
        previews("Value 502.50 $ Taker fee 1.26 $ Added margin 52.50 $ Available 100.00 $ Available after 47.50 $");
        page.click("#send").click("#tab-fills").shows("#fills", "Buy 50 10.05 502.50 1.26 " + currency + " Taker");
        page.click("#tab-positions").shows("#positions", "+50 10.05").shows("#positions", "50.00 25.00 8.50");
        page.shows("#lines", "Long 50").shows("#lines", "Liquidation ↓ 8.50");

        operate("index", "{'price':'10.01'}");
        operate("mark", "{'price':'10.10'}");
        operate("funding", "{'rate':'0.001'}");
        page.shows("#marks", "Mark 10.10 Index 10.01 Last funding +0.1000%").shows("#positions", "10.10 +2.50");
        page.click("#tab-balances").shows("#balances", "main " + currency + " 100.73 0.00 50.50 50.23");
        assertEquals(List.of(), page.unnamedControls());

        page.press(Keys.ESCAPE, "p", Keys.DELETE)
                .shows("#ask", "Sell 50 " + ticker + " market at 9.95 or better, reduce-only")
                .click("#ask-yes");
        page.counts(".position-line", 0).wasTold("Sold 50 at 9.95. Fee 1.25 " + currency);
        page.fill("reduceOnly").shows("#preview-error", "no position that the order would reduce");
        page.expectFailedRequests()
                .send("type=MARKET")
                .shows("#refusal", "Rejected")
                .hasOrders(0);
    }

    @Test
    void shouldEndTheLegsOfABracketWhenItsPositionIsClosed() {
        page.click("#more-title")
                .send("qty=2 limit=10.05 link=BRACKET profit=10.40 loss=9.95")
                .hasOrders(2);
        page.shows("#orders", "reduce-only, take-profit").shows("#orders", "reduce-only, stop-loss");
        floor.order("BOB", ticker, "buy", 2, "10.00");
        page.click("#tab-positions")
                .shows("#positions", "+2 10.05")
                .press(Keys.ESCAPE, "p", Keys.DELETE)
                .click("#ask-yes");
        page.wasTold("Sold 2 at 10.00")
                .wasTold("found no opposite position")
                .click("#tab-orders")
                .hasOrders(0);

        // This trade would trigger the stop-loss, and Bob's bid would fill it.
        String other = floor.newTrader();
        deposit(other, currency, "100");
        floor.order(other, ticker, "sell", 1, "9.95");
        assertEquals("0", floor.client(trader).get("/positions").text("positions/0/qty"));
    }

    @Test
    void shouldMakeOnlyAMarketStopReduceOnlyUnderVersion3() {
        assertEquals("false true false false", page.run("""
            return Promise.all([import('/base/state.js'), import('/ticket/fields.js')]).then(([{state}, {toOrder}]) => {
              state.session.rulesVersion = 3;
              const bracket = {side: 'BUY', type: 'MARKET', qty: '2', link: 'BRACKET', profit: '11', loss: '9'};
              return [bracket, {...bracket, lossLimit: '8'}].map(toOrder)
                .flatMap((order) => [order.takeProfit, order.stopLoss]).map((leg) => 'reduceOnly' in leg).join(' ');
            })"""));
    }

    @Test
    void shouldShowSafeguardsAPartialLiquidationAndDeleveraging() {
        page.shows("#safeguards", "Unprotected: without an index").shows("#watch [aria-current=true]", "Unprotected");
        String seller = floor.newTrader();
        deposit(seller, currency, "1000");
        floor.command("/orders/massCancel", "{'participant':'BOB','assetID':'" + ticker + "'}");
        floor.order(seller, ticker, "sell", 80, "10.05");
        page.send("qty=80 limit=10.05")
                .click("#sell")
                .send("limit=10.40 reduceOnly")
                .hasOrders(1);
        operate("index", "{'price':10}");
        operate("terms", "{'houseRangePpm':10000,'tiers':[{'fromValue':0,'initialPpm':80000,'maintenancePpm':50000}]}");
        page.counts("#safeguards[hidden]", 1).shows("#clearing-terms", "initial 8%");
        operate("priceGuard", "{'maxJump':5}");
        assertEquals(
                409,
                floor.client("OPERATOR")
                        .post("/assets/" + ticker + "/admin/mark", "{'price':9.2}")
                        .status());
        page.shows("#safeguards", "Stale prices: the mark 9.20 is too far from 10.00");

        operate("confirmPrice", "{'price':9.2}");
        // 29.99 less 0.09 for each of 45 lots covers the 25.76 that the rest needs.
        page.shows("#notice", "45 of your long 80 was closed at the mark price of 9.20")
                .shows("#notice", "You paid 4.05 " + currency + " to the insurance fund. That left you long 35")
                .wasTold("your position was liquidated");
        page.counts(".position-line", 2).shows("#lines", "Long 35");

        page.visit("about:blank");
        floor.order("BOB", ticker, "sell", 1, "10.05");
        floor.page(0, seller, ticker).shows("#notice", "45 of your short 80 was closed at 9.11 without a fee");
    }

    @Test
    void shouldHoldMoneyAndShowAShortfall() {
        String coin = trader + "<i>";
        floor.command("/admin/currency", "{'symbol':'%s','decimals':18}".formatted(coin));
        deposit(trader, coin, "9.007199254740993001");
        list(trader + "SPOT", "'kind':'SPOT','baseCurrency':'" + coin + "'");
        page.select(trader + "SPOT").fill("qty=10 limit=10.01");
        previews("Hold 100.36 $ Available 100.00 $ Available after -0.36 $").shows("#preview-error", "0.36");
        page.expectFailedRequests().click("#send").shows("#refusal", "Shortfall 0.36 " + currency);
        page.send("qty=6").click("#tab-balances").shows("#balances", "100.00 60.22 0.00 39.78");
        page.click("#sell")
                .shows("#preview", "Available after 3.007199254740993001 " + coin)
                .counts("i", 0);
    }

    @Test
    void shouldKeepTheNoticeOfAMarginCallAndACloseOutUntilItIsDismissed() {
        page.send("qty=80 limit=10.05").send("qty=5 limit=9.90").hasOrders(1);
        operate("mark", "{'price':'9.70'}");
        page.shows("#notice", "Orders cancelled for margin").hasOrders(0);
        operate("mark", "{'price':'9.20'}");
        // 29.99 less 0.46 for each of 80 lots leaves no margin for any rest.
        page.shows("#notice", "Your long 80 was closed at the mark price of 9.20")
                .shows("#notice", "You paid 29.99")
                .shows("#notice", "was refunded")
                .counts(".position-line", 0);
        page.reload()
                .shows("#notice", "Position liquidated")
                .click("#notice-more")
                .shows("#messages", "Orders cancelled for margin");
        page.click("#notice-dismiss").counts("#notice[hidden]", 1);
        page.reload().shows("#messages", "Position liquidated").drawn().counts("#notice[hidden]", 1);
    }

    @Test
    void shouldTransferAndPageThroughTheStatement() {
        for (int i = 0; i < 50; i++) {
            deposit(trader, currency, "0.01");
        }
        page.click("#tab-balances").shows("#balances", "100.50").click("#balances [name=transfer]");
        page.type("#transfer-amount", "0.001" + Keys.ENTER).shows("#ask-error", "has 2 decimals");
        page.type("#transfer-amount", "101" + Keys.ENTER).shows("#ask-error", "Only 100.50");
        page.type("#transfer-amount", "30.5" + Keys.ENTER).shows("#balances", "spare " + currency + " 30.50");

        page.click("#only-selected");
        page.click("#tab-statement").shows("#statement", "Transfer -30.50 70.00 " + currency + " to account spare");
        page.click("#statement-older").shows("#statement", "Page 2").shows("#statement", "Deposit +100.00 100.00");
        page.choose("#statement-account", (String)
                        page.run("return document.getElementById('statement-account').lastChild.value"))
                .shows("#statement", "from account main")
                .counts("#statement tbody tr", 1);
    }

    @Test
    void shouldLetAnOperatorMoveMoneyAndGiveMarks() {
        // The trader's page would ask for a preview in its own account with the operator's cookie.
        page.visit("about:blank");
        page = floor.page(0, "OPERATOR", ticker);
        open("DEPOSIT").type("#command-account", trader + "/spare");
        page.type("#command-amount", "1.234" + Keys.ENTER).shows("#ask-error", "has 2 decimals");
        page.type("#command-amount", "1.23" + Keys.ENTER).wasTold("spare 1.23 Done");
        open("WITHDRAWAL")
                .expectFailedRequests()
                .type("#command-account", trader + "/spare")
                .type("#command-amount", "2" + Keys.ENTER)
                .shows("#ask", "leaves account")
                .click("#ask-yes");
        page.shows("#ask-error", "Rejected").shows("#command-amount", "2").click("#ask-no");
        open("INSURANCE").type("#command-amount", "40" + Keys.ENTER).shows("#marks", "40.00 " + currency);
        open("INSURANCE")
                .choose("#command-assetID", currency)
                .type("#command-amount", "7" + Keys.ENTER)
                .wasTold(currency + " 7 Done");
        open("FUNDING").type("#command-rate", "-0.002" + Keys.ENTER).shows("#marks", "-0.2000%");
        open("LIQUIDATION_BUDGET").type("#command-amount", "0" + Keys.ENTER).wasTold(ticker + " 0 Done");
        open("PRICE_GUARD").type("#command-maxJump", "1" + Keys.ENTER).wasTold(ticker + " 1 Done");
        open("PRICE_GUARD").type("#command-maxJump", "off" + Keys.ENTER).wasTold(ticker + " off Done");
        open("FINAL_PRICE")
                .type("#command-price", "11" + Keys.ENTER)
                .shows("#ask", "closed permanently")
                .click("#ask-yes");
        page.shows("#phase", "Expired").shows("#marks", "Mark 11.00");
    }

    private Browser open(String command) {
        return page.choose("#operator-command", command).click("#operator-open").counts("#ask[open]", 1);
    }
}
