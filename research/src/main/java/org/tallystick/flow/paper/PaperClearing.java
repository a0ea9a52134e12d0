package org.tallystick.flow.paper;

import static org.tallystick.flow.paper.PaperMoney.check;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ClearingTerms.Tier;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.RowDetail;

/**
 * Gives a paper market its money. A flow without assets gets those of the cash, and its instruments become futures or perpetuals. Its recorded orders
 * must then do what they did without money, so their accounts get far more than they can need.
 */
final class PaperClearing {
    static final int MARK_INTERVAL_MS = 1000;
    private static final int LEAST_DECIMALS = 2;

    /** Each funding is rounded against the trader, which must not add up to cents. */
    private static final int FUNDING_DECIMALS = 4;

    /** A perpetual's lowest margin also sets how far its mark price may be from the index, so it cannot be next to nothing. */
    private static final int PERPETUAL_RANGE_PPM = 30_000;

    // An asset has less than 2^63 units in all. These quotas leave enough for 32 paper accounts with the most cash.
    private static final long OF_RECORDED_ACCOUNTS = 1L << 62;
    private static final long LEAST_OF_RECORDED_ACCOUNT = 1L << 41;
    private static final long OF_POOL = 1L << 59;
    private static final long MOST_CASH = 1L << 56;

    /** Beyond so many times what a paper account can buy, the margin is next to nothing. Only recorded accounts get there. */
    private static final int REACH = 1000;

    private final Instruments instruments;
    private final PaperMoney money;

    /** For the instruments that name none; null if none names one. */
    private final String firstCurrency;

    /** The smallest units that a paper account gets, by the asset's number in the exchange. */
    private final Map<Integer, Long> cash = new TreeMap<>();

    /** The assets that a recorded flow gets, by their numbers; none if the flow has its own. */
    private final Map<Integer, InstrumentSpec> added = new TreeMap<>();

    private final Map<Integer, Recorded> recorded = new HashMap<>();
    private final Map<Integer, PaperPerpetual> perpetuals = new HashMap<>();
    private final Map<Integer, Long> amendedTicks = new HashMap<>();

    /** What the rows have said of an instrument so far. Prices are in ticks, and 0 before the first. */
    private static final class Recorded {
        long lowest;
        long highest;
        TimeInForce auction;
    }

    /** An {@link IllegalArgumentException} where the money does not fit the flow. */
    PaperClearing(Instruments instruments, PaperMoney money) {
        this.instruments = instruments;
        this.money = money;
        for (int i = 0; i < instruments.count(); i++) {
            if (instruments.isRecordedPerpetual(i)) {
                perpetuals.put(i, new PaperPerpetual(i + 1, instruments.get(i).priceDecimals(), lowestMarginPpm(i)));
            }
        }
        firstCurrency = instruments.all().stream()
                .map(InstrumentSpec::currency)
                .filter(code -> !code.isEmpty())
                .findFirst()
                .orElse(null);
        if (instruments.hasAssets()) {
            check(!money.hasTerms(), "the flow has assets, so its instruments file sets the fees and the margins");

            money.cash().forEach((symbol, amount) -> {
                int index = instruments.find(symbol);
                check(
                        index >= 0 && instruments.get(index).isAsset(),
                        "the flow has no asset " + symbol + "; it has " + assets());
                cash.put(index + 1, units(amount, instruments.get(index), Long.MAX_VALUE));
            });
        } else {
            instruments
                    .all()
                    .forEach(spec -> check(
                            money.cash().containsKey(currencyOf(spec)),
                            spec.symbol() + " trades in " + currencyOf(spec)
                                    + ", but there is no cash in that currency"));
            money.cash().forEach((symbol, amount) -> {
                check(
                        instruments.find(symbol) < 0,
                        symbol + " is an instrument of the flow: name another asset for the cash");
                added.put(addedId(symbol), InstrumentSpec.asset(symbol, decimals(symbol)));
                cash.put(addedId(symbol), units(amount, added.get(addedId(symbol)), MOST_CASH));
            });
        }
    }

    private int lowestMarginPpm(int index) {
        return instruments.isRecordedPerpetual(index) ? Math.min(money.maintenancePpm(), PERPETUAL_RANGE_PPM) : 1;
    }

    private String currencyOf(InstrumentSpec spec) {
        if (!spec.currency().isEmpty()) {
            return spec.currency();
        }
        if (firstCurrency != null && money.cash().size() > 1) {
            return firstCurrency;
        }
        check(
                money.cash().size() == 1,
                "the flow has no assets, so the cash must be in one asset, not "
                        + money.cash().size());
        return money.cash().keySet().iterator().next();
    }

