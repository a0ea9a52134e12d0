package org.tallystick.client.clearing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;

/** The cash, holds and positions of an account, or the positions of the liquidation account. */
final class ReplicaAccount {
    final int id;

    /** Cash by the id of its asset, and holds by the negated id; no zeros. One map, because there may be very many accounts. */
    final Long2LongHashMap amounts = new Long2LongHashMap(0);

    final Int2ObjectHashMap<ReplicaPosition> positions = new Int2ObjectHashMap<>();

    /** By the id of their asset; no zeros. Most accounts never have any, so this is replaced instead of changed. */
    Map<Integer, Long> debts = Map.of();

    /** Whether the current transaction has changed it. */
    boolean isChanged;

    ReplicaAccount(int id) {
        this.id = id;
    }

    static void put(Long2LongHashMap amounts, int assetId, long amount) {
        if (amount == 0) {
            amounts.remove(assetId);
        } else {
            amounts.put(assetId, amount);
        }
    }

    void setDebt(int assetId, long debt) {
        debts = new TreeMap<>(debts);
        debts.compute(assetId, (key, before) -> debt == 0 ? null : debt);
    }

    List<Balance> balances(IntFunction<Asset> assets) {
        if (id == Contract.HOUSE) {
            return List.of();
        }
        Map<Integer, ExactNumber> margins = new HashMap<>();
        amounts.forEachLong((key, amount) -> margins.put((int) Math.abs(key), new ExactNumber()));
        debts.keySet().forEach(assetId -> margins.put(assetId, new ExactNumber()));
        for (ReplicaPosition each : positions.values()) {
            margins.computeIfAbsent(each.instrument.quote.id(), assetId -> new ExactNumber())
                    .add(each.initial())
                    .add(each.orderLoss())
                    .add(each.unsettledLoss());
        }
        return margins.entrySet().stream()
                .map(each -> balance(assets.apply(each.getKey()), each.getValue()))
                .filter(each -> !each.isEmpty())
                .sorted(Balance.ORDER)
                .toList();
    }

    private Balance balance(Asset asset, ExactNumber margin) {
        long free = amounts.get(asset.id());
        long hold = amounts.get(-asset.id());
        return new Balance(
                LedgerAccount.CASH,
                id,
                0,
                asset,
                asset.amount(free + hold),
                asset.amount(hold),
                asset.amount(margin),
                asset.amount(new ExactNumber().set(free).subtract(margin)),
                asset.amount(debts.getOrDefault(asset.id(), 0L)));
    }

    AccountRisk risk(Asset asset) {
        long hold = amounts.get(-asset.id());
        ExactNumber equity = new ExactNumber().set(amounts.get(asset.id())).add(hold);
        ExactNumber exposure = new ExactNumber();
        ExactNumber maintenance = new ExactNumber();
        for (ReplicaPosition each : positions.values()) {
            if (each.instrument.quote.equals(asset)) {
                equity.add(each.unsettled());
                exposure.add(each.exposure());
                maintenance.add(each.maintenance());
            }
        }
        return new AccountRisk(
                asset, asset.amount(equity), asset.amount(hold), asset.amount(exposure), asset.amount(maintenance));
    }

    List<Position> positions(Predicate<ReplicaPosition> isWanted, boolean hasSafeguards) {
        Function<ReplicaPosition, ExactNumber> backing =
                cashLessOthers(each -> each.unsettledLoss().add(each.maintenance()));
        Function<ReplicaPosition, ExactNumber> spare =
                hasSafeguards ? cashLessOthers(each -> each.stress().amount()) : backing;
        List<Position> figures = new ArrayList<>();
        for (ReplicaPosition each : positions.values()) {
            if (!each.isEmpty() && isWanted.test(each)) {
                ExactNumber ownBacking = backing.apply(each);
                ExactNumber ownSpare = spare.apply(each);
                figures.add(each.figures(ownSpare.isBelow(ownBacking) ? ownSpare : ownBacking));
            }
        }
        figures.sort(Position.ORDER);
        return figures;
    }

    /** For each position, the cash less what the other positions in its asset need. */
    private Function<ReplicaPosition, ExactNumber> cashLessOthers(Function<ReplicaPosition, ExactNumber> need) {
        Map<Integer, ExactNumber> left = new HashMap<>();
        for (ReplicaPosition each : positions.values()) {
            left.computeIfAbsent(
                            each.instrument.quote.id(),
                            assetId -> new ExactNumber().set(amounts.get(assetId.longValue())))
                    .subtract(need.apply(each));
        }
        return each -> need.apply(each).add(left.get(each.instrument.quote.id()));
    }
}
