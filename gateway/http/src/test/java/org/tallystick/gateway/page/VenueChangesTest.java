package org.tallystick.gateway.page;

import org.junit.jupiter.api.Test;

/** The page while an operator changes instruments and customers. */
class VenueChangesTest extends InBrowser {
    private static Browser send(Browser operator, String command, String... fields) {
        operator.choose("#operator-command", command).click("#operator-open").counts("#ask[open]", 1);
        for (int i = 0; i < fields.length; i += 2) {
            operator.type("#command-" + fields[i], fields[i + 1]);
        }
        return operator.click("#ask-yes");
    }

    @Test
    void shouldFollowAnAmendmentARenameAndADelisting() {
        alice.send("qty=1 limit=9.91").hasOrders(1).send("qty=2 limit=9.90").hasOrders(2);
        Browser operator = floor.page(1, "OPERATOR", ticker);
        send(operator, "AMEND", "tickSize", "0.05").shows("#ask", "do not fit").click("#ask-yes");
        alice.wasTold("The tick size is 0.05")
                .hasOrders(1)
                .fill("qty=1 limit=9.91")
                .shows("#checks", "tick size 0.05");
        send(operator, "RENAME", "newSymbol", "R" + ticker).wasTold("Renamed to");
        alice.wasTold("Renamed to R" + ticker)
                .shows("#orders", "R" + ticker)
                .live()
                .send("qty=3 limit=9.85")
                .shows("#bids", "9.85 3");

        floor.instrument(ticker, 0, 1);
        send(operator, "DELIST")
                .shows("#ask", "cannot be undone")
                .click("#ask-yes")
                .wasTold("Delisted")
                .live();
        alice.wasTold("Delisted").live().select(ticker).send("qty=1 limit=7").hasOrders(1);

        send(operator, "NEW_PARTICIPANT", "participant", ticker).wasTold("New participant " + ticker + " Done");
        send(operator, "NEW_TOKEN", "participant", ticker)
                .until("document.querySelector('#ask[open] input')?.value.startsWith('tally_')");
    }

    @Test
    void shouldShowAFreeze() {
        String trader = floor.newTrader();
        Browser page = floor.page(0, trader, ticker);
        floor.command("/admin/freeze", "{'participant':'" + trader + "'}");
        page.shows("#blocked", "Frozen").fill("qty=1 limit=9.90").shows("#checks", "by a freeze");
    }
}
