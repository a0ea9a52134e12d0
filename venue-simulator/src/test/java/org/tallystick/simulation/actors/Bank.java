package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.DAILY;
import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** Pays money in and out, and at times repeats an old deposit, which must not be booked again. */
public final class Bank extends Generators {
    private final List<List<Deposit>> booked = List.of(new ArrayList<>(), new ArrayList<>());

    private record Deposit(OperatorCommand command, long position) {}

    public Bank(Venue venue, Clients clients) {
        super(venue, clients);
        add("DepositRequest", WEEKLY, this::deposit);
        add("repeat-deposit", WEEKLY, this::repeatDeposit);
        add("WithdrawalRequest", DAILY, turn -> {
            int asset = turn.asset();
            turn.operateCarelessly(asset, turn.accountId, share(turn, asset));
        });
        add("TransferRequest", DAILY, turn -> {
            turn.among(each -> each.id() != Cast.OPENER
                    && Live.accounts(turn.shard, each.id()).size() > 1);
            turn.trade(session ->
                    session.command(turn.command(Cast.USD, turn.accountId, turn.anyAccount(), share(turn, Cast.USD))));
        });
        add("ShardTransferRequest", Action.Rate.OFTEN, turn -> {
            int asset = turn.asset();
            turn.trade(session -> session.command(turn.command(
                    asset,
                    turn.accountId,
                    share(turn, asset),
                    venue.other(turn.shard).number(),
                    turn.maybe(turn.anyAccount()))));
        });
        add(
                "InsuranceRequest",
                MONTHLY,
                turn -> turn.operate(turn.dice.of(Cast.USD, turn.derivative()), turn.dice.between(1, 20_000)));
        add(
                "PayoutRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(
                        turn.dice.of(Cast.USD, turn.derivative()),
                        turn.dice.value(PayoutSource.values()),
                        turn.dice.between(1, turn.dice.of(10, 10_000))));
        add(
                "FeeRatesRequest",
                MONTHLY,
                turn -> turn.operateCarelessly(
                        turn.trader.id(), turn.maybe(turn.dice.between(-500, 500)), turn.maybe(turn.dice.below(500))));
        for (Shard shard : venue.shards()) {
            shard.listen(new ShardListener() {
                @Override
                public void onRestore(SavedShard backup) {
                    booked.get(shard.number()).removeIf(each -> each.position > backup.position());
                }
            });
        }
    }

    /** A part of what is available, all of it, or one unit too much. */
    private static long share(Turn turn, int asset) {
        long available = Live.available(turn.shard, asset, turn.accountId);
        return Math.max(
                1,
                turn.dice.of(available / 20, available / 10, available / 4, available / 2, available, available + 1));
    }

    private void deposit(Turn turn) {
        List<Deposit> earlier = booked.get(turn.shard.number());
        boolean isKept = turn.shard.rules().has(Rules.Feature.LASTING_REFERENCES);
        OperatorCommand command = turn.command(
                Cast.USD, turn.accountId, turn.dice.between(1, (int) Cast.FUNDS), isKept ? earlier.size() + 1 : null);
        if (books(turn, command) && isKept) {
            earlier.add(new Deposit(command, turn.shard.position()));
        }
    }

    private void repeatDeposit(Turn turn) {
        Deposit old = turn.dice.pick(booked.get(turn.shard.number()), Deposit::position);
        if (old != null) {
            venue.counts().fault("deposit repeated");
            Violation.require(
                    !books(turn, old.command),
                    "a payment is booked once",
                    () -> "the deposit before position " + old.position + " of " + turn.shard);
        }
    }

    private static boolean books(Turn turn, OperatorCommand deposit) {
        Asset asset = turn.shard.ledger().assets().get(Cast.USD);
        long before = asset == null ? 0 : asset.total();
        turn.ask(session -> session.command(deposit));
        return asset != null && asset.total() != before;
    }
}
