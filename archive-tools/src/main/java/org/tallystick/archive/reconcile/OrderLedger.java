package org.tallystick.archive.reconcile;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaOrder;

/**
 * The books of account of a store: trade ids without a gap, and for every order what was entered, and what replaces added
 * to it, is what was filled, taken off, cancelled and expired, and what is open.
 */
record OrderLedger(Connection connection, Differences differences) {
    /** What became of every order, from what its rows added and not from what they say of its state. */
    private static final String BALANCES = "WITH flow AS ("
            + " SELECT order_id, 1 AS entries, qty_units AS entered, CAST(0 AS BIGINT) AS changed,"
            + " CAST(0 AS BIGINT) AS filled FROM orders"
            + " UNION ALL SELECT order_id, 0, 0, open_change_units, 0 FROM order_events"
            + " UNION ALL SELECT buy_order_id, 0, 0, 0, qty_units FROM trades"
            + " UNION ALL SELECT sell_order_id, 0, 0, 0, qty_units FROM trades),"
            + " balance AS (SELECT order_id, sum(entries) AS entries, sum(entered) AS entered, sum(changed) AS changed,"
            + " sum(filled) AS filled FROM flow GROUP BY order_id)"
            + " SELECT b.order_id, b.entries, CAST(b.entered AS TEXT), CAST(b.changed AS TEXT), CAST(b.filled AS TEXT),"
            + " l.leaves_units, l.cum_units FROM balance b LEFT JOIN order_last l ON l.order_id = b.order_id"
            + " WHERE b.entries <> 1 OR b.entered + b.changed - b.filled <> l.leaves_units OR b.filled <> l.cum_units"
            + " UNION ALL SELECT NULL, count(*), CAST(coalesce(sum(entered), 0) AS TEXT),"
            + " CAST(coalesce(sum(changed), 0) AS TEXT), CAST(coalesce(sum(filled), 0) AS TEXT), NULL, NULL FROM balance"
            + " ORDER BY 1";

    private static final int TRADE_GAPS_NAMED = 10;

    /** Every trade id from the first to the last is there, once, except for those that a restore has skipped. */
    void checkTradeIds(Recount recount) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery(
                    "SELECT count(*), count(DISTINCT trade_id), min(trade_id), max(trade_id) FROM trades")) {
                row.next();
                expect("trades", "count", row.getLong(1), recount.trades);
                expect("trades", "count of different trade ids", row.getLong(2), recount.trades);
                expect("trades", "first trade id", row.getLong(3), recount.firstTradeId);
                expect("trades", "last trade id", row.getLong(4), recount.lastTradeId);
            }
            try (ResultSet row = statement.executeQuery("SELECT trade_id, following FROM (SELECT trade_id,"
                    + " lead(trade_id) OVER (ORDER BY trade_id) AS following FROM trades) t"
                    + " WHERE following <> trade_id + 1 ORDER BY trade_id LIMIT "
                    + (TRADE_GAPS_NAMED + recount.idJumps.size()))) {
                while (row.next()) {
                    if (recount.idJumps.getOrDefault(row.getLong(2), -1L) == row.getLong(1)) {
                        continue;
                    }
                    differences.add(
                            "trade ids not consecutive",
                            "trade " + row.getLong(1),
                            "the next is " + row.getLong(2) + ", expected " + (row.getLong(1) + 1));
                }
            }
        }
    }

    private void expect(String where, String what, long found, long expected) {
        if (found != expected) {
            differences.add(where, where, what + " is " + found + " in the store, " + expected + " in the stream");
        }
    }

    /** Quantities are conserved for every order; one row is of all orders together. */
    CheckReport.Ledger checkBalances() throws SQLException {
        CheckReport.Ledger ledger = null;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(BALANCES)) {
            while (row.next()) {
                long order = row.getLong(1);
                if (row.wasNull()) {
                    ledger = new CheckReport.Ledger(
                            row.getLong(2),
                            new BigInteger(row.getString(3)),
                            new BigInteger(row.getString(4)),
                            new BigInteger(row.getString(5)));
                } else {
                    differences.add(
                            "orders that do not balance",
                            "order " + order,
                            "entered " + row.getLong(2) + " times with " + row.getString(3) + ", changes "
                                    + row.getString(4) + ", fills " + row.getString(5)
                                    + ", but its last row says open " + row.getString(6) + ", filled "
                                    + row.getString(7));
                }
            }
        }
        return ledger;
    }

    /** The orders that are open in the store are those of the market; answers how many they are. */
    long checkOpenOrders(MarketReplica market) throws SQLException {
        long open = 0;
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT order_id, leaves_units, cum_units FROM order_last WHERE leaves_units <> 0")) {
            while (row.next()) {
                ReplicaOrder order = market.order(row.getLong(1));
                if (order == null || order.leavesQty() != row.getLong(2) || order.cumQty() != row.getLong(3)) {
                    differences.add(
                            "open orders",
                            "order " + row.getLong(1),
                            "is open with " + row.getLong(2) + ", filled " + row.getLong(3) + " in the store, "
                                    + (order == null
                                            ? "has ended"
                                            : "open with " + order.leavesQty() + ", filled " + order.cumQty())
                                    + " in the stream");
                } else {
                    open++;
                }
            }
        }
        expect("open orders", "their count", open, market.openOrders());
        return open;
    }
}
