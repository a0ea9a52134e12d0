package org.tallystick.archive.scenario;

import java.util.List;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;

/** A day by a calendar in which every protection acts, with a snapshot in its middle. */
public final class ProtectedDay {
    private static final int ABC = 1;
    private static final int XYZ = 2;
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long HOUR_NS = 3_600 * SECOND_NS;

    public final Scenario node;

    private final ScenarioClient ops;
    private final ScenarioClient alice;
    private final ScenarioClient bob;
    private final ScenarioClient idle;
    private long id;

    public ProtectedDay(ClockMode clock) {
        node = new Scenario(clock).open(genesis -> {
            genesis.rulesVersion = 3;
        });
        ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(2, "ALICE", 1);
        ops.defineParticipant(3, "BOB", 1);
        ops.defineAccount(1, 2, "a");
        ops.defineAccount(2, 3, "b");
        ops.instrument(ABC, "ABC").instrument(XYZ, "XYZ").tradingPhase(XYZ, TradingPhase.CONTINUOUS);
        // A session that sends nothing, so that a replay numbers the others differently.
        idle = node.client("ALICE", "idle");
        alice = node.client("ALICE", "a1");
        bob = node.client("BOB", "b1");
        alice.defaultAccount(1);
        bob.defaultAccount(2);
        open();
        bands();
        limits();
        node.snapshot();
        quotes();
        blocks();
        haltAndClose();
    }

    private void open() {
        ops.calendar(
                "DAY",
                ExchangeCommands.ABSENT,
                List.of(step(1, TradingPhase.OPENING_AUCTION), step(1, TradingPhase.CLOSED)));
        ops.calendar(
                "DAY",
                ExchangeCommands.ABSENT,
                List.of(
                        step(1, TradingPhase.OPENING_AUCTION),
                        step(2, TradingPhase.CONTINUOUS),
                        step(3, TradingPhase.HALTED),
                        step(4, TradingPhase.CLOSING_AUCTION),
                        step(5, TradingPhase.CLOSED)));
        ops.calendar("DAY", Scenario.START_NS + 5 * HOUR_NS, List.of(step(6, TradingPhase.CLOSED)));
        ops.command("ScheduleRequest instrumentId=1 calendar=NIGHT");
        ops.command("StepRequest instrumentId=1 stepAction=SKIP");
        ops.command("ScheduleRequest instrumentId=1 calendar=DAY");
        ops.command("ProtectionRequest instrumentId=1 collar=20 dynamicBand=2.5 auctionSeconds=60");
        ops.command("SharesRequest reservePercent=12.5 guaranteedPercent=2");
        node.pass(HOUR_NS).timer(1);
        alice().sell(10).limit(1000).send();
        bob().buy(10).limit(1000).send();
        // The opening comes with an order for another instrument.
        node.pass(HOUR_NS);
        bob.order(XYZ).id(1).buy(1).limit(500).send();
    }

    private void bands() {
        bob().buy(5).limit(1201).send();
        alice().sell(5).limit(1020).send();
        alice().sell(5).limit(1100).send();
        bob().buy(10).limit(1100).fillOrKill().send();
        bob().buy(10).market().send();
        for (int i = 0; i < 2; i++) {
            node.pass(61 * SECOND_NS);
            ops.hash();
        }
        ops.command("TradeBustRequest instrumentId=1 tradeId=3");
        ops.command("TradeBustRequest instrumentId=1 tradeId=3");
        ops.command("TradeBustRequest instrumentId=1 tradeId=99");
        ops.command(OperatorCommand.of("ReferencePriceRequest")
                .set("instrumentId", ABC)
                .set("price", 1000));
    }

    private void limits() {
        ops.command("LimitRequest participantId=3 limitKind=ORDER_QUANTITY limitValue=5");
        bob().buy(6).limit(990).send();
        ops.command("LimitRequest participantId=3 limitKind=ORDER_QUANTITY");
        ops.command("LimitRequest participantId=3 accountId=2 instrumentId=1 limitKind=OPEN_VALUE limitValue=100.0001");
        bob().text("bid").buy(10).limit(990).send();
        bob.change(ABC).text("bid").limit(1001).replace();
        ops.command("LimitRequest participantId=3 limitKind=DAY_VALUE limitValue=100000000000000");
        ops.command("LimitRequest participantId=3 limitKind=OPEN_ORDERS limitValue=1.5");
        ops.command("LimitRequest participantId=2 targetSessionId=" + alice.sessionId()
                + " limitKind=MESSAGE_RATE limitValue=1");
        alice().text("profit")
                .sell(4)
                .limit(1010)
                .or()
                .id(nextId())
                .sell(4)
                .stop(900)
                .oneReducesOther()
                .send();
        alice().sell(1).limit(990).send();
        ops.command("LimitRequest participantId=2 targetSessionId=" + alice.sessionId() + " limitKind=MESSAGE_RATE");
        bob.change(ABC).text("bid").cancel();
        bob().buy(1).limit(1010).send();
    }

    private void quotes() {
        alice.quote(ABC)
                .id(1000)
                .bid(5, 995)
                .ask(5, 1015)
                .and(XYZ)
                .bid(2, 490)
                .ask(2, 510)
                .send();
        alice.quote(ABC)
                .id(2000)
                .bid(4, 995)
                .ask(5, 1016)
                .and(XYZ)
                .bid(2, 520)
                .ask(2, 510)
                .send();
        alice.cancelWhere()
                .orderIds(node.engine().venue().exchange().nextOrderId() - 1, 1)
                .send();
    }

    private void blocks() {
        ops.command("BlockRequest participantId=3 targetSessionId=" + bob.sessionId());
        bob().buy(1).limit(1010).send();
        ops.command("ReleaseRequest participantId=3 targetSessionId=" + bob.sessionId());
        ops.command("KillRequest participantId=2 accountId=1");
        ops.command("LimitRequest participantId=2 limitKind=MARKET permission=FORBIDDEN targetSessionId="
                + idle.sessionId());
        ops.command("BlockRequest participantId=2 targetSessionId=" + idle.sessionId());
        ops.removeSession(2, alice.sessionId());
        idle.terminate();
        ops.removeSession(2, idle.sessionId());
    }

    private void haltAndClose() {
        ops.command("HaltRequest instrumentId=1");
        ops.command("ResumeRequest instrumentId=1 auctionSeconds=10");
        node.pass(11 * SECOND_NS);
        ops.hash();
        ops.command("StepRequest instrumentId=1 stepAction=SKIP");
        ops.tradingPhase(XYZ, TradingPhase.CLOSING_AUCTION);
        ops.command("AuctionEndRequest instrumentId=2");
        bob().buy(1).limit(990).send();
        // The close comes with a cancel that is too late.
        node.pass(4 * HOUR_NS);
        bob.cancel(2, id, ExchangeCommands.ABSENT, ABC);
    }

    private static ScheduledStep step(int hour, TradingPhase phase) {
        return new ScheduledStep(Scenario.START_NS + hour * HOUR_NS, phase, 0);
    }

    private OrderBuilder alice() {
        return alice.order(ABC).id(nextId());
    }

    private OrderBuilder bob() {
        return bob.order(ABC).id(nextId());
    }

    private long nextId() {
        id += 10;
        return id;
    }
}
