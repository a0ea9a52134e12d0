package org.tallystick.gateway.page;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.tallystick.gateway.Listings;

/** Adds a perpetual with lots of 0.1 and a mark of 2000.00. It is not selected, and its book is empty. */
abstract class WithEther extends WithPerpetual {
    static final String BUY = "buy";
    static final String SELL = "sell";
    static final String ASK = "#ask";
    static final String YES = "#ask-yes";
    static final String SEND = "#send";

    String ether;

    @BeforeEach
    @Override
    void openPage() {
        super.openPage();
        ether = trader + "ETH";
        deposit(trader, currency, "9900");
        floor.command(
                "/admin/asset",
                "{'ticker':'%s','tickSize':'0.10','lotSize':'0.1',%s}"
                        .formatted(
                                ether,
                                Listings.cleared(
                                        "'currency':'%s','makerFeePpm':0,'takerFeePpm':1000,'kind':'PERPETUAL',"
                                                        .formatted(currency)
                                                + "'tiers':[{'fromValue':'0','initialPpm':100000,'maintenancePpm':50000}]")));
        floor.command("/assets/" + ether + "/admin/phase", "{'phase':'continuous'}");
        floor.command("/assets/" + ether + "/admin/mark", "{'price':2000}");
    }

    /** {@return the id of Bob's new order} */
    String quote(String side, String quantity, String price) {
        return floor.client("BOB")
                .post(
                        "/assets/" + ether + "/orders/makeOrder",
                        "{'side':'%s','type':'limit','qty':'%s','limit':'%s'}".formatted(side, quantity, price))
                .text("orderID");
    }

    void withdraw(String orderId) {
        floor.client("BOB").post("/orders/cancelOrder/" + orderId, "").ok();
    }

    /** Opens the trader's position against Bob. */
    void open(String side, String quantity, String price) {
        quote(BUY.equals(side) ? SELL : BUY, quantity, price);
        floor.order(trader, ether, Map.of("side", side, "type", "market", "qty", quantity));
    }

    /** {@return the prices of the trader's fills, oldest first} */
    String fills() {
        return String.join(" ", floor.client(trader).get("/fills").ok().findValuesAsText("price"));
    }
}
