package org.tallystick.flow.report;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.HaircutAppliedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;

/** What the settlement cycles of one derivative did: exact totals, and series to plot. */
final class DerivativeHistory {
    final int instrumentId;
    final AssetBooks books;

    final Series mark = new Series();
    final Series index = new Series();
    final Series pool = new Series();
    final Series house = new Series();
    final Series closeOutsOfRun = new Series();

    /** Charges less refunds. */
    final Total forfeited = new Total();

    final Total fromPool = new Total();
    final Total fromCommonPool = new Total();
    final Total haircuts = new Total();
    final Total spent = new Total();
    final Total liquidatedLots = new Total();
    final Total tradedLots = new Total();
    final Total deleveragedLots = new Total();
    final ExactNumber due = new ExactNumber();
    final ExactNumber collected = new ExactNumber();
    final ExactNumber surplus = new ExactNumber();
    final ExactNumber repaid = new ExactNumber();
    final ExactNumber unpaid = new ExactNumber();
    final ExactNumber housePosition = new ExactNumber();

    long lotSize;
    long runs;
    long closeOuts;
    long houseTrades;
    long lowestMark = Long.MAX_VALUE;
    long highestMark;
    long lastMark;
    long firstRunNs;

    /** The positions other than 0, by account. */
    private final Map<Integer, BigInteger> positions = new Int2ObjectHashMap<>();

    /** What positions had when they were liquidated. */
    private final Total collateral = new Total();

    /** What a unit of quantity gains in a unit of price, in the asset's smallest units. */
    private final BigDecimal unitValue;

    private final ExactNumber number = new ExactNumber();
    private final List<Total> totals = List.of(
            forfeited,
            fromPool,
            fromCommonPool,
            haircuts,
            spent,
            liquidatedLots,
            tradedLots,
            deleveragedLots,
            collateral);

    private long closeOutsBefore;
    private BigInteger fundResultBeforeFlow = BigInteger.ZERO;

    /** The liquidation account's unsettled amount, as quantity times price. */
    private BigInteger unsettled = BigInteger.ZERO;

    /** A sum, and how it grew. */
    static final class Total {
        final ExactNumber sum = new ExactNumber();
        final Series series = new Series();
        private BigInteger beforeFlow = BigInteger.ZERO;

        BigInteger ofFlow() {
            return sum.toBigInteger().subtract(beforeFlow);
        }
    }

    DerivativeHistory(int instrumentId, long lotSize, BigDecimal unitValue, AssetBooks books) {
        this.unitValue = unitValue;
        this.lotSize = lotSize;
        this.instrumentId = instrumentId;
        this.books = books;
    }

    void onMark(long price, long timeNs) {
        if (runs++ == 0) {
            firstRunNs = timeNs;
            house.add(timeNs, 0);
        }
        lowestMark = Math.min(lowestMark, price);
        highestMark = Math.max(highestMark, price);
        lastMark = price;
        mark.add(timeNs, price);
    }

    void onTransfer(TransferBookedDecoder transfer, long timeNs) {
        if (transfer.fromLedger() == LedgerAccount.POOL) {
            pool.add(timeNs, transfer.fromBalance());
        } else if (transfer.toLedger() == LedgerAccount.POOL) {
            pool.add(timeNs, transfer.toBalance());
        }
        if (transfer.transferKind() == TransferKind.CLOSE_OUT) {
            forfeited.sum.add(transfer.amount());
        } else if (transfer.transferKind() == TransferKind.REFUND) {
            forfeited.sum.add(-transfer.amount());
        } else if (transfer.transferKind() == TransferKind.DEBT) {
            repaid.add(transfer.amount());
        } else if (transfer.transferKind() == TransferKind.SURPLUS) {
            surplus.add(transfer.amount());
        }
    }

    void onSettled(RunSettledDecoder run) {
        due.add(number.read(run.buffer(), run.offset() + RunSettledDecoder.gainsEncodingOffset()));
        unpaid.add(number.read(run.buffer(), run.offset() + RunSettledDecoder.lossesEncodingOffset()))
                .add(-run.collected());
        collected.add(run.collected());
        unsettled = BigInteger.ZERO;
        fromPool.sum.add(run.fromPool());
        fromCommonPool.sum.add(run.fromCommonPool());
    }

