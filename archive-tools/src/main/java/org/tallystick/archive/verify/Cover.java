package org.tallystick.archive.verify;

import static java.math.BigInteger.ZERO;
import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;

/** Holds the cash of the accounts in one asset against their exposures in all its derivatives. */
final class Cover {
    final AssetBooks asset;
    final DebtRules debts;

    private final Names names;
    private final Int2ObjectHashMap<List<Exposure>> byAccount = new Int2ObjectHashMap<>();
    private final Set<Integer> touched = new TreeSet<>();

    Cover(AssetBooks asset, Names names, IntPredicate hasFund) {
        this.asset = asset;
        this.names = names;
        debts = new DebtRules(this, names, hasFund);
    }

    Exposure open(int accountId, Valuation valuation) {
        Exposure exposure = new Exposure(accountId, valuation);
        byAccount.computeIfAbsent(accountId, id -> new ArrayList<>()).add(exposure);
        return exposure;
    }

    void close(Exposure exposure) {
        List<Exposure> all = byAccount.get(exposure.accountId);
        all.remove(exposure);
        if (all.isEmpty()) {
            byAccount.remove(exposure.accountId);
        }
    }

    /** The account's cash or one of its exposures changes in this transaction. */
    void touch(int accountId) {
        if (byAccount.containsKey(accountId) || debts.isDebtor(accountId)) {
            touched.add(accountId);
        }
    }

    boolean isFlat(int accountId) {
        return of(accountId).stream().allMatch(Exposure::isEmpty);
    }

    List<Exposure> of(int accountId) {
        return byAccount.getOrDefault(accountId, List.of());
    }

    /** No money, position or counted order. */
    boolean hasNothing(int accountId) {
        return cash(accountId).signum() == 0
                && asset.balance(LedgerAccount.HOLD, accountId) == 0
                && sum(accountId, Exposure::margin).signum() == 0;
    }

    BigInteger available(int accountId) {
        return cash(accountId).subtract(sum(accountId, Exposure::margin));
    }

    BigInteger cash(int accountId) {
        return valueOf(asset.balance(LedgerAccount.CASH, accountId));
    }

    BigInteger spare(Exposure own) {
        return cash(own.accountId).subtract(sum(own.accountId, each -> each.equals(own) ? ZERO : each.stress()));
    }

    /** The lesser of the position's collateral and the spare funds, for a position that was just settled. */
    BigInteger collateral(Exposure own) {
        BigInteger needed = sum(
                own.accountId,
                each -> each.equals(own)
                        ? ZERO
                        : each.unsettledLoss().max(ZERO).add(each.valuation.maintenanceMargin(each.lots)));
        return cash(own.accountId).subtract(needed).min(spare(own));
    }

    private BigInteger sum(int accountId, Function<Exposure, BigInteger> figure) {
        BigInteger sum = ZERO;
        for (Exposure each : of(accountId)) {
            sum = sum.add(figure.apply(each));
        }
        return sum;
    }

    String owner(int accountId) {
        return names.ownedAccount(accountId);
    }

    void endTransaction(boolean isChecked) {
        if (isChecked) {
            touched.forEach(this::check);
            debts.checkStated();
            touched.forEach(debts::checkCollected);
        }
        touched.clear();
    }

    private void check(int accountId) {
        BigInteger stress = sum(accountId, Exposure::stress);
        if (cash(accountId).compareTo(stress) < 0) {
            throw Imbalance.ofRule(
                    owner(accountId) + " is not covered, with cash of " + asset.amount(cash(accountId)),
                    "at least its stress of " + asset.amount(stress));
        }
    }
}
