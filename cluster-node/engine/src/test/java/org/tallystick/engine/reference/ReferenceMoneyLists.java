package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.LedgerAccount;

/** The lists of section 9 of {@code docs/reference/clearing.md}, as one participant sees them. */
record ReferenceMoneyLists(ReferenceMarket market, int participantId) {
    private boolean seesAll() {
        return market.customers.seesAll(participantId);
    }

    private List<Integer> accounts() {
        return market.customers.accounts.keySet().stream()
                .filter(account -> market.customers.sees(participantId, VenueAccess.sessionOf(account)))
                .toList();
    }

    List<Fields> assets() {
        return market.assets.values().stream()
                .map(asset -> asset.renamed("ListedAsset"))
                .toList();
    }

    List<Fields> clearing() {
        List<Fields> entries = new ArrayList<>();
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceContract contract = instrument.contract;
            if (contract != null) {
                Fields entry = contract.shownIn("ListedClearing")
                        .with("markPrice", contract.mark)
                        .with("indexPrice", contract.index)
                        .with("pool", market.ledger.balance(ReferenceLedger.Place.pool(instrument)))
                        .with("ownMakerFeePpm", market.clearing.rate(contract, participantId, "makerFeePpm"))
                        .with("ownTakerFeePpm", market.clearing.rate(contract, participantId, "takerFeePpm"))
                        .with("expired", contract.expired ? 1 : 0);
                entries.add(
                        market.keepsCover() && contract.isDerivative()
                                ? contract.safeguards
                                        .shownIn(entry, market.nowNs)
                                        .withAll(market.funding.forecast(instrument))
                                : entry);
            }
        }
        return entries;
    }

    List<Fields> balances() {
        List<Fields> entries = new ArrayList<>();
        for (int asset : market.assets.keySet()) {
            for (int account : accounts()) {
                ReferenceMargins margins = ReferenceMargins.of(market, account, asset);
                entries.add(balance(asset, LedgerAccount.CASH, margins.balance())
                        .with("accountId", account)
                        .with("hold", margins.hold())
                        .with("debt", market.debts.of(asset, account))
                        .with("margin", margins.margin())
                        .with("available", margins.available()));
            }
        }
        market.ledger.balances.forEach((place, balance) -> {
            if (seesAll() && place.accountId() == null && place.kind() != LedgerAccount.OUTSIDE) {
                entries.add(balance(place.assetId(), place.kind(), balance).with("instrumentId", place.ownerId()));
            }
        });
        entries.removeIf(entry ->
                entry.wide("balance").signum() == 0 && entry.wide("margin").signum() == 0 && !entry.has("debt"));
        market.noteIf(entries.stream().anyMatch(entry -> entry.has("debt")), RareCase.DEBT_LISTED);
        return entries;
    }

    private static Fields balance(int assetId, LedgerAccount kind, BigInteger balance) {
        return Fields.of("ListedBalance")
                .with("assetId", assetId)
                .with("ledgerAccount", kind)
                .with("balance", balance)
                .with("hold", 0)
                .with("margin", 0)
                .with("available", balance);
    }

    List<Fields> positions() {
        List<Fields> entries = new ArrayList<>();
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if (instrument.isDerivative()) {
                market.funds.accountsIn(instrument).stream()
                        .filter(accounts()::contains)
                        .forEach(account -> entries.add(position(instrument, account)));
                if (seesAll() && instrument.contract.positions.containsKey(VenueAccess.HOUSE)) {
                    entries.add(position(instrument, VenueAccess.HOUSE)
                            .with("initial", ZERO)
                            .with("maintenance", ZERO)
                            .with("liquidationPrice", null));
                }
            }
        }
        return entries;
    }

    private Fields position(ReferenceInstrument derivative, int account) {
        ReferenceContract contract = derivative.contract;
        ReferencePosition position = contract.position(account);
        ReferenceMargins margins = ReferenceMargins.of(market, account, contract.quoteAssetId);
        return Fields.of("ListedPosition")
                .with("instrumentId", derivative.id)
                .with("accountId", account)
                .with("markPrice", contract.mark)
                .with("liquidationPrice", margins.liquidationPrice(derivative))
                .with("position", position.quantity())
                .with("openBuys", margins.open(derivative, true))
                .with("openSells", margins.open(derivative, false))
                .with("cost", position.cost())
                .with(
                        "unrealised",
                        contract.value(position.quantity(), contract.mark).subtract(position.cost()))
                .with("unsettled", contract.unsettled(account, contract.mark))
                .with("initial", margins.initial(derivative))
                .with("maintenance", margins.maintenance(derivative))
                .with("orderLoss", margins.orderLoss(derivative));
    }
}
