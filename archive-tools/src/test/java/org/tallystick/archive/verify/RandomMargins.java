package org.tallystick.archive.verify;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.SolventDay;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.PegType;
import org.tallystick.engine.ledger.ClearedInstrument;

/** Continues a {@link SolventDay} with random orders, prices and margin parameters in its two derivatives. It may be upgraded on the way. */
final class RandomMargins {
    private final SolventDay day = new SolventDay(ClockMode.LOG);
    private final SplittableRandom random;

    RandomMargins(long seed) {
        random = new SplittableRandom(seed);
    }

    Scenario play(int steps, int upgradeStep, int version) {
        for (int step = 1; step <= steps; step++) {
            int instrument = random.nextBoolean() ? SolventDay.OLD : SolventDay.SWAP;
            int account = SolventDay.FIRST_ACCOUNT + random.nextInt(SolventDay.ACCOUNTS.size());
            if (step == upgradeStep) {
                OrderTypesDay.upgradeMembers(day.node, day.ops, version);
            } else if (step > upgradeStep && random.nextInt(10) == 0) {
                operateFairly(instrument);
            } else if (random.nextInt(3) == 0) {
                operate(account, instrument);
            } else {
                order(account, instrument);
            }
            if (step % 100 == 0) {
                day.node.snapshot().pass(TimeUnit.HOURS.toNanos(random.nextInt(12)));
            }
        }
        return day.node;
    }

    private long near(int instrument, int distance) {
        ClearedInstrument cleared = day.node
                .engine()
                .venue()
                .exchange()
                .instruments()
                .get(instrument)
                .cleared();
        int ticks = (int) (distance / cleared.contract().units().tickSize());
        return cleared.price(Math.max(1, cleared.prices().mark + random.nextInt(-ticks, ticks + 1)));
    }

    private void order(int account, int instrument) {
        boolean isBuy = random.nextBoolean();
        long quantity = random.nextInt(1, 30);
        long price = near(instrument, 5);
        long gain = isBuy ? 4 : -4;
        OrderBuilder order = isBuy
                ? day.order(account, instrument).buy(quantity)
                : day.order(account, instrument).sell(quantity);
        if (random.nextInt(4) == 0) {
            order.reduceOnly();
        }
        switch (random.nextInt(10)) {
            case 0 -> order.market();
            case 1 -> order.stop(price).onMark();
            case 2 -> order.stop(price).limit(price + gain);
            case 3 -> order.pegged(isBuy ? PegType.BID : PegType.ASK).limit(price);
            case 4 -> order.limit(price).display(1);
            case 5 ->
                order.limit(price)
                        .takeProfit(price + gain)
                        .reduceOnly()
                        .stopLoss(price - gain)
                        .reduceOnly();
            default -> order.limit(price);
        }
        order.send();
    }

    private void operate(int account, int instrument) {
        String of = " instrumentId=" + instrument;
        String price = " price=" + near(instrument, 14);
        String amount = " amount=" + random.nextInt(20_000);
        String payment = " assetId=" + SolventDay.EUR + " accountId=" + account + amount + " reference="
                + random.nextInt(1, 200);
        switch (random.nextInt(17)) {
            case 0 -> day.ops.command("DepositRequest" + payment);
            case 1 -> day.ops.command("WithdrawalRequest" + payment);
            case 2 -> day.ops.command("LiquidationBudgetRequest" + of + amount);
            case 3 -> day.ops.command("InsuranceRequest instrumentId=" + SolventDay.EUR + amount);
            case 4 -> day.ops.command("PayoutRequest source=POOL amount=" + random.nextInt(1_000) + of);
            case 5 -> day.ops.command("FundingRequest" + of + (random.nextBoolean() ? "" : " rate=0.03"));
            case 6 -> day.ops.command("PriceGuardRequest" + of + (random.nextBoolean() ? "" : " maxJump=12"));
            case 7 -> day.ops.command("PriceConfirmationRequest" + of + price);
            case 8 ->
                day.ops.marginTerms(
                        instrument, new MarginTerms(List.of(tier(0), tier(100_000)), random.nextInt(90_000), 100));
            case 9 ->
                day.ops.command("TradeBustRequest" + of + " tradeId="
                        + (day.node.engine().venue().exchange().nextTradeId() - 1));
            case 10, 11 -> day.ops.command("MarkRequest" + of);
            case 12, 13 -> day.ops.command("MarkRequest" + of + price);
            case 14 ->
                day.ops.command("AmendRequest" + of + " tickSize=" + (1 << random.nextInt(3)) + " takerFeePpm="
                        + random.nextInt(2_000) + " makerFeePpm=" + random.nextInt(-300, 300));
            default -> day.ops.command("IndexRequest" + of + price);
        }
    }

    private void operateFairly(int instrument) {
        String of = " instrumentId=" + instrument;
        switch (random.nextInt(15)) {
            case 0, 1 -> day.ops.command("LiquidationFeeRequest" + of + " liquidationFeePpm=" + random.nextInt(9_000));
            case 2 ->
                day.ops.command("FundingTermsRequest instrumentId=" + SolventDay.SWAP + " fundingPeriodMs="
                        + random.nextInt(100_000) + " fundingIntervalMs=" + 7_000 * random.nextInt(4));
            case 3 -> day.ops.command("BasisRequest" + of + " basisPpm=" + random.nextInt(-80_000, 80_000));
            case 4 -> day.ops.command("FundingRequest" + of + " rate=-0.0" + random.nextInt(1_000_000));
            case 5 ->
                day.ops.command("ProtectionRequest" + of + " dynamicBand=3"
                        + (random.nextBoolean() ? "" : " auctionSeconds=1"));
            case 6 -> {
                day.node
                        .pass(TimeUnit.DAYS.toNanos(2))
                        .newTerm(1)
                        .timer(1)
                        .pass(-TimeUnit.DAYS.toNanos(2))
                        .newTerm(0);
                day.ops.command(OperatorCommand.of("ClockResetRequest").set("operatorTime", day.node.timeNs()));
            }
            case 7, 8, 9 -> day.ops.command("MarkRequest" + of + " price=" + near(instrument, 60));
            case 10 -> day.ops.command("ReferencePriceRequest" + of + " price=" + near(instrument, 3));
            default -> {
                day.node.pass(random.nextLong(TimeUnit.SECONDS.toNanos(10))).timer(1);
                List.of(SolventDay.OLD, SolventDay.SWAP)
                        .forEach(each ->
                                day.ops.command("IndexRequest instrumentId=" + each + " price=" + near(each, 4)));
            }
        }
    }

    private ClearingTerms.Tier tier(long fromValue) {
        int maintenancePpm = random.nextInt(20_000, 120_000);
        return new ClearingTerms.Tier(fromValue, maintenancePpm + random.nextInt(1, 60_000), maintenancePpm);
    }
}
