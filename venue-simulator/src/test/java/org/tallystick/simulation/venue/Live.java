package org.tallystick.simulation.venue;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ShardDifference;
import org.tallystick.engine.ledger.ShardLink;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.risk.LimitSet;
import org.tallystick.engine.session.Accounts;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Participants;

/** Lists what exists in an engine. */
public final class Live {
    private Live() {}

    /** Without expired derivatives. */
    public static List<Instrument> instruments(Shard shard) {
        List<Instrument> all = new ArrayList<>();
        shard.exchange().instruments().forEach(each -> {
            if (!each.isDerivative() || !each.cleared().prices().isExpired) {
                all.add(each);
            }
        });
        return all;
    }

    public static List<Participant> participants(Shard shard) {
        Participants table = shard.engine().venue().participants();
        List<Participant> all = new ArrayList<>();
        for (int id = table.next(0); id != 0; id = table.next(id)) {
            all.add(table.get(id));
        }
        return all;
    }

    public static List<Integer> accounts(Shard shard, int participantId) {
        Accounts table = shard.engine().venue().accounts();
        List<Integer> all = new ArrayList<>();
        for (int id = table.next(participantId, 0); id > 0; id = table.next(participantId, id)) {
            all.add(id);
        }
        return all;
    }

    /** Their handles. */
    public static List<Integer> orders(Shard shard, Instrument instrument) {
        List<Integer> all = new ArrayList<>();
        shard.exchange().forEachOrder(instrument, all::add);
        return all;
    }

    public static List<LimitSet> limits(Shard shard, int participantId) {
        return List.copyOf(shard.exchange().limits().allOf(participantId).values());
    }

    /** To the other shard, or null. */
    public static ShardLink link(Shard shard) {
        return shard.exchange().clearing().shardLinks().byShard().get(1 - shard.number());
    }

    public static List<ShardDifference> differences(Shard shard) {
        return List.copyOf(
                shard.exchange().clearing().lostTransfers().differences().values());
    }

    public static long available(Shard shard, int assetId, int accountId) {
        Asset asset = shard.ledger().assets().get(assetId);
        Balance balance = asset == null ? null : asset.balances().get(accountId);
        return balance == null ? 0 : balance.available(new ExactNumber()).saturated();
    }
}
