package org.tallystick.archive.verify;

import static java.math.BigInteger.valueOf;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.ledger.ClearedInstrument;

/** The exposures of all accounts in one derivative, and that of the liquidation account. */
final class Exposures {
    final Valuation valuation;
    final Cover cover;
    final Exposure house;

    private final Map<Integer, Exposure> byAccount = new TreeMap<>();
    private final Map<Integer, Exposure> changed = new TreeMap<>();

    Exposures(Valuation valuation, Cover cover) {
        this.valuation = valuation;
        this.cover = cover;
        house = new Exposure(Contract.HOUSE, valuation);
    }

    /** That of an account, for a change. */
    Exposure of(int accountId) {
        if (accountId == Contract.HOUSE) {
            return house;
        }
        Exposure exposure = byAccount.computeIfAbsent(accountId, id -> cover.open(id, valuation));
        changed.put(accountId, exposure);
        cover.touch(accountId);
        return exposure;
    }

    /** By account id, without the liquidation account. */
    Collection<Exposure> all() {
        return byAccount.values();
    }

    void settle() {
        house.settle();
        all().forEach(Exposure::settle);
        touchAll();
    }

    /** Has all of them checked at the end of the transaction. */
    void touchAll() {
        changed.putAll(byAccount);
        byAccount.keySet().forEach(cover::touch);
    }

    /** Begins with the positions of a snapshot. */
    void restore(ClearedInstrument instrument) {
        for (var each = instrument.house();
                each != null;
                each = instrument.positions().after(each.accountId())) {
            Exposure exposure = of(each.accountId());
            exposure.lots = each.lots().toBigInteger();
            exposure.settledValue = each.settledValue().toBigInteger();
        }
    }

    BigInteger pool() {
        return valueOf(cover.asset.balance(LedgerAccount.POOL, valuation.instrumentId));
    }

    boolean isEmpty() {
        return pool().signum() == 0 && house.isEmpty() && all().stream().allMatch(Exposure::isEmpty);
    }

    /** Those that have changed in this transaction. */
    Collection<Exposure> changed() {
        return changed.values();
    }

    void endTransaction() {
        changed().stream().filter(Exposure::isEmpty).forEach(each -> cover.close(byAccount.remove(each.accountId)));
        changed.clear();
    }

    void expectAmount(String what, BigInteger stated, BigInteger due) {
        Imbalance.expect(what, stated, due, cover.asset::amount);
    }

    /** The quantity is as the event states it. */
    void expectLots(String what, BigInteger quantity, BigInteger dueLots) {
        Imbalance.expect(what, valuation.lots(quantity), dueLots, valuation::quantity);
    }

    /** The price is as the event states it. */
    void expectTicks(String what, long price, long dueTicks) {
        Imbalance.expect(what, valuation.ticks(price), dueTicks, valuation::price);
    }
}
