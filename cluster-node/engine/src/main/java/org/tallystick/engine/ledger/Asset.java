package org.tallystick.engine.ledger;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.request.EngineClock;

/** An asset, with the balances of the accounts and of the exchange. Each derivative has its own insurance fund. */
public final class Asset {
    final Balance outside;
    final Balance settlement;
    final DoubtfulPrices doubtfulPrices;

    /** The same as {@link #pools}, for a walk that allocates nothing. */
    Balance[] poolList = {};

    /** The amount in flight to other shards. It still counts toward the limit of the total, since it may come back. */
    long underWay;

    private final int id;
    private final String symbol;
    private final int decimals;
    private final Balance fees;
    private final Balance commonPool;
    private final ByAccount<Balance> balances;
    private final NavigableMap<Integer, Balance> pools = new TreeMap<>();

    Asset(int id, String symbol, int decimals, Balances table, EngineClock clock) {
        doubtfulPrices = new DoubtfulPrices(clock);
        this.id = id;
        this.symbol = symbol;
        this.decimals = decimals;
        balances = new ByAccount<>(row -> new Balance(table, row));
        outside = Balance.ofExchange(table, id, LedgerAccount.OUTSIDE);
        settlement = Balance.ofExchange(table, id, LedgerAccount.SETTLEMENT);
        fees = Balance.ofExchange(table, id, LedgerAccount.FEES);
        commonPool = Balance.ofExchange(table, id, LedgerAccount.COMMON_POOL);
    }

    public int id() {
        return id;
    }

    public String symbol() {
        return symbol;
    }

    public int decimals() {
        return decimals;
    }

    /** What came in, less what went out. */
    public long total() {
        return -outside.cash();
    }

    public Balance fees() {
        return fees;
    }

    public Balance commonPool() {
        return commonPool;
    }

    public ByAccount<Balance> balances() {
        return balances;
    }

    /** By the id of their derivative. */
    public NavigableMap<Integer, Balance> pools() {
        return pools;
    }

    void addPool(int instrumentId, Balance pool) {
        pools.put(instrumentId, pool);
        poolList = pools.values().toArray(poolList);
    }

    void removePool(int instrumentId) {
        pools.remove(instrumentId);
        poolList = pools.values().toArray(new Balance[0]);
    }
}
