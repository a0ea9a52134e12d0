package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.Shard;
import org.tallystick.client.trading.MarketSetup;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.Durability;

@Timeout(120)
class EmbeddedShardTest implements ConnectionListener {
    @Test
    void shouldGiveTheGenesisItsNumberAndThenRefuseClientsOfAnotherShard() {
        try (EmbeddedExchange exchange =
                EmbeddedExchange.launch(EmbeddedConfig.defaults().durability(Durability.MEMORY))) {
            ExchangeEndpoint three = new Shard(3, exchange).exchange();
            MarketSetup.on(three).instrument("ABC").participant("ALICE", "a").close();
            try (Trader alice = Trader.connect(three, TraderConfig.of("ALICE", "desk"))) {
                long id = alice.order("ABC").buy(1).limit(10_00).send();
                alice.await(() -> alice.dialog(id).orderId() > 0);
                assertEquals(OrderNumber.parse("3-1"), alice.dialog(id).orderId());
            }

            ExchangeEndpoint four = new Shard(4, exchange).exchange();
            for (ExchangeEndpoint wrong : List.of(four, four.withKey(exchange.developmentKey()))) {
                AccessRefusedException refusal =
                        assertThrows(AccessRefusedException.class, () -> wrong.connect("OPERATOR", this));
                assertEquals(RejectReason.WRONG_SHARD, refusal.reason());
                assertEquals(
                        "the shard file calls this cluster shard 4, but its genesis says shard 3. Nothing was sent; correct the file (WRONG_SHARD)",
                        refusal.getMessage());
            }
            try (ExchangeConnection right =
                    three.withKey(exchange.developmentKey()).connect("", this)) {
                assertEquals("OPERATOR", right.challenge().name());
            }
        }
    }
}
