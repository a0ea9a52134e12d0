package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.PointerInput;

class TradingTest extends InBrowser {
    @Test
    void shouldLetANewcomerTradeWithTwoClicks() {
        alice.click("#log-out")
                .expectFailedRequests()
                .type("#token", "wrong" + Keys.ENTER)
                .shows("#login-error", "token");
        alice.reload()
                .click("#demo-users [value=ALICE]")
                .shows("#user", "ALICE")
                .shows("#send", "Buy 1 " + ticker + " market")
                .doubleClick("#send");
        alice.wasTold("Bought 1 at 10.05. Filled")
                .shows("#asks", "10.05 99 1")
                .shows("#tape", "10.05 1")
                .shows("#legend", "C 10.05");
        assertEquals(2L, alice.run("return faults.posts"), "the log-in and one order");
    }

    @Test
    void shouldLogInWithAKeyFile(@TempDir Path folder) throws IOException {
        alice.click("#log-out")
                .shows("#login", "key file")
                .chooseFile("#key-file", Files.writeString(folder.resolve("notes"), "hello"));
        alice.shows("#login-error", "notes is not a private Ed25519 key");
        alice.chooseFile("#key-file", Files.writeString(folder.resolve("operator.key"), floor.operatorKey()));
        alice.shows("#user", "OPERATOR").live().shows("#operator", "Halt");
    }

    @Test
    void shouldOfferTheProofOfAFill() throws IOException {
        alice.shows("#send", "Buy 1 " + ticker + " at 10.05").click("#send").wasTold("Bought 1 at 10.05. Filled");
        floor.seal();
        alice.run("HTMLAnchorElement.prototype.click = function () { window.saved = this.download; }");
        alice.click("#tab-fills")
                .click("#fills [name=why]")
                .click("#story [name=proof]")
                .shows("#story", "tally seal verify");
        assertEquals(true, alice.run("return /^fill-[0-9]+[.]tlog-proof$/.test(window.saved)"));
        alice.click("#story [name=instrument]").shows("#story", "--instruments instrument-");
        assertEquals(true, alice.run("return /^instrument-[0-9]+[.]json$/.test(window.saved)"));
    }

    @Test
    void shouldPlaceDragAndCancel() {
        alice.click("#bids [value='9.95']").press("30", Keys.ENTER).shows("#bids", "30 9.95 130 2");
        alice.dragLine(PointerInput.Kind.MOUSE, "9.95", "9.98").drop().shows("#bids", "30 9.98 30 1");
        assertEquals("9.98", floor.openOrders(ticker).at("/0/limit").asText());

        alice.dragLine(PointerInput.Kind.MOUSE, "9.98", "9.93")
                .shows(".grip", "9.93")
                .press(Keys.ESCAPE)
                .drop();
        alice.dragLine(PointerInput.Kind.MOUSE, "9.98", "10.06")
                .drop()
                .shows("#ask", "would trade immediately")
                .click("#ask-no");
        alice.shows(".grip", "9.98")
                .drawn()
                .click(".order-line .close")
                .hasOrders(0)
                .counts(".grip", 0);
        alice.click("#tab-messages")
                .shows("#messages", "at 9.98 Cancelled: on request")
                .click("#messages [name=why]")
                .counts("#story li", 3)
                .shows("#story", "Replaced");
        assertEquals(0, floor.openOrders(ticker).size());
    }

    @Test
    void shouldTradeByKeyboardAlone() {
        alice.press("?").shows("#help", "Cancel all").press(Keys.ESCAPE, "s", Keys.ESCAPE, "l", Keys.ENTER);
        alice.press("19", Keys.UP, Keys.TAB, Keys.UP, Keys.UP, Keys.ENTER).shows(".grip", "Sell 20 @ 10.07");
        alice.press(Keys.ESCAPE, "c", Keys.DOWN, Keys.ENTER).shows("#orders", "Sell Limit 10.06 20");
        alice.press("or5", Keys.ENTER).shows("#orders", "10.06 15");
        alice.press("oe10.08", Keys.TAB, "40", Keys.ENTER).shows("#orders", "10.08 40");
        alice.press("o", Keys.DELETE).hasOrders(0).press("s", Keys.ENTER).hasOrders(1);
        alice.press(Keys.ESCAPE, "x", Keys.ENTER)
                .hasOrders(0)
                .press("m")
                .shows("#messages", "Cancelled: by cancel all");
    }

    @Test
    void shouldTradeOnAPhone() {
        alice.phone().send("limit=9.97").click("#view-chart").dragLine(PointerInput.Kind.TOUCH, "9.97", "9.94");
        alice.click("#view-orders")
                .shows("#orders", "9.94")
                .click("#orders [name=cancel]")
                .hasOrders(0);
        for (String view : List.of("markets", "chart", "trade", "orders")) {
            assertEquals(390L, alice.click("#view-" + view).run("return document.documentElement.scrollWidth"), view);
        }
    }

    @Test
    void shouldKeepTwoUsersApart() {
        Browser bob = floor.page(1, "BOB", ticker);
        alice.send("qty=50 limit=10.01");
        bob.shows("#bids", "10.01 50 1")
                .hasOrders(2)
                .click("#sell")
                .send("qty=20 limit=10.01")
                .wasTold("Sold 20 at 10.01");
        alice.shows("#orders", "10.01 30 20").hasOrders(1).click("#sell").send("qty=5 limit=10.04");
        bob.click("#buy").send("qty=5 limit=10.04");
        alice.click("#tab-positions")
                .shows("#positions", "+15 10.01")
                .shows("#positions", "10.04 +0.45 +0.30% +0.15 +0.60");
        alice.click("#tab-fills")
                .reload()
                .counts("#fills tbody tr", 2)
                .shows("#fills", "Buy 20 10.01 200.20 Maker")
                .wasTold("Filled");
        alice.click("#log-out").hasOrders(0).counts(".grip", 0);
        bob.live().hasOrders(2);
        alice.type("#token", floor.token("BOB") + Keys.ENTER)
                .shows("#user", "BOB")
                .hasOrders(2);
    }