    void onHaircut(HaircutAppliedDecoder haircut) {
        number.read(haircut.buffer(), haircut.offset() + HaircutAppliedDecoder.dueEncodingOffset())
                .add(-haircut.paid());
        haircuts.sum.add(number);
        books.paymentsOf(haircut.accountId()).haircuts.add(number);
    }

    void onClosedOut(ClosedOutDecoder event) {
        closeOuts++;
        books.paymentsOf(event.accountId()).closeOuts++;
        number.read(event.buffer(), event.offset() + ClosedOutDecoder.backingEncodingOffset());
        // Beside other positions, the charge can exceed the collateral.
        collateral.sum.add(Math.max(number.atLeastZero().saturated(), event.charge()));
    }

    void onPosition(PositionChangedDecoder change, long timeNs) {
        number.read(change.buffer(), change.offset() + PositionChangedDecoder.positionEncodingOffset());
        if (number.signum() == 0) {
            positions.remove(change.accountId());
        } else {
            positions.put(change.accountId(), number.toBigInteger());
        }
        if (change.accountId() == Contract.HOUSE) {
            house.add(timeNs, housePosition.set(number).toBigInteger().doubleValue());
            houseTrades += change.positionCause() == PositionCause.TRADE ? 1 : 0;
            countLots(change);
        }
    }

    private void countLots(PositionChangedDecoder ofHouse) {
        Total lots = switch (ofHouse.positionCause()) {
            case CLOSE_OUT -> liquidatedLots;
            case TRADE -> tradedLots;
            case DELEVERAGING -> deleveragedLots;
            default -> null;
        };
        if (lots != null) {
            number.read(ofHouse.buffer(), ofHouse.offset() + PositionChangedDecoder.changeEncodingOffset());
            unsettled = unsettled.add(number.toBigInteger().multiply(BigInteger.valueOf(lastMark - ofHouse.price())));
            lots.sum.add(number.abs().divide(lotSize));
        }
    }

    /** What the derivative has brought the insurance funds, or will with its next cycle. */
    private BigInteger fundResult() {
        return new ExactNumber()
                .set(forfeited.sum)
                .add(surplus)
                .add(repaid)
                .toBigInteger()
                .subtract(fromPool.sum.toBigInteger())
                .subtract(fromCommonPool.sum.toBigInteger())
                .add(new BigDecimal(unsettled).multiply(unitValue).toBigInteger());
    }

    private static String percent(BigInteger part, BigInteger whole) {
        return whole.signum() == 0
                ? null
                : new BigDecimal(part)
                        .movePointRight(2)
                        .divide(new BigDecimal(whole), 1, RoundingMode.HALF_UP)
                        .toPlainString();
    }

    void beginFlow() {
        fundResultBeforeFlow = fundResult();
        for (Total total : totals) {
            total.beforeFlow = total.sum.toBigInteger();
        }
    }

    /** Since the flow began; null if it had neither a liquidation nor a haircut. */
    Liquidations liquidations(Name asset) {
        if (Stream.of(liquidatedLots, tradedLots, haircuts)
                .allMatch(total -> total.ofFlow().signum() == 0)) {
            return null;
        }
        return new Liquidations(
                liquidatedLots.ofFlow().toString(),
                tradedLots.ofFlow().toString(),
                deleveragedLots.ofFlow().toString(),
                new BigDecimal(haircuts.ofFlow(), asset.qtyDecimals()).toPlainString(),
                new BigDecimal(spent.ofFlow(), asset.qtyDecimals()).toPlainString(),
                asset.text(),
                percent(deleveragedLots.ofFlow(), liquidatedLots.ofFlow()),
                percent(collateral.ofFlow().subtract(forfeited.ofFlow()), collateral.ofFlow()),
                new BigDecimal(fundResult().subtract(fundResultBeforeFlow), asset.qtyDecimals()).toPlainString());
    }

    /** The transaction of a settlement cycle has ended. */
    void afterRun(long timeNs) {
        closeOutsOfRun.add(timeNs, closeOuts - closeOutsBefore);
        closeOutsBefore = closeOuts;
        for (Total total : totals) {
            total.series.add(timeNs, total.sum.toBigInteger().doubleValue());
        }
    }

    /** The sum of the long positions for 1, and of the short ones for -1, without its sign. */
    BigInteger openInterest(int sign) {
        return positions.values().stream()
                .filter(position -> position.signum() == sign)
                .reduce(BigInteger.ZERO, BigInteger::add)
                .abs();
    }
}
