package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.Durability;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.counters.CountersFile;
import org.tallystick.node.counters.NodeCounter;

/** The node of an embedded exchange states its rules like any other. */
@Timeout(60)
class EmbeddedUpgradeTest implements ConnectionListener {
    private static final int MAX_CONNECTIONS = 4;

    private EmbeddedExchange exchange;
    private ExchangeConnection operator;
    private RejectReason answer;

    @ParameterizedTest
    @EnumSource
    void shouldLeaveEveryPlaceToClientsAndUpgradeWhenThereIsRoom(EmbeddedConfig.Threading threading) {
        exchange = EmbeddedExchange.launch(
                EmbeddedConfig.defaults().durability(Durability.MEMORY).threading(threading));
        operator = exchange.connect("operator", this);
        GenesisParameters genesis = new GenesisParameters(
                1,
                0,
                1,
                ClockMode.LOG,
                ExchangeCommands.ABSENT,
                "operator",
                10,
                10,
                10,
                10,
                1 << 16,
                1 << 20,
                1,
                1,
                1,
                1,
                MAX_CONNECTIONS);
        await(() -> operator.sendGenesis(genesis) > 0);
        await(() -> counter(NodeCounter.CONNECTIONS) == 2);

        try (ExchangeConnection second = exchange.connect("second", this)) {
            long seen = counter(NodeCounter.TRANSACTIONS);
            await(() -> counter(NodeCounter.TRANSACTIONS) > seen + 3 && counter(NodeCounter.CONNECTIONS) == 2);
            assertTrue(second.isConnected());
            assertEquals(RejectReason.MEMBERS_NOT_READY, upgrade());
        }

        await(() -> upgrade() == RejectReason.NONE);
        await(() -> counter(NodeCounter.RULES_VERSION) == MessageLimits.MAX_RULES_VERSION
                && counter(NodeCounter.CONNECTIONS) == 1);
        assertEquals(RejectReason.RULES_IN_FORCE, upgrade());
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(operator, exchange);
    }

    private RejectReason upgrade() {
        answer = null;
        await(() -> operator.sendRulesUpgrade(MessageLimits.MAX_RULES_VERSION) > 0);
        await(() -> answer != null);
        return answer;
    }

    private long counter(NodeCounter counter) {
        return CountersFile.read(
                        exchange.sharedMemory(),
                        counters -> CounterValues.read(counters, 0).get(counter))
                .orElseThrow();
    }

    private void await(BooleanSupplier condition) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(8);
        IdleStrategy idle = exchange.idleStrategy();
        while (!condition.getAsBoolean()) {
            idle.idle(operator.poll());
            assertTrue(System.nanoTime() - deadlineNs < 0, "in time");
        }
    }

    @Override
    public void onRulesUpgraded(int rulesVersion) {
        answer = RejectReason.NONE;
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        answer = reject.reason();
    }
}
