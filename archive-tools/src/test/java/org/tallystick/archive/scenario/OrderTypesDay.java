package org.tallystick.archive.scenario;

import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;

/** An exchange that begins with rules version 1, is upgraded, and then sees every order type and every reason. */
public final class OrderTypesDay {
    private static final int ABC = 1;
    private static final int XYZ = 2;
    private static final long SECOND_NS = 1_000_000_000L;

    public final Scenario node;

    /** Time of the log at the upgrade. */
    public final long upgradedNs;

    /** Time of the log when the legs of a bracket are held. */
    public long heldNs;

    private final ScenarioClient ops;
    private final ScenarioClient alice;
    private final ScenarioClient bob;
    private long id;

    public OrderTypesDay(ClockMode clock) {
        node = new Scenario(clock).open(genesis -> {});
        ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(2, "ALICE", 1);
        ops.defineParticipant(3, "BOB", 1);
        ops.defineAccount(1, 2, "a");
        ops.defineAccount(2, 3, "b");
        ops.instrument(ABC, "ABC").instrument(XYZ, "XYZ").tradingPhase(ABC, TradingPhase.CONTINUOUS);
        alice = node.client("ALICE", "a1");
        bob = node.client("BOB", "b1");
        alice.defaultAccount(1);
        bob.defaultAccount(2);
        bob().buy(5).stop(1000).send();
        bob().buy(5).limit(900).timeInForce(TimeInForce.AT_THE_CLOSE).send();
        alice().sell(5).limit(2000).send();
        node.connect("tallystick-node-0/1r2");
        upgrade(2);
        upgradedNs = node.timeNs();
        upgrade(2);
        upgrade(3);
        refusals();
        stops();
        pegsAndLinks();
        selfTrades();
        auction();
        alice().text("stays").sell(100).limit(1050).display(10).send();
        alice().sell(7).limit(1050).send();
        alice().sell(8).stop(900).limit(1050).send();
        bob().buy(9).pegged(PegType.BID).send();
        darkOrdersAndAlerts();
        node.snapshot().pass(SECOND_NS);
        ops.hash();
    }

    private OrderBuilder alice() {
        return alice.order(ABC).id(id += 10);
    }

    private OrderBuilder bob() {
        return bob.order(ABC).id(id += 10);
    }

    private void upgrade(int version) {
        upgrade(node, ops, version);
    }

    /** Three members announce a version of the rules, and an operator asks for it. */
    public static void upgradeMembers(Scenario node, ScenarioClient ops, int version) {
        for (int member = 0; member < 3; member++) {
            node.connect("tallystick-node-" + member + "/3r" + version);
        }
        upgrade(node, ops, version);
    }

