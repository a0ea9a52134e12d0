package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the page says about an account is complete while its owner is there, and gone afterwards. */
class ShownAccountTest extends WithEther {
    private static final String STATEMENT = "#statement";

    @Test
    void shouldReportAnAlertThatTriggeredWhileThePageWasClosed() {
        page.send("type=ALERT triggerPrice=10.05 direction=AT_OR_ABOVE note=look")
                .hasOrders(1)
                .visit("about:blank");
        floor.order(trader, ticker, BUY, 1, "10.05");
        String text = "Triggered by a trade at 10.05. look";
        floor.page(0, trader, ticker).shows("#notice", text).wasTold(text);
        page.reload().shows("#notice", text).click("#notice-dismiss");
        page.reload().wasTold(text).counts("#notice[hidden]", 1);
        assertEquals(
                0,
                floor.client("BOB")
                        .get("/alerts/triggered?asset=" + ticker)
                        .ok()
                        .get("alerts")
                        .size());
    }

    @Test
    void shouldFindTheStatementOfAnInstrumentBehindManyOtherEntries() {
        floor.order(trader, ticker, BUY, 10, "10.05");
        String spot = trader + "SPOT";
        floor.command("/admin/currency", "{'symbol':'%sC','decimals':0}".formatted(trader));
        list(spot, "'kind':'SPOT','baseCurrency':'" + trader + "C'");
        for (int i = 0; i < 30; i++) {
            floor.order(trader, spot, BUY, 1, "1.00");
        }
        floor.client(trader).post("/orders/cancelAll", "").ok();
        page.click("#tab-statement").shows(STATEMENT, "Fee " + ticker + " -0.26 " + currency);

        page.click("#only-selected").shows(STATEMENT, "Amount Cash after").click("#statement-holds");
        page.shows(STATEMENT, "Deposit +100.00 " + currency).shows(STATEMENT, "Amount Currency");
    }

    @Test
    void shouldFindTheTradesOfAnInstrumentBehindAThousandOthers() {
        floor.order(trader, ticker, BUY, 7, "10.05");
        open(BUY, "1", "2000");
        // One trade in the other instrument stands for the thousand that fill the first page.
        page.select(ether).click("#tab-fills").counts("#fills tbody tr", 1).run("""
            return import('/base/state.js').then(({state, set}) =>
              set({fills: Array.from({length: 1000}, (_, i) => ({...state.fills[0], tradeID: 'copy' + i}))}))""");
        page.shows("#fills", "the newest 1,000 trades").select(ticker).shows("#fills", "Buy 7 10.05");
    }

    @Test
    void shouldTellAnUnsettledLossFromMargin() {
        open(BUY, "1", "2010");
        page.click("#tab-balances").shows("#balances", "Margin Unsettled loss Available");
        page.shows("#balances", "9,997.99 0.00 200.00 10.00 9,787.99");
    }

    @Test
    void shouldLeaveNothingPrivateAfterALogout() {
        floor.order(trader, ticker, Map.of("side", BUY, "type", "limit", "qty", 77, "limit", "10.05"));
        floor.client(trader)
                .post(
                        "/admin/transfer",
                        "{'currency':'%s','account':'main','toAccount':'spare','amount':9900}".formatted(currency))
                .ok();
        operate("mark", "{'price':'9.20'}");
        page.shows("#notice", "Position liquidated").click("#notice-dismiss");
        page.expectFailedRequests().send("qty=4321 limit=9.87").shows("#refusal", "Rejected");
        page.fill("limit=1.23").click(SEND).shows(ASK, "1.23").click("#ask-no");
        page.run("faults.offline = true");
        page.fill("limit=9.86").click(SEND).wasTold("No answer yet");
        page.run("faults.offline = false; faults.lose = 'request'; document.getElementById('log-out').click()");
        page.shows("#login", "Log in").drawn();
        assertEquals(List.of(), page.run("""
            const everything = [document.documentElement.outerHTML, JSON.stringify([localStorage, sessionStorage]),
              ...[...document.querySelectorAll('input')].map(e => e.value)].join();
            const secrets = /.{0,60}(4,?321|9\\.8[67]|1\\.23|long 77|liquidated|Shortfall|>spare<|\\b%s\\b).{0,20}/g;
            return everything.match(secrets) ?? []""".formatted(trader)));
    }
}
