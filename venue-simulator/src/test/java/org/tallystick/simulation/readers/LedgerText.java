package org.tallystick.simulation.readers;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.client.clearing.NextFunding;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.Funding;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.Position;

/** Balances, positions and prices of an engine and of a reader, in one form. */
final class LedgerText {
    private final Set<String> lines = new TreeSet<>();

    private LedgerText() {}

    static List<String> of(ExchangeEngine engine) {
        LedgerText text = new LedgerText();
        Ledger ledger = engine.venue().exchange().clearing().ledger();
        for (Asset asset : ledger.assets().values()) {
            for (Balance each = asset.balances().after(0);
                    each != null;
                    each = asset.balances().after(each.accountId())) {
                text.add(
                        "cash, hold and margin",
                        each.accountId(),
                        asset.id(),
                        each.cash(),
                        each.hold(),
                        each.margin(new ExactNumber()));
                text.add("debt", each.accountId(), asset.id(), ledger.debts().of(asset, each.accountId()));
            }
            text.add(LedgerAccount.FEES, 0, asset.id(), asset.fees().cash());
            text.add(
                    LedgerAccount.COMMON_POOL, 0, asset.id(), asset.commonPool().cash());
            asset.pools().forEach((id, pool) -> text.add(LedgerAccount.POOL, id, asset.id(), pool.cash()));
        }
        for (ClearedInstrument instrument : ledger.instruments().values()) {
            Funding funding = instrument.funding();
            text.addFunding(
                    instrument.id(),
                    instrument.settlementTerms(),
                    NextFunding.of(funding.nextNs(), funding.nextRate()));
            for (Position each = instrument.positions().after(0);
                    each != null;
                    each = instrument.positions().after(each.accountId())) {
                text.add(
                        "position and margins",
                        each.accountId(),
                        instrument.id(),
                        each.lots(new ExactNumber())
                                .multiply(instrument.contract().units().lotSize()),
                        each.initial(),
                        each.maintenance());
            }
        }
        return List.copyOf(text.lines);
    }

    static List<String> of(LedgerReplica ledger) {
        LedgerText text = new LedgerText();
        for (var each : ledger.balances()) {
            if (each.isOfAccount()) {
                text.add(
                        "cash, hold and margin",
                        each.accountId(),
                        each.asset().id(),
                        each.cash(),
                        each.hold(),
                        each.margin());
                text.add("debt", each.accountId(), each.asset().id(), each.debt());
            }
        }
        for (var each : ledger.exchangeBalances()) {
            if (Set.of(LedgerAccount.FEES, LedgerAccount.COMMON_POOL, LedgerAccount.POOL)
                    .contains(each.kind())) {
                text.add(each.kind(), each.instrumentId(), each.asset().id(), each.balance());
            }
        }
        ledger.instruments().forEach(each -> text.addFunding(each.id(), each.settlementTerms(), each.nextFunding()));
        for (var each : ledger.positions()) {
            if (!each.isHouse()) {
                text.add(
                        "position and margins",
                        each.accountId(),
                        each.instrumentId(),
                        each.quantity(),
                        each.initial(),
                        each.maintenance());
            }
        }
        return List.copyOf(text.lines);
    }

    private void addFunding(int instrumentId, SettlementTerms terms, NextFunding next) {
        if (next != null) {
            lines.add("funding in " + instrumentId + ": " + next + " under " + terms);
        }
    }

    /** A row of zeros is the same as none. */
    private void add(Object what, int ownerId, int id, Object... numbers) {
        List<String> units = Stream.of(numbers)
                .map(number -> (number instanceof BigDecimal decimal ? decimal.unscaledValue() : number).toString())
                .toList();
        if (!units.stream().allMatch("0"::equals)) {
            lines.add(what + " of " + ownerId + " in " + id + ": " + units);
        }
    }
}
