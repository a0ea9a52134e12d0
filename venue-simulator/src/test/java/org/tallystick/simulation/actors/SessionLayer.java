package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.DAILY;
import static org.tallystick.simulation.venue.Action.Rate.MONTHLY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;

import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** Brings real sessions into the situations in which they send the messages of the session layer. */
public final class SessionLayer extends Generators {
    private static final int MANY_ORDERS = 120;

    public SessionLayer(Venue venue, Clients clients) {
        super(venue, clients);
        add("Negotiate", WEEKLY, turn -> restart(turn, 0));
        add("wrong-client-clock", Action.Rate.YEARLY, turn -> {
            turn.among(each -> Venue.REGULARS.contains(each.name()));
            restart(turn, TimeUnit.DAYS.toNanos(turn.dice.of(365, 365, -1)));
        });
        add("Establish", WEEKLY, turn -> {
            turn.shard.disconnect(turn.client().connection.connectionId());
            venue.counts().fault("connection lost");
        });
        add("Terminate", WEEKLY, turn -> turn.trade(ExchangeSession::terminate));
        add("Sequence", WEEKLY, turn -> turn.client().settle());
        add("SequenceFill", MONTHLY, turn -> {
            Client client = clients.of(turn.shard, turn.trader.name(), Clients.QUOTING);
            venue.network().loseNext();
            client.session
                    .order(turn.id())
                    .account(turn.accountId)
                    .id(clients.newClOrdId())
                    .buy(turn.lots(1))
                    .limit(turn.price(1))
                    .send();
            venue.pass(client.session.config().maxAge());
            client.settle();
        });
        add(
                "RetransmitRequest",
                MONTHLY,
                turn -> turn.trade(session -> {
                    session.indicative(turn.id());
                    session.indicative(turn.id());
                    venue.network().loseNext();
                }));
        add(
                "SessionNote",
                MONTHLY,
                turn -> turn.trade(session ->
                        session.note(turn.dice.below(3), turn.dice.oneIn(3), 1, new byte[turn.dice.below(100)])));
        add(
                "SessionMemo",
                MONTHLY,
                turn -> turn.trade(session -> {
                    session.note(0, false, 1, new byte[0]);
                    session.memo(
                            turn.dice.below(3),
                            new byte[turn.dice.below(200)],
                            turn.dice.oneIn(3) ? 1 : ExchangeSession.ABSENT);
                }));
        add("SessionRemovalRequest", MONTHLY, turn -> {
            Client client = turn.client();
            client.session.terminate();
            client.poll();
            turn.operate(turn.trader.id(), Math.max(1, client.session.sessionId()));
        });
        add("many-reports", Action.Rate.YEARLY, SessionLayer::causeManyReports);
        add("bad-network", DAILY, turn -> venue.network().disturb(turn.dice, turn.dice.between(5, 60)));
    }

    /** Rests more orders than a ring holds reports, and cancels them with one command. */
    private static void causeManyReports(Turn turn) {
        Client client = turn.client();
        for (int i = 0; i < MANY_ORDERS; i++) {
            client.session
                    .order(turn.id())
                    .account(turn.accountId)
                    .id(turn.clients.newClOrdId())
                    .buy(turn.lots(1))
                    .limit(turn.priceAt(-10))
                    .send();
            client.poll();
        }
        client.session.massCancel(turn.accountId, turn.clients.newClOrdId(), turn.id(), Side.BUY);
        client.poll();
    }

    private void restart(Turn turn, long clockErrorNs) {
        Client client = clients.restart(turn.shard, turn.trader.name(), Clients.MAIN, clockErrorNs);
        if (client.session.endReason() == RejectReason.STALE_ATTACH_ID) {
            // Its clock may have passed the last id while it waited. That looks like a later attachment, to which it
            // yields.
            client = clients.restart(turn.shard, turn.trader.name(), Clients.MAIN, clockErrorNs);
        }
        Violation.require(
                client.session.endReason() != RejectReason.STALE_ATTACH_ID,
                "a restarted program gets its session back",
                client::toString);
        venue.counts().fault(clockErrorNs == 0 ? "client restarted" : "client restarted with a wrong clock");
    }
}
