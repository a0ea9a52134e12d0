package org.tallystick.archive.verify;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;

/** The ledger accounts of one asset, as its transfers add up, and the holds that its live orders need. */
final class AssetBooks {
    final Name name;

    private final Names names;
    private final Long2LongHashMap balances = new Long2LongHashMap(0);
    private final Int2ObjectHashMap<ExactNumber> neededHolds = new Int2ObjectHashMap<>();

    /** Accounts whose hold, or whose need of it, has changed in this transaction. */
    private final IntArrayList changedHolds = new IntArrayList();

    AssetBooks(Name name, Names names) {
        this.name = name;
        this.names = names;
    }

    /** The owner is the account of CASH and HOLD, the instrument of a POOL, and 0 for the others. */
    private static long key(LedgerAccount ledger, int owner) {
        return (long) owner << Byte.SIZE | ledger.value();
    }

    long balance(LedgerAccount ledger, int owner) {
        return balances.get(key(ledger, owner));
    }

    /** Adds an amount, and returns the new balance. */
    private long add(LedgerAccount ledger, int owner, long amount) {
        long balance = Math.addExact(balance(ledger, owner), amount);
        if (balance == 0) {
            balances.remove(key(ledger, owner));
        } else {
            balances.put(key(ledger, owner), balance);
        }
        if (ledger == LedgerAccount.HOLD) {
            changedHolds.addInt(owner);
        }
        return balance;
    }

    /** Books one side of a transfer, which states the balance after it. */
    void book(LedgerAccount ledger, int owner, long amount, long stated) {
        long before = balance(ledger, owner);
        long balance = add(ledger, owner, amount);
        if (balance != stated) {
            throw new Imbalance(
                    text(ledger, owner) + " is said to have " + amount(stated),
                    amount(balance) + ", since it had " + amount(before));
        }
        if (ledger == LedgerAccount.OUTSIDE ? balance > 0 : balance < 0) {
            throw new Imbalance(
                    text(ledger, owner) + " has " + amount(balance), "that outside alone is below 0, and never above");
        }
    }

    void needHold(int accountId, ExactNumber change) {
        neededHolds.computeIfAbsent(accountId, id -> new ExactNumber()).add(change);
        changedHolds.addInt(accountId);
    }

    void close(int accountId) {
        long funds = balance(LedgerAccount.CASH, accountId) + balance(LedgerAccount.HOLD, accountId);
        if (funds != 0) {
            throw Imbalance.ofTerms(names.ownedAccount(accountId) + " is closed with " + amount(funds), "no money");
        }
        neededHolds.remove(accountId);
    }

    /** Begins with the balances of a snapshot. */
    void restore(Asset asset) {
        add(LedgerAccount.OUTSIDE, 0, -asset.total());
        add(LedgerAccount.FEES, 0, asset.fees().cash());
        add(LedgerAccount.COMMON_POOL, 0, asset.commonPool().cash());
        asset.pools().forEach((instrumentId, pool) -> add(LedgerAccount.POOL, instrumentId, pool.cash()));
        for (Balance each = asset.balances().after(0);
                each != null;
                each = asset.balances().after(each.accountId())) {
            add(LedgerAccount.CASH, each.accountId(), each.cash());
            add(LedgerAccount.HOLD, each.accountId(), each.hold());
        }
    }

    void checkAtEndOfTransaction() {
        if (balance(LedgerAccount.SETTLEMENT, 0) != 0) {
            throw new Imbalance("settlement keeps " + amount(balance(LedgerAccount.SETTLEMENT, 0)), "that it is empty");
        }
        for (int i = 0; i < changedHolds.size(); i++) {
            int account = changedHolds.getInt(i);
            ExactNumber needed = neededHolds.computeIfAbsent(account, id -> new ExactNumber());
            long held = balance(LedgerAccount.HOLD, account);
            if (needed.isAbove(held) || needed.saturated() != held) {
                throw new Imbalance(
                        text(LedgerAccount.HOLD, account) + " is " + amount(held),
                        amount(needed.toBigInteger()) + ", which its live orders need");
            }
        }
        changedHolds.clear();
    }

    /** The sum of each kind of ledger account. */
    Map<LedgerAccount, BigDecimal> trialBalance() {
        Map<LedgerAccount, BigDecimal> sums = new EnumMap<>(LedgerAccount.class);
        EnumSet.range(LedgerAccount.CASH, LedgerAccount.OUTSIDE)
                .forEach(ledger -> sums.put(ledger, BigDecimal.valueOf(0, name.qtyDecimals())));
        balances.forEachLong((key, balance) -> sums.merge(
                LedgerAccount.get((short) (key & 0xFF)),
                BigDecimal.valueOf(balance, name.qtyDecimals()),
                BigDecimal::add));
        return sums;
    }

    String amount(long units) {
        return amount(BigInteger.valueOf(units));
    }

    String amount(BigInteger units) {
        return new BigDecimal(units, name.qtyDecimals()).toPlainString() + " " + name.text();
    }

    private String text(LedgerAccount ledger, int owner) {
        return switch (ledger) {
            case CASH -> "the cash of " + names.ownedAccount(owner);
            case HOLD -> "the hold of " + names.ownedAccount(owner);
            case POOL -> "the insurance fund of " + names.symbol(owner);
            default -> ledger.name();
        };
    }
}
