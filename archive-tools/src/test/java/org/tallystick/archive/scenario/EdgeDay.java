package org.tallystick.archive.scenario;

import java.util.List;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;

/** An upgrade from version 6 of the rules, and the sequences of events that version 7 adds. */
public final class EdgeDay {
    private static final int WON = 91;
    private static final int SALT = 92;
    private static final int SPOT = 81;
    private static final int SWAP = 82;
    private static final int ABE = 81;
    private static final int BOB = 82;

    public final Scenario node = new Scenario(ClockMode.LOG).open(genesis -> {
        genesis.rulesVersion = 6;
    });

    private final ScenarioClient ops = node.client(Scenario.OPERATOR, "edge");
    private final ScenarioClient union;
    private long id = 130_000;

    /** The spot instrument has a taker fee of 0.3% and a rebate of 0.2%, and the perpetual a step of 0.4%. */
    public EdgeDay() {
        ops.defineParticipant(21, "UNION", 1);
        ops.defineAsset(WON, "WON", 0);
        ops.defineAsset(SALT, "SALT", 0);
        ops.defineAccount(ABE, 21, "abe");
        ops.defineAccount(BOB, 21, "bob");
        ops.command("DepositRequest assetId=91 amount=100000 accountId=81");
        ops.command("DepositRequest assetId=92 amount=100 accountId=82");
        union = node.client("UNION", "union");
        define(SPOT, "SALT-WON", ClearingTerms.spot(SALT, WON, -2_000, 3_000));
        define(
                SWAP,
                "SWAP",
                ClearingTerms.derivative(
                        ClearingKind.PERPETUAL, WON, 0, 0, List.of(new ClearingTerms.Tier(0, 100_000, 4_000))));
        order(ABE, SPOT).buy(10).limit(70).send();
        OrderTypesDay.upgradeMembers(node, ops, 7);
        fees();
        bands();
        auction();
        lock();
    }

    /** Adds a calendar and its time zone, which no instrument follows. */
    public Scenario withCalendar() {
        ops.calendar("DAY", ScenarioClient.ABSENT, List.of(new ScheduledStep(node.timeNs(), TradingPhase.CLOSED, 0)));
        ops.command("CalendarZoneRequest calendar=DAY zone=Pacific/Auckland");
        return node;
    }

    /** Abe's buy pays 0.3 for its first lot, rounded up, and nothing for the next two. Its rebates reach 1 with the fifth lot. */
    private void fees() {
        for (int lot = 0; lot < 3; lot++) {
            order(BOB, SPOT).sell(1).limit(100).send();
        }
        order(ABE, SPOT).buy(10).limit(100).send();
        order(BOB, SPOT).sell(4).limit(100).send();
        node.snapshot();
        order(BOB, SPOT).sell(1).limit(100).send();
        order(BOB, SPOT).sell(2).limit(100).send();
    }

    /** A sell meets two bids above the band, and a bust leads back to that edge. Then the collar stops a market sell. */
    private void bands() {
        ops.command("ProtectionRequest instrumentId=81 dynamicBand=5");
        order(ABE, SPOT).buy(1).limit(120).send();
        order(ABE, SPOT).buy(1).limit(115).send();
        node.snapshot();
        order(BOB, SPOT).sell(2).market().send();
        order(ABE, SPOT).buy(1).limit(104).send();
        order(BOB, SPOT).sell(1).market().send();
        node.snapshot();
        ops.command("TradeBustRequest instrumentId=81 tradeId=9");
        ops.command("ProtectionRequest instrumentId=81 collar=20");
        order(BOB, SPOT).sell(1).market().send();
    }

    /** The current price lies between the two limits. */
    private void auction() {
        ops.tradingPhase(SPOT, TradingPhase.OPENING_AUCTION);
        order(ABE, SPOT).buy(1).limit(110).send();
        order(BOB, SPOT).sell(1).limit(100).send();
        ops.command("AuctionEndRequest instrumentId=81");
    }

    /** Funding of nearly two steps is one cycle. Abe's bid then locks 10,000, although he has no position. */
    private void lock() {
        ops.command("MarkRequest instrumentId=82 price=10000");
        ops.command("PriceGuardRequest instrumentId=82 maxJump=10");
        ops.command("FundingRequest instrumentId=82 rate=0.007");
        order(ABE, SWAP).buy(1).limit(9_000).send();
        ops.command("MarkRequest instrumentId=82 price=5000");
        ops.command("WithdrawalRequest assetId=91 accountId=81 amount=90000");
        ops.command("WithdrawalRequest assetId=91 accountId=81 amount=80000");
    }

    private void define(int instrumentId, String symbol, ClearingTerms terms) {
        ops.defineClearedInstrument(instrumentId, symbol, "", 0, 1, 0, 1, 1, 1_000_000, terms);
        ops.tradingPhase(instrumentId, TradingPhase.CONTINUOUS);
    }

    private OrderBuilder order(int account, int instrument) {
        union.defaultAccount(account);
        return union.order(instrument).id(++id);
    }
}