    private String assets() {
        return instruments.all().stream()
                .filter(InstrumentSpec::isAsset)
                .map(InstrumentSpec::symbol)
                .collect(Collectors.joining(", "));
    }

    /** Enough for a lot at one tick of each instrument to have a whole value. */
    private int decimals(String currency) {
        int decimals = perpetuals.isEmpty() ? LEAST_DECIMALS : FUNDING_DECIMALS;
        for (InstrumentSpec spec : instruments.all()) {
            int needed = new Contract.Units(
                            spec.tickSize(), spec.lotSize(), spec.priceDecimals(), spec.qtyDecimals(), 0, 0)
                    .tickValue(spec.multiplier())
                    .stripTrailingZeros()
                    .scale();
            if (spec.kind() == InstrumentKind.SPOT && currency.equals(currencyOf(spec))) {
                check(
                        needed <= DecimalText.MAX_DECIMALS,
                        "a lot of " + spec.symbol() + " at one tick needs " + needed
                                + " decimals, but money has at most 18");
                decimals = Math.max(decimals, needed);
            }
        }
        return decimals;
    }

    private static long units(BigDecimal amount, InstrumentSpec asset, long most) {
        int decimals = asset.qtyDecimals();
        check(
                amount.stripTrailingZeros().scale() <= decimals
                        && amount.compareTo(BigDecimal.valueOf(most, decimals)) <= 0,
                "the cash in " + asset.symbol() + " may have " + decimals + " decimals and be "
                        + DecimalText.toString(most, decimals) + " at most, not " + amount);
        return amount.movePointRight(decimals).longValueExact();
    }

    private int addedId(String currency) {
        return instruments.count() + 1 + List.copyOf(money.cash().keySet()).indexOf(currency);
    }

    /** The commands that come before the flow's instruments. */
    List<OperatorCommand> opening(int operatorId) {
        List<OperatorCommand> commands = new ArrayList<>();
        added.forEach((id, asset) -> commands.add(OperatorCommand.of("AssetDefinition")
                .set("newId", id)
                .set("symbol", asset.symbol())
                .set("decimals", asset.qtyDecimals())));
        if (!added.isEmpty()) {
            // A rebate is at most what the taker pays, so recorded takers pay that much.
            commands.add(OperatorCommand.of("FeeRatesRequest")
                    .set("participantId", operatorId)
                    .set("makerFeePpm", 0)
                    .set("takerFeePpm", Math.max(0, -money.makerFeePpm())));
        }
        added.keySet()
                .forEach(id -> commands.add(OperatorCommand.of("InsuranceRequest")
                        .set("instrumentId", id)
                        .set("amount", OF_POOL)));
        return commands;
    }

    /** An instrument of the flow as the exchange is to have it. */
    InstrumentSpec instrument(int index) {
        if (!isCleared(index)) {
            return instruments.get(index);
        }
        int assetId = addedId(currencyOf(instruments.get(index)));
        long reach = BigInteger.valueOf(cash.get(assetId))
                .multiply(BigInteger.valueOf((long) REACH * Contract.MILLION / money.initialPpm()))
                .min(BigInteger.valueOf(OF_POOL))
                .longValue();
        int lowestPpm = lowestMarginPpm(index);
        boolean isPerpetual = perpetuals.containsKey(index);
        List<Tier> tiers = List.of(
                new Tier(0, money.initialPpm(), money.maintenancePpm()), new Tier(reach, lowestPpm + 1, lowestPpm));
        return instruments
                .get(index)
                .cleared(ClearingTerms.derivative(
                                isPerpetual ? ClearingKind.PERPETUAL : ClearingKind.FUTURE,
                                assetId,
                                money.makerFeePpm(),
                                money.takerFeePpm(),
                                tiers)
                        .withMultiplier(instruments.get(index).multiplier())
                        .withMarkInterval(isPerpetual ? ClearingTerms.ABSENT : MARK_INTERVAL_MS));
    }

    /**
     * Lets the liquidation account trade at any price, since deleveraging a recorded account would cancel its orders.
     */
    List<OperatorCommand> budget(int index) {
        return isCleared(index)
                ? List.of(OperatorCommand.of("LiquidationBudgetRequest")
                        .set("instrumentId", index + 1L)
                        .set("amount", OF_POOL))
                : List.of();
    }

    private boolean isCleared(int index) {
        return !added.isEmpty() && index >= 0 && instruments.get(index).kind() == InstrumentKind.SPOT;
    }

    List<OperatorCommand> paperAccount(int accountId) {
        return cash.entrySet().stream()
                .map(each -> deposit(each.getKey(), accountId, each.getValue()))
                .toList();
    }

