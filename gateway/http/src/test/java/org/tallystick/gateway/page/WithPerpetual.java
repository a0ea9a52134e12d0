package org.tallystick.gateway.page;

import org.junit.jupiter.api.BeforeEach;
import org.tallystick.gateway.Listings;

/** Each test has a trader of its own with 100.00 of a currency of its own, and a perpetual whose mark is 10.00. */
abstract class WithPerpetual extends InBrowser {
    String trader;
    String currency;
    Browser page;

    @BeforeEach
    @Override
    void openPage() {
        trader = floor.newTrader();
        currency = trader + "USD";
        ticker = trader + "PERP";
        floor.command("/admin/currency", "{'symbol':'%s','decimals':2}".formatted(currency));
        deposit(trader, currency, "100");
        deposit("BOB", currency, "100000");
        list(ticker, "'kind':'PERPETUAL','tiers':[{'fromValue':'0','initialPpm':100000,'maintenancePpm':50000}]");
        operate("mark", "{'price':'10.00'}");
        floor.order("BOB", ticker, "buy", 100, "9.95");
        floor.order("BOB", ticker, "sell", 100, "10.05");
        page = floor.page(0, trader, ticker);
    }

    void list(String symbol, String terms) {
        floor.command(
                "/admin/asset",
                "{'ticker':'%s','tickSize':'0.01','lotSize':'1',%s}"
                        .formatted(
                                symbol,
                                Listings.cleared("'currency':'%s','makerFeePpm':1000,'takerFeePpm':2500,%s"
                                        .formatted(currency, terms))));
        floor.command("/assets/" + symbol + "/admin/phase", "{'phase':'continuous'}");
    }

    void deposit(String user, String symbol, String amount) {
        floor.command(
                "/admin/deposit",
                "{'currency':'%s','account':'%s/main','amount':'%s'}".formatted(symbol, user, amount));
    }

    void operate(String command, String body) {
        floor.command("/assets/" + ticker + "/admin/" + command, body);
    }

    Browser previews(String figures) {
        return page.shows("#preview", figures.replace("$", currency));
    }
}
