package org.tallystick.engine.collusion;

/** The part of the {@link Oracle} for unpaid losses: they are collected before money can leave, and bar busts. */
final class DebtOracle {
    private final Oracle oracle;
    private final Books books;
    private final long[] debts = new long[Market.ACCOUNTS + 1];
    private final long[] stated = new long[Market.ACCOUNTS + 1];

    /** By instrument and account, the last trade before an unpaid loss. */
    private final long[][] barredTradeIds = new long[Market.SPOT + 1][Market.ACCOUNTS + 1];

    DebtOracle(Oracle oracle) {
        this.oracle = oracle;
        books = oracle.books;
    }

    void onUnpaid(Derivative of, int account, long amount) {
        if (books.isFair && amount > 0) {
            debts[account] += amount;
            barredTradeIds[of.id][account] = books.lastTradeId;
        }
    }

    /** Comes before the money moves. */
    void onRepayment(int account, long amount) {
        oracle.requireEqual(Math.min(debts[account], books.available(account)), amount, "repayment of a debt");
        debts[account] -= amount;
    }

    void onStated(int account, long debt, boolean isWrittenOff) {
        stated[account] = debt;
        if (isWrittenOff) {
            oracle.require(books.hasNothing(account), "a debt was written off while its account had something");
            debts[account] = 0;
        }
    }

    void onPayment(int account) {
        oracle.requireAtMost(0, debts[account], "debt of an account that pays money away");
    }

    void onBust(int instrument, int account, long tradeId) {
        oracle.require(tradeId > barredTradeIds[instrument][account], "bust after a default");
    }

    void endTransaction() {
        for (int account = 1; account <= Market.ACCOUNTS; account++) {
            oracle.requireEqual(debts[account], stated[account], "debt");
            if (debts[account] > 0) {
                oracle.requireAtMost(0, books.available(account), "available balance of a debtor");
            }
        }
    }
}
