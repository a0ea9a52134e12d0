package org.tallystick.simulation.actors;

import java.time.Duration;
import java.util.List;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.Venue;

/** Opens a market, and trades in it. */
public final class Traders implements Part {
    private final Venue venue;

    public Traders(Venue venue) {
        this.venue = venue;
    }

    private BlockingClient<IllegalStateException> connect(Shard shard, String name) {
        ExchangeEndpoint endpoint = venue.endpoint(shard);
        return new BlockingClient<>(
                endpoint.connect(name, new ConnectionListener() {}),
                endpoint.idleStrategy()::idle,
                Duration.ofSeconds(30),
                IllegalStateException::new);
    }

    @Override
    public void begin() {
        for (Shard shard : venue.shards()) {
            shard.elect(0);
            try (var client = connect(shard, Venue.OPERATOR)) {
                client.sendGenesis(GenesisParameters.of(100 + shard.number(), ClockMode.LOG, Venue.OPERATOR)
                        .withShard(shard.number()));
                ExchangeSession session =
                        client.attach(SessionConfig.of(Venue.OPERATOR, "main"), new SessionListener() {});
                session.defineAsset(1, "USD", 2);
                session.defineAsset(2, "GOLD", 0);
                session.defineClearedInstrument(3, "SPOT", "", 2, 1, 0, 1, 1, 1000, ClearingTerms.spot(2, 1, 100, 200));
                session.tradingPhase(3, TradingPhase.CONTINUOUS);
                for (int id = 2; id <= 4; id++) {
                    session.defineParticipant(id, Venue.REGULARS.get(id - 2), Participant.TRADER);
                    session.defineAccount(id, id, "main");
                    for (int asset = 1; asset <= 2; asset++) {
                        session.command(OperatorCommand.of("DepositRequest")
                                .set("assetId", asset)
                                .set("accountId", id)
                                .set("amount", 10_000_000));
                    }
                }
                client.awaitAnswers();
            }
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(new Action("order", Action.Rate.CONSTANTLY, (shard, dice) -> {
            int id = dice.between(2, 4);
            String name = Venue.REGULARS.get(id - 2);
            try (var client = connect(shard, name)) {
                OrderBuilder order = client.attach(SessionConfig.of(name, "main"), new SessionListener() {})
                        .order(3)
                        .account(id);
                (dice.oneIn(2) ? order.buy(10) : order.sell(10))
                        .limit(dice.between(995, 1005))
                        .display(dice.between(2, 9))
                        .send();
                client.awaitAnswers();
            }
            venue.pass(Duration.ofSeconds(1));
        }));
    }
}