    /**
     * The number of accounts is unknown, so they get 1/2, 1/6, 1/12 and so on of their quota, which adds up to all of
     * it.
     */
    List<OperatorCommand> recordedAccount(int index, int accountId) {
        long amount = Math.max(LEAST_OF_RECORDED_ACCOUNT, OF_RECORDED_ACCOUNTS / (index + 1) / (index + 2));
        return added.keySet().stream().map(id -> deposit(id, accountId, amount)).toList();
    }

    private static OperatorCommand deposit(int assetId, int accountId, long amount) {
        return OperatorCommand.of("DepositRequest")
                .set("assetId", assetId)
                .set("accountId", accountId)
                .set("amount", amount);
    }

    private long tickOf(int index) {
        return amendedTicks.getOrDefault(index, instruments.get(index).tickSize());
    }

    /** The exchange has applied an amendment. */
    void onAmended(FlowRow row) {
        long tick = row.command.number(row.command.definition().first(FieldKind.PRICE));
        if (tick == OperatorCommand.ABSENT) {
            return;
        }
        Recorded seen = recorded.get(row.symbol());
        if (seen != null && seen.highest > 0) {
            seen.lowest = Math.max(1, seen.lowest * tickOf(row.symbol()) / tick);
            seen.highest = Math.max(1, seen.highest * tickOf(row.symbol()) / tick);
        }
        amendedTicks.put(row.symbol(), tick);
    }

    List<OperatorCommand> commands(int index, RowDetail.Recorded row) {
        return perpetuals.get(index).commands(row, tickOf(index));
    }

    /** Notes a row, and returns the mark price that has to precede it, or null. */
    OperatorCommand markBefore(FlowRow row) {
        OperatorCommand first = firstMark(row);
        PaperPerpetual perpetual = perpetuals.isEmpty() ? null : perpetuals.get(row.symbol());
        if (perpetual == null || first != null && !perpetual.hasMark()) {
            return first;
        }
        return row.action == FlowAction.PHASE ? null : perpetual.timedMark(row.timeNs);
    }

    /** Notes a row, and returns the first mark price of its instrument if it has the first price; else null. */
    private OperatorCommand firstMark(FlowRow row) {
        if (row.command != null || !isCleared(row.symbol())) {
            return null;
        }
        Recorded seen = recorded.computeIfAbsent(row.instrument, index -> new Recorded());
        if (row.action == FlowAction.PHASE) {
            seen.auction = switch (row.phase) {
                case PRE_OPEN, OPENING_AUCTION -> TimeInForce.AT_THE_OPENING;
                case CLOSING_AUCTION -> TimeInForce.AT_THE_CLOSE;
                default -> null;
            };
        }
        long tick = tickOf(row.instrument);
        long price = row.detail instanceof RowDetail.Quote quote
                ? Math.max(quote.bidPrice(), quote.askPrice())
                : row.price > 0 ? row.price : row.stopPrice;
        if (price < tick) {
            return null;
        }
        boolean isFirst = seen.highest == 0;
        seen.lowest = isFirst ? price / tick : Math.min(seen.lowest, price / tick);
        seen.highest = Math.max(seen.highest, price / tick);
        return isFirst
                ? OperatorCommand.of("MarkRequest")
                        .set("instrumentId", row.instrument + 1L)
                        .set("price", seen.highest * tick)
                : null;
    }

    /** Adds a non-binding limit price to orders that a cleared instrument would reject without one. */
    void limit(FlowRow row) {
        Recorded seen =
                row.action == FlowAction.NEW && row.price == FlowRow.ABSENT ? recorded.get(row.instrument) : null;
        if (seen == null || seen.highest == 0) {
            return;
        }
        long tick = tickOf(row.instrument);
        boolean isBuy = row.side == Side.BUY;
        boolean isForOneAuction = row.tif == TimeInForce.AT_THE_OPENING || row.tif == TimeInForce.AT_THE_CLOSE;
        boolean rests = row.tif != TimeInForce.IOC && row.tif != TimeInForce.FOK;
        if (row.type == OrdType.PEGGED) {
            row.price =
                    tick * (isBuy ? seen.highest + Math.min(seen.highest, Long.MAX_VALUE / tick - seen.highest) : 1);
        } else if (row.type == OrdType.MARKET && (isForOneAuction || rests && seen.auction != null)) {
            row.type = OrdType.LIMIT;
            row.tif = isForOneAuction ? row.tif : seen.auction;
            row.price = tick * (isBuy ? seen.highest : seen.lowest);
        }
    }
}
