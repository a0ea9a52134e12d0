package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;

/** Breaks an invariant by one unit, as no command can. */
public final class LedgerDamage {
    private LedgerDamage() {}

    public static void addCash(Ledger ledger, int assetId, int accountId) {
        int balance = ledger.assets().get(assetId).balances().row(accountId);
        ledger.balances().add(balance, Balances.CASH, new ExactNumber().set(1));
    }

    public static void addLot(Ledger ledger, int instrumentId, int accountId) {
        int position = ledger.instruments().get(instrumentId).positions().row(accountId);
        ledger.positions().add(position, Positions.LOTS, new ExactNumber().set(1));
    }
}