    @Test
    void shouldShowAnAuctionAndAHalt() {
        Browser operator = floor.page(1, "OPERATOR", ticker);
        assertEquals("", alice.text("#operator"));
        operator.click("#operator [value=OPENING_AUCTION]").click("#ask-yes");
        alice.shows("#ticket-phase", "Opening auction")
                .shows("#auction", "Nothing would trade")
                .send("qty=130 limit=10.05");
        alice.shows("#auction", "Indicative price 10.05 Volume 100 Surplus 30 to buy");
        operator.run("faults.posts = 0");
        operator.click("#operator [value=CONTINUOUS]").click("#ask-yes");
        alice.shows("#day", "Last auction 10.05").wasTold("Bought 100 at 10.05");
        assertEquals(1L, operator.run("return faults.posts"), "one command leaves the call");
        operator.click("#operator [value=HALTED]").click("#ask-yes");
        alice.shows("#checks", "is halted");
        operator.click("#operator [value=CLOSED]").click("#ask-yes");
        alice.hasOrders(0).wasTold("Expired: the market closed");
    }

    @Test
    void shouldShowBandsAVolatilityAuctionAndABust() {
        floor.command(
                "/assets/" + ticker + "/admin/protection",
                "{'collar':2,'dynamicBand':0.3,'auctionSeconds':600,'randomEndSeconds':30}");
        alice.shows("#protection", "Bands 9.97 – 10.03 Collar 9.80 – 10.20")
                .shows("#asks .outside", "10.05")
                .shows("#upper-band", "10.03");
        alice.fill("limit=10.21").shows("#checks", "The collar allows a buy up to 10.20");
        alice.send("qty=7 limit=10.05")
                .shows("#ask", "start a volatility auction")
                .click("#ask-yes");
        alice.shows("#phase", "Volatility auction").shows("#next-phase", "+ up to 0:30 at random");

        Browser operator = floor.page(1, "OPERATOR", ticker);
        operator.click("#operator [value=CONTINUOUS]")
                .click("#ask-yes")
                .shows("#tape", "10.05 7")
                .click("#operator [value=TRADE_BUST]");
        operator.type("#command-tradeID", (String)
                operator.run("return document.querySelector('#recent-trades option').value"));
        operator.click("#ask-yes")
                .shows("#ask", "7 at 10.05, is cancelled for both sides")
                .click("#ask-yes");
        alice.wasTold("An operator busted trade")
                .counts("#tape tbody tr", 1)
                .shows("#legend", "H 10.00 L 10.00 C 10.00 V 10");
        alice.click("#tab-fills").reload().shows("#fills .busted", "Busted");
    }

    @Test
    void shouldShowLimitsARefusalAndAKill() {
        Browser operator = floor.page(1, "OPERATOR", ticker).click("#operator [value=LIMIT]");
        operator.type("#command-participant", "ALICE")
                .choose("#command-assetID", ticker)
                .choose("#command-limit", "OPEN_QUANTITY");
        operator.type("#command-value", "50").click("#ask-yes").wasTold("Done");
        alice.expectFailedRequests()
                .send("qty=40 limit=9.90")
                .send("qty=20")
                .shows("#refusal", "Open quantity, participant Allowed 50 Requested 60");
        alice.click("#tab-limits").shows("#limits", "Open quantity 50 buys 40, sells 0");
        try {
            alice.click("#kill")
                    .shows("#ask", "All orders of ALICE are cancelled")
                    .click("#ask-yes");
            alice.shows("#blocked", "Killed")
                    .shows("#checks", "You are blocked by a kill switch")
                    .click("#tab-orders")
                    .hasOrders(0);
            operator.click("#tab-limits")
                    .shows("#limits", "Killed")
                    .click("#limits [name=release]:enabled")
                    .click("#ask-yes");
            alice.counts("#blocked[hidden]", 1);
        } finally {
            // All browser tests trade as Alice.
            floor.command("/admin/release", "{'participant':'ALICE'}");
        }
    }

    @Test
    void shouldOfferAFormForEachOtherOperatorCommand() {
        Browser operator = floor.page(1, "OPERATOR", ticker).expectFailedRequests();
        operator.choose("#operator-command", "SELF_TRADE_DEFAULT")
                .click("#operator-open")
                .click("#ask-yes");
        operator.shows("#ask-error", "Participant is missing").type("#command-participant", "<b>BOB</b>");
        operator.choose("#command-selfTradePrevention", "CANCEL_RESTING").click("#ask-yes");
        operator.shows("#ask-error", "knows no participant '<b>BOB</b>'");
        operator.type("#command-participant", "BOB");
        operator.choose("#command-selfTradePrevention", "CANCEL_RESTING").click("#ask-yes");
        operator.wasTold("BOB CANCEL_RESTING Done");
    }

    @Test
    void shouldKeepRowsUnderThePointer() {
        // A hand that is aiming never rests.
        alice.shows("#asks", "10.05")
                .run("window.hand = setInterval(() => ladder.dispatchEvent(new Event('pointermove')), 50)");
        alice.shows("#held", "held");
        floor.order("BOB", ticker, "sell", 7, "10.02");
        floor.order("BOB", ticker, "sell", 1, "10.05");
        alice.shows("#spread", "0.07")
                .shows("#asks > :last-child", "10.05 101 2")
                .run("clearInterval(hand)");
        alice.pointAt("#middle").pointAt("#top").shows("#asks > :last-child", "10.02 7 1");
    }
}
