package org.tallystick.engine.ledger;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.clearing.ExactNumber;

/**
 * Adds up the balances of one asset after the other, a few at a time, and throws where their sum is not the asset's
 * total. Money that moves meanwhile changes the sum only by what crosses the border of the accounts that were seen. It
 * is not part of the state.
 */
public final class TrialBalance {
    private final Balances table;
    private final List<Asset> assets = new ArrayList<>();
    private final ExactNumber sum = new ExactNumber();

    /** Null between two assets. */
    private Asset asset;

    private int assetId;
    private int turn;

    /** The accounts up to this id are in the sum. */
    private int seenId;

    TrialBalance(Balances table) {
        this.table = table;
    }

    void add(Asset defined) {
        assets.add(defined);
    }

    /** Checks at most so many more balances, and stops at the end of an asset. */
    public void step(int balances) {
        if (asset == null && !assets.isEmpty()) {
            turn = (turn + 1) % assets.size();
            begin(assets.get(turn));
        }
        for (int left = balances; left > 0 && asset != null; left--) {
            seenId = asset.balances().nextId(seenId);
            if (seenId == 0) {
                finish();
            } else {
                add(asset.balances().row(seenId));
            }
        }
    }

    /** Adds up all balances of all assets at once. */
    public void checkAll() {
        for (Asset each : assets) {
            begin(each);
            step(Integer.MAX_VALUE);
        }
    }

    private void begin(Asset next) {
        asset = next;
        assetId = next.id();
        seenId = 0;
        sum.set(0);
    }

    private void add(int balance) {
        if ((table.cash(balance) | table.hold(balance)) < 0) {
            throw broken("has a negative balance in " + table.name(balance));
        }
        sum.add(table.cash(balance)).add(table.hold(balance));
    }

    private void finish() {
        add(asset.fees().row);
        add(asset.commonPool().row);
        for (Balance pool : asset.poolList) {
            add(pool.row);
        }
        if (asset.settlement.cash() != 0 || sum.isAbove(asset.total()) || sum.saturated() != asset.total()) {
            throw broken("has " + sum + " in its balances and " + asset.settlement.cash() + " in settlement, but "
                    + asset.total() + " came in");
        }
        asset = null;
        seenId = 0;
    }

    private IllegalStateException broken(String what) {
        return new IllegalStateException("the ledger does not balance: " + asset.symbol() + " " + what);
    }

    void onTransfer(int from, int to, long amount) {
        if (seenId > 0 && table.assetId(from) == assetId) {
            sum.add((isSeen(to) ? amount : 0) - (isSeen(from) ? amount : 0));
        }
    }

    private boolean isSeen(int balance) {
        return table.accountId(balance) > 0 && table.accountId(balance) <= seenId;
    }
}
