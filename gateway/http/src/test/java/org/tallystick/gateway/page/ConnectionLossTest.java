package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

class ConnectionLossTest extends InBrowser {
    @Test
    void shouldGoOnWithAPeerAndWithTheRestartedGateway() {
        alice.expectFailedRequests().send("qty=50 limit=10.01").hasOrders(1).shows("#legend", "C 10.00");
        alice.run("faults.deaf = faults.offline = true; faults.received = []");
        floor.order("BOB", ticker, "sell", 11, "10.01");
        floor.stopGateway(0);
        try {
            alice.shows("#stale", "Not live").counts("#send:disabled", 1);
            floor.order("BOB", ticker, "sell", 12, "10.01");
            alice.run("faults.deaf = faults.offline = false");
            alice.shows("#link", "Live via")
                    .shows("#bids", "27 10.01 27 1")
                    .send("qty=5 limit=9.99")
                    .hasOrders(2);
        } finally {
            floor.restartGateway(0);
        }
        floor.stopGateway(1);
        try {
            alice.until("link.textContent === 'Live'").send("qty=2 limit=10.05").shows("#asks", "10.05 98");
        } finally {
            floor.restartGateway(1);
        }
        alice.counts("#tape tbody tr", 4).click("#tab-fills").counts("#fills tbody tr", 3);
        alice.click("#tab-messages")
                .counts("#messages tbody tr", 6)
                .click("#tab-positions")
                .shows("#positions", "+25");
        assertEquals(List.of(), alice.run("return faults.received.filter(m => m.type === 'snapshot')"), "all resumed");
    }

    @Test
    void shouldSettleRequestsOfUnknownOutcome() {
        alice.expectFailedRequests().run("faults.posts = 0; faults.lose = 'answer'");
        alice.send("qty=10 limit=9.91").wasTold("at 9.91 Confirmed").run("faults.lose = 'request'");
        alice.send("limit=9.92").wasTold("at 9.92 Confirmed");
        assertEquals(2L, alice.run("return faults.posts"));

        alice.hasOrders(2).run("faults.lose = 'answer'");
        alice.click("#orders [name=reduce]").press("3", Keys.ENTER).wasTold("Done");
        assertEquals("7", floor.openOrders(ticker).at("/0/openQty").asText());

        // This one is a minute old when the page comes back.
        alice.run("faults.offline = true; const now = Date.now; Date.now = () => now() - 60000");
        alice.fill("limit=9.93")
                .click("#send")
                .wasTold("No answer yet")
                .reload()
                .wasTold("at 9.93 Outcome unknown: Not placed so far");
        assertEquals(2, floor.openOrders(ticker).size());
    }

    @Test
    void shouldLoadAgainWhatFailsACheck() {
        int quantity = 100;
        for (String damage : List.of(
                "m.channel === 'book' && (m.bids[0][1] = '666')",
                "m.channel === 'book' && m.prevSeq++",
                "m.channel === 'reports' && m.reports[0].reportSeq++")) {
            alice.run("faults.received = []; faults.alter = m => m.type === 'update' && " + damage);
            floor.order("ALICE", ticker, "buy", 1, "9.95");
            quantity++;
            alice.until("!faults.alter && faults.received.some(m => m.type === 'snapshot')")
                    .live()
                    .shows("#bids", (quantity - 100) + " 9.95 " + quantity);
        }
    }

    @Test
    void shouldMarkTheDataOfASilentGateway() {
        alice.run("faults.deaf = true");
        alice.shows("#stale", "Not live").counts("#send:disabled", 1).run("faults.deaf = false");
        alice.live().counts("#send:enabled", 1);
    }
}