    /** Asks for a version of the rules. */
    public static void upgrade(Scenario node, ScenarioClient ops, int version) {
        UnsafeBuffer message =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RulesUpgradeEncoder.BLOCK_LENGTH]);
        new RulesUpgradeEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .rulesVersion(version);
        node.raw(ops.connection(), message.byteArray());
    }

    private void refusals() {
        bob().text("refused").buy(5).limit(900).display(2).immediateOrCancel().send();
        bob().buy(5).limit(900).display(6).send();
        bob().buy(5).limit(900).display(-1).send();
        bob().buy(5).type(OrdType.STOP).send();
        bob().buy(5).limit(900).timeInForce(TimeInForce.GTD).send();
        bob().buy(5).limit(900).goodTill(1).send();
        bob().buy(5).type(OrdType.PEGGED).send();
        bob().buy(5).trailingStop(0, TrailUnit.TICKS).send();
        bob().buy(5).trailingStop(1, TrailUnit.TICKS).send();
        bob().buy(5).limit(900).atLeast(6).send();
        bob().buy(5).limit(900).flags(ExchangeCommands.SHORT_SALE).send();
        bob().sell(5).marketToLimit().send();
        bob().buy(5).limit(900).linkedOrder(XYZ).id(1).buy(5).limit(900).send();
        bob().buy(5).limit(900).or().id(2).buy(5).stop(-1).send();
        bob().buy(5)
                .limit(900)
                .takeProfit(950)
                .timeInForce(TimeInForce.DAY)
                .id(3)
                .sell(4)
                .stopLoss(850)
                .timeInForce(TimeInForce.DAY)
                .id(4)
                .send();
    }

    private void stops() {
        alice().text("ice").sell(30).limit(1000).display(10).send();
        bob().text("stop").buy(5).stop(1010).send();
        bob.change(ABC).text("stop").newText("nearer").stop(1000).replace();
        bob.change(ABC).text("stop").limit(1000).replace();
        bob().buy(10).limit(1000).send();
        bob().buy(50).limit(1000).atLeast(20).send();
        alice().text("trail").sell(5).trailingStop(50, TrailUnit.TICKS).send();
        alice().sell(5).limit(1010).send();
        bob().buy(20).limit(1010).send();
        alice.change(ABC).text("trail").cancel();
    }

    private void pegsAndLinks() {
        bob().text("peg").buy(5).pegged(PegType.BID, -1).send();
        bob().buy(5).limit(990).goodTill(node.timeNs() + SECOND_NS).send();
        node.pass(SECOND_NS);
        ops.hash();
        bob.change(ABC).text("peg").cancel();
        bob().text("entry")
                .buy(10)
                .limit(1000)
                .takeProfit(1020)
                .timeInForce(TimeInForce.DAY)
                .id(5)
                .text("profit")
                .stopLoss(980)
                .timeInForce(TimeInForce.DAY)
                .id(6)
                .text("loss")
                .send();
        heldNs = node.timeNs();
        long loss = node.engine().venue().exchange().nextOrderId() - 1;
        alice().sell(4).limit(1000).send();
        alice().sell(3).limit(1000).send();
        bob.change(ABC).orderId(loss).cancel();
        bob.change(ABC).orderId(loss - 2).cancel();
    }

    private void selfTrades() {
        alice.selfTradeDefault(2, SelfTradePrevention.DECREMENT);
        alice().sell(10).limit(1000).send();
        alice().buy(4).limit(1000).send();
        alice().text("wash")
                .buy(6)
                .limit(1000)
                .selfTrade(SelfTradePrevention.NONE)
                .send();
    }

    private void auction() {
        bob().buy(30).market().atTheClose().send();
        ops.tradingPhase(ABC, TradingPhase.CLOSING_AUCTION);
        alice().sell(20).limit(1000).display(15).send();
        ops.uncross(ABC, ExchangeCommands.ABSENT);
        ops.tradingPhase(ABC, TradingPhase.CONTINUOUS);
    }

    private void darkOrdersAndAlerts() {
        ops.tradingPhase(XYZ, TradingPhase.CONTINUOUS);
        bob.alert().on(XYZ).when(1005).send();
        bob.keyed(1, 1).alert().on(XYZ).whenAtOrAbove(1005).note("breakout").send();
        bob.keyed(1, 1).alert().on(XYZ).whenAtOrAbove(1005).note("breakout").send();
        bob.keyed(1, 2).alert().cancel(1);
        bob.alert().on(XYZ).whenAtOrBelow(900).send();
        bob.alert().cancel(2);
        bob.alert().cancel(2);
        alice.order(XYZ).id(7).sell(5).whenAtOrAbove(1010).offset(-1010).send();
        alice.keyed(1, 1)
                .order(XYZ)
                .id(7)
                .text("dark")
                .sell(5)
                .whenAtOrAbove(1010)
                .offset(-2)
                .send();
        alice.listing().begin(ListKind.SESSION_ORDERS).requestPage();
        bob.order(XYZ).id(8).buy(6).limit(1010).send();
        alice.order(XYZ).id(9).sell(1).limit(1010).send();
    }

    /** Upgrades to version 5, where a question after an order makes the day's last event: the count of a session's reports. */
    public static Scenario countReports(Scenario day) {
        upgradeMembers(day, day.client(Scenario.OPERATOR, "counts"), 5);
        day.client("ALICE", "counts").limit(1, 90_100, 1, Side.BUY, 900, 1).indicative(1);
        return day;
    }
}
